package dev.lockstep.sweep;

import com.google.common.collect.Maps;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Scenario;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Averages the runs of one cell as a stream. A metric has a mean only if every run has a value, because the runs without one are
 * often the worst: if the runs with a stale read fail, the others average to no stale reads.
 */
@Internal
public final class CellSample {

    private final Map<String, MetricSample> samples = new LinkedHashMap<>();
    private long runs;

    /** Returns the means of some runs of a scenario. */
    public static Map<String, Estimate> means(Scenario scenario, List<Map<String, Measured>> runs) {
        CellSample sample = new CellSample();
        runs.forEach(sample::add);
        return sample.means(MetricRegistry.of(scenario));
    }

    /** Returns the values that a run contributes. It has none if a check failed, because it then ended early. */
    public static Map<String, Measured> valuesOf(SweepRun run) {
        return run.result().held() ? Measured.allOf(run) : Map.of();
    }

    void add(Map<String, Measured> run) {
        runs++;
        run.forEach((name, value) ->
                samples.computeIfAbsent(name, unseen -> new MetricSample()).add(value));
    }

    long runs() {
        return runs;
    }

    Map<String, Estimate> means(MetricRegistry known) {
        MetricRegistry metrics = known.withReported(samples.keySet());
        Map<String, Estimate> means = new LinkedHashMap<>();
        samples.forEach((name, sample) -> {
            if (sample.size() == runs) {
                means.put(name, sample.estimate(metrics.require(name).unit()));
            }
        });
        return means;
    }

    /** Returns the number of runs that have each metric. */
    Map<String, Long> coverage() {
        return Maps.transformValues(samples, MetricSample::size);
    }
}
