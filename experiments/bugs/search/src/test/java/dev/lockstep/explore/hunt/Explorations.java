package dev.lockstep.explore.hunt;

import dev.lockstep.explore.Pins;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.Capsule;
import dev.lockstep.sweep.Seeds;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Explores scenario files as the command does. */
public final class Explorations {
    public static final HuntListener SILENT = new HuntListener() {
        @Override
        public void ran(Hunt soFar) {}

        @Override
        public void found(Finding finding) {}
    };

    private Explorations() {}

    public static HuntPlan plan(String yaml, StrategyName strategy, int seeds) {
        ScenarioTree file = ScenarioTree.parse(yaml);
        Scenario scenario = file.bind();
        return plan(scenario, Pins.ofFile(file, scenario, List.of()), strategy, seeds);
    }

    public static HuntPlan plan(Scenario scenario, Pins pins, StrategyName strategy, int seeds) {
        return new HuntPlan(scenario, pins, strategy, Seeds.range(1, seeds), null, 2, 0, 1);
    }

    public static List<Scenario> generate(HuntPlan plan) {
        return LongStream.rangeClosed(1, plan.seeds().count())
                .mapToObj(plan.strategy().on(plan.scenario(), plan.pins())::scenario)
                .toList();
    }

    public static Hunt run(HuntPlan plan) {
        return Hunter.of(plan, Trail.NONE, SILENT).run();
    }

    /** Executes one run as an exploration does. */
    public static Optional<Capsule> failure(PlannedRun run) {
        CoverageRunner runner = new CoverageRunner(run.scenario().protocol(), null, Shortcuts.EARLY_END, () -> false);
        return Optional.ofNullable(runner.confirm(runner.attempt(run)).tried().failure());
    }

    public static List<String> failedChecks(HuntPlan plan) {
        return run(plan).findings().stream()
                .map(finding -> finding.capsule().violation().invariant())
                .toList();
    }
}
