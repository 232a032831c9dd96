package dev.lockstep.measure;

import static dev.lockstep.measure.StablePeriod.NEVER;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.DurationText;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.OperationKind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The per-client part of the {@code progress} check, for one group. A client is starved if none of its operations, or
 * none of one kind, succeeds within the limit of a {@link StablePeriod} in which progress is required. The verdict is
 * deferred to the end of the run, when it is known whether the replicas were overloaded.
 */
@Internal
public final class ClientStarvation {

    private static final OperationKind[] KINDS = OperationKind.values();

    /** The slot for a client's operations of all kinds. The per-kind slots precede it. */
    private static final int ALL = KINDS.length;

    private static final int SLOTS = ALL + 1;

    private static final long MIN_LIMIT_NANOS = ProgressLimits.MIN_LIMIT.toNanos();

    /** A success within this time shows that the group is not draining a backlog. */
    private static final long PROMPT_NANOS = MIN_LIMIT_NANOS / 4;

    /** A group that promptly serves this fraction of the other operations is not overloaded. */
    private static final double MOSTLY = 0.9;

    /** Fewer consecutive failures may result from conflicts or from unlucky choices of replica. */
    private static final int MIN_FAILURES = 5;

    private static final int MIN_FAILURES_OF_KIND = 20;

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

    /** Indexed by client and kind; created on first use. */
    private final @Nullable UnservedOperations[] unserved;

    private final List<UnservedOperations> inUse = new ArrayList<>();

    private final BitSet exempt = new BitSet();
    private final Set<OperationKind> rejected = EnumSet.noneOf(OperationKind.class);
    private final Set<OperationKind> succeeded = EnumSet.noneOf(OperationKind.class);

