package dev.lockstep.pbft.invariants;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;

/**
 * Checks that every proactive recovery ends once the system is synchronous and all replicas are up (TOCS §5.3). The
 * recovery point may be many batches ahead, and load delays the recovery request, so each new batch restarts the
 * deadline. The bound does not cover runs with a node that was Byzantine or lost its state. The deadline begins no
 * earlier than one {@code recovery.period} after the healing or restart.
 */
@Internal
public final class RecoveriesEnd implements Invariant {
    private final int replicas;
    private final long periodNanos;
    private final long boundNanos;
    private final BitSet recovering = new BitSet();
    private final BitSet down = new BitSet();
    private boolean hasFaultyNode;
    private long highestExecuted;
    private long sinceNanos;
    private long recoveries;

    /**
     * Creates the check for one run.
     *
     * @param period the watchdog period, for half of which replicas may ignore a recovery request
     * @param bound the maximum latency of a request
     */
    public RecoveriesEnd(int replicas, Synchrony synchrony, Duration period, Duration bound) {
        this.replicas = replicas;
        periodNanos = period.toNanos();
        boundNanos = bound.toNanos();
        sinceNanos = synchrony.since().toNanos() + periodNanos;
    }

    @Override
    public String name() {
        return "recoveries-end";
    }

    @Override
    public Examined examined() {
        return recovering.isEmpty() || isRequired()
                ? Examined.of(recoveries, "recoveries").awaiting(!recovering.isEmpty(), "a recovery in progress")
                : Examined.nothing("a node was faulty, or a replica is down");
    }

    /** Overridden to declare that a run may end early: {@link #examined} reports a recovery in progress. */
    @Override
    public List<Undecided> undecided() {
        return List.of();
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        checkDeadline(timeNanos);
        if (event instanceof PbftEvent.Executed executed && executed.sequence() > highestExecuted) {
            highestExecuted = executed.sequence();
            sinceNanos = Math.max(sinceNanos, timeNanos);
        } else if (event instanceof PbftEvent.RecoveryBegun) {
            recovering.set(node);
            sinceNanos = Math.max(sinceNanos, timeNanos + periodNanos);
        } else if (event instanceof PbftEvent.RecoveryCompleted) {
            recovering.clear(node);
            recoveries++;
        } else if (event instanceof PbftEvent.Recovered recovered) {
            hasFaultyNode |= recovered.amnesiac();
        } else if (event instanceof NodeLifecycle) {
            onLifecycle(timeNanos, node, event);
        }
    }

    @Override
    public void finish(long endNanos) {
        checkDeadline(endNanos);
    }

    private void onLifecycle(long timeNanos, int node, ProtocolEvent event) {
        hasFaultyNode |= event instanceof NodeLifecycle.Compromised || NodeLifecycle.losesSyncedData(event);
        sinceNanos = Math.max(sinceNanos, timeNanos);
        if (event instanceof NodeLifecycle.Crashed && node < replicas) {
            down.set(node);
            recovering.clear(node);
        } else if (event instanceof NodeLifecycle.Started) {
            down.clear(node);
        }
    }

    private boolean isRequired() {
        return !hasFaultyNode && down.isEmpty();
    }

    private void checkDeadline(long nowNanos) {
        if (!recovering.isEmpty() && isRequired() && nowNanos - sinceNanos > boundNanos) {
            int replica = recovering.nextSetBit(0);
            throw violation("replica " + replica + " is still recovering, though there was no fault or new batch for "
                            + boundNanos / NANOS_PER_SECOND + " s after " + sinceNanos / NANOS_PER_SECOND + " s")
                    .rule("recovery-stalls")
                    .nodes(replica);
        }
    }
}
