package dev.lockstep.realtime;

import dev.lockstep.check.FailedCode;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.NodeFailures;
import java.time.Duration;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** What all threads of a run share: its clock, its end, the queue into the conducting thread. */
final class Shared {

    private static final long LAG_NANOS = 2_000_000;

    /** How far apart the clocks of successive runs on the same disks begin: longer than a run, clock faults included. */
    private static final long RUN_SPACING_NANOS = Duration.ofDays(7).toNanos();

    private final long seed;
    private final int earlierRuns;
    private final @Nullable NodeFailures nodeFailures;
    private final HostClock clock = new HostClock();
    private final Ending ending = new Ending();
    private final Handover<HandedOver> handover = new Handover<>();
    private final int inboxLimit;
    private final FullInbox whenFull;
    private final long lagNanos;
    private final BitSet clients = new BitSet();
    /** Fixed before any thread starts. */
    private int nodes;

    Shared(RealTimeHostBuilder builder) {
        seed = builder.seed;
        earlierRuns = builder.disks == null ? 0 : builder.disks.earlierRuns();
        nodeFailures = builder.nodeFailures;
        inboxLimit = builder.inboxLimit;
        whenFull = builder.whenFull;
        lagNanos = builder.deliversDirectly ? LAG_NANOS : 0;
    }

    Inbox newInbox(int node) {
        return new Inbox(node, inboxLimit, whenFull);
    }

    /** How much later observers may be told what a replica did. */
    long lagNanos() {
        return lagNanos;
    }

    /** Hands over what a node did. That of a client cannot wait, as the workload answers it. */
    void handOver(CallbackEffects batch) {
        handover.add(batch, clients.get(batch.node()) ? 0 : batch.endNanos() + lagNanos);
    }

    long seed() {
        return seed;
    }

    int earlierRuns() {
        return earlierRuns;
    }

    /** The time of day at which the clocks of nodes begin, later than the timestamps that earlier runs have stored. */
    long clockOriginNanos() {
        return Math.multiplyExact(RUN_SPACING_NANOS, earlierRuns);
    }

    HostClock clock() {
        return clock;
    }

    Ending ending() {
        return ending;
    }

    Handover<HandedOver> handover() {
        return handover;
    }

    /** Whether nodes whose callbacks throw crash, and the run goes on. */
    boolean survivesFailures() {
        return nodeFailures == NodeFailures.CRASH;
    }

    /** Whether what code under test throws is a violation, and not a defect of whoever runs it. */
    boolean hasViolations() {
        return nodeFailures != null;
    }

    /** Ends the run as a callback of a node failed, and wakes who conducts it. */
    void fail(int node, Throwable cause) {
        boolean isViolation = hasViolations() && FailedCode.isViolation(cause);
        ending.failNode(node, clock.nowNanos(), isViolation ? violation(node, cause) : cause);
        handover.wake();
    }

    /** Ends the run as the network or what carries messages failed, busy with a node if it is not -1. */
    void failCarrying(int node, Throwable cause) {
        ending.failConducting(node, clock.nowNanos(), cause);
        handover.wake();
    }

    /** What a node threw. */
    static InvariantViolation violation(int node, Throwable cause) {
        return FailedCode.ofNode(node, "on a real thread", cause);
    }

    /** Numbers one more node. */
    int addNode(boolean isClient) {
        clients.set(nodes, isClient);
        return nodes++;
    }

    int nodes() {
        return nodes;
    }

    void requireNode(int node) {
        if (node < 0 || node >= nodes) {
            throw new IllegalArgumentException("node=" + node + " must be between 0 and " + (nodes - 1));
        }
    }
}
