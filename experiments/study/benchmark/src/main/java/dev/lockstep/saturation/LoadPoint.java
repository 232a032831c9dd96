package dev.lockstep.saturation;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.node.Internal;
import dev.lockstep.sweep.Estimate;
import java.util.Map;

/**
 * The results at one offered load, over all seeds.
 *
 * @param rate the offered load in operations per second
 * @param runs the number of runs
 * @param kept the number of runs that met all bounds
 * @param measures the estimate of each metric, named as in {@link dev.lockstep.sweep.RunFigures}. If runs were shorter than
 *     the scenario's duration, {@code shortRunSeconds} is their length
 */
public record LoadPoint(double rate, long runs, long kept, Map<String, Estimate> measures) {

    @Internal
    public static final String SHORT_RUN_SECONDS = "shortRunSeconds";

    public LoadPoint {
        measures = ImmutableMap.copyOf(measures);
    }
}
