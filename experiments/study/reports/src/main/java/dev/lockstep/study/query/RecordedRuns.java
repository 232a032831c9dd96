package dev.lockstep.study.query;

import com.google.common.collect.Lists;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.MetricRecorder;
import dev.lockstep.metric.Metrics;
import dev.lockstep.metric.MixedPeriods;
import dev.lockstep.metric.RowKey;
import dev.lockstep.metric.Split;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Band;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Metric;
import dev.lockstep.report.FaultRows;
import dev.lockstep.results.Frame;
import dev.lockstep.results.NoteReport;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.Cause;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.sweep.EstimateText;
import dev.lockstep.sweep.Measured;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows that {@link MetricRecorder}s computed for some runs. Not thread-safe. */
@Internal
public final class RecordedRuns {
    /** What a table needs of a run, whose result is too large to keep. */
    record Entry(
            Map<String, String> cell,
            List<FaultWindow> faults,
            RunValues.Run whole,
            String caveat,
            MetricRecorder recorder,
            Predicate<String> dependsOnLeader,
            Map<Integer, Number> correctedByColumn) {}

    record Row(Entry run, int period, RowKey key) {
        @Nullable
        Number value(int column) {
            Number corrected = run.correctedByColumn.get(column);
            return corrected != null ? corrected : run.recorder.value(period, key, column);
        }
    }

    /** The seeds of a cell have rows for the same nodes and kinds, because a mean without the zeros would be too high. */
    private static final class Shape {
        final SortedSet<RowKey> keys = new TreeSet<>(RowKey.ORDER);
        long periods;

        long rows() {
            return periods * keys.size();
        }
    }

    private final Split split;
    private final List<Metric> metrics;
    private final List<Entry> runs = new ArrayList<>();
    private final Map<Map<String, String>, Shape> shapes = new HashMap<>();
    private final Set<String> parameters = new LinkedHashSet<>();
    private final List<String> problems = new ArrayList<>();
    private final RunValues wholeRuns = new RunValues();
    private long size;
    private boolean includesBacklog;
    private boolean areChecked = true;
    private boolean hasFailed;
    private String title = "";

    /**
     * Creates an empty table.
     *
     * @throws InvalidInputException if the metrics cannot be its columns
     */
    public RecordedRuns(Split split, List<Metric> metrics) {
        if (metrics.isEmpty()) {
            throw new InvalidInputException("a table must have at least one metric");
        }
        MetricRecorder.requireRecordable(split, metrics);
        this.split = split;
        this.metrics = List.copyOf(metrics);
        addParameters(List.of());
    }

    /** Adds columns that identify a cell, and rejects a metric that has the name of such a column. */
    public void addParameters(Collection<String> names) {
        parameters.addAll(names);
        for (Metric metric : metrics) {
            if (labelColumns().contains(metric.name())) {
                throw new InvalidInputException(
                        "metric=" + metric + " must have another name: a column of the table has this one");
            }
        }
    }

    /** Returns a recorder for one run. Any thread may call this. */
    public MetricRecorder newRecorder() {
        return new MetricRecorder(split, metrics);
    }

    /** Appends the rows of a run that has ended. */
    public void add(Map<String, String> cell, Scenario scenario, RunResult result, MetricRecorder recorder) {
        addParameters(cell.keySet());
        Shape shape = shapes.computeIfAbsent(cell, first -> new Shape());
        size -= shape.rows();
        shape.keys.addAll(recorder.keys());
        shape.periods += recorder.periods();
        size += shape.rows();
        Split.requireRows((double) size);
        Map<Integer, Number> corrected = Map.of();
        if (!split.isTimed()
                && metrics.contains(Metrics.THROUGHPUT)
                && result.caveats().stream().anyMatch(note -> note.kind() == RunNote.Kind.STARTUP_BACKLOG)) {
            // the run's throughput omits a backlog, which is known only in total
            if (split.equals(Split.NONE)) {
                corrected = Map.of(
                        metrics.indexOf(Metrics.THROUGHPUT),
                        Metrics.value(result, Metrics.THROUGHPUT).orElseThrow());
            } else {
                includesBacklog = true;
            }
        }
        runs.add(new Entry(
                cell,
                FaultWindow.effective(result.faults()),
                wholeRuns.of(result),
                NoteReport.caveat(result, split.isTimed()),
                recorder,
                split.isTimed() ? _ -> false : Measured.dependingOnLeader(scenario, result),
                corrected));
        problemOf(cell, result).ifPresent(problems::add);
        hasFailed |= !result.held();
        areChecked &= result.status() != CheckStatus.NOT_RUN;
        title = runs.size() == 1 || title.equals(result.scenario()) ? result.scenario() : "";
    }

    /** Returns a sentence about a run that failed or is undecided. */
    public static Optional<String> problemOf(Map<String, String> cell, RunResult result) {
        if (!result.held()) {
            return Optional.of(nameOf(cell, result) + " has a violation of "
                    + result.violations().get(0).invariant() + ", and its data ends at "
                    + EstimateText.of(result.virtualSeconds()) + " s");
        }
        Verdict verdict = result.verdict();
        if (verdict.status() != CheckStatus.UNDECIDED) {
            return Optional.empty();
        }
        String subject = verdict.subjects().getFirst();
        return Optional.of(nameOf(cell, result)
                + (verdict.causes().getFirst().unwaived() instanceof Cause.FaultNeverHappened
                        ? " is undecided: " + subject
                        : " left the check " + subject + " undecided"));
    }

