package dev.lockstep.report;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.report.setup.SetUpText;
import dev.lockstep.results.Outcome;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.threshold.Thresholds;
import java.util.List;

/** {@link RunReport} as a page, for Markdown and HTML. */
public final class RunPage {

    private RunPage() {}

    /** Returns the page of a run; {@code command} reproduces it. */
    public static Page of(Scenario scenario, RunResult result, Thresholds thresholds, String command) {
        return of(new RunSummary(scenario, result, RunDetails.NONE).alone(thresholds), scenario, result, command);
    }

    /** Returns the page of a run's outcome. */
    @Internal
    public static Page of(Outcome outcome, Scenario scenario, RunResult result, String command) {
        outcome.summary()
                .setUp(SetUpText.of(scenario.name(), List.of(scenario), Seeds.range(result.seed(), result.seed())));
        return ExperimentReport.page(outcome, scenario, command);
    }
}
