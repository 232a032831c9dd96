package dev.lockstep.scenario.results;

import com.google.common.math.LongMath;
import dev.lockstep.measure.window.WindowBounds;
import dev.lockstep.protocol.SpreadMeasure;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The costs per operation of an epidemic, whose work follows the response by many rounds. Under a long load they are counted
 * once the work has built up. Under a short one they are counted until the last item has finished. Both times are known only
 * after the run, so the counters are sampled at growing intervals after the start and the end of the load.
 */
final class SpreadCosts {
    private static final String MESSAGES = "messagesPerOperation";
    private static final String BYTES = "bytesPerOperation";
    private static final String CPU = "cpuMicrosPerOperation";
    private static final double NANOS_PER_MICRO = 1e3;
    private static final long MIN_INTERVAL_NANOS = 50_000_000;
    private static final int INTERVALS_PER_ELAPSED_TIME = 10;

    /** Samples before the first success are thinned out to this fraction of the elapsed time. */
    private static final int IDLE_INTERVALS_PER_ELAPSED_TIME = 100;

    /** A load is long if the build-up takes at most this fraction of it. */
    private static final double MAX_BUILD_UP = 0.8;

    private final WindowBounds bounds;
    private final List<SpreadMeasure> measures;
    private final boolean isScript;
    private final NavigableMap<Long, Counters> samples = new TreeMap<>();

    /** The totals since the start of the run. */
    record Counters(long successes, long messages, long bytes, long cpuNanos) {}

    SpreadCosts(WindowBounds bounds, List<SpreadMeasure> measures, boolean isScript) {
        this.bounds = bounds;
        this.measures = measures;
        this.isScript = isScript;
    }

    /** Returns the costs that no run is long enough to measure, whatever its window and host. */
    static List<String> endless(List<SpreadMeasure> measures) {
        return measures.stream().anyMatch(SpreadMeasure::isEndless) ? List.of(MESSAGES, BYTES, CPU) : List.of();
    }

    void add(long nowNanos, Counters counters) {
        Long previousNanos = samples.lowerKey(nowNanos);
        Long earlierNanos = previousNanos == null ? null : samples.lowerKey(previousNanos);
        // until a request succeeds, the window is polled every second, possibly for the whole run
        if (counters.successes == 0
                && earlierNanos != null
                && nowNanos - earlierNanos
                        < (nowNanos - bounds.load().startNanos()) / IDLE_INTERVALS_PER_ELAPSED_TIME) {
            samples.remove(previousNanos);
        }
        samples.put(nowNanos, counters);
    }

    long nextSampleNanos(long nowNanos) {
        long sinceNanos = nowNanos < bounds.load().endNanos()
                ? bounds.load().startNanos()
                : bounds.load().endNanos();
        return LongMath.saturatedAdd(
                nowNanos, Math.max(MIN_INTERVAL_NANOS, (nowNanos - sinceNanos) / INTERVALS_PER_ELAPSED_TIME));
    }

    /**
     * Returns the costs that replace those of the window. The last sample must be from the end of the run.
     *
     * @param lowerBounds receives their names if the run ended before the work of a short load
     */
    Map<String, Double> costs(Collection<String> lowerBounds) {
        long endNanos = samples.lastKey();
        SpreadMeasure.Work work = measures.stream()
                .map(measure -> measure.work(endNanos))
                .reduce(SpreadMeasure.Work.NONE, SpreadMeasure.Work::max);
        long startNanos = bounds.load().startNanos();
        long stopNanos = Math.min(endNanos, bounds.load().endNanos());
        if (work.medianNanos() <= bounds.openingNanos() - startNanos) {
            return new TreeMap<>();
        }
        if (!isScript && work.medianNanos() <= MAX_BUILD_UP * (stopNanos - startNanos)) {
            long builtUpNanos = sampleAfter(startNanos + work.medianNanos()).getKey();
            // a fault is never cut off as warm-up
            Long fromNanos = samples.floorKey(Math.min(builtUpNanos, bounds.firstDisturbanceNanos()));
            return fromNanos == null ? new TreeMap<>() : between(fromNanos, stopNanos);
        }
        Map<String, Double> costs = between(startNanos, Math.max(work.finishedNanos(), lastSuccessNanos()));
        if (work.finishedNanos() == SpreadMeasure.UNKNOWN) {
            lowerBounds.addAll(costs.keySet());
        }
        return costs;
    }

    private long lastSuccessNanos() {
        long all = sampleAfter(Long.MAX_VALUE).getValue().successes;
        return samples.entrySet().stream()
                .filter(sample -> sample.getValue().successes == all)
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    /** Returns the first sample at or after a time, or else the last one. */
    private Map.Entry<Long, Counters> sampleAfter(long nanos) {
        return Objects.requireNonNull(samples.ceilingEntry(Math.min(nanos, samples.lastKey())));
    }

    private Map<String, Double> between(long fromNanos, long untilNanos) {
        Counters from = sampleAfter(fromNanos).getValue();
        Counters until = sampleAfter(untilNanos).getValue();
        double successes = (double) (until.successes - from.successes);
        Map<String, Double> costs = new TreeMap<>();
        if (successes > 0) {
            costs.put(MESSAGES, (until.messages - from.messages) / successes);
            costs.put(BYTES, (until.bytes - from.bytes) / successes);
            costs.put(CPU, (until.cpuNanos - from.cpuNanos) / NANOS_PER_MICRO / successes);
        }
        return costs;
    }
}
