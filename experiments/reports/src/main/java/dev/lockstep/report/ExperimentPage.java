package dev.lockstep.report;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.page.Page;
import dev.lockstep.page.Section;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.threshold.Thresholds;
import java.util.ArrayList;
import java.util.List;

/** The page of an experiment that prints its own results. */
@Internal
public final class ExperimentPage {

    private ExperimentPage() {}

    /** Returns a page with the verdict on all runs, followed by the output; {@code command} reproduces it. */
    public static Page of(
            Scenario scenario,
            long seed,
            List<Block> output,
            CheckSummary checks,
            Thresholds thresholds,
            String command) {
        Report report = new Report(Report.RESULT).highlights(() -> output);
        if (checks.runs().total() > 0) {
            report.banner(Verdicts.of(checks, "runs")).section(Report.CHECKS).checks(checks);
        }
        return report.thresholds(thresholds)
                .scenario(scenario)
                .page(scenario.name(), scenario.description() + "\nseed " + seed, command);
    }

    /**
     * Adds the output to the page of a run or of trials.
     *
     * @param checks the checks of all the experiment's runs, which are added if there were more than {@code shownRuns}
     */
    public static Page extend(Page page, List<Block> output, CheckSummary checks, long shownRuns) {
        List<Section> sections = new ArrayList<>(page.sections());
        if (!output.isEmpty()) {
            sections.add(1, new Section("Experiment output", output));
        }
        Page extended = new Page(page.title(), page.subtitle(), sections);
        return checks.runs().total() > shownRuns ? SweepLines.withChecks(extended, checks, List.of()) : extended;
    }
}
