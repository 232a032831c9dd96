package dev.lockstep.property;

import dev.lockstep.property.TriedRuns.TriedRun;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.shrink.NotReproducedException;
import dev.lockstep.shrink.ShrinkLimits;
import dev.lockstep.shrink.ShrinkListener;
import dev.lockstep.shrink.Shrinker;
import dev.lockstep.shrink.Shrunk;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.FalsifiedSample;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import org.jspecify.annotations.Nullable;

/**
 * The runs to report for a failed property.
 *
 * @param isCutShort whether shrinking ended before it converged
 * @param continued the result, if shrinking has continued beyond jqwik's sample
 */
record ShrunkRuns(
        List<TriedRun> runs, boolean isCutShort, @Nullable Continued continued) {

    /** The failure of the simplest run, and the parameters of the property with the scenario and seed of that run. */
    record Continued(ViolationError error, List<Object> parameters) {

        /** Appends a new seed unless exactly one parameter has the old one. */
        static Continued of(ViolationError error, List<Object> sample, int scenarioIndex, long oldSeed) {
            List<Object> parameters = new ArrayList<>(sample);
            parameters.set(scenarioIndex, error.scenario());
            if (Collections.frequency(parameters, oldSeed) == 1) {
                parameters.set(parameters.indexOf(oldSeed), error.seed());
            } else if (error.seed() != oldSeed) {
                parameters.add("shrunk to a run with seed " + error.seed());
            }
            return new Continued(error, parameters);
        }
    }

    private static final ShrinkLimits FULL = new ShrinkLimits(Integer.MAX_VALUE, Long.MAX_VALUE, 1);

    /**
     * Continues where jqwik ended, with the shrinker of exploration: unlike jqwik, it sees the failed run, so it can turn
     * the workload into single operations and triggers into plain faults. jqwik's sample stays as it is, so that it still
     * fails when jqwik repeats it. A scenario that the property has built itself is not changed.
     */
    static ShrunkRuns of(PropertyExecutionResult result, List<TriedRun> runs, ShrinkingMode mode) {
        FalsifiedSample sample = result.shrunkSample()
                .map(FalsifiedSample.class::cast)
                .or(result::originalSample)
                .orElse(null);
        if (sample == null) {
            return new ShrunkRuns(runs, false, null);
        }
        boolean isCutShort = sample.shrinkables().stream()
                .anyMatch(part -> part instanceof ShrinkableValue<?> value && !value.isMinimal());
        // otherwise shrinking is off, or too slow for a single step
        boolean hasShrunk = !isCutShort
                || result.shrunkSample()
                        .filter(shrunk -> shrunk.countShrinkingSteps() > 0)
                        .isPresent();
        if (hasShrunk && result.throwable().orElse(null) instanceof ViolationError error) {
            for (int index = 0; index < sample.shrinkables().size(); index++) {
                Shrinkable<?> part = sample.shrinkables().get(index);
                if (part instanceof ShrinkableValue<?> value
                        && value.simplifier() instanceof FixedFields fields
                        && error.scenario().equals(value.value())) {
                    return shrinkFurther(error, sample, index, fields, runs, mode);
                } else if (part instanceof ShrinkableValue<?> value
                        && value.simplifier() instanceof ExploredSpace.Deferring deferring
                        && deferring.property().defersShrinking()
                        && value.value() instanceof Scenario scenario
                        && scenario.options().equals(error.scenario().options())) {
                    return shrinkFurther(error, sample, index, deferring.fields(), runs, mode);
                }
            }
        }
        return new ShrunkRuns(runs, isCutShort, null);
    }

    private static ShrunkRuns shrinkFurther(
            ViolationError error,
            FalsifiedSample sample,
            int scenarioIndex,
            FixedFields fields,
            List<TriedRun> runs,
            ShrinkingMode mode) {
        ShrinkLimits limits = mode == ShrinkingMode.FULL ? FULL : ShrinkLimits.brief(error.scenario(), 1);
        try {
            Shrunk shrunk = new Shrinker(limits)
                    .constrainedBy(fields, fields::holdIn)
                    .shrink(error.scenario(), error.seed(), error.violation(), ShrinkListener.NONE);
            TriedRun simplest = new TriedRun(
                    shrunk.capsule().resolvedScenario(), shrunk.capsule().seed());
            ViolationError simpler = new ViolationError(
                    simplest.scenario(), simplest.seed(), shrunk.capsule().violation());
            simpler.setStackTrace(error.getStackTrace());
            return new ShrunkRuns(
                    List.of(simplest),
                    shrunk.isCutShort(),
                    Continued.of(simpler, sample.parameters(), scenarioIndex, error.seed()));
        } catch (NotReproducedException nondeterministic) {
            // reported when the run is saved
            return new ShrunkRuns(runs, false, null);
        }
    }
}
