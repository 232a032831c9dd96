package dev.lockstep.report;

import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.page.Block;
import dev.lockstep.page.Page;
import dev.lockstep.page.Preformatted;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Section;
import dev.lockstep.realtime.ResourceUse;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.threshold.Thresholds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A run on real threads as a page: all that {@link RealReport} prints, with charts. */
public final class RealPage {

    private RealPage() {}

    /**
     * The page of a run.
     *
     * @param thresholds what it was held against
     * @param command what a reader types to run it again
     */
    public static Page of(Scenario scenario, Comparison comparison, Thresholds thresholds, String command) {
        RealResult real = comparison.real();
        List<Section> sections = new ArrayList<>();
        sections.add(result(comparison, thresholds));
        sections.addAll(charts(comparison));
        sections.add(again(scenario, command));
        return new Page(
                scenario.name() + " on real threads",
                (scenario.description() + "\nseed " + real.seed()).strip(),
                sections);
    }

    /** Latency, throughput and resources, as far as there were any. */
    static List<Section> charts(Comparison comparison) {
        RealResult real = comparison.real();
        TimeCharts charts = new TimeCharts(real.asRunResult(), "time");
        List<Section> sections = new ArrayList<>();
        if (real.latency().count() > 0) {
            sections.add(latency(comparison));
            sections.add(Section.of("Over time", charts.throughput(), charts.latency()));
        }
        if (!real.samples().isEmpty()) {
            sections.add(
                    new Section("Resources", ResourceCharts.of(real.samples(), real.measuredFromSeconds(), charts)));
        }
        return sections;
    }

    static Section again(Scenario scenario, String command) {
        return Section.of(
                "Run it again",
                new Preformatted("sh", command),
                new Prose("Threads are not reproducible: the seed decides the draws, and not when what happens."),
                ScenarioBlock.of(scenario));
    }

    private static Section result(Comparison comparison, Thresholds thresholds) {
        RealResult real = comparison.real();
        RealFigures figures = new RealFigures(comparison);
        List<Block> blocks = new ArrayList<>();
        blocks.add(Verdicts.of(comparison.checks()));
        comparison.virtual().result().violations().forEach(violation -> blocks.add(new Prose(violation.text())));
        real.violations().forEach(violation -> blocks.add(new Prose(violation.textOnRealThreads())));
        FaultNotes.of(comparison).forEach(note -> blocks.add(new Prose(note)));
        ThresholdTable.of(thresholds).ifPresent(blocks::add);
        blocks.add(new Prose(String.join("\n", figures.differences())));
        blocks.add(figures.rows().toTable());
        ResourceUse use = real.resources();
        if (use != null) {
            blocks.add(RealReport.threads(use).toTable());
            blocks.add(new Preformatted("", String.join("\n", RealReport.machine(comparison, use.garbage()))));
        }
        blocks.add(Verdicts.table(CheckSummary.of(real.checks())));
        return new Section("Result", blocks);
    }

    /** Both distributions in one picture. */
    private static Section latency(Comparison comparison) {
        Map<String, LatencyHistogram> both = new LinkedHashMap<>();
        both.put("real threads", LatencyHistogram.parse(comparison.real().latencyHistogram()));
        RunResult virtual = comparison.virtual().result();
        if (virtual.latency().count() > 0) {
            both.put("virtual time", LatencyHistogram.parse(virtual.latencyHistogram()));
        }
        return Section.of("Latency", LatencyCurves.percentiles(both, Map.of()), LatencyCurves.cumulative(both));
    }
}
