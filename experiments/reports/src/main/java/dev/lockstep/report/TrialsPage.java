package dev.lockstep.report;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.page.Page;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.threshold.Thresholds;
import java.util.List;

/** {@link TrialsReport} as a page, for Markdown and HTML. */
public final class TrialsPage {

    private TrialsPage() {}

    /** Returns the page of a series of trials; {@code command} reproduces it. */
    public static Page of(Scenario scenario, TrialsReport report, Thresholds thresholds, String command) {
        Outcome outcome = new TrialsSummary(scenario, report, List.of()).alone(thresholds);
        outcome.summary()
                .setUp(NumberFormats.counted(report.trials(), "trial") + ", starting at seed " + report.seed());
        return ExperimentReport.page(outcome, scenario, command);
    }
}
