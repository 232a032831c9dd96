package dev.lockstep.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RunEvaluatorTest {

    @Tag("ci")
    @Test
    void aFailedCheckCountsEvenIfTheOtherSeedsAreCancelled() {
        ScenarioTree source = ScenarioTree.parse("{protocol: echo, duration: 2s, options: {breakAfter: 50}}");
        Scenario scenario = source.bind();
        Goal goal = Goal.parse("throughput", true, MetricRegistry.of(scenario));
        List<Parameter> parameters = List.of(Parameter.parse("nodes=3,4", source));
        Seeds seeds = Seeds.range(1, 1_000);
        TuningPlan plan = new TuningPlan(scenario, goal, List.of(), parameters, seeds, 0.05, Duration.ofHours(1));
        SearchBudget budget = new SearchBudget(plan.budget(), () -> 0, ProgressListener.NONE);
        Evaluator evaluator = new RunEvaluator(
                plan, source, Objects.requireNonNull(goal.measure()), 1, budget, setting -> run -> budget.interrupt());

        Evaluation evaluation = evaluator.evaluate(Setting.START, seeds);

        assertThat(evaluation).isNotNull();
        assertThat(evaluation.failures()).isNotEmpty();
    }
}
