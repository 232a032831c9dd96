package dev.lockstep.study.real;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Report;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.Prediction;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.sweep.RealCell;
import dev.lockstep.views.OutcomePage;
import java.util.List;

/** {@link RealReport} as a page, for Markdown and HTML. */
public final class RealPage {

    private RealPage() {}

    /** Returns the page of a stored run, without its simulation. */
    @Internal
    public static Page ofStored(Scenario scenario, RealResult result, String command) {
        Report details = RealReport.details(result, null).scenario(RealReport.notReproducible(result), scenario);
        Outcome outcome = RealReport.alone(result, null, result.verdict(), details);
        // the table shows only the real run, which therefore stands in for the simulation
        RealCell row =
                RealCell.of(scenario, new Comparison(result, new Prediction(result.asRunResult(), null)), List.of());
        RunLog log = new RunLog(List.of(row.cell()));
        log.addUnchecked(row.cell(), result.asRunResultWithout(RunNote.Kind.INVALID_TIMINGS));
        new RealTable(List.of(row.cell()), List.of(row), log)
                .addTo(outcome, List.of(), MetricRegistry.ofReal(scenario), 1);
        return page(outcome, scenario, result, command);
    }

    private static Page page(Outcome outcome, Scenario scenario, RealResult result, String command) {
        outcome.summary().setUp(RealOutcome.setUp(scenario, result.seed(), result.ranOnProcesses()));
        return OutcomePage.of(outcome, command);
    }
}
