package dev.lockstep.report;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Report;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.views.OutcomePage;
import org.jspecify.annotations.Nullable;

/** The outcome of an experiment, which may report one of its runs, a series of trials, or only its own text. */
@Internal
public final class ExperimentReport {

    private ExperimentReport() {}

    /** Returns the outcome with the verdict on all runs, including those that {@code shown} does not cover. */
    public static Outcome outcome(Scenario scenario, @Nullable ShownResult shown, RunLog log) {
        if (shown == null) {
            return new Outcome(scenario.name(), new Report(Report.RESULT).scenario(scenario)).with(log);
        }
        CheckSummary all = log.checks();
        if (all.runs().equals(shown.checks().runs())) {
            return shown.withVerdict(shown.content(), log);
        }
        // the log lacks a run that was interrupted, or that the experiment executed itself
        boolean isWorse = shown.checks().status().compareTo(all.status()) < 0;
        return isWorse || all.runs().total() == 0
                ? shown.alone(log.thresholds())
                : shown.content().with(log);
    }

    /** Returns the page of an outcome, with the description of its scenario; {@code command} reproduces it. */
    public static Page page(Outcome outcome, Scenario scenario, String command) {
        Page page = OutcomePage.of(outcome, command);
        return new Page(page.title(), (scenario.description() + "\n" + page.subtitle()).strip(), page.sections());
    }
}
