package dev.lockstep.bench;

import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.data.Default;
import dev.lockstep.node.Internal;
import java.util.List;
import java.util.SortedMap;

/**
 * A run stored in a baseline.
 *
 * @param seed the seed of the run
 * @param fingerprint the fingerprint of the run, as 16 hexadecimal digits; empty on real threads or processes
 * @param held whether no check failed
 * @param figures the run's metrics, named as in {@link dev.lockstep.sweep.RunFigures}
 * @param lowerBounds the metrics whose true value is higher
 */
public record BaselineRun(
        long seed,
        String fingerprint,
        boolean held,
        SortedMap<String, Double> figures,
        @Default("[]") List<String> lowerBounds) {

    @Internal
    public BaselineRun {
        lowerBounds = List.copyOf(lowerBounds);
        figures = ImmutableSortedMap.copyOfSorted(figures);
    }
}
