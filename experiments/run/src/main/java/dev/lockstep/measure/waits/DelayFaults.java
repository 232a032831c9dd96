package dev.lockstep.measure.waits;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Decides whether the faults that only make messages late explain a timeout. To a client that has given up, a late response is a lost one.
 *
 * <p>Added delays explain it if ten hops with them take half of the timeout: with a timeout of 2 s, from 100 ms on. The delays of
 * overlapping faults add up. A bandwidth limit explains it only if messages have queued at it.
 *
 * <p>A smaller delay can cause timeouts only if a request takes over half of the timeout without it. Such a run is undecided, because
 * counting the network's own delay would let any fault on a slow network excuse every timeout.
 */
final class DelayFaults {

    private final GroupNodes nodes;
    private final ProgressLimits limits;

    /** The delay of each active fault, by its index in the plan. */
    private final Map<Integer, Duration> active = new TreeMap<>();

    private boolean isHarmful;
    private long harmfulUntilNanos = -1;
    private boolean hasLimitedBandwidth;

    DelayFaults(GroupNodes nodes, ProgressLimits limits) {
        this.nodes = nodes;
        this.limits = limits;
    }

    void begin(long nowNanos, int index, Fault fault) {
        hasLimitedBandwidth |= FaultType.limitsBandwidth(fault);
        active.put(index, limits.addedDelay(fault));
        update(nowNanos);
    }

    void end(long nowNanos, int index) {
        if (active.remove(index) != null) {
            update(nowNanos);
        }
    }

    private void update(long nowNanos) {
        harmfulUntilNanos = isHarmful ? nowNanos : harmfulUntilNanos;
        Duration total = active.values().stream().reduce(Duration.ZERO, Duration::plus);
        isHarmful = total.compareTo(limits.promptFailure().dividedBy(ProgressLimits.HOPS_PER_OPERATION)) >= 0;
    }

    /** Returns whether a fault has delayed messages enough at any time after {@code sinceNanos}. */
    boolean explainTimeout(long sinceNanos, long nowNanos) {
        return isHarmful
                || sinceNanos < harmfulUntilNanos
                || (hasLimitedBandwidth
                        && limits.wasThrottled(
                                IntStream.range(0, nodes.group().size()).map(nodes.idInRun()), sinceNanos, nowNanos));
    }
}
