package dev.lockstep.report;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.page.Prose;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.threshold.Thresholds;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@link TrialsReport} as a page, for Markdown and HTML. */
public final class TrialsPage {

    private TrialsPage() {}

    /** Returns the page of a series of trials; {@code command} reproduces it. */
    public static Page of(Scenario scenario, TrialsReport report, Thresholds thresholds, String command) {
        return of(scenario, report, null, null, thresholds, command);
    }

    /** Returns the page with the charts over time of one trial, if that is not null and has operations. {@code seeds} is null if they are consecutive. */
    @Internal
    public static Page of(
            Scenario scenario,
            TrialsReport report,
            @Nullable String seeds,
            @Nullable RunResult trial,
            Thresholds thresholds,
            String command) {
        Report content = report.content(MetricRegistry.of(scenario), seeds);
        if (trial != null && trial.operations().invoked() > 0) {
            content.highlights(() -> List.of(new Prose("The trial with seed " + trial.seed() + ", over time:")));
            content.highlights(new TimeCharts(trial)::overview);
        }
        String subtitle =
                scenario.description() + "\n" + report.trials() + " trials, starting at seed " + report.seed();
        return content.thresholds(thresholds).scenario(scenario).page(scenario.name(), subtitle, command);
    }
}
