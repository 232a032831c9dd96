package dev.lockstep.report;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Page;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.sweep.SweepResult;
import java.util.List;

/** {@link ComparisonReport} as a page, for Markdown and HTML. */
public final class ComparisonPage {

    private ComparisonPage() {}

    /** Returns the page of a comparison; {@code command} reproduces it. */
    public static Page of(ComparisonReport report, SweepResult result, String command, List<String> cost) {
        RunLog log = RunLog.of(result);
        Outcome outcome = report.outcome(
                        result, report.measures(), report.comparison().warnings(), log)
                .with(log);
        outcome.details().cost(Facts.unlabelled(cost));
        outcome.summary().setUp(SetUpText.of(result.plan()));
        return outcome.page(command);
    }

    /** Returns the page of a comparison of stored runs, with the given notes. */
    public static Page ofStored(ComparisonReport report, String command, List<String> notes) {
        Outcome outcome = report.outcome(MetricRegistry.ofNames(report.measures()), report.measures());
        outcome.summary().notes(notes);
        return outcome.page(command);
    }
}
