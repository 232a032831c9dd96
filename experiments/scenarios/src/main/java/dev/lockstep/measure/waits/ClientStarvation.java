package dev.lockstep.measure.waits;

import static dev.lockstep.measure.waits.StablePeriod.NEVER;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.DurationText;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.measure.Watchdog;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.OperationKind;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The per-client part of the {@code progress} check, for one group. A client is starved if none of its operations, or
 * none of one kind, succeeds within the limit of a {@link StablePeriod} in which progress is required. The verdict is
 * deferred to the end of the run, when it is known whether the replicas were overloaded.
 */
public final class ClientStarvation {

    private static final long MIN_LIMIT_NANOS = ProgressLimits.MIN_LIMIT.toNanos();

    /** Consecutive losses that are less likely than this are not attributed to the network. */
    private static final double NEGLIGIBLE = 1e-9;

    private static final String REMEDY = " (set checks.watchdog to a longer one, or to null for none)";

    /** A wait that exceeded its limit. */
    private record Starvation(
            int client, long fromNanos, long nanos, boolean rulesOutOverload, BitSet faulty, String detail) {}

    private final Cluster cluster;
    private final GroupNodes nodes;
    private final ProgressLimits limits;
    private final StablePeriod period;
    private final RejectedKinds rejectedKinds;

    private final ClientWaits waits;
    private final BitSet exempt = new BitSet();
    private final Set<OperationKind> rejected = EnumSet.noneOf(OperationKind.class);
    private final Set<OperationKind> succeeded = EnumSet.noneOf(OperationKind.class);

    /**
     * The number of consecutive lost operations that the network and the faults of this period cannot plausibly
     * explain.
     */
    private int implausibleLosses;

    private @Nullable Starvation worst;
    private @Nullable Undecided undecided;

    /** Creates the check for one group in one run. */
    public ClientStarvation(GroupNodes nodes, LivenessGuarantees guarantees, ProgressLimits limits) {
        this.cluster = nodes.group();
        this.nodes = nodes;
        this.limits = limits;
        this.period = new StablePeriod(nodes, guarantees, limits);
        this.rejectedKinds = new RejectedKinds(limits, period);
        Set<OperationKind> ignored = EnumSet.allOf(OperationKind.class);
        ignored.removeIf(kind -> !Boolean.FALSE.equals(limits.supports(kind)));
        this.waits = new ClientWaits(cluster.replicas(), cluster.clients(), true, ignored);
        updateWhatIsOwed();
    }

    /** Returns the table that this rule reads. The caller applies each event to it, after {@link #observe}. */
    public ClientWaits waits() {
        return waits;
    }

    private void updateWhatIsOwed() {
        implausibleLosses = implausibleLosses();
        waits.owe(period.owedNanos(), implausibleLosses);
    }

    /** Follows an event. {@code operation} is the one that a client begins or ends with it, if any. */
    public void observe(long timeNanos, int node, ProtocolEvent event, @Nullable AwaitedOperation operation) {
        assessIfDue(timeNanos);
        if (operation != null) {
            followOperation(timeNanos, event, operation);
        } else if (period.isEndedBy(event)) {
            endPeriod(timeNanos);
            period.begin(timeNanos, node, event);
            rejectedKinds.endPeriod(event);
            waits.owe(NEVER, implausibleLosses);
            if (cluster.isClient(node) && event instanceof NodeLifecycle) {
                exempt.set(node, !(event instanceof NodeLifecycle.Started));
            }
        }
        period.follow(timeNanos, node, event);
    }

    private void followOperation(long timeNanos, ProtocolEvent event, AwaitedOperation operation) {
        OperationKind kind = operation.kind();
        if (kind != null && (operation.isAwaited() || event instanceof ClientEvent.Invoked)) {
            rejectedKinds.follow(timeNanos, operation, kind, event);
        }
        if (!operation.isAwaited() || !waits.hasRowsFor(kind)) {
            return;
        }
        boolean isSuccess = event instanceof ClientEvent.Succeeded;
        if (!isSuccess) {
            limits.sampleLoad();
        }
        examine(waits.of(operation.client, null), timeNanos, isSuccess);
        if (kind != null) {
            examine(waits.of(operation.client, kind), timeNanos, isSuccess);
            if (isSuccess || event instanceof ClientEvent.Failed) {
                (isSuccess ? succeeded : rejected).add(kind);
            }
        }
    }

    private void examine(Wait wait, long nowNanos, boolean isEnding) {
        examine(wait, nowNanos);
        if (isEnding) {
            examineAcrossFaults(wait, nowNanos);
        }
    }

    private void assessIfDue(long nowNanos) {
        if (period.isDueForAssessment(nowNanos)) {
            period.assess(waits.ofClients.stream()
                    .mapToLong(operations -> operations.sinceNanos)
                    .min()
                    .orElse(NEVER));
            updateWhatIsOwed();
        }
    }

    private void endPeriod(long nowNanos) {
        if (period.owedNanos() == NEVER) {
            return;
        }
        for (Wait operations : waits.ofClients) {
            examine(operations, nowNanos);
            operations.excuse();
        }
    }

