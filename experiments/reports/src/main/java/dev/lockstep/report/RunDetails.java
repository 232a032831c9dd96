package dev.lockstep.report;

import dev.lockstep.measure.LagOverTime;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Run;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a report shows of a run in addition to its result.
 *
 * @param confounders see {@link Run#confounders}; null if they are unknown
 */
@Internal
public record RunDetails(LagOverTime lag, @Nullable List<String> confounders) {

    /** The details of a run of which only the result is known. */
    public static final RunDetails NONE = new RunDetails(LagOverTime.NONE, null);

    /** Returns the details of a run that has ended. */
    public static RunDetails of(Run run) {
        return new RunDetails(run.lagOverTime(), run.confounders());
    }
}
