package dev.lockstep.study;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.MetricLabel;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameBuilder;
import dev.lockstep.results.NoteText;
import dev.lockstep.results.Outcome;
import dev.lockstep.scenario.FittedCosts;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.FitRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The ranges over equally good fits and their limits, as text, JSON and part of a page. It is empty without fitted costs. */
@Internal
public final class FitRangeReport {

    public static final String CAPACITY = "capacity";

    private final List<Cell> cells;
    private final List<FittedCosts> fits;
    private final List<Axis> varying;
    private final List<FitRange> ranges;

    /** Creates the report on some cells; {@code ranges} is empty if only the best fit was run. */
    public FitRangeReport(List<Cell> cells, List<Axis> varying, List<FitRange> ranges) {
        this.cells = cells;
        this.fits = cells.stream()
                .flatMap(cell -> FittedCosts.of(cell.scenario()).stream())
                .distinct()
                .toList();
        this.varying = varying;
        this.ranges = ranges.stream().filter(range -> range.values().size() > 1).toList();
    }

    /** Adds the widest range to the answer, and all ranges to the details. */
    public void addTo(Outcome outcome) {
        if (!fits.isEmpty()) {
            outcome.summary()
                    .answer(List.of(caveat()))
                    .notes(fits.stream()
                            .map(fit -> NoteText.PREFIX + "fit error: " + which(fit) + fit.errorText())
                            .toList());
            outcome.fields(fields()).detail("fits", "Fitted costs", table());
            outcome.details().section("Limits of the fitted costs").gap().add(new Facts(facts()));
        }
    }

    /** Names the widest range of the first metric, because the intervals over seeds suggest far more precision. */
    private String caveat() {
        String widest = ranges.stream()
                .filter(range -> range.metric().equals(ranges.get(0).metric())
                        && range.whyAbsent().isEmpty())
                .max(Comparator.comparingDouble(range -> range.high() - range.low()))
                .map(range -> " Over equally good fits, " + title(range) + " ranges from " + span(range)
                        + (varying.isEmpty()
                                ? ""
                                : varying.stream()
                                        .map(axis -> axis.path() + "="
                                                + range.cell().parameters().getOrDefault(axis.path(), ""))
                                        .collect(Collectors.joining(", ", " at ", "")))
                        + ".")
                .orElse("");
        return "Results are for the best fit of the costs; their intervals and bands cover only the seeds." + widest
                + " Percentiles are not fitted.";
    }

    private static String title(FitRange range) {
        return range.metric().equals(CAPACITY)
                ? CAPACITY + " (op/s)"
                : MetricLabel.of(MetricRegistry.of(range.cell().scenario()), range.metric())
                        .title();
    }

    private static String span(FitRange range) {
        return number(range.low()) + " to " + (range.isOpenEnded() ? "above " : "") + number(range.high());
    }

    private Map<String, Object> fields() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("ranges", ranges.stream().map(FitRangeReport::toJson).toList());
        json.put(
                "files",
                fits.stream()
                        .map(fit -> new Quality(
                                fit.fittedFor(),
                                fit.leaveOneOutError(),
                                fit.worstLeaveOneOutError(),
                                fit.nextMeasurement(),
                                Objects.requireNonNullElse(fit.warnings(), List.of())))
                        .toList());
        json.put(
                "notes",
                facts().stream().map(fact -> fact.label() + ": " + fact.text()).toList());
        return Map.of("fits", json);
    }

    private record Quality(
            String fittedFor,
            @Nullable Double leaveOneOutError,
            @Nullable Double worstLeaveOneOutError,
            @Nullable String nextMeasurement,
            List<String> warnings) {}

    private static Map<String, Object> toJson(FitRange range) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("cell", range.cell().index());
        json.put("parameters", range.cell().parameters());
        json.put("metric", range.metric());
        range.whyAbsent().ifPresentOrElse(reason -> json.put("whyAbsent", reason), () -> {
            json.put("low", range.low());
            json.put("high", range.high());
            json.put("openEnded", range.isOpenEnded());
        });
        json.put("byFit", range.values());
        return json;
    }

    private Frame table() {
        FrameBuilder<FitRange> table = Frame.rowsOf(ranges);
        varying.forEach(axis ->
                table.label(axis.path(), range -> range.cell().parameters().getOrDefault(axis.path(), "")));
        return table.label("metric", FitRangeReport::title)
                .number("best", "best fit", FitRange::best)
                .text(
                        "range",
                        "range over fits",
                        range -> range.whyAbsent()
                                .map(reason -> "none: " + reason)
                                .orElseGet(() -> span(range)))
                .build();
    }

    private static String number(double value) {
        return NumberFormats.significant(value, 3);
    }

    private List<Fact> facts() {
        List<Fact> facts = new ArrayList<>();
        facts.add(new Fact(
                "range",
                ranges.isEmpty()
                        ? "none: these results are of the best fit only"
                        : "lowest to highest mean of the equally good fits, not an interval over seeds. It covers"
                                + " only what the measured points leave open, not the model's error"));
        for (FittedCosts fit : fits) {
            facts.add(new Fact("fit error", which(fit) + fit.errorText()));
            if (fit.nextMeasurement() != null) {
                facts.add(new Fact("to narrow", which(fit) + "measure " + fit.nextMeasurement()));
            }
        }
        facts.add(new Fact("percentiles", "not fitted: do not rely on them, or on a threshold on one"));
        return facts;
    }

    private String which(FittedCosts fit) {
        return fits.size() == 1 ? "" : nameOf(fit) + ": ";
    }

    private String nameOf(FittedCosts fit) {
        Cell first = cells.stream()
                .filter(cell ->
                        FittedCosts.of(cell.scenario()).filter(fit::equals).isPresent())
                .findFirst()
                .orElseThrow();
        String name = first.parameters().get("costs");
        return name == null ? first.text() : "costs=" + name;
    }
}
