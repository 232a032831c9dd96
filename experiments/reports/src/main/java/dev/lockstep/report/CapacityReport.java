package dev.lockstep.report;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Page;
import dev.lockstep.page.TextWriter;
import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.saturation.CellCapacity;
import dev.lockstep.saturation.Saturation;
import dev.lockstep.saturation.SaturationFailedException;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.SweepPlan;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The report on the saturation searches of a grid, with a row for each cell. For one cell, it is a {@link SaturationReport}. */
@Internal
public final class CapacityReport {

    private final SweepPlan plan;
    private final List<CellCapacity> cells;
    private final CapacityFits fits;
    private final UndecidedRuns runs;
    private final List<String> replay;

    /** The search of a grid that has only one cell, unless a check failed. */
    private final @Nullable Saturation only;

    /**
     * Creates a report.
     *
     * @param runs has received the runs of all searches
     * @param replay the lines that replay the first failure
     */
    public CapacityReport(
            SweepPlan plan, List<CellCapacity> cells, CapacityFits fits, UndecidedRuns runs, List<String> replay) {
        this.fits = fits;
        this.plan = plan;
        this.cells = List.copyOf(cells);
        this.runs = runs;
        this.replay = List.copyOf(replay);
        this.only = cells.size() == 1 ? cells.get(0).saturation() : null;
    }

    /** Prints what was searched. */
    public void printHeading(PrintStream out) {
        out.println("saturate   scenario " + (cells.size() == 1 ? plan.name() : title()));
        SweepLines.differences(plan.cells().stream().map(Cell::scenario).toList())
                .forEach(out::println);
    }

    /** Returns whether every check passed, and every cell sustains some load. */
    public boolean isPassed() {
        return runs.allPassed() && fits.sustainLoad() && cells.stream().allMatch(CellCapacity::sustainsLoad);
    }

    /** Returns the verdicts, the capacities and the notes of the runs. */
    public Summary summary() {
        if (only != null) {
            return runs.summary(
                    new SaturationReport(only).summary().with(fits.summary()).findings(replay));
        }
        Summary summary = new Summary()
                .findings(failures())
                .results(table())
                .results(TextWriter.lines(legend()))
                .results(notes())
                .with(fits.summary());
        verdicts().forEach(summary::verdict);
        return runs.summary(summary);
    }

    /** Prints the load curves and the outcome of each check. */
    public void print(PrintStream out) {
        if (only != null) {
            new SaturationReport(only).print(out);
            runs.print(out);
        } else {
            withCurves(new Report(Report.RESULT)).print(out);
            runs.print(out);
            verdicts().forEach(verdict -> out.println(verdict.text()));
        }
        fits.printVerdict(out);
    }

    /** Returns the page; {@code command} reproduces it. */
    public Page page(String command) {
        if (only != null) {
            return runs.on(fits.on(SaturationPage.of(only, command)));
        }
        CapacityCharts charts = new CapacityCharts(plan, cells);
        Report report = new Report(Report.RESULT).findings(failures());
        verdicts().forEach(report::banner);
        report.charts(charts::capacity).table(table()).add(legend()).notes(notes());
        report.section("Latency against load").charts(charts::latency);
        String subtitle =
                "seeds " + plan.seeds() + "\n" + CellNames.text(plan.cells().get(0), plan.fixed());
        return runs.on(
                fits.on(withCurves(report.section("Load curves")).page("Capacity of " + title(), subtitle, command)));
    }

    /** Returns why a search has no capacity, or an empty string. */
    public static String whyNotFound(Saturation search) {
        return new SaturationReport(search).verdict().map(Verdict::text).orElse("");
    }

    private List<String> notes() {
        return DefaultCostsNote.lines(plan.cells().stream().map(Cell::scenario));
    }

    private String title() {
        String varied = plan.varying().stream().map(Axis::path).collect(Collectors.joining(", "));
        return plan.title() + (varied.isEmpty() ? "" : " over " + varied);
    }

