package dev.lockstep.study.baseline;

import dev.lockstep.bench.CaseComparison;
import dev.lockstep.bench.Change;
import dev.lockstep.bench.GatedCase;
import dev.lockstep.bench.MetricNote;
import dev.lockstep.bench.MetricNote.Kind;
import dev.lockstep.comparison.Difference;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.page.Tone;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.report.MetricLabels;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The values of metrics in a baseline and now, with a row for each case and metric, and the regressions first. */
final class ChangeTable {

    /** The rows that fit a screen, together with the rest of a summary. */
    private static final int MAX_ROWS = 12;

    private enum Rank {
        WORSE,
        INCONCLUSIVE,
        CHANGED,
        UNCHANGED,
        NOT_GATED
    }

    /** @param remark what the change amounts to; empty if it is no regression */
    private record Row(
            Rank rank,
            String name,
            String metric,
            @Nullable Record before,
            @Nullable Record now,
            @Nullable Estimate change,
            String remark) {}

    private final List<Row> rows = new ArrayList<>();
    private final List<String> metrics = new ArrayList<>();

    private final Set<String> failed = new HashSet<>();

    ChangeTable(List<GatedCase> cases) {
        cases.forEach(this::add);
        if (count(Rank.UNCHANGED) > MAX_ROWS) {
            rows.removeIf(row -> row.rank == Rank.UNCHANGED);
        }
        rows.sort(Comparator.comparing(Row::rank));
    }

    private void add(GatedCase one) {
        CaseComparison gated = one.gated();
        MetricLabels labels = new MetricLabels(one.metrics());
        if (gated.newlyFailed() > 0) {
            failed.add(gated.name());
        }
        if (gated.newlyFailed() > 0 || gated.missingRuns() > 0) {
            String remark = gated.newlyFailed() > 0 ? "A CHECK FAILS NOW" : "WORSE: runs are missing";
            rows.add(new Row(Rank.WORSE, gated.name(), "", null, null, null, remark));
        }
        Stream.of(gated, one.listed())
                .forEach(part -> part.changes()
                        .forEach(change -> metrics.add(change.difference().measure())));
        metrics.addAll(one.unchanged().keySet());
        rows.addAll(rows(gated, labels));
        one.unchanged()
                .forEach((metric, value) -> rows.add(new Row(
                        Rank.UNCHANGED,
                        gated.name(),
                        labels.title(metric),
                        Measured.of(value),
                        Measured.of(value),
                        new Estimate(1, 0, null, null),
                        "")));
        for (Row row : rows(one.listed(), labels)) {
            String remark = row.rank == Rank.WORSE ? "worse, not gated" : "not gated";
            rows.add(new Row(Rank.NOT_GATED, row.name, row.metric, row.before, row.now, row.change, remark));
        }
    }

    private static List<Row> rows(CaseComparison one, MetricLabels labels) {
        return Stream.concat(
                        one.changes().stream().map(change -> row(one, change, labels)),
                        one.notes().stream()
                                .filter(note ->
                                        note.losesValues() || note.kind() == Kind.PARTIAL || hasAppeared(one, note))
                                .map(note -> row(one, note, labels)))
                .toList();
    }

    /** A new metric of unchanged runs says nothing about the system. */
    private static boolean hasAppeared(CaseComparison one, MetricNote note) {
        return note.kind() == Kind.NEW && note.now() > 0 && one.same() < one.seeds();
    }

    /** The size and the direction of a change are unknown if a side is a lower bound. */
    private static Row row(CaseComparison one, Change change, MetricLabels labels) {
        Difference difference = change.difference();
        String metric = difference.measure();
        Optional<MetricNote> bounds = note(one, metric, Kind.LOWER_BOUND);
        boolean isOpen = note(one, metric, Kind.INCONCLUSIVE).isPresent()
                || note(one, metric, Kind.INTERFERENCE).isPresent();
        String worse = note(one, metric, Kind.UNKNOWN_DIRECTION).isPresent() ? "WORSE? direction unknown" : "WORSE";
        return new Row(
                change.isWorse() ? Rank.WORSE : isOpen ? Rank.INCONCLUSIVE : Rank.CHANGED,
                one.name(),
                labels.title(metric),
                Measured.of(LowerBound.when(
                        bounds.filter(note -> note.before() < one.seeds()).isPresent(), difference.first())),
                Measured.of(LowerBound.when(
                        bounds.filter(note -> note.now() < one.seeds()).isPresent(), difference.other())),
                bounds.isEmpty() && difference.relative() != null
                        ? difference.difference().marked(null, null).times(100 / Math.abs(difference.first()))
                        : null,
                change.isWorse() ? worse : isOpen ? "inconclusive" : "");
    }

    private static Row row(CaseComparison one, MetricNote note, MetricLabels labels) {
        boolean isBound = note.kind() == Kind.LOWER_BOUND;
        return new Row(
                note.losesValues() ? Rank.WORSE : Rank.CHANGED,
                one.name(),
                labels.title(note.measure()),
                coverage(note.before(), isBound, one),
                coverage(note.now(), isBound, one),
                null,
                note.losesValues() ? (isBound ? "WORSE: lower bound" : "WORSE: missing") : "");
    }

    static Optional<MetricNote> note(CaseComparison one, String metric, Kind kind) {
        return one.notes().stream()
                .filter(note -> note.kind() == kind && note.measure().equals(metric))
                .findFirst();
    }

    private static Frame.Text coverage(int seeds, boolean areExact, CaseComparison one) {
        return new Frame.Text(
                areExact
                        ? seeds + " exact"
                        : seeds == 0 ? "absent" : NumberFormats.countedOf(seeds, one.seeds(), "seed"),
                Tone.PLAIN);
    }

    /** Adds the rows that decide, and as many of the other gated ones as fit, to the summary, and the rest to the details. */
    void addTo(Outcome outcome) {
        int gated = rows.size() - count(Rank.NOT_GATED);
        int shown = Math.max(count(Rank.WORSE) + count(Rank.INCONCLUSIVE), Math.min(gated, MAX_ROWS));
        List<String> legend = new ArrayList<>();

        if (gated > shown) {
            legend.add("the details have " + NumberFormats.counted(gated - shown, "more row")
                    + " of gated metrics, none of them worse");
        }
        if (rows.size() > gated) {
            long worse =
                    rows.stream().filter(row -> row.remark.startsWith("worse")).count();
            legend.add("the details list " + NumberFormats.counted(rows.size() - gated, "change")
                    + " of metrics that are not gated, " + worse + " for the worse");
        }
        outcome.answer(
                        "changes",
                        "Other changes",
                        Frame.rowsOf(rows)
                                .label("case", Row::name)
                                .label("metric", Row::metric)
                                .number("baseline", "baseline", Row::before)
                                .number("now", "now", Row::now)
                                .number("change", "change (%)", Row::change)
                                .text(
                                        "remark",
                                        "remark",
                                        Row::remark,
                                        row -> row.rank == Rank.WORSE
                                                ? Tone.BAD
                                                : row.rank == Rank.INCONCLUSIVE ? Tone.WARNING : Tone.PLAIN)
                                .verdict(row -> failed.contains(row.name) ? RunValues.FAILED : "")
                                .build(),
                        shown)
                .chartOver("metric", "change");
        outcome.summary().alsoShowing(metrics).answer(legend);
    }

    private int count(Rank rank) {
        return (int) rows.stream().filter(row -> row.rank == rank).count();
    }
}
