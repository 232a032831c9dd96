package dev.lockstep.scenario;

import dev.lockstep.check.Invariant;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.Quantities;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.data.UserClasses;
import dev.lockstep.host.NodeFailures;
import dev.lockstep.node.Automatic;
import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The checks that a run performs. A violation ends the run. A check that reaches no conclusion is reported as
 * undecided, and never counts as passed. Start from {@link #defaults} and use the {@code with} methods.
 *
 * <p>In {@link #defaults}, {@code watchdog} and {@code linearizability} are unset, which a scenario file writes as
 * {@code auto}. The constructors set both.
 *
 * <p>A link fault has healed once it no longer delays any message. An in-order link must first wait for its next
 * retransmission, which takes about as long as the outage lasted.
 *
 * @param invariants whether the protocol's safety properties are checked after each event
 * @param watchdog the longest time for which a client may go unserved while nothing disturbs the cluster; null disables the
 *     {@code progress} check. With {@code auto}, it is about ten times the protocol's longest timeout, and at least 5 s
 * @param recovery the time within which an operation must succeed if it is invoked after the last fault has healed;
 *     null for no limit. The check is undecided if a fault never heals, or if more replicas are Byzantine than the
 *     protocol tolerates
 * @param synchronousHop the assumed upper bound, after the last fault has healed, on the time from sending a message
 *     between correct nodes to the end of its handling. Operations must then succeed, and replicas converge, within the
 *     protocol's own bounds. Null disables these checks
 * @param linearizability whether responses are checked for linearizability. With {@code auto}, they are checked if the
 *     protocol claims it, and the accessor returns false
 * @param undecided how an undecided check is treated; if null, it is no violation, but a command exits with 4
 * @param nodeFailures how an exception in a replica or client is treated. Default: {@code VIOLATION}
 * @param restartFailedAfter how long a node that crashed from an exception stays down; null if only a fault restarts
 *     it. Requires {@link NodeFailures#CRASH}
 * @param liveness the check that each client makes progress while a minority may stay faulty; null disables it
 * @param leaks true if the run fails when a field of a node grows without bound under steady load. If null, only
 *     a certain leak in a real run fails; if false, none does
 * @param custom the user's own invariants, or null
 * @param mutualExclusion the check that a lock of the application has at most one holder, or null
 * @param delivery the check that the application loses no message, or null
 * @param known the failures that are only counted, or null
 * @param unset internal: the fields that are {@code auto}
 */
public record Checks(
        boolean invariants,
        @Automatic @Nullable Duration watchdog,
        @Nullable Duration recovery,
        @Automatic boolean linearizability,
        @Nullable Duration synchronousHop,
        @Nullable UndecidedChecks undecided,
        @Nullable NodeFailures nodeFailures,
        @Nullable Duration restartFailedAfter,
        @Nullable Liveness liveness,
        @Nullable Boolean leaks,
        @Nullable List<CustomInvariant> custom,
        @Nullable MutualExclusion mutualExclusion,
        @Nullable Delivery delivery,
        @Nullable List<KnownFailure> known,
        @Internal UnsetFields unset) {

    private static final String WATCHDOG = "watchdog";
    private static final String LINEARIZABILITY = "linearizability";

    /** Creates checks without {@link #liveness}. */
    public Checks(
            boolean invariants,
            @Nullable Duration watchdog,
            @Nullable Duration recovery,
            boolean linearizability,
            @Nullable Duration synchronousHop,
            @Nullable UndecidedChecks undecided,
            @Nullable NodeFailures nodeFailures,
            @Nullable Duration restartFailedAfter) {
        this(
                invariants,
                watchdog,
                recovery,
                linearizability,
                synchronousHop,
                undecided,
                nodeFailures,
                restartFailedAfter,
                null,
                null,
                null,
                null,
                null,
                null,
                UnsetFields.NONE);
    }

    /** Creates checks without {@link #synchronousHop} and {@link #liveness}, and with the default policies. */
    public Checks(
            boolean invariants, @Nullable Duration watchdog, @Nullable Duration recovery, boolean linearizability) {
        this(invariants, watchdog, recovery, linearizability, null, null, null, null);
    }

    /**
     * Validates the fields.
     *
     * @throws IllegalArgumentException if a duration is not positive, or {@code restartFailedAfter} is set without
     *     {@link NodeFailures#CRASH}
     */
    @Internal
    public Checks {
        // normalize, so that a scenario that spells out a default equals one that omits it
        nodeFailures = nodeFailures == NodeFailures.VIOLATION ? null : nodeFailures;
        custom = custom == null || custom.isEmpty() ? null : List.copyOf(custom);
        known = known == null || known.isEmpty() ? null : List.copyOf(known);
        if (known != null && known.stream().map(KnownFailure::name).distinct().count() < known.size()) {
            throw new IllegalArgumentException(
                    "known=" + known.stream().map(KnownFailure::name).toList() + " must not repeat a name");
        }
        if (watchdog != null) {
            Quantities.requirePositive("watchdog", watchdog);
        }
        if (recovery != null) {
            Quantities.requirePositive("recovery", recovery);
        }
        if (synchronousHop != null) {
            Quantities.requirePositive("synchronousHop", synchronousHop);
        }
        if (restartFailedAfter != null) {
            Quantities.requirePositive("restartFailedAfter", restartFailedAfter);
            if (nodeFailures == null) {
                throw new IllegalArgumentException("restartFailedAfter=" + DurationText.format(restartFailedAfter)
                        + " must not be set without nodeFailures=CRASH: a node that fails ends the run");
            }
        }
    }

    /**
     * Returns the default checks: invariants, progress with a watchdog of two minutes, and linearizability if the
     * protocol claims it.
     */
    public static Checks defaults() {
        UnsetFields unset = UnsetFields.automatic(WATCHDOG, LINEARIZABILITY);
        return new Checks(
                true,
                Duration.ofMinutes(2),
                null,
                false,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                unset);
    }

    /** Returns a configuration with every check disabled. */
    public static Checks none() {
        return new Checks(false, null, null, false);
    }

    /** Returns {@link #nodeFailures}, or its default if that is null. */
    @Internal
    public NodeFailures nodeFailurePolicy() {
        return nodeFailures == null ? NodeFailures.VIOLATION : nodeFailures;
    }

    /** Returns whether the user has set {@link #watchdog}, even to its default or to null. */
    @Internal
    public boolean hasSetWatchdog() {
        return !unset.contains(WATCHDOG);
    }

    /** Returns whether the user has set {@link #linearizability}, even to false. */
    @Internal
    public boolean hasSetLinearizability() {
        return !unset.contains(LINEARIZABILITY);
    }

    /** Returns a copy with the {@code progress} check disabled. */
    public Checks withoutWatchdog() {
        return stating(WATCHDOG, null);
    }

    /** Returns a copy whose progress check derives its limit from the scenario. */
    @Internal
    public Checks withDefaultWatchdog() {
        return RecordCopy.automatic(this, WATCHDOG, defaults().watchdog);
    }

    /** Returns a copy with every check disabled, but with the same handling of exceptions in nodes. */
    @Internal
    public Checks withoutAny() {
        return new Checks(false, null, null, false, null, null, nodeFailures, restartFailedAfter);
    }

    /** Returns a copy that allows at most {@code longest} without progress while a quorum is available. */
    public Checks withWatchdog(Duration longest) {
        return stating(WATCHDOG, longest);
    }

    /**
     * Returns a copy in which operations that are invoked after the last fault has healed must succeed within
     * {@code longest}.
     */
    public Checks withRecovery(Duration longest) {
        return stating("recovery", longest);
    }

    /** Returns a copy that checks linearizability even if the protocol does not claim it. */
    public Checks withLinearizability() {
        return stating(LINEARIZABILITY, true);
    }

    /** Returns a copy that does not check linearizability even if the protocol claims it. */
    public Checks withoutLinearizability() {
        return stating(LINEARIZABILITY, false);
    }

    /**
     * Returns a copy that checks the protocol's own liveness bounds, assuming that a message between correct nodes is
     * delivered and handled within {@code longest} once the last fault has healed.
     */
    public Checks withSynchronousHop(Duration longest) {
        return stating("synchronousHop", longest);
    }

    /**
     * Returns a copy that requires progress for each client of the healthy replicas. See {@link Liveness}.
     *
     * @param from the time from which no fault affects those replicas
     * @param within the longest allowed time without progress
     */
    public Checks withLiveness(Duration from, Duration within) {
        return withLiveness(new Liveness(from, within, false));
    }

    /** Returns a copy with this liveness check, or without one if it is null. */
    public Checks withLiveness(@Nullable Liveness other) {
        return stating("liveness", other);
    }

    /**
     * Returns a copy that does or does not check for memory leaks. The check needs about five minutes of steady load in
     * virtual time, or 40 seconds on real threads.
     */
    public Checks withLeaks(boolean areChecked) {
        return stating("leaks", areChecked);
    }

    /** Returns whether a check has a deadline that follows from the planned end of the faults. */
    @Internal
    public boolean hasDeadlineAfterFaults() {
        return recovery != null || synchronousHop != null || liveness != null;
    }

    /** Returns whether {@link #leaks} is true. */
    @Internal
    public boolean checksLeaks() {
        return Boolean.TRUE.equals(leaks);
    }

    /** Returns a copy that also checks an invariant of the user's. See {@link CustomInvariant}. */
    public Checks withInvariant(Class<? extends Invariant> type) {
        return with(new CustomInvariant(type.getName(), null));
    }

    /** Returns a copy that also checks an invariant of the user's, whose constructor takes this record. */
    public Checks withInvariant(Class<? extends Invariant> type, Record settings) {
        return with(new CustomInvariant(type.getName(), UserClasses.settingsOf(settings)));
    }

    private Checks stating(String field, @Nullable Object value) {
        return RecordCopy.stating(this, field, value);
    }

    private Checks with(CustomInvariant added) {
        List<CustomInvariant> all = new ArrayList<>(custom == null ? List.of() : custom);
        all.add(added);
        return stating("custom", all);
    }

    /** Returns a copy with this check of mutual exclusion, or without one if it is null. */
    public Checks withMutualExclusion(@Nullable MutualExclusion other) {
        return stating("mutualExclusion", other);
    }

    /** Returns a copy with this check of delivery, or without one if it is null. */
    public Checks withDelivery(@Nullable Delivery other) {
        return stating("delivery", other);
    }

    /** Returns whether {@link #custom}, {@link #mutualExclusion} or {@link #delivery} is set. */
    @Internal
    public boolean checksApplication() {
        return custom != null || mutualExclusion != null || delivery != null;
    }

    /** Returns a copy that takes those three fields and {@link #known} from other checks. */
    @Internal
    public Checks withApplicationChecksOf(Checks other) {
        return stating("custom", other.custom)
                .withMutualExclusion(other.mutualExclusion)
                .withDelivery(other.delivery)
                .withKnownOf(other);
    }

    /** Returns a copy that takes {@link #known} from other checks. */
    private Checks withKnownOf(Checks other) {
        return stating("known", other.known);
    }

    /** Returns a copy in which this failure is only counted. */
    public Checks withKnown(KnownFailure failure) {
        List<KnownFailure> all = new ArrayList<>(known == null ? List.of() : known);
        all.add(failure);
        return stating("known", all);
    }

    static void requireOtherEvent(String field, String event, String otherField, String other) {
        if (event.equals(other)) {
            throw new IllegalArgumentException(field + "=" + event + " must name another event than " + otherField);
        }
    }

    /** Returns a copy that treats undecided checks as specified. */
    public Checks withUndecided(UndecidedChecks policy) {
        return stating("undecided", policy);
    }

    /**
     * Returns a copy that treats exceptions in nodes as specified.
     *
     * @param restartAfter how long a node that threw stays down; null if only a fault restarts it
     * @throws IllegalArgumentException if {@code restartAfter} is set without {@link NodeFailures#CRASH}
     */
    public Checks withNodeFailures(NodeFailures policy, @Nullable Duration restartAfter) {
        return new Checks(
                invariants,
                watchdog,
                recovery,
                linearizability,
                synchronousHop,
                undecided,
                policy,
                restartAfter,
                liveness,
                leaks,
                custom,
                mutualExclusion,
                delivery,
                known,
                unset.stating("nodeFailures").stating("restartFailedAfter"));
    }
}
