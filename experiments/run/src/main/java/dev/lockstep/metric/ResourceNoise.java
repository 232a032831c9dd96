package dev.lockstep.metric;

import dev.lockstep.node.Internal;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceUse;
import dev.lockstep.scenario.real.ResourceValues;
import java.util.Map;
import java.util.Optional;

/**
 * How much a resource may differ between two periods of a trend, although the code is the same. A baseline instead has the spread of its
 * runs.
 *
 * @param relative the limit as a fraction of the earlier value
 * @param absolute what is added to it, in the unit of the metric
 * @param batching the factor, at least 1, by which messages per operation rose. A busier machine forms larger batches,
 *     so the costs per operation follow its load
 */
@Internal
public record ResourceNoise(double relative, double absolute, double batching) {
    private static final String MESSAGES = "messagesPerOperation";

    /** These also depend on JIT compilation, which removes allocations and takes CPU time. */
    private static final Map<String, Double> COSTS = Map.of(
            ResourceValues.REPLICAS_CPU,
            0.5,
            ResourceValues.CPU,
            1.0,
            ResourceValues.REPLICAS_ALLOCATED,
            0.35,
            ResourceValues.ALLOCATED,
            0.35);

    private static final Map<String, ResourceNoise> LEVELS = Map.of(
            // a log may have just been compacted
            ResourceValues.HEAP_PER_REPLICA, new ResourceNoise(0.25, 4, 1),
            // includes loaded classes and the state of the checks
            ResourceValues.LIVE_HEAP, new ResourceNoise(0.25, 16, 1),
            // a run may or may not have a collection
            ResourceValues.LONGEST_PAUSE, new ResourceNoise(2, 200, 1),
            ResourceValues.THREADS, new ResourceNoise(0.1, 4, 1));

    /**
     * Returns the limit of a metric, if it has one. That of a heap trend is the error of both sides.
     *
     * @param before the earlier values by name
     * @param now the later values
     */
    public static Optional<ResourceNoise> of(String name, Map<String, Double> before, Map<String, Double> now) {
        Double ofCost = COSTS.get(name);
        if (ofCost != null) {
            return Optional.of(new ResourceNoise(ofCost, 0, batching(name, before, now)));
        }
        return trendError(name, before, now)
                .map(error -> new ResourceNoise(0, error, 1))
                .or(() -> Optional.ofNullable(LEVELS.get(name)));
    }

    /** Returns the factor, at least 1, by which smaller batches may have raised a metric. */
    public static double batching(String name, Map<String, Double> before, Map<String, Double> now) {
        double messages = before.getOrDefault(MESSAGES, 0.0);
        boolean isPerOperation = ResourceMetrics.isResource(name) && name.contains("operation_");
        return messages == 0 || !isPerOperation ? 1 : Math.max(1, now.getOrDefault(MESSAGES, 0.0) / messages);
    }

    /** Returns the sum of the errors that both sides state for a heap trend, or empty for any other metric. */
    public static Optional<Double> trendError(String name, Map<String, Double> before, Map<String, Double> now) {
        return ResourceMetrics.errorOf(name)
                .map(error -> before.getOrDefault(error, 0.0) + now.getOrDefault(error, 0.0));
    }

    /** Returns whether the values of a real run show that other processes interfered with it. */
    public static boolean showsInterference(Map<String, Double> values) {
        Double invalid = values.get(ResourceValues.INVALID_TIMINGS);
        if (invalid != null) {
            return invalid > 0;
        }
        // earlier releases stored only these
        Double waiting = values.get(ResourceValues.name(ResourceFigure.WAITING_THREADS));
        Double others = values.get(ResourceValues.name(ResourceFigure.OTHERS_CPU));
        Double own = values.get(ResourceValues.name(ResourceFigure.PROCESS_CPU));
        return waiting != null && others != null && own != null && ResourceUse.isContended(waiting, others, own, 1);
    }

    /** Returns whether a value rose by more than the noise, although that may be due to batching. */
    public boolean isExceeded(double before, double now) {
        return now - before > relative * Math.abs(before) + absolute;
    }

    /** Returns whether a value rose by more than noise and batching together explain. */
    public boolean isCertainlyExceeded(double before, double now) {
        return isExceeded(before * batching, now);
    }
}