    /** Returns the scenario, cell and seed of a run. */
    public static String nameOf(Map<String, String> cell, RunResult result) {
        return result.scenario() + (cell.isEmpty() ? "" : " " + cell) + " with seed " + result.seed();
    }

    public List<String> problems() {
        return List.copyOf(problems);
    }

    /** Returns what a reader must know about the values. */
    public List<String> notes() {
        return Stream.concat(problems.stream(), remarks().stream()).toList();
    }

    private List<String> remarks() {
        List<String> notes = new ArrayList<>();
        long overdue = runs.stream().mapToLong(run -> run.recorder.overdue()).sum();
        if (overdue > 0) {
            String failed =
                    split.isTimed() ? " Their periods have no failedShare." : " failedShare counts them as timed out.";
            notes.add("Still pending and overdue at the end: " + NumberFormats.counted(overdue, "request")
                    + ". They count as not served." + (metrics.contains(Metrics.FAILED) ? failed : ""));
        }
        if (includesBacklog) {
            notes.add("Throughput includes a backlog from the start-up, which the throughput of the run omits.");
        }
        if (!split.isTimed()) {
            notes.addAll(MixedPeriods.legend(metrics));
        }
        return notes;
    }

    public long size() {
        return size;
    }

    public boolean areChecked() {
        return areChecked;
    }

    /** Returns whether a check failed in any run. */
    public boolean hasFailed() {
        return hasFailed;
    }

    /** Returns a band for each period in which runs had a fault, the most common first. */
    private List<Band> faults() {
        Map<Band, List<String>> textsByPeriod = new LinkedHashMap<>();
        for (Entry run : runs) {
            Map<Band, String> ofRun = new LinkedHashMap<>();
            for (FaultWindow fault : FaultRows.of(run.faults())) {
                double from = Math.max(fault.fromSeconds(), split.fromNanos() / 1e9);
                double until = Math.min(fault.untilSeconds(), split.untilNanos() / 1e9);
                if (from <= until) {
                    ofRun.merge(new Band("", from, until), fault.fault(), (first, next) -> first + "; " + next);
                }
            }
            ofRun.forEach((period, text) -> textsByPeriod
                    .computeIfAbsent(period, first -> new ArrayList<>())
                    .add(text));
        }
        return textsByPeriod.entrySet().stream()
                .sorted(Comparator.comparingInt(fault -> -fault.getValue().size()))
                .map(fault -> new Band(
                        label(fault.getValue(), runs.size()),
                        fault.getKey().from(),
                        fault.getKey().until()))
                .toList();
    }

    private static String label(List<String> texts, int runs) {
        return texts.get(0)
                + (texts.stream().distinct().count() > 1 ? " (varies by run)" : "")
                + (texts.size() < runs ? ", in " + NumberFormats.countedOf(texts.size(), runs, "run") : "");
    }

    /** Returns the rows as a table. */
    public Frame frame() {
        List<Band> faults = split.isTimed() ? faults() : List.of();
        return new Frame(
                title.equals("unnamed") ? "" : title,
                labelColumns(),
                metrics,
                Lists.transform(
                        rows(),
                        row -> new Frame.Row(
                                labelsOf(row),
                                valuesOf(row),
                                row.run.whole.verdict,
                                row.run.caveat,
                                row.run.whole::get)),
                problems(),
                remarks(),
                Band.condensed(faults));
    }

    private List<@Nullable Record> valuesOf(Row row) {
        return IntStream.range(0, metrics.size())
                .<@Nullable Record>mapToObj(column -> measured(row, column))
                .toList();
    }

    /** Returns a value with the signs that its interval over a few seeds is unreliable. */
    private @Nullable Measured measured(Row row, int column) {
        Number value = row.value(column);
        return value == null
                ? null
                : new Measured(
                        value.doubleValue(),
                        value instanceof LowerBound,
                        row.run.recorder.cliff(row.key, column),
                        row.run.dependsOnLeader.test(metrics.get(column).name()));
    }

    List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        for (Entry run : runs) {
            for (int period = 0; period < run.recorder.periods(); period++) {
                for (RowKey key : Objects.requireNonNull(shapes.get(run.cell)).keys) {
                    rows.add(new Row(run, period, key));
                }
            }
        }
        return rows;
    }

    private List<String> labelColumns() {
        return select(split.columnsAfter(parameters), "seed", List.of("fromSeconds", "untilSeconds"), "node", "kind");
    }

    private List<String> labelsOf(Row row) {
        return select(
                Stream.concat(
                                parameters.stream().map(name -> row.run.cell.getOrDefault(name, "")),
                                row.key.labels().stream())
                        .toList(),
                String.valueOf(row.run.whole.seed),
                List.of(
                        seconds(row.run.recorder.fromNanos(row.period)),
                        seconds(row.run.recorder.untilNanos(row.period))),
                String.valueOf(row.key.node()),
                row.key.kind());
    }

    private static String seconds(long nanos) {
        return BigDecimal.valueOf(nanos, 9).stripTrailingZeros().toPlainString();
    }

    private List<String> select(Collection<String> cell, String seed, List<String> period, String node, String kind) {
        List<String> labels = new ArrayList<>(cell);
        labels.add(seed);
        if (split.isTimed()) {
            labels.addAll(period);
        }
        if (split.isByNode()) {
            labels.add(node);
        }
        if (split.isByKind()) {
            labels.add(kind);
        }
        return labels;
    }
}
