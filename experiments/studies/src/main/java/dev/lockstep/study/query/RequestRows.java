package dev.lockstep.study.query;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.MetricRegistry;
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
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A row with the latency of each request of some runs. Attach a {@link #newRecorder} to each run, {@link #add} the runs in order, and
 * take the {@link #frame}. Not thread-safe.
 */
@Internal
public final class RequestRows {
    /** The only column. */
    public static final Metric LATENCY = Metric.millis("latencyMillis", "The latency of one request.");

    /** This many take 120 MB. */
    private static final int MAX_ROWS = 5_000_000;

    private record Entry(Map<String, String> cell, RunValues.Run whole, String caveat, Requests requests) {}

    private final Split split;
    private final boolean hasRows;
    private final Map<Map<String, String>, LatencyCounts> countsByCell = new LinkedHashMap<>();
    private final NavigableMap<Integer, Entry> runsByFirstRow = new TreeMap<>();
    private final Set<String> parameters = new LinkedHashSet<>();
    private final Set<String> scenarios = new LinkedHashSet<>();
    private final List<String> problems = new ArrayList<>();
    private final RunValues wholeRuns = new RunValues();
    private int size;
    private int withoutWindow;
    private boolean areChecked = true;

    /** Creates an empty table. With {@link Split#NONE}, it has the requests of the measurement window. */
    public RequestRows(Split split) {
        this(split, true);
    }

    /** Returns a table for any number of requests, which has only an empty row for each run, and gives their {@link #distribution}. */
    public static RequestRows counted() {
        return new RequestRows(Split.NONE, false);
    }

    private RequestRows(Split split, boolean hasRows) {
        if (split.stepNanos() != Split.NONE.stepNanos()) {
            throw new InvalidInputException(
                    "latencies() has a row for each request, so it must not follow every(); between() selects a period");
        }
        this.split = split;
        this.hasRows = hasRows;
    }

    /**
     * Rejects a scenario whose requests end before the work that they start.
     *
     * @throws InvalidInputException if a request only hands an item to one node
     */
    public static void requireAwaitedRequests(Scenario scenario) {
        if (MetricRegistry.of(scenario).onlyAcceptsItems()) {
            throw new InvalidInputException("protocol=" + scenario.protocol()
                    + " has no distribution of latency, because a request ends when the first node accepts its item: use "
                    + SpreadMetrics.DELIVERY_P50 + " or " + SpreadMetrics.DELIVERY_P99);
        }
    }

    static void requireRows(long rows) {
        if (rows > MAX_ROWS) {
            throw new InvalidInputException("a table of latencies must have at most " + NumberFormats.integer(MAX_ROWS)
                    + " requests: choose a shorter period or fewer runs");
        }
    }

    /** Adds columns that identify a cell. {@link #add} does so too, in the order of its map. */
    public void addParameters(Collection<String> names) {
        parameters.addAll(names);
    }

    /** Returns a recorder for one run. Any thread may call this. */
    public RequestRecorder newRecorder() {
        return new RequestRecorder(split, hasRows);
    }

    /** Appends the rows of a run that has ended. A run without requests gets one row without a value, so that no mean omits it. */
    public void add(Map<String, String> cell, RunResult result, RequestRecorder recorder) {
        int rows = Math.max(1, recorder.requests().size());
        requireRows((long) size + rows);
        addParameters(cell.keySet());
        runsByFirstRow.put(
                size,
                new Entry(cell, wholeRuns.of(result), NoteReport.caveat(result, split.isTimed()), recorder.requests()));
        size += rows;
        recorder.requests()
                .takeCounts()
                .ifPresent(counts -> countsByCell
                        .computeIfAbsent(cell, first -> new LatencyCounts())
                        .add(counts));
        withoutWindow += recorder.lacksWindow() ? 1 : 0;
        scenarios.add(result.scenario());
        RecordedRuns.problemOf(cell, result).ifPresent(problems::add);
        areChecked &= result.status() != CheckStatus.NOT_RUN;
    }

    public boolean areChecked() {
        return areChecked;
    }

    /** Returns the rows as a table, which computes each row when it is read. */
    public Frame frame() {
        List<String> names = List.copyOf(parameters);
        String scenario = scenarios.size() == 1 ? scenarios.iterator().next() : "";
        return new Frame(
                scenario.equals("unnamed") ? "" : scenario,
                labels(names, Frame.SEED, Frame.REQUEST, "node", "kind"),
                List.of(LATENCY),
                ListView.of(size, index -> row(names, index)),
                List.copyOf(problems),
                notes(),
                List.of());
    }

    /** Returns the cumulative distribution of each cell's requests. {@code table} is the {@link #frame}, with any further problems. */
    public DataCharts.Plot distribution(Frame table) {
        Map<List<String>, DistributionPlot.Sample> samples = new LinkedHashMap<>();
        countsByCell.forEach((cell, counts) -> samples.put(
                parameters.stream()
                        .map(name -> table.heading(cell.getOrDefault(name, "")))
                        .toList(),
                counts.sampleMillis()));
        return DistributionPlot.of(table, MetricAxis.of(table.metrics()), samples);
    }

    private Frame.Row row(List<String> names, int index) {
        Map.Entry<Integer, Entry> first = Objects.requireNonNull(runsByFirstRow.floorEntry(index));
        Entry run = first.getValue();
        Requests requests = run.requests;
        int i = index - first.getKey();
        List<String> cell = ListView.of(names.size(), column -> run.cell.getOrDefault(names.get(column), ""));
        String seed = String.valueOf(run.whole.seed);
        boolean isEmpty = requests.size() == 0;
        return new Frame.Row(
                isEmpty
                        ? labels(cell, seed, "", "", "")
                        : labels(
                                cell,
                                seed,
                                String.valueOf(requests.id(i)),
                                String.valueOf(requests.node(i)),
                                requests.kind(i)),
                Collections.<@Nullable Record>singletonList(isEmpty ? null : requests.latencyMillis(i)),
                run.whole.verdict,
                run.caveat,
                run.whole::get);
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
            notes.add("No request in the measurement window of "
                    + NumberFormats.countedOf(withoutWindow, runsByFirstRow.size(), "run")
                    + ": the rows cover the whole run, including its start-up.");
        }
        long inFlight = runsByFirstRow.values().stream()
                .mapToLong(run -> run.requests.omitted())
                .sum();
        if (inFlight > 0) {
            notes.add("Omitted: " + NumberFormats.counted(inFlight, "request") + " still in flight at the end.");
        }
        return List.copyOf(notes);
    }
}
