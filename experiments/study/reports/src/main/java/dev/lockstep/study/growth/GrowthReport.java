package dev.lockstep.study.growth;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dev.lockstep.data.ExtendedObject;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.growth.GrowthRow;
import dev.lockstep.growth.GrowthRow.Aspect;
import dev.lockstep.growth.GrowthRow.Comparison;
import dev.lockstep.growth.GrowthRow.Grade;
import dev.lockstep.growth.Size;
import dev.lockstep.growth.Usage;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Tone;
import dev.lockstep.report.setup.Origin;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameBuilder;
import dev.lockstep.results.Outcome;
import dev.lockstep.scenario.Cause;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** The result of the growth benchmark. */
@Internal
public final class GrowthReport {

    private static final List<Grade> WORST_FIRST =
            List.of(Grade.FAILED, Grade.FLAGGED, Grade.UNDECIDED, Grade.OK, Grade.NOT_APPLICABLE);

    private final List<GrowthRow> rows;
    private final int planned;
    private final double wallSeconds;

    /** Creates a report on the measured rows, which are fewer than {@code planned} after an interruption. */
    public GrowthReport(List<GrowthRow> rows, int planned, double wallSeconds) {
        this.rows = List.copyOf(rows);
        this.planned = planned;
        this.wallSeconds = wallSeconds;
    }

    /** Returns the outcome. A failure decides even if the benchmark was interrupted. */
    public Outcome outcome() {
        Outcome outcome = new Outcome("Growth benchmark")
                .json(() -> ImmutableMap.of(
                        "origin",
                        Origin.fields(),
                        "complete",
                        rows.size() == planned,
                        "wallSeconds",
                        wallSeconds,
                        "rows",
                        Lists.transform(
                                rows,
                                row -> new ExtendedObject(
                                        row,
                                        ImmutableMap.of("grade", row.grade(), "comparisons", row.comparisons())))));
        outcome.details()
                .gap()
                .cost(Facts.of(new Fact("wall time", NumberFormats.fixed(wallSeconds, 1) + " s")))
                .textOnly(Origin.lines());
        addVerdict(outcome);
        outcome.summary()
                .findings(findings(Grade.FAILED))
                .findings(findings(Grade.FLAGGED))
                .undecided(findings(Grade.UNDECIDED))
                .notes(findings(Grade.NOT_APPLICABLE));
        outcome.answer("growth", ratios());
        outcome.detail("runs", "Runs", runs());
        return outcome;
    }

    /** Returns the ratios that are graded, the worst grade first. */
    private Frame ratios() {
        return table(rows.stream()
                        .sorted(Comparator.comparing(one -> WORST_FIRST.indexOf(one.grade())))
                        .toList())
                .number("nodes", "n", GrowthRow::nodes)
                .number("seconds", "t (s)", row -> row.duration().toNanos() / 1e9)
                .number(
                        "nanosPerUnit",
                        "ns/unit",
                        row -> run(row, row.condition().largest()).map(run -> Math.round(run.nanosPerUnit())))
                .number("byNodes", "vs. n", row -> ratio(row, Aspect.CPU_BY_NODES))
                .number("byTime", "vs. t", row -> ratio(row, Aspect.CPU_BY_TIME))
                .number("byFault", "vs. calm", row -> ratio(row, Aspect.CPU_BY_FAULT))
                .number(
                        "byBase",
                        "vs. base",
                        row -> ratio(row, Aspect.CPU_BY_RATE).or(() -> ratio(row, Aspect.CPU_BY_FAULT_SIZE)))
                .number("heapMebibytes", "MiB", row -> heap(row, Size.FULL))
                .text(
                        "grade",
                        "grade",
                        row -> switch (row.grade()) {
                            case OK -> "ok";
                            case NOT_APPLICABLE -> "n/a";
                            default -> row.grade().name();
                        },
                        row -> switch (row.grade()) {
                            case OK -> Tone.GOOD;
                            case NOT_APPLICABLE -> Tone.PLAIN;
                            case UNDECIDED -> Tone.WARNING;
                            case FLAGGED, FAILED -> Tone.BAD;
                        })
                .note(
                        "ns/unit, MiB: CPU time per unit of work (an event, or 64 bytes sent) and heap of the largest run")
                .note("vs.: its ns/unit relative to n nodes, duration t, no faults, and the base rate or fault size")
                .build();
    }

    private Frame runs() {
        return table(rows)
                .text("base", "base", row -> Strings.nullToEmpty(row.varied()))
                .number("work", "work", row -> growth(row, Usage::work))
                .number("cpu", "CPU", row -> growth(row, Usage::cpuSeconds))
                .number("heapAtNodes", "MiB at n", row -> heap(row, Size.SMALL))
                .number("heapAtTime", "at t", row -> heap(row, Size.SHORT))
                .note("base: the rate or fault size of the base run; work, CPU: the ratios of the largest run to it")
                .note("MiB at n, at t: the live heap with n nodes for 10t, and with 10n nodes for t")
                .build();
    }

