package dev.lockstep.study.capacity;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.MetricLabel;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Tone;
import dev.lockstep.report.setup.CellNames;
import dev.lockstep.results.Frame;
import dev.lockstep.results.NamedTable;
import dev.lockstep.results.NoteText;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.saturation.Bracket;
import dev.lockstep.saturation.CellCapacity;
import dev.lockstep.saturation.LoadPoint;
import dev.lockstep.saturation.Saturation;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.saturation.SeedSaturation;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.RunFigures;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.threshold.Thresholds;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The outcome of a capacity search. A grid leads with the capacity of each cell, and one scenario with its table of loads. */
@Internal
public final class CapacityReport {

    private static final String NO_LOAD = "NO LOAD MEETS THE BOUNDS";

    private final SweepPlan plan;
    private final SaturationPlan search;
    private final List<CellCapacity> cells;
    private final CapacityTables tables;

    /** Creates a report on the cells whose search has ended. {@code search} has the bounds, metrics and precision that all share. */
    public CapacityReport(SweepPlan plan, SaturationPlan search, List<CellCapacity> cells, RunLog log) {
        this.plan = plan;
        this.search = search;
        this.cells = List.copyOf(cells);
        this.tables = new CapacityTables(plan, search, cells, log);
    }

    /** Returns the outcome, given what the searches under the alternatives of fitted costs have found. */
    public Outcome outcome(List<CellCapacity> ofOtherFits) {
        Saturation only =
                plan.cells().size() == 1 && !cells.isEmpty() ? cells.get(0).saturation() : null;
        Outcome outcome = empty();
        if (!search.bounds().equals(List.of(SaturationPlan.MOST_SUCCEED))) {
            outcome.gatedByBounds();
        }
        if (only == null) {
            addGrid(outcome);
        } else {
            addOne(outcome, only);
        }
        outcome.detail("throughputs", "Throughput (op/s)", tables.throughputs());
        outcome.detail(
                        "utilization",
                        "Utilization and steadiness",
                        tables.curves(
                                RunFigures.CPU_MAX,
                                RunFigures.CARD_MAX,
                                RunFigures.DISK_MAX,
                                RunFigures.SUCCEEDED_SHARE,
                                RunFigures.OPERATIONS_PER_SECOND_HELD,
                                RunFigures.THROUGHPUT_VARIATION))
                .chartOver(Frame.OFFERED, RunFigures.CPU_MAX, RunFigures.CARD_MAX, RunFigures.DISK_MAX);
        outcome.detail("seeds", "Search", tables.seeds());
        if (ofOtherFits.stream().anyMatch(CapacityReport::hasNoLoad)) {
            outcome.failed(NO_LOAD + " with an equally good fit");
        }
        return outcome;
    }

    /** Returns the outcome of an interrupted study. {@code brackets} are those of its first cell, and shown if it has no other. */
    public Outcome interrupted(List<Bracket> brackets) {
        int all = plan.cells().size();
        if (all > 1 || cells.size() == all) {
            return outcome(List.of())
                    .fields(Map.of("complete", false))
                    .interrupted(
                            cells.size() == all
                                    ? "interrupted: searches with the equally good fits are missing"
                                    : "interrupted: " + NumberFormats.countedOf(cells.size(), all, "cell"));
        }
        List<SeedSaturation> seeds = Lists.transform(brackets, Bracket::rates);
        Outcome outcome = empty().fields(Map.of(
                        "complete",
                        false,
                        "seeds",
                        seeds,
                        "fromShortRuns",
                        brackets.stream().anyMatch(Bracket::hasShortRun)))
                .interrupted(
                        seeds.isEmpty()
                                ? "interrupted before the first load was measured"
                                : "interrupted: these are the loads so far");
        outcome.answer(
                "seeds",
                tables.seeds(Lists.transform(
                                seeds, seed -> Map.entry(plan.cells().get(0), seed)))
                        .caveat(row ->
                                brackets.contains(new Bracket(row.getValue(), true)) ? "short runs, not confirmed" : "")
                        .build());
        outcome.summary().answer(Facts.of(bounds()));
        return outcome;
    }