    /**
     * Computes the loss threshold, assuming that a client may send half of its operations to replicas that are down, or
     * more if most replicas are.
     */
    private int implausibleLosses() {
        double healthy = 1 - period.faultyReplicas().cardinality() / (double) cluster.replicas();
        double loss = 1 - limits.deliveryProbability() * (period.hasFaults() ? Math.min(0.5, healthy) : 1);
        return loss >= 1
                ? Integer.MAX_VALUE
                : (int) Math.max(1, Math.ceil(StrictMath.log(NEGLIGIBLE) / StrictMath.log(loss)));
    }

    private void examine(Wait operations, long nowNanos) {
        if (nowNanos - operations.sinceNanos <= MIN_LIMIT_NANOS || nowNanos - period.owedNanos() <= MIN_LIMIT_NANOS) {
            return;
        }
        long fromNanos = operations.backlogSinceNanos;
        long untilNanos = nowNanos;
        if (isBlocked(operations) && period.survivesLostRequests()) {
            fromNanos = Math.max(operations.sinceNanos, period.owedNanos());
        } else if (operations.owedFailures >= Math.max(implausibleLosses, operations.minFailures())) {
            fromNanos = operations.firstOwedNanos;
            untilNanos = operations.backlogSinceNanos == NEVER ? operations.lastFailureNanos : nowNanos;
        }
        long nanos = untilNanos - fromNanos;
        boolean wereOthersServed = waits.wereOthersServed(operations);
        // writes can overload a disk while reads are served
        boolean rulesOutOverload =
                wereOthersServed && (operations.kind == null || operations.kind == OperationKind.GET);
        if (nanos > MIN_LIMIT_NANOS
                && isWorse(nanos, rulesOutOverload)
                && nanos > period.limit(wereOthersServed).toNanos()
                && period.owesProgressTo(operations.client)
                && !isUnsupported(operations.kind)) {
            String detail = describe(operations, untilNanos) + ", although " + period.describe()
                    + (fromNanos > operations.sinceNanos ? " from " + DurationText.formatNanos(fromNanos) + " on" : "")
                    + "; the limit is " + DurationText.format(period.limit(wereOthersServed));
            if (mayBeShed(operations, untilNanos)) {
                undecided = undecidedSince(fromNanos, 0, detail + ", but replicas shed load while they served others");
            } else {
                worst = new Starvation(
                        operations.client, fromNanos, nanos, rulesOutOverload, period.faultyReplicas(), detail);
            }
        }
    }

    /** Returns whether operations may have lost the competition for admission. Reads need not take part in it. */
    private boolean mayBeShed(Wait operations, long untilNanos) {
        long servedNanos = operations.kind == null || operations.kind == OperationKind.GET
                ? waits.all.lastSuccessNanos
                : waits.writes.lastSuccessNanos;
        return limits.shedsLoad() && untilNanos - servedNanos < limits.limit().toNanos();
    }

    /**
     * Marks the check undecided if a wait far exceeds the total duration of the faults in it. With frequent faults no
     * single period is long enough for a verdict, but such a wait must not pass.
     */
    private void examineAcrossFaults(Wait operations, long nowNanos) {
        if (nowNanos - operations.sinceNanos <= MIN_LIMIT_NANOS || undecided != null) {
            return;
        }
        long faultyNanos = period.faultyNanos(nowNanos) - period.faultyNanos(operations.sinceNanos);
        long unexplainedNanos = nowNanos - operations.sinceNanos - 2 * faultyNanos;
        if (faultyNanos > 0
                && operations.invoked >= Math.max(implausibleLosses, Wait.MIN_FAILURES_OF_KIND)
                && waits.wereOthersServed(operations)
                && unexplainedNanos > limits.limit().toNanos()) {
            String reason = describe(operations, nowNanos) + ", with faults in effect for only "
                    + DurationText.formatNanos(faultyNanos) + " of that time";
            undecided = undecidedSince(operations.sinceNanos, 0, reason);
        }
    }

    /** Returns whether the pending operations block the client from invoking others. */
    private boolean isBlocked(Wait operations) {
        return limits.isClosedLoop()
                && operations.kind == null
                && operations.pending > 0
                && operations.pending == operations.invoked;
    }

    /** Ranks starvations: one that overload cannot explain takes precedence, then the longer one. */
    private boolean isWorse(long nanos, boolean rulesOutOverload) {
        return worst == null || (rulesOutOverload == worst.rulesOutOverload ? nanos > worst.nanos : rulesOutOverload);
    }

    /**
     * Returns whether the protocol appears not to support a kind. A protocol that does not declare its operations may
     * reject all of one kind.
     */
    private boolean isUnsupported(@Nullable OperationKind kind) {
        return kind != null && limits.supports(kind) == null && rejected.contains(kind) && !succeeded.contains(kind);
    }

