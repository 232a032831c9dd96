package dev.lockstep.report;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Page;
import dev.lockstep.page.Prose;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.threshold.Thresholds;
import java.util.List;

/** {@link ComparisonReport} as a page, for Markdown and HTML. */
public final class ComparisonPage {

    private ComparisonPage() {}

    /** Returns the page of a comparison; {@code command} reproduces it. */
    public static Page of(ComparisonReport report, SweepResult result, String command, List<String> cost) {
        return of(report, result, Thresholds.none(), command, Facts.unlabelled(cost));
    }

    static Page of(ComparisonReport report, SweepResult result, Thresholds thresholds, String command, Facts cost) {
        return report.page(result.metrics(), Verdicts.of(result), thresholds, command, cost);
    }

    /** Returns the page of a comparison of stored runs, which opens with the given notes. */
    public static Page ofStored(ComparisonReport report, String command, List<String> notes) {
        MetricRegistry metrics = MetricRegistry.ofNames(ArmCharts.measures(report.comparison()));
        return report.page(metrics, new Prose(String.join("\n", notes)), Thresholds.none(), command, Facts.of());
    }
}
