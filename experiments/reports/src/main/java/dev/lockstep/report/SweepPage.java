package dev.lockstep.report;

import dev.lockstep.page.Page;
import dev.lockstep.threshold.Thresholds;

/** {@link SweepReport} as a page, for Markdown and HTML. */
public final class SweepPage {

    private SweepPage() {}

    /** Returns the page of a sweep; {@code command} reproduces it. */
    public static Page of(SweepReport report, Thresholds thresholds, String command) {
        return report.alone(thresholds).page(command);
    }
}