    /** Returns why a search has no capacity, or an empty string. */
    public static String whyNotFound(Saturation found) {
        return withoutLoad(found).or(() -> atLimit(found)).orElse("");
    }

    private Outcome empty() {
        boolean onlyAccepts = plan.cells().stream()
                .anyMatch(cell -> MetricRegistry.of(cell.scenario()).onlyAcceptsItems());
        List<String> notes = onlyAccepts ? List.of(NoteText.PREFIX + Thresholds.ACCEPTANCE_NOTE) : List.of();
        Outcome outcome = new Outcome("Capacity of " + CellNames.title(plan))
                .fields(ImmutableMap.of(
                        "scenario", plan.title(), "bounds", search.bounds(), "precision", search.precision()));
        outcome.summary().notes(notes);
        return outcome.tabulated(tables::of)
                .tableNotes(notes)
                .saving(CapacityTables.withCapacity(tables.loadMetrics()));
    }

    private void addOne(Outcome outcome, Saturation found) {
        withoutLoad(found)
                .ifPresentOrElse(outcome::failed, () -> atLimit(found).ifPresent(text -> warn(outcome, text)));
        List<Fact> facts = Lists.newArrayList(
                new Fact("capacity", capacity(found)), bounds(), new Fact("limited by", CapacityTables.limits(found)));
        if (!found.curve().isEmpty()) {
            facts.add(new Fact("", busiest(found)));
        } else if (!tables.selected().isEmpty()) {
            facts.add(new Fact(
                    "not measured",
                    String.join(
                                    ", ",
                                    Lists.transform(
                                            tables.selected(),
                                            metric -> MetricLabel.of(metric).title()))
                            + ": the table of loads needs a passing and a failing rate"));
        }
        if (found.plan().seeds().isDefault()
                || found.curve().stream()
                        .anyMatch(point -> point.measures().containsKey(LoadPoint.SHORT_RUN_SECONDS))) {
            facts.add(new Fact("sample", sample(found)));
        }
        outcome.summary().answer(new Facts(facts));
        chart(outcome.answer("loads", tables.curves()));
        outcome.detail("capacities", "Capacity", tables.capacities());
        outcome.json(() -> json(found)).details().scenario(found.plan().scenario());
        if (found.mayBeCapped()) {
            outcome.summary().notes(List.of(NoteText.PREFIX + sample(found)), List.of());
        }
    }

    private void addGrid(Outcome outcome) {
        inCells(NO_LOAD, CapacityReport::hasNoLoad).ifPresent(outcome::failed);
        inCells(CapacityTables.AT_LIMIT, cell -> cell.sustainsLoad() && cell.rate() == null)
                .ifPresent(text -> warn(outcome, text));
        outcome.answer("capacities", tables.capacities()).chart(CapacityTables.PASSES);
        outcome.summary()
                .answer(Facts.of(
                        new Fact("capacity", "between the load that passes and the one that fails, with every seed"),
                        bounds()));
        chart(outcome.detail("loads", "Load curves", tables.curves()));
        outcome.json(() -> Map.of("cells", Lists.transform(plan.cells(), this::json)));
    }

    private static void chart(NamedTable loads) {
        loads.chartOver(Frame.OFFERED, RunFigures.OPERATIONS_PER_SECOND)
                .chartOver(Frame.OFFERED, RunFigures.STEADY_P50, RunFigures.STEADY_P99);
    }

    private static void warn(Outcome outcome, String text) {
        outcome.summary().verdict(new Banner(Tone.WARNING, text));
    }

    private Optional<String> inCells(String text, Predicate<CellCapacity> applies) {
        long count = cells.stream().filter(applies).count();
        return count == 0
                ? Optional.empty()
                : Optional.of(text + " in "
                        + NumberFormats.countedOf(count, plan.cells().size(), "cell"));
    }

    private static Optional<String> withoutLoad(Saturation found) {
        return withSeeds(NO_LOAD, found.seedsWithoutLoad(), found);
    }

