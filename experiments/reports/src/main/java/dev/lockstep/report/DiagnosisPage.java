package dev.lockstep.report;

import dev.lockstep.bottleneck.Diagnosis;
import dev.lockstep.page.Page;

/** {@link DiagnosisReport} as a page, for Markdown and HTML. */
public final class DiagnosisPage {

    private DiagnosisPage() {}

    /**
     * Returns the page of a diagnosis. {@code held} is true if no check failed; {@code command} reproduces the
     * diagnosis.
     */
    public static Page of(Diagnosis diagnosis, boolean held, String command) {
        return of(diagnosis, true, held, command);
    }

    static Page of(Diagnosis diagnosis, boolean isCommandLine, boolean held, String command) {
        Report report = new DiagnosisReport(diagnosis, isCommandLine).content().scenario(diagnosis.scenario());
        if (!held) {
            report.banner(Verdicts.failed("in some runs"));
        }
        String subtitle = "goal " + diagnosis.goal().name() + "\nseeds "
                + diagnosis.seeds().text();
        return report.page("diagnose " + diagnosis.scenario().name(), subtitle, command);
    }
}
