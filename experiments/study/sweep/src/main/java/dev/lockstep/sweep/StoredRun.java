package dev.lockstep.sweep;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.LowerBound;
import java.util.List;
import java.util.Map;

/**
 * A run read from the directory of a sweep.
 *
 * @param parameters the assigned values by path, in axis order
 * @param seed the seed of the run
 * @param lockstepVersion the version that executed the run
 * @param scenarioHash the SHA-256 hash of the scenario, as 64 hexadecimal digits
 * @param fingerprint the fingerprint of the run, as 16 hexadecimal digits
 * @param held whether no check failed
 * @param figures the run's metrics by name
 * @param undecided the names of the undecided checks
 * @param lowerBounds the names of the metrics whose true value is higher
 * @param intervalRisks the column of that name, from which a comparison decides whether an interval is reliable
 * @param isErrorOfCheck internal: whether the run failed because a check threw an exception
 */
public record StoredRun(
        Map<String, String> parameters,
        long seed,
        String lockstepVersion,
        String scenarioHash,
        String fingerprint,
        boolean held,
        Map<String, Double> figures,
        List<String> undecided,
        List<String> lowerBounds,
        String intervalRisks,
        @Internal boolean isErrorOfCheck) {

    @Internal
    public StoredRun {
        parameters = ImmutableMap.copyOf(parameters);
        figures = ImmutableMap.copyOf(figures);
        undecided = List.copyOf(undecided);
        lowerBounds = List.copyOf(lowerBounds);
    }

    /** Returns the metrics by name, for aggregation. */
    @Internal
    public Map<String, Measured> observations() {
        return IntervalRisks.parse(intervalRisks).observations(LowerBound.marked(figures, lowerBounds));
    }
}
