package dev.lockstep.report;

import dev.lockstep.bench.BenchGrades;
import dev.lockstep.bench.BenchSuite;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Page;
import dev.lockstep.sweep.SweepResult;
import java.util.List;

/** Renders a {@link BenchReport} as a Markdown or HTML page. */
public final class BenchPage {

    private final BenchReport report;

    /** Creates the page for a report on the same suite, result and grades. */
    public BenchPage(BenchSuite suite, SweepResult result, BenchGrades grades, BenchReport report) {
        this.report = report;
    }

    /** Returns the page; {@code command} reproduces it. */
    public Page page(String command, List<String> cost) {
        return report.alone(Facts.unlabelled(cost)).page(command);
    }
}
