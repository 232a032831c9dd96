package dev.lockstep.report;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.threshold.Thresholds;

/** {@link RealReport} as a page, for Markdown and HTML. */
public final class RealPage {

    private RealPage() {}

    /** Returns the page of a run; {@code command} reproduces it. */
    public static Page of(Scenario scenario, Comparison comparison, Thresholds thresholds, String command) {
        return page(RealReport.content(comparison).thresholds(thresholds), scenario, comparison.real(), command);
    }

    /** Returns the page of a stored run, without its simulation. */
    @Internal
    public static Page ofStored(Scenario scenario, RealResult result, String command) {
        return page(RealReport.content(result), scenario, result, command);
    }

    private static Page page(Report report, Scenario scenario, RealResult result, String command) {
        return report.scenario(RealReport.NOT_REPRODUCIBLE.replace("real threads", result.hostName()), scenario)
                .page(
                        scenario.name() + " on " + result.hostName(),
                        scenario.description() + "\nseed " + result.seed(),
                        command);
    }
}
