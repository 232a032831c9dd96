package dev.lockstep.runner;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.execution.CompilerDirectives;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.report.setup.SweepLines;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.runlog.RunLog.RunId;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.engine.EarlyWarnings;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.sweep.Cell;
import java.util.List;
import java.util.stream.Stream;

/** Runs a study for an entry point, and completes its outcome with what is true of every study. */
public final class StudyRunner {

    private final StudyTask task;
    private final StudyTask.Plan plan;
    private final EntryPoint entry;

    private StudyRunner(StudyTask task, EntryPoint entry) {
        this.task = task;
        this.plan = task.plan();
        this.entry = entry;
    }

    /** Runs a study, reports its outcome, and returns that. */
    public static Outcome run(StudyTask task, EntryPoint entry) {
        StudyRunner runner = new StudyRunner(task, entry);
        return task.isRealTime() ? runner.runInRealTime() : runner.run();
    }

    /** Such runs cannot be replayed, and must have the JIT compiler's usual settings. */
    private Outcome runInRealTime() {
        RunLog log = new RunLog(plan.rows()).reportingTo(entry.begin(plan), 0);
        Outcome outcome = entry.execute(() -> task.run(log, entry), task::stop);
        outcome.summary().setUp(plan.setUp());
        entry.end(plan, outcome);
        return outcome;
    }

    private Outcome run() {
        List<Scenario> scenarios = plan.rows().stream().map(Cell::scenario).toList();
        RunLog log = new RunLog(plan.rows()).savingTo(entry.capsules(plan));
        ConsoleProgress progress = entry.begin(plan).simulating(scenarios, plan.runs());
        task.timeLimit().ifPresent(progress::limitedTo);
        log.metering(progress.work()).reportingTo(progress, plan.runs());
        EarlyWarnings.of(scenarios).forEach(warning -> entry.status("warning: " + warning));
        Outcome outcome = CompilerDirectives.ofJvm()
                .duringStudy(plan.runs(), () -> entry.execute(() -> task.run(log, entry), task::stop));
        outcome.summary().setUp(plan.setUp()).notes(SweepLines.differences(scenarios));
        log.leading()
                .ifPresent(first -> outcome.summary()
                        .commands(SweepLines.replay(
                                first.capsule(),
                                arguments -> entry.command(first.run().cell().scenario(), arguments))));
        try {
            RepeatCommand repeat = new RepeatCommand(plan.experiment(), log.capsules(), "crossed-");
            outcome.repeating(
                    log,
                    run -> entry.command(
                            run.cell().scenario(),
                            task.repeat(run.seed())
                                    .orElseGet(() -> repeat.arguments(run.cell(), run.seed(), log.thresholds()))));
            outcome.summary()
                    .notes(log.worstRuns().stream()
                            .flatMap(StudyRunner::unmeasuredByRepeat)
                            .distinct()
                            .toList());
        } catch (InvalidInputException unwritable) {
            outcome.summary().findings(List.of("cannot repeat the worst run: " + unwritable.getMessage()));
        }
        outcome.with(log);
        if (outcome.revisions().isEmpty()) {
            outcome.revisions(List.of(RuntimeRevision.LATEST));
        }
        entry.end(plan, outcome);
        return outcome;
    }

    /** A file cannot store a function, so a command measures a metric from Java only if it names its field. */
    private static Stream<String> unmeasuredByRepeat(RunId run) {
        MetricSelection metrics = MetricSelection.of(run.cell().scenario());
        return metrics.added().stream()
                .filter(metric -> !metrics.constants().containsKey(metric.name()))
                .map(metric ->
                        "to measure " + metric.name() + " in the repeat, add --with CLASSES --measure CLASS.FIELD");
    }

    /** Announces work under the alternatives of fitted costs, such as {@code 20 more runs}. */
    static void announceFits(String work, EntryPoint entry) {
        entry.status("fits         " + work + " for the range over equally good fits; to skip, use "
                + entry.hint("--best-fit-only", "bestFitOnly()"));
    }
}
