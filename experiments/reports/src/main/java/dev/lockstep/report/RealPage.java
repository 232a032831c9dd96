package dev.lockstep.report;

import dev.lockstep.page.Page;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.threshold.Thresholds;

/** {@link RealReport} as a page, for Markdown and HTML. */
public final class RealPage {

    private RealPage() {}

    /** The page of a run; {@code command} reproduces it. */
    public static Page of(Scenario scenario, Comparison comparison, Thresholds thresholds, String command) {
        String subtitle = scenario.description() + "\nseed " + comparison.real().seed();
        return RealReport.content(comparison)
                .thresholds(thresholds)
                .scenario(RealReport.NOT_REPRODUCIBLE, scenario)
                .page(scenario.name() + " on real threads", subtitle, command);
    }
}
