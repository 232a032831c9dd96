package dev.lockstep.study.comparison;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dev.lockstep.comparison.ArmComparison;
import dev.lockstep.comparison.ControlComparison;
import dev.lockstep.comparison.Difference;
import dev.lockstep.comparison.Numbers;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.report.MetricLabels;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Report;
import dev.lockstep.results.Wrapping;
import dev.lockstep.study.Warnings;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.SweepPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** How each arm differs from the first: a remark after each mean that is a finding, and a table of all differences. */
@Internal
public final class DifferenceTables {

    private static final double PERCENT = 100;

    /** Keeps the list of findings readable in a large sweep. */
    private static final int MAX_FINDINGS = 20;

    private record Key(String metric, String arm, Map<String, String> cell) {}

    private final ArmComparison comparison;
    private final MetricLabels labels;
    private final String arm;
    private final double smallest;
    private final Map<Key, Difference> significant = new LinkedHashMap<>();

    /**
     * Selects the findings.
     *
     * @param arm what the arms are called
     * @param smallest the smallest difference that is a finding, as a fraction of the first arm's value
     */
    public DifferenceTables(ArmComparison comparison, MetricRegistry metrics, String arm, double smallest) {
        this.comparison = comparison;
        this.labels = new MetricLabels(metrics);
        this.arm = arm;
        this.smallest = smallest;
        comparison.comparable().stream()
                .filter(one -> one.isSignificant()
                        && Math.abs(Objects.requireNonNullElse(one.relative(), smallest)) >= smallest)
                .forEach(one -> significant.put(new Key(one.measure(), one.arm(), one.cell()), one));
    }

    public String title() {
        return comparison.first() + " compared with "
                + String.join(
                        ", ", comparison.arms().subList(1, comparison.arms().size()));
    }

    /** Returns the remark for a cell of a sweep, which has arms or a control. */
    public String remark(SweepPlan plan, Cell cell, String metric) {
        Map<String, String> inGrid = new LinkedHashMap<>(cell.parameters());
        String name = inGrid.remove(ArmGrid.ARM);
        return name == null
                ? remark(metric, ControlComparison.name(plan, cell), Map.of())
                : remark(metric, name, inGrid);
    }

    /** Returns what follows a mean that differs from that of the first arm, such as {@code +12 %}; otherwise nothing. */
    String remark(String metric, String name, Map<String, String> cell) {
        Difference found = significant.get(new Key(metric, name, cell));
        if (found == null) {
            return "";
        }
        return found.relative() == null
                ? "differs"
                : Numbers.percent(found, percent -> (percent > 0 ? "+" : "") + NumberFormats.significant(percent, 2))
                        + " %";
    }

    /**
     * Explains the remarks, or that nothing differs, and adds the differences to the details.
     *
     * @param warnings those that concern the metrics that the summary shows
     */
    public void addTo(Outcome outcome, List<String> shown, List<String> warnings) {
        List<String> lines = new ArrayList<>(significant.isEmpty() ? List.of(whyNoFindings()) : List.of());
        if (significant.keySet().stream().anyMatch(key -> shown.contains(key.metric))) {
            lines.add("in brackets: a significant difference from " + Wrapping.oneLine(comparison.first())
                    + ", paired by seed");
        }
        if (significant.keySet().stream().anyMatch(key -> !shown.contains(key.metric))) {
            lines.add("the details have significant differences in other metrics");
        }
        outcome.tableNotes(warnings)
                .summary()
                .answer(lines)
                .notes(Warnings.lines(comparison.warnings()), Warnings.lines(warnings));
        outcome.detail("differences", "Differences", differences()).chartOver("metric", "percent");
        List<String> findings = comparison.renamed(labels::title).findings(smallest);
        Report details = outcome.details().section("Findings");
        findings.stream().limit(MAX_FINDINGS).map(Wrapping::oneLine).forEach(details::prose);
        if (findings.size() > MAX_FINDINGS) {
            details.prose("and " + NumberFormats.integer(findings.size() - MAX_FINDINGS) + " more: see the table");
        }
        outcome.fields(ImmutableMap.<String, Object>builder()
                .put("arms", comparison.arms())
                .put("differences", comparison.differences())
                .put("trends", comparison.trends())
                .put("findings", comparison.findings(smallest))
                .put("warnings", comparison.warnings())
                .put("caveats", comparison.caveats())
                .build());
    }

    private String whyNoFindings() {
        List<Difference> comparable = comparison.comparable();
        if (comparable.stream().noneMatch(Difference::hasTest)) {
            return "No findings: "
                    + (comparable.isEmpty()
                            ? "nothing could be compared on equal terms."
                            : "no difference could be tested.");
        }
        return comparison.findings(smallest).isEmpty()
                ? "No " + (comparable.stream().allMatch(Difference::hasTest) ? "" : "tested ") + "difference of "
                        + Numbers.digits(PERCENT * smallest)
                        + " % or more is significant: either there is none, or detecting it requires more seeds."
                : "the details have a significant trend";
    }

    private Frame differences() {
        List<String> axes = Lists.transform(comparison.axes(), Axis::path);
        String first = Wrapping.oneLine(comparison.first());
        return Frame.rowsOf(comparison.differences())
                .label("metric", Difference::measure)
                .labels(axes, one -> Lists.transform(axes, axis -> one.cell().getOrDefault(axis, "")))
                .label(arm, Difference::arm)
                .number("reference", "reference", one -> withoutInterval(one.firstEstimate()))
                .number("difference", "difference", Difference::difference)
                .number("percent", "difference (%)", DifferenceTables::percent)
                .number("effect", "effect", Difference::effect)
                .number("p", "p", one -> one.hasTest() ? (Double) one.probability() : null)
                .number("pairing", "pairing", Difference::pairing)
                .note("difference from the reference " + first + ", paired by seed, seeds " + comparison.seeds())
                .note("effect: in standard deviations of the differences; p: paired t-test, corrected for "
                        + NumberFormats.counted(comparison.looks(), "comparison") + " (Holm)"
                        + (comparison.trends().isEmpty()
                                ? ""
                                : ", " + comparison.trends().size() + " of them along axes"))
                .build();
    }

    private static Measured withoutInterval(Estimate mean) {
        return Measured.of(mean.mean()).withLowerBound(mean.isLowerBound());
    }

    private static @Nullable Estimate percent(Difference one) {
        if (one.relative() == null) {
            return null;
        }
        Estimate difference = one.difference();
        double scale = PERCENT / Math.abs(one.first());
        Double halfWidth = difference.halfWidth();
        return new Estimate(
                        difference.runs(),
                        scale * difference.mean(),
                        null,
                        halfWidth == null ? null : (Double) (scale * halfWidth))
                .marked(difference.bound(), difference.unreliable());
    }
}
