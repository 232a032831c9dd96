package dev.lockstep.report;

import dev.lockstep.page.Page;
import dev.lockstep.tuning.Tuning;

/** {@link TuningReport} as a page, for Markdown and HTML. */
public final class TuningPage {

    private TuningPage() {}

    /** Returns the page of a search; {@code command} reproduces it. */
    public static Page of(Tuning tuning, String command) {
        Outcome outcome = new TuningReport(tuning).outcome();
        outcome.summary().setUp(TuningReport.setUp(tuning.plan()));
        return outcome.page(command);
    }
}
