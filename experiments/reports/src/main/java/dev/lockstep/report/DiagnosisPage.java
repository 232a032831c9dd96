package dev.lockstep.report;

import dev.lockstep.bottleneck.Diagnosis;
import dev.lockstep.page.Page;

/** {@link DiagnosisReport} as a page, for Markdown and HTML. */
public final class DiagnosisPage {

    private DiagnosisPage() {}

    /** The page of a diagnosis, in whose runs no check failed if {@code held}; {@code command} reproduces it. */
    public static Page of(Diagnosis diagnosis, boolean held, String command) {
        Report report = new DiagnosisReport(diagnosis).content().scenario(diagnosis.scenario());
        if (!held) {
            report.banner(Verdicts.failed("in some runs"));
        }
        String subtitle = "goal " + diagnosis.goal().name() + "\nseeds "
                + diagnosis.seeds().text();
        return report.page("diagnose " + diagnosis.scenario().name(), subtitle, command);
    }
}
