package dev.lockstep.property;

import dev.lockstep.property.TriedRuns.TriedRun;
import dev.lockstep.shrink.NotReproducedException;
import dev.lockstep.shrink.ShrinkLimits;
import dev.lockstep.shrink.ShrinkListener;
import dev.lockstep.shrink.Shrinker;
import dev.lockstep.shrink.Shrunk;
import java.time.Duration;
import java.util.List;
import net.jqwik.api.lifecycle.FalsifiedSample;
import net.jqwik.api.lifecycle.PropertyExecutionResult;

/**
 * The runs to report for a failed property.
 *
 * @param isCutShort whether shrinking ended before it converged
 */
record ShrunkRuns(List<TriedRun> runs, boolean isCutShort) {

    private static final ShrinkLimits LIMITS = new ShrinkLimits(200, Duration.ofSeconds(10), 1);

    /**
     * Continues where jqwik ended, by removing steps with other seeds. jqwik's sample stays as it is, so that it still
     * fails when jqwik repeats it. A scenario that the property has built itself is not changed.
     */
    static ShrunkRuns of(PropertyExecutionResult result, List<TriedRun> runs) {
        FalsifiedSample sample = result.shrunkSample()
                .map(FalsifiedSample.class::cast)
                .or(result::originalSample)
                .orElse(null);
        if (sample == null) {
            return new ShrunkRuns(runs, false);
        }
        boolean isCutShort = sample.shrinkables().stream()
                .anyMatch(part -> part instanceof ShrinkableValue<?> value && !value.isMinimal());
        if (!isCutShort
                && result.throwable().orElse(null) instanceof ViolationError error
                && sample.shrinkables().stream()
                        .anyMatch(part -> part instanceof ShrinkableValue<?>
                                && error.scenario().equals(part.value()))) {
            return withOtherSeeds(error, runs);
        }
        return new ShrunkRuns(runs, isCutShort);
    }

    private static ShrunkRuns withOtherSeeds(ViolationError error, List<TriedRun> runs) {
        try {
            Shrunk shrunk = new Shrinker(LIMITS)
                    .removingOnlySteps()
                    .shrink(error.scenario(), error.seed(), error.violation(), ShrinkListener.NONE);
            TriedRun simplest = new TriedRun(
                    shrunk.capsule().resolvedScenario(), shrunk.capsule().seed());
            return new ShrunkRuns(
                    shrunk.steps() < shrunk.stepsBefore() ? List.of(simplest) : runs, shrunk.isCutShort());
        } catch (NotReproducedException nondeterministic) {
            // reported when the run is saved
            return new ShrunkRuns(runs, false);
        }
    }
}
