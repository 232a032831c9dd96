package dev.lockstep.report;

import dev.lockstep.page.Page;
import dev.lockstep.saturation.Saturation;

/** {@link SaturationReport} as a page, for Markdown and HTML. */
public final class SaturationPage {

    private SaturationPage() {}

    /** Returns the page of a search; {@code command} reproduces it. */
    public static Page of(Saturation result, String command) {
        Outcome outcome = new SaturationReport(result).outcome();
        outcome.summary().setUp("seeds " + result.plan().seeds());
        return outcome.page(command);
    }
}
