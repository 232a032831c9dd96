package dev.lockstep.memory;

import dev.lockstep.protocol.Metric;
import java.util.Collection;
import java.util.List;

/** The metrics of the replicas' memory in virtual time. */
public final class MemoryMetrics {

    public static final String MAX = "stateBytesMax";
    public static final String MEAN = "stateBytesPerNode";
    public static final String GROWTH = "stateGrowthBytesPerMinute";
    public static final String KILLS = "outOfMemoryKills";
    public static final String LIMIT_SHARE = "memoryMaxShare";

    /** The metrics that are exact only if no inspection of the memory limits is skipped. */
    public static final List<String> OF_INSPECTIONS = List.of(MAX, LIMIT_SHARE, KILLS);

    private static final String NO_LIMIT = "no replica has a memory limit";

    public static final Metric MAX_METRIC = Metric.of(
                    MAX, Metric.Unit.BYTES, "Largest sampled size of a replica's state in memory.")
            .lowerIsBetter()
            .absentWhen("neither checks.leaks nor a memory limit is set, or the run was on real threads");
    public static final Metric MEAN_METRIC = Metric.of(
                    MEAN, Metric.Unit.BYTES, "Mean size of a replica's state in memory, at its last sample.")
            .lowerIsBetter()
            .absentWhen("checks.leaks is not set, or the run was on real threads");
    public static final Metric GROWTH_METRIC = Metric.number(
                    GROWTH,
                    "Fastest growth of a replica's state after the first quarter of its lifetime, including"
                            + " data that grows by design.")
            .lowerIsBetter()
            .absentWhen("checks.leaks is not set, no replica was up for a quarter of the load, or the run was"
                    + " on real threads");
    public static final Metric LIMIT_SHARE_METRIC = Metric.of(
                    LIMIT_SHARE, Metric.Unit.RATIO, "Largest size of a replica's state relative to its memory limit.")
            .lowerIsBetter()
            .absentWhen(NO_LIMIT);
    public static final Metric KILLS_METRIC = Metric.count(
                    KILLS, "Times that a replica was killed because it exceeded its memory limit.")
            .lowerIsBetter()
            .absentWhen(NO_LIMIT);

    private MemoryMetrics() {}

    /** Returns whether the lower bounds of a run show that it skipped inspections. */
    public static boolean areSampled(Collection<String> lowerBounds) {
        return lowerBounds.contains(LIMIT_SHARE) && !lowerBounds.contains(KILLS);
    }
}
