package dev.lockstep.scenario;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.DurationText;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.random.Distribution;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Recurring pauses of each replica, such as those of a garbage collector. Replicas pause independently, unless they share a machine.
 * A run generates
 * the pauses from its seed, as faults.
 *
 * @param every the time from the end of one pause of a replica to the start of its next
 * @param lasts the length of a pause
 */
public record Pauses(DurationDistribution every, DurationDistribution lasts) {

    private static final long GAP = ContentHash.hash("pauses every");
    private static final long LENGTH = ContentHash.hash("pauses lasts");
    private static final long PHASE = ContentHash.hash("pauses begin");

    /** The same limit as for other kinds of generated faults. */
    private static final int MAX_PAUSES = 100_000;

    /** The number of samples from which the number of pauses in a run is estimated. */
    private static final int ESTIMATE_SAMPLES = 1_000;

    /**
     * Returns pauses with the empirical distributions of recorded ones, or empty if none were recorded.
     *
     * @param lengthByEnd the length of each pause by its end time, in nanoseconds
     * @param recordedNanos the length of the recording
     */
    static Optional<Pauses> fromRecorded(SortedMap<Long, Long> lengthByEnd, long recordedNanos) {
        if (lengthByEnd.isEmpty()) {
            return Optional.empty();
        }
        List<Duration> gaps = new ArrayList<>();
        List<Duration> lengths = new ArrayList<>();
        // the times after the last pause and before the first form one gap, which preserves the rate of pauses
        long beforeNanos = lengthByEnd.lastKey() - recordedNanos;
        for (Map.Entry<Long, Long> pause : lengthByEnd.entrySet()) {
            gaps.add(Duration.ofNanos(Math.max(0, pause.getKey() - pause.getValue() - beforeNanos)));
            lengths.add(Duration.ofNanos(pause.getValue()));
            beforeNanos = pause.getKey();
        }
        return Optional.of(
                new Pauses(new DurationDistribution.Empirical(gaps), new DurationDistribution.Empirical(lengths)));
    }

    /** Throws {@link IllegalArgumentException} if a run would have too many pauses. */
    @Internal
    public void requireWithinLimit(int replicas, Duration duration) {
        Distribution gaps = every.nanos();
        Distribution lengths = lasts.nanos();
        double nanos = 0;
        for (int i = 0; i < ESTIMATE_SAMPLES; i++) {
            nanos += sample(gaps, Mix.mix(GAP, i)) + sample(lengths, Mix.mix(LENGTH, i));
        }
        double count = (double) replicas * duration.toNanos() * ESTIMATE_SAMPLES / nanos;
        if (count > MAX_PAUSES) {
            throw new IllegalArgumentException("pauses.every generates about " + Math.round(count) + " pauses of "
                    + replicas + " replicas in duration=" + DurationText.format(duration)
                    + ", but must generate at most " + MAX_PAUSES);
        }
    }

    /** Generates the pauses of a run, sorted by time. Replicas that share a machine pause together. */
    List<Fault> generate(Cluster cluster, Duration duration, long seed) {
        if (!MachineTargets.areShared(cluster)) {
            return generate(cluster.replicas(), duration, seed);
        }
        return generate(cluster.machines(), duration, seed).stream()
                .map(pause -> pause.aimed(node -> MachineTargets.machine(node.id())))
                .toList();
    }

    /** Generates the pauses of independent replicas, sorted by time. */
    List<Fault> generate(int replicas, Duration duration, long seed) {
        Distribution gaps = every.nanos();
        Distribution lengths = lasts.nanos();
        List<Fault> faults = new ArrayList<>();
        for (int node = 0; node < replicas; node++) {
            double atNanos = firstNanos(gaps, seed, node);
            for (int i = 0; atNanos < duration.toNanos(); i++) {
                double nanos =
                        Math.min(sample(lengths, Mix.key(seed, LENGTH, node, i, 0)), (double) duration.toNanos());
                faults.add(new NodeFault.Pause(
                        NodeTarget.node(node), Duration.ofNanos((long) atNanos), Duration.ofNanos((long) nanos)));
                atNanos += nanos + sample(gaps, Mix.key(seed, GAP, node, i, 0));
            }
        }
        faults.sort(Comparator.comparing(Fault::at));
        return faults;
    }

    /**
     * Returns the start of a replica's first pause. The run begins at a random point of a gap, because otherwise all
     * replicas would pause together.
     */
    private static double firstNanos(Distribution gaps, long seed, int node) {
        return Draws.unit(Mix.key(seed, PHASE, node, 0, 0)) * sample(gaps, Mix.key(seed, PHASE, node, 1, 0));
    }

    private static double sample(Distribution nanos, long key) {
        return Math.max(1, nanos.sample(key));
    }
}