    /**
     * Ends the last period, and returns the interval about which {@link #finish} consults
     * {@link ProgressLimits#overload}, if any. Repeated calls return the same interval.
     */
    public Optional<UnservedInterval> conclude(long endNanos) {
        assessIfDue(endNanos);
        endPeriod(endNanos);
        return Optional.ofNullable(worst)
                .filter(wait -> !wait.rulesOutOverload)
                .map(wait -> new UnservedInterval(nodes, wait.fromNanos, wait.fromNanos + wait.nanos));
    }

    /**
     * Delivers the verdict.
     *
     * @throws InvariantViolation if a client was starved
     */
    public void finish(long endNanos) {
        Optional<UnservedInterval> interval = conclude(endNanos);
        Starvation starvation = worst;
        if (starvation == null) {
            requireNoRejectedKind();
            undecided = suspicion(endNanos)
                    .or(rejectedKinds::suspicion)
                    .or(this::clientWithoutWrites)
                    .orElse(undecided);
            return;
        }
        String overload = interval.isEmpty() ? null : limits.overload(interval.get(), starvation.faulty, endNanos);
        if (overload == null) {
            throw new InvariantViolation(Watchdog.NAME, starvation.detail + REMEDY)
                    .rule("client-starved")
                    .nodes(starvation.client)
                    .occurredAt(starvation.fromNanos + starvation.nanos);
        }
        requireNoRejectedKind();
        undecided = undecidedSince(starvation.fromNanos, 0, starvation.detail + ", but " + overload);
    }

    private void requireNoRejectedKind() {
        rejectedKinds.requireNone(Math.max(Wait.MIN_FAILURES_OF_KIND, implausibleLosses), REMEDY);
    }

    /**
     * Returns whether a client has been unserved from before a time until the end of the run, and could starve in a longer
     * run. Valid after {@link #finish}.
     *
     * @param willHeal whether a fault of this run will end in the longer one
     */
    public boolean hasOpenWait(long beforeNanos, long endNanos, boolean willHeal) {
        return rejectedKinds.isRejecting()
                || (worst == null
                        && waits.ofClients.stream()
                                .filter(wait -> wait.sinceNanos < beforeNanos
                                        && !exempt.get(wait.client)
                                        && !isUnsupported(wait.kind))
                                .filter(wait -> wait.invoked > wait.pending
                                        || endNanos - wait.sinceNanos
                                                > limits.promptFailure().toNanos())
                                .anyMatch(wait -> willHeal || period.mayOweProgressTo(wait.client)));
    }

    /**
     * Returns an undecided verdict if a client is still unserved when the run ends. It might never recover, whether or
     * not a fault explains the wait.
     */
    private Optional<Undecided> suspicion(long endNanos) {
        return waits.ofClients.stream()
                .filter(operations -> isSuspicious(operations, endNanos))
                .min(Comparator.comparingLong(operations -> operations.sinceNanos))
                .map(operations -> undecidedSince(
                        operations.sinceNanos, operations.pending, operations.symptom() + " before the run ended"));
    }

    /** Returns an undecided verdict if all writes of a client have failed, though too few of any one kind. */
    private Optional<Undecided> clientWithoutWrites() {
        int[] failures = new int[cluster.size()];
        BitSet excused = (BitSet) exempt.clone();
        for (Wait writes : waits.ofClients) {
            if (writes.kind != null && writes.kind != OperationKind.GET && !isUnsupported(writes.kind)) {
                failures[writes.client] += writes.invoked - writes.pending;
                excused.set(writes.client, excused.get(writes.client) || writes.succeeded() > 0);
            }
        }
        return IntStream.range(0, failures.length)
                .filter(client -> failures[client] >= Wait.MIN_FAILURES && !excused.get(client))
                .mapToObj(client -> undecidedSince(0, 0, "no write of client " + client + " succeeded"))
                .findFirst();
    }

    private boolean isSuspicious(Wait operations, long endNanos) {
        boolean isConclusive = operations.invoked >= operations.minFailures()
                || isBlocked(operations)
                || (operations.kind == null && operations.invoked > 0 && operations.succeeded() == 0);
        long nanos = (operations.pending > 0 ? endNanos : operations.lastFailureNanos) - operations.sinceNanos;
        return isConclusive
                && !exempt.get(operations.client)
                && !isUnsupported(operations.kind)
                && (nanos > endNanos / 2 || nanos > limits.suspicious().toNanos());
    }

    /** Returns whether any wait has exceeded its limit. */
    public boolean hasStarved() {
        return worst != null;
    }

    /** Returns the undecided verdicts. Valid after {@link #finish}. */
    public List<Undecided> undecided() {
        return undecided == null ? List.of() : List.of(undecided);
    }

    private static Undecided undecidedSince(long sinceNanos, long operations, String reason) {
        return new Undecided(
                Watchdog.NAME, "the period since " + DurationText.formatNanos(sinceNanos), operations, reason);
    }

    private static String describe(Wait operations, long untilNanos) {
        return operations.symptom() + " from " + DurationText.formatNanos(operations.sinceNanos) + " to "
                + DurationText.formatNanos(untilNanos) + " (" + (operations.invoked - operations.pending)
                + " failed or timed out, "
                + operations.pending + " pending)";
    }
}
