package dev.lockstep.scenario.checks;

import dev.lockstep.check.Examined;
import dev.lockstep.check.FailedCode;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.Comparators;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.measure.linearizability.LinearizableClients;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckResult.Kind;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Delivery;
import dev.lockstep.scenario.KnownFailure;
import dev.lockstep.scenario.MutualExclusion;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.checks.KnownCrashes.Outage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Counts the known failures of one run, and keeps them from ending it. A check that has hit one is undecided. Methods are
 * synchronized because checks and partitions may have threads of their own.
 */
final class KnownFailures {

    /** The rules of other checks than those of liveness that a node can violate by staying down. */
    private static final Set<String> WAITS =
            Set.of(ExternalSystem.NOT_RECOVERED, ExternalSystem.UNAVAILABLE, "pattern-never-matches");

    /** The other checks that such a node can leave undecided. */
    private static final Set<String> WAITING = Set.of(ExternalSystem.FINAL_READS, Delivery.NAME, MutualExclusion.NAME);

    /** The checks that judge each event by itself, so that a known violation hides no other. */
    private static final Set<String> STATELESS = Set.of(ExternalSystem.FORBIDDEN_LOG_LINES, AssertionsCheck.NAME);

    private final List<KnownFailure> entries;
    private final long[] counts;

    /** Why each affected check is undecided. */
    private final Map<String, String> reasons = new TreeMap<>();

    /** The known failure that has switched off each check, wholly or in part. */
    private final Map<String, String> switchedOff = new TreeMap<>();

    private final KnownCrashes crashes;

    KnownFailures(Scenario scenario) {
        this.entries = Objects.requireNonNullElse(scenario.checks().known(), List.of());
        this.counts = new long[entries.size()];
        this.crashes = new KnownCrashes(scenario);
    }

