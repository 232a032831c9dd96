package dev.lockstep.study.query;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.RowKey;
import dev.lockstep.metric.Split;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.SpreadMetrics;
import dev.lockstep.results.Frame;
import dev.lockstep.results.ListView;
import dev.lockstep.results.NoteReport;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.study.query.RequestRecorder.Requests;
import dev.lockstep.views.chart.DataCharts;
import dev.lockstep.views.chart.DistributionPlot;
import dev.lockstep.views.chart.MetricAxis;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A row with the latency of each request of some runs, or with the time of each delivery. Attach a {@link #newRecorder} to each run, {@link #add} the runs in order, and
 * take the {@link #frame}. Not thread-safe.
 */
@Internal
public final class RequestRows {
    /** The only column of requests. */
    public static final Metric LATENCY = Metric.millis("latencyMillis", "The latency of one request.");

    /** The only column of deliveries. */
    public static final Metric DELIVERY = Metric.seconds("deliverySeconds", "The time until one item reached one node.")
            .titled("delivery time (s)");

    /** What a row is. */
    public enum Subject {
        REQUEST("request", "latencies()", 1e6),
        DELIVERY("delivery", "deliveries()", 1e9);

        private final String noun;
        private final String method;
        private final double nanosPerUnit;

        Subject(String noun, String method, double nanosPerUnit) {
            this.noun = noun;
            this.method = method;
            this.nanosPerUnit = nanosPerUnit;
        }

        /**
         * Rejects a scenario that has no such rows.
         *
         * @throws InvalidInputException if a request only hands an item to one node, or no items spread
         */
        public void requireIn(Scenario scenario) {
            MetricRegistry metrics = MetricRegistry.of(scenario);
            if (this == REQUEST && metrics.onlyAcceptsItems()) {
                throw new InvalidInputException("protocol=" + scenario.protocol()
                        + " has no distribution of latency, because a request ends when the first node accepts its item: use "
                        + SpreadMetrics.DELIVERY_P50 + " or " + SpreadMetrics.DELIVERY_P99
                        + ", or their distribution with cdf=delivery or deliveries()");
            } else if (this == DELIVERY
                    && metrics.find(SpreadMetrics.DELIVERY_P50.name()).isEmpty()) {
                throw new InvalidInputException("protocol=" + scenario.protocol()
                        + " has no delivery times, because it spreads no items: use cdf=latency or latencies()");
            }
        }
    }

    /** This many take 120 MB. */
    private static final int MAX_ROWS = 5_000_000;

    /** A run, and the keys of its rows if it has no requests, or they are only counted. */
    private record Entry(
            Map<String, String> cell, RunValues.Run whole, String caveat, Requests requests, List<RowKey> emptyRows) {}

    private final Subject subject;
    private final Split split;
    private final boolean hasRows;
    private final Map<Map<String, String>, SortedMap<RowKey, LatencyCounts>> countsByCell = new LinkedHashMap<>();
    private final NavigableMap<Integer, Entry> runsByFirstRow = new TreeMap<>();
    private final Set<String> parameters = new LinkedHashSet<>();
    private final Set<String> scenarios = new LinkedHashSet<>();
    private final List<String> problems = new ArrayList<>();
    private final RunValues wholeRuns = new RunValues();
    private int size;
    private int withoutWindow;
    private boolean areChecked = true;
    private boolean hasFailed;

    /** Creates an empty table. With {@link Split#NONE}, it has the requests of the measurement window. */
    public RequestRows(Subject subject, Split split) {
        this(subject, split, true);
    }

    /** Returns a table for any number of requests, which has only empty rows, and gives their {@link #distribution}. */
    public static RequestRows counted(Subject subject, Split split) {
        return new RequestRows(subject, split, false);
    }

    private RequestRows(Subject subject, Split split, boolean hasRows) {
        if (split.stepNanos() != Split.NONE.stepNanos()) {
            throw new InvalidInputException(subject.method + " has a row for each " + subject.noun
                    + ", so it must not follow every(); between() selects a period");
        } else if (subject == Subject.DELIVERY && split.isByKind()) {
            throw new InvalidInputException("deliveries have no kinds, so they must not be split by kind");
        }
        this.subject = subject;
        this.split = split;
        this.hasRows = hasRows;
    }

    static void requireRows(long rows) {
        if (rows > MAX_ROWS) {
            throw new InvalidInputException("a table of latencies or delivery times must have at most "
                    + NumberFormats.integer(MAX_ROWS) + " rows: choose a shorter period or fewer runs");
        }
    }

    /** Adds columns that identify a cell. {@link #add} does so too, in the order of its map. */
    public void addParameters(Collection<String> names) {
        parameters.addAll(names);
    }

    /** Returns a recorder for one run. Any thread may call this. */
    public WaitRecorder newRecorder() {
        return subject == Subject.REQUEST ? new RequestRecorder(split, hasRows) : new DeliveryRecorder(split, hasRows);
    }

    /** Appends the rows of a run that has ended. A run without requests gets one row without a value, so that no mean omits it. */
    public void add(Map<String, String> cell, RunResult result, WaitRecorder recorder) {
        addParameters(cell.keySet());
        Map<RowKey, LatencyCounts> counts = recorder.requests().takeCounts();
        List<RowKey> emptyRows = !counts.isEmpty()
                ? counts.keySet().stream().sorted(RowKey.ORDER).toList()
                : List.of(new RowKey(Collections.nCopies(split.labels().size(), ""), -1, ""));
        int rows = Math.max(emptyRows.size(), recorder.requests().size());
        requireRows((long) size + rows);
        runsByFirstRow.put(
                size,
                new Entry(
                        cell,
                        wholeRuns.of(result),
                        NoteReport.caveat(result, split.isTimed()),
                        recorder.requests(),
                        emptyRows));
        size += rows;
        for (RowKey key : hasRows ? List.<RowKey>of() : emptyRows) {
            countsByCell
                    .computeIfAbsent(cell, first -> new TreeMap<>(RowKey.ORDER))
                    .computeIfAbsent(key, first -> new LatencyCounts())
                    .add(counts.getOrDefault(key, new LatencyCounts()));
        }
        withoutWindow += recorder.lacksWindow() ? 1 : 0;
        scenarios.add(result.scenario());
        RecordedRuns.problemOf(cell, result).ifPresent(problems::add);
        hasFailed |= !result.held();
        areChecked &= result.status() != CheckStatus.NOT_RUN;
    }

    public boolean areChecked() {
        return areChecked;
    }

    /** Returns whether a check failed in any run. */
    public boolean hasFailed() {
        return hasFailed;
    }

    /** Returns the rows as a table, which computes each row when it is read. */
    public Frame frame() {
        List<String> names = List.copyOf(parameters);
        String scenario = scenarios.size() == 1 ? scenarios.iterator().next() : "";
        return new Frame(
                scenario.equals("unnamed") ? "" : scenario,
                labels(split.columnsAfter(names), Frame.SEED, Frame.REQUEST, "node", "kind"),
                List.of(subject == Subject.REQUEST ? LATENCY : DELIVERY),
                ListView.of(size, index -> row(names, index)),
                List.copyOf(problems),
                notes(),
                List.of(),
                Map.of(),
                subject == Subject.REQUEST ? Map.of() : Map.of(Frame.REQUEST, subject.noun));
    }

    /** Returns the cumulative distribution of each cell's requests. {@code table} is the {@link #frame}, with any further problems. */
    public DataCharts.Plot distribution(Frame table) {
        Map<List<String>, DistributionPlot.Sample> samples = new LinkedHashMap<>();
        List<String> names = List.copyOf(parameters);
        List<String> pooled = List.of(Frame.SEED, Frame.REQUEST);
        List<String> columns = labels(split.columnsAfter(names), Frame.SEED, Frame.REQUEST, "node", "kind");
        countsByCell.forEach((cell, byKey) -> byKey.forEach((key, counts) -> {
            List<String> labels = labels(names, cell, key, "", "");
            samples.put(
                    IntStream.range(0, labels.size())
                            .filter(column -> !pooled.contains(columns.get(column)))
                            .mapToObj(column -> table.heading(labels.get(column)))
                            .toList(),
                    counts.sample(subject.nanosPerUnit));
        }));
        return DistributionPlot.of(table, MetricAxis.of(table.metrics()), samples);
    }

    private Frame.Row row(List<String> names, int index) {
        Map.Entry<Integer, Entry> first = Objects.requireNonNull(runsByFirstRow.floorEntry(index));
        Entry run = first.getValue();
        Requests requests = run.requests;
        int i = index - first.getKey();
        String seed = String.valueOf(run.whole.seed);
        boolean isEmpty = requests.size() == 0;
        return new Frame.Row(
                isEmpty
                        ? labels(names, run.cell, run.emptyRows.get(i), seed, "")
                        : labels(names, run.cell, requests.key(i), seed, String.valueOf(requests.id(i))),
                Collections.<@Nullable Record>singletonList(isEmpty ? null : requests.value(i, subject.nanosPerUnit)),
                run.whole.verdict,
                run.caveat,
                run.whole::get);
    }

    private List<String> labels(List<String> names, Map<String, String> cell, RowKey key, String seed, String request) {
        List<String> first = ListView.of(
                names.size() + key.labels().size(),
                column -> column < names.size()
                        ? cell.getOrDefault(names.get(column), "")
                        : key.labels().get(column - names.size()));
        return labels(first, seed, request, key.node() < 0 ? "" : String.valueOf(key.node()), key.kind());
    }

    private List<String> labels(List<String> cell, String seed, String request, String node, String kind) {
        List<String> labels = new ArrayList<>(cell.size() + 4);
        labels.addAll(cell);
        labels.add(seed);
        labels.add(request);
        if (split.isByNode()) {
            labels.add(node);
        }
        if (split.isByKind()) {
            labels.add(kind);
        }
        return labels;
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (withoutWindow > 0) {
            notes.add("No " + subject.noun + " in the measurement window of "
                    + NumberFormats.countedOf(withoutWindow, runsByFirstRow.size(), "run")
                    + ": the rows cover the whole run, including its start-up.");
        }
        long inFlight = runsByFirstRow.values().stream()
                .mapToLong(run -> run.requests.omitted())
                .sum();
        if (inFlight > 0) {
            notes.add("Omitted: "
                    + (subject == Subject.REQUEST
                            ? NumberFormats.counted(inFlight, "request") + " still in flight at the end."
                            : "the items that may still have been spreading at the end."));
        }
        return List.copyOf(notes);
    }
}
