package dev.lockstep.bench;

import com.google.common.collect.ImmutableSortedMap;
import java.util.SortedMap;

/**
 * A run stored in a baseline.
 *
 * @param seed the seed of the run
 * @param fingerprint the fingerprint of the run, as 16 hexadecimal digits; empty on real threads or processes
 * @param held whether no check failed
 * @param figures the run's metrics, named as in {@link dev.lockstep.sweep.RunFigures}
 */
public record BaselineRun(long seed, String fingerprint, boolean held, SortedMap<String, Double> figures) {

    public BaselineRun {
        figures = ImmutableSortedMap.copyOfSorted(figures);
    }
}