    KnownCrashes crashes() {
        return crashes;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Returns whether a node's failure is known, in which case the node crashes and the run continues. */
    synchronized boolean toleratesCrash(InvariantViolation failure) {
        Optional<String> known = failure.invariant().equals(FailedCode.NODE)
                ? count(CheckLedger.toViolation(failure), FailedCode.NODE)
                : Optional.empty();
        known.ifPresent(name -> crashes.add(name, failure.node(), failure.timeNanos()));
        return known.isPresent();
    }

    /** Counts a violation if it is known, and returns whether it is. */
    boolean includes(InvariantViolation violation) {
        return count(CheckLedger.toViolation(violation), violation.invariant()).isPresent();
    }

    /** Returns whether a known failure explains the violation that has ended the run, and so all of these checks. */
    boolean excusesEnd(InvariantViolation thrown, List<Invariant> checks) {
        Optional<String> known = excuse(thrown, thrown.invariant(), false, thrown.timeNanos());
        known.ifPresent(name -> checks.stream()
                .filter(check -> !check.interests().isEmpty())
                .forEach(check -> switchOff(check.name(), name)));
        return known.isPresent();
    }

    /**
     * Returns the known failure that a violation is, or whose crash may explain it.
     *
     * @param check is then undecided. It differs from the violation's name if it combines several invariants
     */
    private Optional<String> excuse(InvariantViolation thrown, String check, boolean isLiveness, long nowNanos) {
        Violation violation = CheckLedger.toViolation(thrown);
        Optional<String> known = count(violation, check);
        if (known.isPresent() || isEmpty() || !(isLiveness || isWait(violation))) {
            return known;
        }
        Optional<Outage> outage = crashes.explaining(violation, nowNanos);
        outage.ifPresent(cause -> attribute(check, cause, violation.summary()));
        return outage.map(Outage::failure);
    }

    private synchronized Optional<String> count(Violation violation, String check) {
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).matches(violation)) {
                counts[i]++;
                leaveUndecided(check, entries.get(i).name() + " occurred");
                return Optional.of(entries.get(i).name());
            }
        }
        return Optional.empty();
    }

    /** A deadlock that no single node detects is a call that waits for another node. */
    static boolean isWait(Violation violation) {
        String rule = violation.facts().rule();
        return WAITS.contains(rule) || (violation.invariant().equals(FailedCode.DEADLOCK) && violation.node() < 0);
    }

    /** Leaves a check undecided because an outage may explain its problem. */
    void attribute(String check, Outage outage, String problem) {
        leaveUndecided(check, "crashed a node, which may explain this: " + problem);
        switchOff(check, outage.failure());
    }

    /** The longest reason names what an outage may hide. The choice does not depend on the order in which the threads of groups arrive. */
    private synchronized void leaveUndecided(String check, String reason) {
        reasons.merge(
                check,
                KnownFailure.PREFIX + reason,
                BinaryOperator.maxBy(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())));
    }

    private synchronized void switchOff(String check, String failure) {
        switchedOff.merge(check, failure, Comparators::min);
    }

    /** Returns whether a known failure accounts for a part that a check has left undecided in a group, or in any for -1. */
    synchronized boolean accountsFor(Undecided part, boolean isLiveness, int group) {
        String anomaly = switchedOff.get(LinearizableClients.NAME);
        if (anomaly != null && part.check().equals(ExternalSystem.FINAL_READS)) {
            leaveUndecided(part.check(), anomaly + " occurred: " + part.reason());
            switchOff(part.check(), anomaly);
            return true;
        }
        Optional<Outage> outage =
                isLiveness || WAITING.contains(part.check()) ? crashes.atEnd(group) : Optional.empty();
        outage.ifPresent(cause -> attribute(part.check(), cause, part.reason()));
        return outage.isPresent();
    }

    /** Returns the entries that the ledger gains: the checks that are undecided or switched off, and the count of each known failure. */
    synchronized List<CheckResult> results() {
        List<CheckResult> results = new ArrayList<>();
        reasons.forEach((check, reason) ->
                results.add(new CheckResult(check, CheckStatus.UNDECIDED, null, "", reason, Kind.AFTER_KNOWN_FAILURE)));
        for (int i = 0; i < entries.size(); i++) {
            boolean hasOccurred = counts[i] > 0;
            results.add(new CheckResult(
                    KnownFailure.PREFIX + entries.get(i).name(),
                    hasOccurred ? CheckStatus.UNDECIDED : CheckStatus.NOT_RUN,
                    counts[i],
                    "times",
                    hasOccurred ? "" : "if it is fixed, remove it from checks.known",
                    Kind.KNOWN_FAILURE));
        }
        switchedOff.forEach((check, failure) -> results.add(new CheckResult(
                KnownFailure.PREFIX + failure + KnownFailure.SWITCHED_OFF + check,
                CheckStatus.UNDECIDED,
                null,
                "",
                "",
                Kind.SWITCHED_OFF)));
        return results;
    }

    /** Wraps a check so that the violations that known failures explain end neither the run nor the check of another group. */
    Invariant guard(Invariant check, boolean isLiveness) {
        return isEmpty()
                ? check
                : GroupIds.wrapEach(check, (part, group, asReported) -> new Guard(part, isLiveness, group, asReported));
    }

    private final class Guard implements Invariant {
        private final Invariant check;
        private final boolean isLiveness;
        private final int group;
        private final UnaryOperator<InvariantViolation> asReported;
        private boolean isOff;

        Guard(Invariant check, boolean isLiveness, int group, UnaryOperator<InvariantViolation> asReported) {
            this.check = check;
            this.isLiveness = isLiveness;
            this.group = group;
            this.asReported = asReported;
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            try {
                if (!isOff) {
                    check.observe(timeNanos, node, event);
                }
            } catch (InvariantViolation violation) {
                requireExcuse(violation, timeNanos);
                // a violation leaves the state of other checks inconsistent
                isOff = !STATELESS.contains(name()) && !name().equals(Delivery.NAME);
            }
        }

        @Override
        public void finish(long endNanos) {
            Set<String> reported = new HashSet<>();
            while (!isOff) {
                try {
                    check.finish(endNanos);
                    return;
                } catch (InvariantViolation violation) {
                    requireExcuse(violation, endNanos);
                    // only the final reads continue with their next violation
                    isOff = !name().equals(ExternalSystem.FINAL_READS) || !reported.add(violation.detail());
                }
            }
        }

        private void requireExcuse(InvariantViolation violation, long nowNanos) {
            String failure = excuse(asReported.apply(violation), name(), isLiveness, nowNanos)
                    .orElseThrow(() -> violation);
            if (!STATELESS.contains(name())) {
                switchOff(name(), failure);
            }
        }

        /** The ledger gets the other reasons from {@link #results}, so that {@code checks.undecided} does not apply to them. */
        @Override
        public List<Undecided> undecided() {
            return isOff
                    ? List.of()
                    : check.undecided().stream()
                            .filter(part -> !accountsFor(part, isLiveness, group))
                            .toList();
        }

        @Override
        public String name() {
            return check.name();
        }

        @Override
        public List<Class<? extends ProtocolEvent>> interests() {
            return check.interests();
        }

        @Override
        public List<String> requiredEvents() {
            return check.requiredEvents();
        }

        @Override
        public boolean isDeferrable() {
            return check.isDeferrable();
        }

        @Override
        public @Nullable Examined examined() {
            return check.examined();
        }

        @Override
        public InvariantViolation violation(String detail) {
            return check.violation(detail);
        }
    }
}
