package dev.lockstep.report;

import dev.lockstep.measure.cluster.LagOverTime;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Run;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * What a report shows of a run in addition to its result.
 *
 * @param confounders see {@link Run#confounders}; null if they are unknown
 * @param reachByAge see {@link Run#reachByAge}
 */
@Internal
public record RunDetails(
        LagOverTime lag, @Nullable List<String> confounders, List<SortedMap<Long, Double>> reachByAge) {

    /** The details of a run of which only the result is known. */
    public static final RunDetails NONE = new RunDetails(LagOverTime.NONE, null, List.of());

    /** Returns the details of a run that has ended. */
    public static RunDetails of(Run run) {
        return new RunDetails(run.lagOverTime(), run.confounders(), run.reachByAge());
    }
}