    /** Returns the verdicts on the cells without a capacity, the worst last. */
    private List<Verdict> verdicts() {
        return Stream.of(
                        verdict(
                                Tone.WARNING,
                                SaturationReport.AT_LIMIT,
                                cell -> cell.sustainsLoad() && cell.rate() == null),
                        verdict(
                                Tone.BAD,
                                SaturationReport.NO_LOAD,
                                cell -> !cell.sustainsLoad() && cell.failure() == null),
                        verdict(Tone.BAD, Verdicts.failed("").text(), cell -> cell.failure() != null))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Verdict> verdict(Tone tone, String text, Predicate<CellCapacity> applies) {
        long count = cells.stream().filter(applies).count();
        String where = cells.size() == 1 ? "" : " in " + count + " of " + cells.size() + " cells";
        return count == 0 ? Optional.empty() : Optional.of(new Verdict(tone, text + where));
    }

    private List<String> failures() {
        List<String> lines = new ArrayList<>();
        for (CellCapacity cell : cells) {
            SaturationFailedException failure = cell.failure();
            if (failure != null) {
                lines.add((cells.size() == 1 ? "" : cell.cell().text() + ": ") + failure.getMessage());
                lines.add(failure.capsule().violation().text());
            }
        }
        lines.addAll(replay);
        return lines;
    }

    private TextTable table() {
        TextTable table = CellNames.columns(plan, new TextTable())
                .figures("capacity, op/s", "peak throughput, op/s")
                .text("limited by");
        for (CellCapacity cell : cells) {
            List<String> row = new ArrayList<>(CellNames.values(plan, cell.cell()));
            Saturation search = cell.saturation();
            if (search == null) {
                row.addAll(List.of("CHECK FAILED", ReportNumbers.NONE, ""));
            } else {
                Estimate peak = new SaturationReport(search).peakThroughput();
                row.add(capacity(search) + (cell.undecided() > 0 ? " (check undecided)" : ""));
                row.add(peak == null ? ReportNumbers.NONE : SaturationReport.text(peak, 1, 1, ""));
                row.add(limits(search));
            }
            table.row(row.toArray(new String[0]));
        }
        return table;
    }

    private static String capacity(Saturation search) {
        if (search.rate() != null) {
            return SaturationReport.text(search.rate(), 1, 1, "");
        }
        OptionalDouble sustained = search.sustainedRate();
        return sustained.isPresent()
                ? "at least " + SaturationReport.rate(sustained.getAsDouble())
                : "none with " + search.seedsWithoutLoad() + " of "
                        + ReportNumbers.counted(search.seeds().size(), "seed");
    }

    private static String limits(Saturation search) {
        return search.seeds().stream()
                .flatMap(seed -> seed.brokenRate() == null
                        ? Stream.of("the upper limit of the search")
                        : seed.crossed().stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private Facts legend() {
        return cells.stream()
                .map(CellCapacity::saturation)
                .filter(Objects::nonNull)
                .findFirst()
                .map(search -> legend(search.plan()))
                .orElse(Facts.of());
    }

    private static Facts legend(SaturationPlan search) {
        return Facts.of(
                new Fact("bounds", String.join(", ", search.bounds())),
                new Fact(
                        "capacity",
                        "the highest offered load that meets the bounds with a throughput near it, located to within "
                                + ChartStyle.percent(search.precision())),
                new Fact("peak", "the highest throughput at up to 1.5 times that load, regardless of the bounds"),
                new Fact(
                        "seeds",
                        search.seeds()
                                + (search.seeds().count() == 1
                                        ? ""
                                        : "; mean ± 95 % confidence interval, which excludes the search precision")));
    }

    private Report withCurves(Report report) {
        for (CellCapacity cell : cells) {
            Saturation search = cell.saturation();
            if (search != null && !search.curve().isEmpty()) {
                SaturationReport one = new SaturationReport(search);
                report.prose(cell.cell().text() + ": " + one.busiest())
                        .table(one.table())
                        .gap();
            }
        }
        return report;
    }
}
