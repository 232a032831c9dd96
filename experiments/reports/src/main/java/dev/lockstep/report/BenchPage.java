package dev.lockstep.report;

import dev.lockstep.bench.BenchGrades;
import dev.lockstep.bench.BenchSuite;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Page;
import dev.lockstep.sweep.SweepResult;
import java.util.List;

/** Renders a {@link BenchReport} as a Markdown or HTML page. */
public final class BenchPage {

    private final BenchReport report;
    private final String subtitle;

    /** Creates the page for a report on the same suite, result and grades. */
    public BenchPage(BenchSuite suite, SweepResult result, BenchGrades grades, BenchReport report) {
        this.report = report;
        this.subtitle = ReportNumbers.counted(suite.cases().size(), "case") + ", seeds "
                + result.plan().seeds();
    }

    /** Returns the page; {@code command} reproduces it. */
    public Page page(String command, List<String> cost) {
        return page(command, Facts.unlabelled(cost));
    }

    /** Returns the same page, with the cost as labelled facts. */
    @Internal
    public Page page(String command, Facts cost) {
        return report.content().cost(cost).page("Benchmark", subtitle, command);
    }
}