    private static Optional<String> atLimit(Saturation found) {
        return withSeeds(CapacityTables.AT_LIMIT, found.seedsAtLimit(), found);
    }

    private static Optional<String> withSeeds(String text, long count, Saturation found) {
        return count == 0
                ? Optional.empty()
                : Optional.of(text + " with "
                        + NumberFormats.countedOf(count, found.seeds().size(), "seed"));
    }

    private static boolean hasNoLoad(CellCapacity cell) {
        return cell.saturation() != null && !cell.sustainsLoad();
    }

    private Fact bounds() {
        return new Fact("bounds", String.join(", ", search.bounds()));
    }

    private static String capacity(Saturation found) {
        if (found.sustainedRate().isEmpty()) {
            return "none: with "
                    + NumberFormats.countedOf(
                            found.seedsWithoutLoad(), found.seeds().size(), "seed") + ", even the lowest load fails";
        }
        String passing = CapacityTables.rate(found.sustainedRate().orElseThrow());
        return found.failingRate().isEmpty()
                ? "at least " + passing + " op/s"
                : passing + " op/s passes, "
                        + CapacityTables.rate(found.failingRate().orElseThrow()) + " op/s fails";
    }

    private static String sample(Saturation found) {
        Seeds seeds = found.plan().seeds();
        return (seeds.count() == 1 ? "seed " : "seeds ") + seeds.listing() + ", decided in runs of "
                + (found.mayBeCapped() ? NumberFormats.integer(found.cappedRequests()) + " requests, and at most " : "")
                + ReportNumbers.of(found.plan().scenario().duration().toMillis() / 1e3) + " s";
    }

    /** Describes resource utilization at the highest load of the curve that is within the capacity. */
    private static String busiest(Saturation found) {
        LoadPoint point = found.curve().stream()
                .filter(one -> one.rate() <= found.sustainedRate().orElseThrow())
                .reduce((lower, higher) -> higher)
                .orElse(found.curve().get(0));
        String uses = RunFigures.RESOURCES.keySet().stream()
                .filter(metric -> CapacityTables.orZero(point, metric) > 0)
                .sorted(Comparator.comparingDouble(metric -> -CapacityTables.orZero(point, metric)))
                .map(metric -> RunFigures.RESOURCES.get(metric) + " "
                        + NumberFormats.significant(100 * CapacityTables.orZero(point, metric), 3) + " %")
                .collect(Collectors.joining(", "));
        return "busiest " + (found.plan().scenario().machines() == null ? "node" : "machine") + " at "
                + CapacityTables.rate(point.rate()) + " operations/s: "
                + (uses.isEmpty() ? "no resource costs are modeled" : uses);
    }

    private static Map<String, @Nullable Object> json(Saturation found) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put(
                CapacityTables.PASSES,
                found.sustainedRate().stream().boxed().findFirst().orElse(null));
        json.put(
                CapacityTables.FAILS,
                found.failingRate().stream().boxed().findFirst().orElse(null));
        json.put("saturation", found.rate());
        json.put("seeds", found.seeds());
        json.put("curve", found.curve());
        return json;
    }

    private Map<String, @Nullable Object> json(Cell cell) {
        Optional<CellCapacity> result = tables.result(cell);
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("parameters", cell.parameters());
        json.put(
                "verdict",
                switch (tables.verdict(cell)) {
                    case RunValues.INTERRUPTED -> "INTERRUPTED";
                    case RunValues.FAILED -> "CHECK_FAILED";
                    case CapacityTables.NO_LOAD -> "NO_LOAD";
                    case RunValues.UNDECIDED -> "UNDECIDED";
                    default -> result.map(CellCapacity::rate).isEmpty() ? "AT_LIMIT" : "FOUND";
                });
        json.put("atCapacity", result.flatMap(CellCapacity::atCapacity).orElse(null));
        result.map(CellCapacity::saturation).ifPresent(found -> {
            json.putAll(json(found));
            json.put("notes", found.mayBeCapped() ? List.of(sample(found)) : List.of());
        });
        return json;
    }
}