    private long invoked;
    private long servedPromptly;
    private long lastSuccessNanos;
    private long lastWriteNanos;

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
        this.unserved = new UnservedOperations[cluster.clients() * SLOTS];
        this.implausibleLosses = implausibleLosses();
    }

    /** Follows an event. {@code operation} is the one that a client begins or ends with it, if any. */
    void observe(long timeNanos, int node, ProtocolEvent event, @Nullable TrackedOperation operation) {
        assessIfDue(timeNanos);
        if (operation != null) {
            followOperation(timeNanos, node, event, operation);
        } else if (period.isEndedBy(event)) {
            endPeriod(timeNanos);
            period.begin(timeNanos, node, event);
            rejectedKinds.endPeriod(event);
            followLifecycle(node, event);
        }
        period.follow(timeNanos, node, event);
    }

    private void followOperation(long timeNanos, int client, ProtocolEvent event, TrackedOperation operation) {
        int kind = slotOf(operation.request);
        if (kind != ALL && Boolean.FALSE.equals(limits.supports(KINDS[kind]))) {
            return;
        }
        if (kind != ALL) {
            rejectedKinds.follow(timeNanos, client, KINDS[kind], event);
        }
        if (event instanceof ClientEvent.Invoked) {
            invoke(timeNanos, client, kind);
        } else {
            complete(timeNanos, client, kind, operation.startNanos, event);
        }
    }

    private void invoke(long timeNanos, int client, int kind) {
        invoke(timeNanos, of(client, ALL));
        if (kind != ALL) {
            invoke(timeNanos, of(client, kind));
        }
        invoked++;
    }

    private void invoke(long timeNanos, UnservedOperations operations) {
        if (operations.invoked == 0) {
            operations.groupInvoked = invoked;
            operations.groupServed = servedPromptly;
            operations.faultyNanos = period.faultyNanos(timeNanos);
        }
        operations.invoke(timeNanos, timeNanos >= period.owedNanos() ? implausibleLosses : 0);
    }

    private void complete(long timeNanos, int client, int kind, long invokedNanos, ProtocolEvent completion) {
        boolean isSuccess = completion instanceof ClientEvent.Succeeded;
        if (!isSuccess) {
            limits.sampleLoad();
        }
        complete(timeNanos, invokedNanos, isSuccess, of(client, ALL));
        if (kind != ALL) {
            complete(timeNanos, invokedNanos, isSuccess, of(client, kind));
            if (isSuccess || completion instanceof ClientEvent.Failed) {
                (isSuccess ? succeeded : rejected).add(KINDS[kind]);
            }
        }
        servedPromptly += isSuccess && timeNanos - invokedNanos <= PROMPT_NANOS ? 1 : 0;
        if (isSuccess) {
            lastSuccessNanos = timeNanos;
            lastWriteNanos = kind == OperationKind.GET.ordinal() ? lastWriteNanos : timeNanos;
        }
    }

    private void complete(long timeNanos, long invokedNanos, boolean isSuccess, UnservedOperations operations) {
        examine(operations, timeNanos);
        if (isSuccess) {
            examineAcrossFaults(operations, timeNanos);
            operations.clear();
            operations.hasEverSucceeded = true;
        } else {
            operations.fail(timeNanos, invokedNanos, implausibleLosses);
        }
    }

    /**
     * Resets a client on a lifecycle event. A crash ends its operations without a completion event, and a Byzantine
     * client has no progress guarantee.
     */
    private void followLifecycle(int node, ProtocolEvent event) {
        if (!cluster.isClient(node) || !(event instanceof NodeLifecycle)) {
            return;
        }
        exempt.set(node, !(event instanceof NodeLifecycle.Started));
        for (int kind = 0; kind < SLOTS; kind++) {
            of(node, kind).clear();
        }
    }

    private void assessIfDue(long nowNanos) {
        if (period.isDueForAssessment(nowNanos)) {
            period.assess(inUse.stream()
                    .mapToLong(operations -> operations.sinceNanos)
                    .min()
                    .orElse(NEVER));
            implausibleLosses = implausibleLosses();
        }
    }

    private void endPeriod(long nowNanos) {
        if (period.owedNanos() == NEVER) {
            return;
        }
        for (UnservedOperations operations : inUse) {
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

    private void examine(UnservedOperations operations, long nowNanos) {
        if (nowNanos - operations.sinceNanos <= MIN_LIMIT_NANOS || nowNanos - period.owedNanos() <= MIN_LIMIT_NANOS) {
            return;
        }
        long fromNanos = operations.backlogSinceNanos;
        long untilNanos = nowNanos;
        if (isBlocked(operations) && period.survivesLostRequests()) {
            fromNanos = Math.max(operations.sinceNanos, period.owedNanos());
        } else if (operations.owedFailures >= Math.max(implausibleLosses, minFailures(operations))) {
            fromNanos = operations.firstOwedNanos;
            untilNanos = operations.backlogSinceNanos == NEVER ? operations.lastFailureNanos : nowNanos;
        }
        long nanos = untilNanos - fromNanos;
        boolean wereOthersServed = wereOthersServed(operations);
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
    private boolean mayBeShed(UnservedOperations operations, long untilNanos) {
        long servedNanos =
                operations.kind == null || operations.kind == OperationKind.GET ? lastSuccessNanos : lastWriteNanos;
        return limits.shedsLoad() && untilNanos - servedNanos < limits.limit().toNanos();
    }

    /**
     * Marks the check undecided if a wait far exceeds the total duration of the faults in it. With frequent faults no
     * single period is long enough for a verdict, but such a wait must not pass.
     */
    private void examineAcrossFaults(UnservedOperations operations, long nowNanos) {
        if (nowNanos - operations.sinceNanos <= MIN_LIMIT_NANOS || undecided != null) {
            return;
        }
        long faultyNanos = period.faultyNanos(nowNanos) - operations.faultyNanos;
        long unexplainedNanos = nowNanos - operations.sinceNanos - 2 * faultyNanos;
        if (faultyNanos > 0
                && operations.invoked >= Math.max(implausibleLosses, MIN_FAILURES_OF_KIND)
                && wereOthersServed(operations)
                && unexplainedNanos > limits.limit().toNanos()) {
            String reason = describe(operations, nowNanos) + ", with faults in effect for only "
                    + DurationText.formatNanos(faultyNanos) + " of that time";
            undecided = undecidedSince(operations.sinceNanos, 0, reason);
        }
    }

    /** Returns whether the pending operations block the client from invoking others. */
    private boolean isBlocked(UnservedOperations operations) {
        return limits.isClosedLoop()
                && operations.kind == null
                && operations.pending > 0
                && operations.pending == operations.invoked;
    }

    private static int minFailures(UnservedOperations operations) {
        return operations.kind == null ? MIN_FAILURES : MIN_FAILURES_OF_KIND;
    }

    private boolean wereOthersServed(UnservedOperations operations) {
        long others = invoked - operations.groupInvoked - operations.invoked;
        return others > 0 && servedPromptly - operations.groupServed >= MOSTLY * others;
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
    void finish(long endNanos) {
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
        rejectedKinds.requireNone(Math.max(MIN_FAILURES_OF_KIND, implausibleLosses), REMEDY);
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
                        && inUse.stream()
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
        return inUse.stream()
                .filter(operations -> isSuspicious(operations, endNanos))
                .min(Comparator.comparingLong(operations -> operations.sinceNanos))
                .map(operations -> undecidedSince(
                        operations.sinceNanos, operations.pending, operations.symptom() + " before the run ended"));
    }

    /** Returns an undecided verdict if all writes of a client have failed, though too few of any one kind. */
    private Optional<Undecided> clientWithoutWrites() {
        int[] failures = new int[cluster.size()];
        BitSet excused = (BitSet) exempt.clone();
        for (UnservedOperations writes : inUse) {
            if (writes.kind != null && writes.kind != OperationKind.GET && !isUnsupported(writes.kind)) {
                failures[writes.client] += writes.invoked - writes.pending;
                excused.set(writes.client, excused.get(writes.client) || writes.hasEverSucceeded);
            }
        }
        return IntStream.range(0, failures.length)
                .filter(client -> failures[client] >= MIN_FAILURES && !excused.get(client))
                .mapToObj(client -> undecidedSince(0, 0, "no write of client " + client + " succeeded"))
                .findFirst();
    }

    private boolean isSuspicious(UnservedOperations operations, long endNanos) {
        boolean isConclusive = operations.invoked >= minFailures(operations)
                || isBlocked(operations)
                || (operations.kind == null && operations.invoked > 0 && !operations.hasEverSucceeded);
        long nanos = operations.wantedUntil(endNanos) - operations.sinceNanos;
        return isConclusive
                && !exempt.get(operations.client)
                && !isUnsupported(operations.kind)
                && (nanos > endNanos / 2 || nanos > limits.suspicious().toNanos());
    }

    /** Returns whether any wait has exceeded its limit. */
    boolean hasStarved() {
        return worst != null;
    }

    /** Returns the undecided verdicts. Valid after {@link #finish}. */
    List<Undecided> undecided() {
        return undecided == null ? List.of() : List.of(undecided);
    }

    private static Undecided undecidedSince(long sinceNanos, long operations, String reason) {
        return new Undecided(
                Watchdog.NAME, "the period since " + DurationText.formatNanos(sinceNanos), operations, reason);
    }

    private static String describe(UnservedOperations operations, long untilNanos) {
        return operations.symptom() + " from " + DurationText.formatNanos(operations.sinceNanos) + " to "
                + DurationText.formatNanos(untilNanos) + " (" + (operations.invoked - operations.pending)
                + " failed or timed out, "
                + operations.pending + " pending)";
    }

    private UnservedOperations of(int client, int kind) {
        int slot = (client - cluster.replicas()) * SLOTS + kind;
        if (unserved[slot] == null) {
            unserved[slot] = new UnservedOperations(client, kind == ALL ? null : KINDS[kind]);
            inUse.add(unserved[slot]);
        }
        return Objects.requireNonNull(unserved[slot]);
    }

    private static int slotOf(Operation operation) {
        if (operation instanceof KeyValueOperation.Get) {
            return OperationKind.GET.ordinal();
        } else if (operation instanceof KeyValueOperation.Put) {
            return OperationKind.PUT.ordinal();
        } else if (operation instanceof KeyValueOperation.Append) {
            return OperationKind.APPEND.ordinal();
        } else if (operation instanceof KeyValueOperation.CompareAndSet) {
            return OperationKind.COMPARE_AND_SET.ordinal();
        }
        return operation instanceof KeyValueOperation.Delete ? OperationKind.DELETE.ordinal() : ALL;
    }
}