    private static FrameBuilder<GrowthRow> table(List<GrowthRow> rows) {
        return Frame.rowsOf(rows)
                .label("protocol", GrowthRow::protocol)
                .label("condition", row -> row.condition().label())
                .label("links", row -> label(row.links()));
    }

    private static Optional<Usage> run(GrowthRow row, Size size) {
        return Optional.ofNullable(row.runs().get(size));
    }

    /** Returns the ratio of a total in the two runs of a pair, if both are complete. */
    private static Optional<Double> growth(GrowthRow row, ToDoubleFunction<Usage> total) {
        return run(row, row.condition().largest())
                .filter(large -> large.isComplete() && !row.comparisons().isEmpty())
                .flatMap(large -> run(row, Size.BASE)
                        .map(base -> tenths(total.applyAsDouble(large) / total.applyAsDouble(base))));
    }

    private static Optional<Double> ratio(GrowthRow row, Aspect aspect) {
        return row.comparisons().stream()
                .filter(comparison -> comparison.aspect() == aspect)
                .map(ratio -> tenths(ratio.value()))
                .findFirst();
    }

    private static Optional<Double> heap(GrowthRow row, Size size) {
        return run(row, size).filter(run -> !row.condition().isPair()).map(run -> tenths(run.heapMebibytes()));
    }

    /** Further digits would be noise. */
    private static double tenths(double value) {
        return Math.rint(10 * value) / 10;
    }

    private List<String> findings(Grade grade) {
        return rows.stream()
                .filter(row -> row.grade() == grade)
                .flatMap(row -> findings(row).stream())
                .toList();
    }

    private static List<String> findings(GrowthRow row) {
        String name = row.protocol() + ", " + row.condition().label() + ", " + label(row.links()) + ": ";
        List<String> lines = new ArrayList<>();
        row.flags().forEach(flag -> lines.add(name + text(flag)));
        row.problems().forEach(problem -> lines.add(name + problem));
        if (row.notApplicable() != null) {
            lines.add(name + "not applicable: " + row.notApplicable());
        }
        return lines;
    }

    private static String text(Comparison flag) {
        String value = NumberFormats.fixed(flag.value(), 1);
        String limit = NumberFormats.fixed(flag.limit(), 1);
        String cpu = "a unit of work costs " + value + " times as much ";
        String heap = "the live heap grows to " + value + " MiB ";
        return switch (flag.aspect()) {
            case CPU_BY_NODES -> cpu + "with 10n nodes (limit " + limit + ")";
            case CPU_BY_TIME -> cpu + "in a run of 10t (limit " + limit + ")";
            case CPU_BY_FAULT -> cpu + "as when calm (limit " + limit + ")";
            case CPU_BY_RATE -> cpu + "at 10 times the rate (limit " + limit + ")";
            case CPU_BY_FAULT_SIZE -> cpu + "with 10 times the faulty and total nodes (limit " + limit + ")";
            case HEAP_BY_NODES -> heap + "with 10n nodes (limit " + limit + " MiB)";
            case HEAP_BY_TIME -> heap + "in a run of 10t (limit " + limit + " MiB)";
        };
    }

    private void addVerdict(Outcome outcome) {
        long skipped = count(Grade.NOT_APPLICABLE);
        String text = count(Grade.OK) + " ok, " + count(Grade.FLAGGED) + " flagged, " + count(Grade.FAILED)
                + " failed, " + count(Grade.UNDECIDED) + " undecided"
                + (skipped > 0 ? ", " + skipped + " not applicable" : "")
                + (rows.size() < planned ? "; interrupted, " + (planned - rows.size()) + " not run" : "");
        int failures = rows.stream()
                .mapToInt(row -> row.failures() + row.flags().size())
                .sum();
        if (failures > 0) {
            outcome.failed(text);
            if (rows.stream().mapToInt(GrowthRow::errorsOfChecks).sum() == failures) {
                outcome.because(new Cause.CheckThrew());
            }
        } else if (rows.size() < planned) {
            outcome.interrupted(text);
        } else if (count(Grade.OK) == 0) {
            outcome.undecided(text).withoutVerdict("every row is undecided or not applicable");
        } else if (count(Grade.UNDECIDED) > 0) {
            outcome.undecided(text);
        } else {
            outcome.passed(text);
        }
    }

    private long count(Grade grade) {
        return rows.stream().filter(row -> row.grade() == grade).count();
    }

    public static String label(LinkOrdering links) {
        return links.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
