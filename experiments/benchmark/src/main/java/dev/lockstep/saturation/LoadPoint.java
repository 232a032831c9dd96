package dev.lockstep.saturation;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.sweep.Estimate;
import java.util.Map;

/**
 * The results at one offered load, over all seeds.
 *
 * @param rate the offered load in operations per second
 * @param runs the number of runs
 * @param kept the number of runs that met all bounds
 * @param measures the estimate of each metric, named as in {@link dev.lockstep.sweep.RunFigures}
 */
public record LoadPoint(double rate, long runs, long kept, Map<String, Estimate> measures) {

    public LoadPoint {
        measures = ImmutableMap.copyOf(measures);
    }
}
