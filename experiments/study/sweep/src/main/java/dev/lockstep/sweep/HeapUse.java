package dev.lockstep.sweep;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.metric.CommonMetrics;
import dev.lockstep.protocol.Metric;
import java.util.List;
import java.util.Map;

/**
 * The live heap at each percent of a run, measured after a forced garbage collection. It includes the simulator's own
 * records and the rest of the JVM. The values depend on the machine and are not determined by the seed.
 *
 * <p>Logs that grow between snapshots produce a sawtooth, so growth is computed from two means: over the second tenth
 * of the run, when startup allocation has settled, and over the last tenth.
 *
 * @param mebibytes the samples, starting at 1% of the run; fewer than 100 if the run ended early
 */
public record HeapUse(List<Double> mebibytes) {

    /** The number of samples in a complete run. */
    static final int SAMPLES = 100;

    private static final int TENTH = SAMPLES / 10;

    /** The metric name for the mean heap in the second tenth of the run. */
    public static final String EARLY = "heapEarlyMebibytes";
    /** The metric name for the mean heap in the last tenth of the run. */
    public static final String LATE = "heapLateMebibytes";
    /** The metric name for the relative growth from {@link #EARLY} to {@link #LATE}. */
    public static final String GROWTH = "heapGrowthShare";

    /** The names of the metrics that {@link #figures} returns. */
    public static final List<String> NAMES =
            CommonMetrics.OF_HEAP.stream().map(Metric::name).toList();

    public HeapUse {
        mebibytes = List.copyOf(mebibytes);
    }

    /**
     * Returns the {@link #EARLY}, {@link #LATE} and {@link #GROWTH} metrics, or an empty map if the run ended early.
     */
    public Map<String, Double> figures() {
        if (mebibytes.size() < SAMPLES) {
            return Map.of();
        }
        double early = mean(TENTH);
        double late = mean(SAMPLES - TENTH);
        return ImmutableMap.of(EARLY, early, LATE, late, GROWTH, (late - early) / early);
    }

    private double mean(int from) {
        return mebibytes.subList(from, from + TENTH).stream()
                .mapToDouble(Double::doubleValue)
                .average()
                .orElseThrow();
    }
}
