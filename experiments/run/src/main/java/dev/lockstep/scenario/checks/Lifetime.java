package dev.lockstep.scenario.checks;

import dev.lockstep.memory.FieldSize;
import dev.lockstep.memory.NodeSizes;
import dev.lockstep.memory.SizeHistory;
import dev.lockstep.memory.SizeHistory.Growth;
import dev.lockstep.memory.Trend;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** The samples of a node from its start to its crash, with what else could explain its growth. */
final class Lifetime {

    /** The id for the state that all nodes share. */
    static final int SHARED = -1;

    /** In less time, ordinary timeouts and retention periods would look like leaks. */
    static final Duration SHORTEST = Duration.ofMinutes(4);

    static final String UNCOMPACTED = "so does its storage, so it may be a log that has not been compacted yet";

    private static final double MAX_ABANDONED_RATIO = 0.05;
    private static final int MIN_OPERATIONS = 1000;
    private static final int LOAD_PARTS = 4;

    /** The factor within which two rates count as equal. */
    private static final double TOLERANCE = 1.25;

    /** A store may hold a key, its value and an inner node at one path. */
    private static final double OBJECTS_PER_KEY = 3;

    private static final List<String> VALUE_CLASSES = List.of("Value", "String", "StringBuilder", "byte[]");

    private final int node;
    private final boolean hasThreads;
    private final SizeHistory sizes = new SizeHistory();
    private final List<Sample> samples = new ArrayList<>();

    /**
     * The state of the run at a sample.
     *
     * @param keys the number of distinct keys that were written
     * @param faults the number of crashes and other faults that have begun
     * @param isDisturbed whether a fault is active or a node is down
     */
    record Load(
            long invoked, long abandoned, long pending, long keys, long appends, long faults, boolean isDisturbed) {}

    private record Sample(long nanos, Load load, long storedRecords, long storedBytes, long references) {}

    Lifetime(int node, boolean hasThreads) {
        this.node = node;
        this.hasThreads = hasThreads;
    }

    void add(long nanos, FieldSize fields, Load load, long storedRecords, long storedBytes, long references) {
        sizes.add(nanos, fields);
        samples.add(new Sample(nanos, load, storedRecords, storedBytes, references));
    }

    int node() {
        return node;
    }

    SizeHistory sizes() {
        return sizes;
    }

    long nanos() {
        return samples.isEmpty() ? 0 : last().nanos - samples.get(0).nanos;
    }

    boolean isLongEnough() {
        return samples.size() >= Trend.MIN_VALUES && nanos() >= SHORTEST.toNanos();
    }

    /** Returns whether the node's growth alone would make it too large to measure in twice the time. */
    boolean outgrowsRepeat() {
        double gained = trend(Sample::references).growthPerMinute()
                * (double) nanos()
                / (double) Duration.ofMinutes(1).toNanos();
        return 2 * gained >= NodeSizes.MAX_REFERENCES;
    }

    long endNanos() {
        return samples.isEmpty() ? 0 : last().nanos;
    }

    /** Returns whether a fault acted on the samples that trends examine. */
    boolean hasFaults() {
        return last().load.faults > settled().get(0).load.faults
                || settled().stream().anyMatch(sample -> sample.load.isDisturbed);
    }

    /** Returns the time of the first sample that trends examine. */
    long settledNanos() {
        return settled().get(0).nanos;
    }

    boolean hasLoad() {
        return last().load.invoked > 0;
    }

    /** Returns whether operations were invoked at the same rate throughout, allowing for Poisson noise. */
    boolean hasSteadyLoad() {
        List<Sample> settled = settled();
        double partNanos = (double) (last().nanos - settled.get(0).nanos) / LOAD_PARTS;
        LongSummaryStatistics counts = new LongSummaryStatistics();
        for (int part = 0; part < LOAD_PARTS; part++) {
            Sample from = settled.get(part * (settled.size() - 1) / LOAD_PARTS);
            Sample to = settled.get((part + 1) * (settled.size() - 1) / LOAD_PARTS);
            counts.accept(Math.round((to.load.invoked - from.load.invoked) * partNanos / (to.nanos - from.nanos)));
        }
        return (counts.getMax() > 0 || !hasLoad())
                && counts.getMax() <= TOLERANCE * counts.getMin() + 4 * Math.sqrt((double) counts.getMax());
    }

    /** Returns why a field that grows steadily may not be a leak. */
    Optional<String> excuse(Growth growth) {
        // what ended in the first half cannot explain growth that continues through the second
        List<Sample> late = samples.subList(samples.size() / 2, samples.size());
        Load first = late.get(0).load;
        long invoked = last().load.invoked - first.invoked;
        if (2 * late.stream().filter(sample -> sample.load.isDisturbed).count() > late.size()) {
            return Optional.of("a fault is active or a node is down, so it may be a backlog");
        } else if (trend(sample -> sample.load.pending).rises()
                || last().load.abandoned - first.abandoned > MAX_ABANDONED_RATIO * invoked) {
            return Optional.of("the cluster does not keep up with the load, so it may be a backlog");
        } else if (invoked > 0 && last().load.invoked - samples.get(0).load.invoked < MIN_OPERATIONS) {
            return Optional.of("fewer than " + MIN_OPERATIONS + " operations would not fill even a small cache");
        } else if (last().load.appends > first.appends && VALUE_CLASSES.contains(growth.elementClass())) {
            return Optional.of("the workload appends to values");
        } else if (isExplainedByNewKeys(growth)) {
            return Optional.of("the workload writes new keys about as fast; use fewer keys");
        } else if (isLike(growth, trend(Sample::storedRecords), 1 / TOLERANCE, TOLERANCE)
                || (hasThreads && trend(Sample::storedBytes).rises())) {
            return Optional.of(UNCOMPACTED);
        }
        return Optional.empty();
    }

    /** New keys that run out cannot explain growth that continues at a steady rate. */
    private boolean isExplainedByNewKeys(Growth growth) {
        Trend keys = trend(sample -> sample.load.keys);
        return keys.rises()
                && growth.itemsPerMinute() > 0
                && growth.itemsPerMinute() <= OBJECTS_PER_KEY * keys.steadyGrowthPerMinute();
    }

    /** Returns whether a field gains an element for each new key, or smoothly grows with them, as a store does while it fills. */
    boolean followsKeys(Growth growth) {
        Trend keys = trend(sample -> sample.load.keys);
        // a node that receives only some of the writes meets its last keys later
        double gained = growth.itemsPerMinute()
                * (double) nanos()
                / (double) Duration.ofMinutes(1).toNanos();
        boolean lagsBehind =
                growth.isSmooth() && keys.growth() > 0 && gained > 0 && gained <= (double) last().load.keys;
        return lagsBehind || isLike(growth, keys, growth.isSmooth() ? -1 : 1 / TOLERANCE, OBJECTS_PER_KEY);
    }

    /** Returns whether a field gains elements at the rate of a series, times a factor within these bounds. */
    private static boolean isLike(Growth growth, Trend series, double least, double most) {
        return series.rises()
                && growth.itemsPerMinute() > least * series.growthPerMinute()
                && growth.itemsPerMinute() <= most * series.growthPerMinute();
    }

    private Trend trend(ToLongFunction<Sample> value) {
        return new Trend(sizes.nanos(), samples.stream().mapToLong(value).toArray());
    }

    private List<Sample> settled() {
        return samples.subList(Trend.settled(samples.size()), samples.size());
    }

    private Sample last() {
        return samples.getLast();
    }
}
