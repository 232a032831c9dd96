package dev.lockstep.experiment;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.tuning.Goal;
import org.jspecify.annotations.Nullable;

/** What diagnosis and tuning have in common: each tries changes to one scenario. */
final class Searches {

    private Searches() {}

    /** Returns the only scenario of an experiment, with its fixed fields applied. It measures the goal, if there is one. */
    static Scenario scenario(Setup setup, @Nullable Metric goal) {
        MetricSelection metrics =
                goal == null ? setup.selection() : setup.selection().with(goal);
        return setup.grid
                .prepare(Seeds.range(1, 1), 1)
                .measuring(metrics)
                .plan()
                .cells()
                .get(0)
                .scenario();
    }

    static Goal goal(Metric metric, boolean isMaximized, Scenario scenario) {
        MetricRegistry metrics = MetricRegistry.of(scenario);
        return Goal.parse(metrics.require(metric.name()).name(), isMaximized, metrics);
    }
}
