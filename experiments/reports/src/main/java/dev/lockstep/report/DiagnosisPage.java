package dev.lockstep.report;

import dev.lockstep.bottleneck.Diagnosis;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Page;

/** {@link DiagnosisReport} as a page, for Markdown and HTML. */
public final class DiagnosisPage {

    private DiagnosisPage() {}

    /**
     * Returns the page of a diagnosis. {@code held} is true if no check failed; {@code command} reproduces the
     * diagnosis.
     */
    public static Page of(Diagnosis diagnosis, boolean held, String command) {
        Outcome outcome = new DiagnosisReport(diagnosis).outcome(Facts.of());
        outcome.summary().setUp("seeds " + diagnosis.seeds());
        if (!held) {
            outcome.summary().verdict(Verdicts.failed("in some runs"));
        }
        return outcome.page(command);
    }
}
