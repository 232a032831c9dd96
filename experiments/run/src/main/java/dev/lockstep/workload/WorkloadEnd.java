package dev.lockstep.workload;

import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.Optional;

/**
 * Finds the time of a run by which a workload has done all that it describes.
 *
 * <p>Phases end with the last one, or at its start if it is steady and never stops. Renewals end with their load. A
 * steady load ends at its start, or once the overlay of a broadcast has formed.
 */
@Internal
public final class WorkloadEnd {
    /** Waiting for the cluster delays every row of a trace. */
    private static final Duration STARTUP = Duration.ofSeconds(20);

    private WorkloadEnd() {}

    /**
     * Returns when a workload stops, invokes its last listed operation, or reaches its final load. Empty if it is steady or
     * periodic, and never stops.
     */
    public static Optional<Duration> of(Workload workload) {
        Duration stop = workload.stop();
        if (workload instanceof Phases phases) {
            Workload last = phases.phases().getLast();
            return of(last).or(() -> Optional.of(last.start()));
        } else if (workload instanceof Trace trace) {
            Duration last = trace.start().plus(trace.length()).plus(trace.awaitsCluster() ? STARTUP : Duration.ZERO);
            return Optional.of(stop != null && stop.compareTo(last) < 0 ? stop : last);
        } else if (stop != null) {
            return Optional.of(stop);
        } else if (workload instanceof Script script) {
            return Optional.of(script.last());
        } else if (workload instanceof Renewals renewals) {
            return Optional.ofNullable(renewals.load()).flatMap(WorkloadEnd::of);
        }
        return Optional.of(changeOf(workload))
                .filter(change -> !change.isZero())
                .map(workload.start()::plus);
    }

    /** Returns for how long the load of a loop changes, unless it does so periodically. */
    private static Duration changeOf(Workload loop) {
        if (loop instanceof OpenLoop open && !open.rate().repeats()) {
            return open.rate().pieces().stream().map(Rate.Piece::lasts).reduce(Duration.ZERO, Duration::plus);
        }
        return loop instanceof ClosedLoop closed && closed.joinOver() != null ? closed.joinOver() : Duration.ZERO;
    }
}
