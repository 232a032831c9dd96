package dev.lockstep.scenario.results;

import com.google.common.primitives.Doubles;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.measure.Availability;
import dev.lockstep.network.ModeledNetwork;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds out whether the CPU, NIC or disk of a replica is saturated at the end of a run, as it is in a {@link RetryStorm}. */
final class FinalSaturation {
    private static final int OVERLOADED_INBOX = 100;
    private static final double BUSY = 0.9;

    /** Group commit keeps a healthy disk busy too. A saturated one has syncs of this length, or accepts more than it can write. */
    private static final long LONG_SYNC_NANOS = 100_000_000;

    private record Work(long diskNanos, long syncs, List<Double> networkNanos) {}

    private final Simulation simulation;
    private final ModeledNetwork network;
    private final int replicas;
    private final long fromNanos;
    private List<Work> before = List.of();

    /** Observes the last quarter of a load. */
    FinalSaturation(Simulation simulation, ModeledNetwork network, int replicas, long startNanos, long stopNanos) {
        this.simulation = simulation;
        this.network = network;
        this.replicas = replicas;
        fromNanos = stopNanos - (stopNanos - startNanos) / 4;
    }

    /** Reads the counters if that is due, and returns when to call this method again. */
    long sample() {
        if (simulation.nowNanos() < fromNanos) {
            return fromNanos;
        }
        if (before.isEmpty()) {
            before = IntStream.range(0, replicas).mapToObj(this::work).toList();
        }
        return Availability.NEVER;
    }

    /** Returns the name of a saturated resource, if there is one. */
    Optional<String> resource() {
        return IntStream.range(0, replicas)
                .mapToObj(this::resourceOf)
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<String> resourceOf(int node) {
        Optional<String> device = before.isEmpty() ? Optional.empty() : device(before.get(node), work(node));
        return device.isEmpty() && simulation.hooks().inboxLength(node) >= OVERLOADED_INBOX
                ? Optional.of("inbox")
                : device;
    }

    private Optional<String> device(Work first, Work last) {
        long nanos = simulation.nowNanos() - fromNanos;
        long diskNanos = last.diskNanos - first.diskNanos;
        boolean hasLongSyncs = diskNanos >= LONG_SYNC_NANOS * (last.syncs - first.syncs);
        if (diskNanos > (hasLongSyncs ? nanos * BUSY : nanos / BUSY)) {
            return Optional.of("disk");
        }
        return IntStream.range(0, first.networkNanos.size())
                // a partition fills a congestion window too
                .filter(queue -> queue != ModeledNetwork.WINDOW_QUEUE)
                .filter(queue -> last.networkNanos.get(queue) - first.networkNanos.get(queue) > BUSY * nanos)
                .mapToObj(ModeledNetwork::queueName)
                .findFirst();
    }

    private Work work(int node) {
        return new Work(
                Math.max(simulation.diskNanos(node), simulation.hooks().sharedSyncNanos(node)),
                simulation.hooks().syncs(node),
                Doubles.asList(network.queueWorkNanos(node, true)));
    }
}
