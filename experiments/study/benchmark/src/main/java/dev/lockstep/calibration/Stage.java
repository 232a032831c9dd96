package dev.lockstep.calibration;

import dev.lockstep.realtime.ResourceUse;
import dev.lockstep.realtime.ThreadUse;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The measurements at one load level.
 *
 * @param pauses the duration of each garbage collection pause
 */
record Stage(
        List<NodeProbe> replicas,
        List<NodeProbe> clients,
        NodeProbe conductor,
        ResourceUse use,
        List<Duration> pauses) {

    /**
     * Returns the CPU time of the replicas, including their share of the socket thread, which the model charges to the
     * nodes.
     */
    double replicasNanos() {
        return withSockets(ownNanos());
    }

    double clientsNanos() {
        return withSockets(nanos(use.clients()));
    }

    double conductorNanos() {
        return nanos(use.conductor());
    }

    /** Returns what all threads of the run allocated, or 0 if the JVM does not report it. */
    double allocatedBytes() {
        return Stream.concat(
                        use.replicas().stream().map(ResourceUse.NodeUse::use),
                        Stream.of(use.clients(), use.conductor(), use.network()))
                .mapToDouble(thread -> thread == null || thread.allocatedBytes() == null ? 0 : thread.allocatedBytes())
                .sum();
    }

    /** Returns the number of callbacks on all nodes. */
    double callbacks() {
        return callbacks(replicas) + callbacks(clients);
    }

    static double callbacks(List<NodeProbe> probes) {
        return probes.stream().mapToDouble(NodeProbe::callbacks).sum();
    }

    static double wakeUps(List<NodeProbe> probes) {
        return (double) probes.stream()
                .mapToLong(probe -> probe.wakeUpDelayNanos().getTotalCount())
                .sum();
    }

    private double ownNanos() {
        return use.replicas().stream()
                .mapToDouble(replica -> nanos(replica.use()))
                .sum();
    }

    private double withSockets(double nanos) {
        return nanos * (1 + nanos(use.network()) / Math.max(1, ownNanos() + nanos(use.clients())));
    }

    private static double nanos(@Nullable ThreadUse thread) {
        return thread == null || thread.cpuNanos() == null
                ? 0
                : thread.cpuNanos().doubleValue();
    }
}
