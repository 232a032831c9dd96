package dev.lockstep.experiment;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Outcome;
import dev.lockstep.runner.EntryPoint;
import dev.lockstep.runner.SavedSearch;
import dev.lockstep.runner.StudyRunner;
import dev.lockstep.runner.StudyTask;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.tuning.Goal;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** What capacity searches, diagnosis and tuning have in common. */
final class Searches {

    private Searches() {}

    /** Returns the only scenario of an experiment, with its fixed fields applied. It measures the goal, if there is one. */
    static Scenario scenario(Setup setup, @Nullable Metric goal) {
        MetricSelection metrics =
                goal == null ? setup.selection() : setup.selection().with(goal);
        SweepPlan plan = setup.prepare(Seeds.range(1, 1)).measuring(metrics).plan();
        Scenario scenario = plan.cells().get(0).scenario();
        // a sweep passes built-in metrics to its output, but a search reads them from its scenario
        return setup.metrics().isEmpty() ? scenario : metrics.applyTo(scenario);
    }

    /** Runs a search, and saves it if the experiment has a directory. */
    static Outcome run(StudyTask search, Setup setup, EntryPoint entry) {
        Path directory = setup.directory();
        return StudyRunner.run(SavedSearch.of(search, directory == null ? null : directory.toAbsolutePath()), entry);
    }

    static Goal goal(Metric metric, boolean isMaximized, Scenario scenario) {
        MetricRegistry metrics = MetricRegistry.of(scenario);
        return Goal.parse(metrics.require(metric.name()).name(), isMaximized, metrics);
    }
}
