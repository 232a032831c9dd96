package dev.lockstep.cli.run;

import dev.lockstep.cli.shared.CommandEntryPoint;
import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.ExperimentOptions;
import dev.lockstep.cli.shared.RewrittenCommand;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.experiment.Setting;
import dev.lockstep.experiment.Setup;
import dev.lockstep.experiment.Verb;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.results.Outcome;
import dev.lockstep.runner.RealTask;
import dev.lockstep.scenario.RunFailedException;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Arms;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepPlan;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The part of {@code lockstep real} that applies to several runs. */
record RealGrid(
        ExperimentOptions inputs, Seeds seeds, RealOptions options, ProcessOptions processes, CommandSession session) {

    /** Validates the whole grid, runs it, and returns the exit code. */
    int run() {
        if (inputs.isGiven(Setting.EXPORT)) {
            throw needsOneRun(inputs.typed(Setting.EXPORT));
        }
        options.watch.optionOfOneRun().ifPresent(option -> {
            throw needsOneRun(option);
        });
        Setup setup = inputs.setup();
        Set<String> notes = new LinkedHashSet<>();
        SweepPlan plan = adapted(setup.cells(seeds).measuring(setup.selection()).plan(), notes::add);
        MetricRegistry registry = RealTask.registry(plan);
        setup.metrics().forEach(name -> registry.require(Setting.MEASURE.option(), name));
        List<String> metrics = registry.resolve(setup.metrics());
        RealTask task =
                new RealTask(plan, metrics, setup.thresholds(), options.settings(session.err()), setup.directory());
        session.claimOutput(setup.directory());
        notes.forEach(session.err()::println);
        try {
            Outcome outcome = CommandEntryPoint.run(task, session);
            task.throwAnyError();
            return ExitCode.of(outcome, session);
        } catch (RunFailedException e) {
            throw RealSession.explained(e);
        }
    }

    private SweepPlan adapted(SweepPlan plan, Consumer<String> notes) {
        if (plan.choice().experiment() != null) {
            throw new InvalidInputException(
                    "real runs only the scenario of " + plan.choice().experiment()
                            + ", so it cannot set the experiment's parameters; "
                            + inputs.rewritten().as(Verb.SWEEP).advice());
        }
        if (inputs.duration().isPresent() && variesDuration(plan)) {
            throw new InvalidInputException("--duration must not be combined with a list or an arm that sets duration; "
                    + inputs.rewritten().without(Setting.DURATION.option()).advice());
        }
        List<Cell> cells =
                plan.cells().stream().map(cell -> adapted(cell, notes)).toList();
        return new SweepPlan(plan.base(), plan.axes(), plan.seeds(), cells, plan.alone(), plan.choice(), plan.shard());
    }

    private boolean variesDuration(SweepPlan plan) {
        return plan.varying().stream().anyMatch(axis -> axis.path().equals("duration"))
                || inputs.arms().stream()
                        .flatMap(arm -> Arms.assignments(arm).stream())
                        .anyMatch(assignment ->
                                assignment.split("=", 2)[0].strip().equals("duration"));
    }

    private Cell adapted(Cell cell, Consumer<String> notes) {
        Scenario scenario =
                processes.adapted(RealTimes.lasting(inputs.duration().orElse(null), cell.scenario(), notes), notes);
        if (processes.settings(scenario, options) != null) {
            throw needsOneRun("a server on real processes");
        }
        var _ = options.times.unmeasured(scenario);
        return Cell.of(cell.index(), cell.parameters(), scenario);
    }

    private InvalidInputException needsOneRun(String subject) {
        RewrittenCommand first =
                inputs.rewritten().ofFirstCell().of(inputs.scenarios().get(0));
        if (seeds.count() > 1) {
            first.removing(Setting.SEEDS.option()).removing("--seed").with("--seed", String.valueOf(seeds.at(0)));
        }
        return new InvalidInputException(
                subject + " requires a single run, with one cell and one seed; for the first run, " + first.advice());
    }
}
