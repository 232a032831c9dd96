package dev.lockstep.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepSink;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TunerTest {

    /** Returns a tuner whose scenario fails a check if the first parameter is small. */
    private static Tuner tuner() {
        ScenarioTree source = ScenarioTree.parse(
                "{protocol: echo, duration: 2s, workload: {openLoop: {rate: 50}}, options: {breakAfter: 4096}}");
        Scenario scenario = source.bind();
        List<Parameter> parameters =
                List.of(Parameter.parse("options.breakAfter=1..4096", source), Parameter.parse("nodes=3,4", source));
        Goal goal = Goal.parse("throughput", true, MetricRegistry.of(scenario));
        TuningPlan plan =
                new TuningPlan(scenario, goal, List.of(), parameters, Seeds.range(1, 2), 0.05, Duration.ofHours(1));
        return new Tuner(
                plan, ScenarioTree.asWritten(plan.scenario()), 1, ProgressListener.NONE, setting -> SweepSink.NONE);
    }

    @Tag("ci")
    @Test
    void aCheckThatFailsInAProbeIsAFailedStep() {
        Tuning tuning = tuner().sampling(0).run();
        assertThat(tuning.steps()).anyMatch(step -> step.path().equals(Step.MODEL) && step.verdict() == Verdict.FAILED);
        assertThat(tuning.failures()).isNotEmpty();
        assertThat(tuning).as("the failures of other settings do not count").matches(Tuning::held);
    }

    @Tag("ci")
    @Test
    void aCheckThatFailsInTheSampleIsReportedAndLeftOutOfTheModel() {
        int inSearch = tuner().sampling(0).run().failures().size();
        Tuner tuner = tuner();
        assertThat(tuner.run().failures())
                .hasSizeGreaterThan(inSearch)
                .allMatch(
                        capsule -> capsule.scenario().at("/options/breakAfter").intValue(0) < 4096);
        ParameterEffects.Sample sample = tuner.effects().sample();
        assertThat(sample.failed()).isPositive().isEqualTo(30 - sample.measured());
    }

    @Tag("ci")
    @Test
    void theNumberOfRunsIncludesTheSample() {
        Tuner without = tuner().sampling(0);
        Tuner with = tuner().sampling(16);
        without.run();
        with.run();
        assertThat(with.runs() - without.runs()).isBetween(1L, 16L);
    }

    @Test
    void anInterruptedSearchFitsNoModel() {
        Tuner tuner = tuner();
        tuner.stop();
        assertThat(tuner.run().ending()).isEqualTo(Tuning.Ending.INTERRUPTED);
        assertThat(tuner.effects().outcome()).isEqualTo(ParameterEffects.Outcome.NOT_FITTED);
    }
}
