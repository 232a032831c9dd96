package dev.lockstep.experiment;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InputFiles;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.NodeLabel;
import dev.lockstep.metric.Split;
import dev.lockstep.metric.YieldingMetrics;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.engine.EarlyWarnings;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.scenario.progress.RunCost;
import dev.lockstep.scenario.progress.WorkMeter;
import dev.lockstep.study.query.RecordedRuns;
import dev.lockstep.study.query.RequestRows;
import dev.lockstep.study.query.TrafficCache;
import dev.lockstep.sweep.EventExport;
import dev.lockstep.sweep.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Splits the metrics of simulated runs by time, node, kind and label, or exports their events. Instances are immutable.
 *
 * <pre>{@code
 * Query.of(scenario, 1).every(Duration.ofSeconds(1)).table(Metrics.THROUGHPUT, Metrics.LATENCY_P99).save("timeline.csv");
 * }</pre>
 *
 * <p>The first table or export executes the runs, in parallel, and keeps up to 128 MB of their requests and messages. Later ones of
 * the same result, or of copies of the same query, reuse those. They repeat a run only if it did not fit, or if they need a label, utilization,
 * a gauge or the events of a protocol.
 *
 * <p>Without {@link #every} or {@link #between}, a table covers the measurement window, and {@code failedShare} counts an overdue
 * request as timed out. The built-in totals, such as {@code messages}, and signals with the prefix {@code wholeRun.} cover the whole
 * run. The throughput of a period, node or kind includes a backlog from the start-up, which that of the run omits.
 *
 * <p>A node or kind has rows if it had an event in any seed of the cell, because a mean without the zeros would be too high. Node ids are
 * those of the whole run, also with groups. A row with only requests in flight has no shares.
 *
 * @see ExperimentResult#query
 */
public final class Query {
    /** A run to execute, with its fingerprint if it has run before. */
    record Source(
            Map<String, String> cell,
            Scenario scenario,
            long seed,
            @Nullable String fingerprint) {}

    private record Recorded<R>(Source source, RunResult result, R recorder) {}

    private final List<Source> sources;
    private final Split split;
    private final int workers;
    private final TrafficCache cache;

    Query(List<Source> sources, Split split, int workers, TrafficCache cache) {
        if (sources.isEmpty()) {
            throw new InvalidInputException("a query must have at least one seed");
        }
        this.sources = sources;
        this.split = split;
        this.workers = workers;
        this.cache = cache;
    }

    /** Returns a query of one run of a scenario. {@link #seeds} chooses more. */
    public static Query of(Scenario scenario, long seed) {
        return of(List.of(new Source(Map.of(), scenario, seed, null)));
    }

    /** Returns a query that repeats the run of a scenario that had this result. */
    public static Query of(Scenario scenario, RunResult result) {
        return of(List.of(new Source(Map.of(), scenario, result.seed(), result.fingerprint())));
    }

    private static Query of(List<Source> sources) {
        return new Query(sources, Split.NONE, Runtime.getRuntime().availableProcessors(), new TrafficCache());
    }

    /**
     * Returns a copy with the seeds from {@code first} to {@code last}, inclusive.
     *
     * @throws IllegalArgumentException if the query is of a result, and one of its cells did not run all of these seeds
     */
    public Query seeds(long first, long last) {
        Seeds seeds = Seeds.range(first, last);
        Source any = sources.get(0);
        if (any.fingerprint == null) {
            return new Query(
                    LongStream.rangeClosed(first, last)
                            .mapToObj(seed -> new Source(any.cell, any.scenario, seed, null))
                            .toList(),
                    split,
                    workers,
                    cache);
        }
        List<Source> chosen = sources.stream()
                .filter(source -> source.seed >= first && source.seed <= last)
                .toList();
        if (chosen.size() < sources.stream().map(Source::cell).distinct().count() * seeds.count()) {
            throw new InvalidInputException("seeds=" + seeds.text()
                    + " must have run in every selected cell; a query from Query.of(scenario, seed) takes any seeds");
        }
        return new Query(chosen, split, workers, cache);
    }

    /** Returns a copy that executes this many runs at once. The default is the experiment's setting, or else one per core. */
    public Query parallel(int runs) {
        if (runs < 1) {
            throw new InvalidInputException("parallel=" + runs + " must be at least 1");
        }
        return new Query(sources, split, runs, cache);
    }

    /** Returns a copy with a row for each period of this length. The last period may be shorter. */
    public Query every(Duration interval) {
        return new Query(sources, split.every(interval), workers, cache);
    }

    /**
     * Returns a copy that covers only a part of each run, from an inclusive to an exclusive time since its start.
     *
     * @throws IllegalArgumentException if the part is empty, or a run ends before it
     */
    public Query between(Duration from, Duration until) {
        for (Source source : sources) {
            if (from.compareTo(source.scenario.duration()) >= 0) {
                throw new InvalidInputException(
                        "from=" + DurationText.format(from) + " must be before the end of the run, duration="
                                + DurationText.format(source.scenario.duration()));
            }
        }
        return new Query(sources, split.between(from, until), workers, cache);
    }

    /** Returns a copy with a row for each node: the client of a request, the sender of a message, the source of an event, or a replica. */
    public Query byNode() {
        return new Query(sources, split.byNode(), workers, cache);
    }

    /** Returns a copy with a row for each value of a label. It is that of the same node as with {@link #byNode}, or of a delivery's receiver. */
    public Query by(NodeLabel label) {
        Split labelled = split.by(label);
        labelled.requireApplicable(scenarios());
        return new Query(sources, labelled, workers, cache);
    }

    /** Like {@link #by(NodeLabel)}: {@code by("speed", at -> at.node() < 200 ? "fast" : "slow")}. */
    public Query by(String name, Function<NodeLabel.Subject, String> label) {
        return by(NodeLabel.of(name, label));
    }

    /** Returns a copy with a row for each {@linkplain NodeLabel#ROLE role}, such as leader, follower and client. */
    public Query byRole() {
        return by(NodeLabel.ROLE);
    }

    /**
     * Returns a copy with a row for each region.
     *
     * @throws IllegalArgumentException if the network has no regions
     */
    public Query byRegion() {
        return by(NodeLabel.REGION);
    }

    /** Returns a copy with a row for each kind of request, kind of message, or class of event. */
    public Query byKind() {
        return new Query(sources, split.byKind(), workers, cache);
    }

    /**
     * Executes the runs, and computes metrics for each row.
     *
     * @throws IllegalArgumentException if a metric exists only for a whole run, its name is taken, or its function fails; or if the
     *     table would have more than a million rows
     * @throws IllegalStateException if a repeated run has another fingerprint
     */
    public DataTable table(Metric... metrics) {
        RecordedRuns table = new RecordedRuns(split, List.of(metrics));
        table.addParameters(parameters());
        Split.requireRows(sources.stream()
                .mapToDouble(source -> split.rows(source.scenario))
                .sum());
        scenarios().forEach(scenario -> requireFreeNames(scenario, metrics));
        Stream.of(metrics).forEach(this::requireEmitted);
        execute(
                source -> table.newRecorder(),
                run -> table.add(run.source.cell, run.source.scenario, run.result, run.recorder));
        return new DataTable(table, scenarios());
    }

    /**
     * Executes the runs, and returns a row with the latency of each request that the built-in percentiles count, or that {@link #between}
     * selects. An unserved request is a lower bound. So is one in flight at the end that has waited longer than any served one; the
     * others in flight have no row.
     *
     * @throws IllegalArgumentException after {@link #every}, if there are more than five million requests, or if a request only
     *     hands an item to one node, as in {@code rumor} and {@code broadcast}
     * @throws IllegalStateException if a repeated run has another fingerprint
     */
    public DataTable latencies() {
        return waits(RequestRows.Subject.REQUEST);
    }

    /**
     * Executes the runs, and returns a row with the time until each item reached each other node, in {@code deliverySeconds}. A node
     * that never got it, or crashed first, has a lower bound. Items that may still have been spreading at the end have no rows.
     *
     * @throws IllegalArgumentException after {@link #every} or {@link #byKind}, if there are more than five million rows, or if the
     *     protocol spreads no items
     * @throws IllegalStateException if a repeated run has another fingerprint
     */
    public DataTable deliveries() {
        return waits(RequestRows.Subject.DELIVERY);
    }

    private DataTable waits(RequestRows.Subject subject) {
        scenarios().forEach(subject::requireIn);
        RequestRows table = new RequestRows(subject, split);
        table.addParameters(parameters());
        execute(source -> table.newRecorder(), run -> table.add(run.source.cell, run.result, run.recorder));
        Frame frame = table.frame();
        return new DataTable(frame, NotPassed.of(frame.problems(), table.hasFailed(), table.areChecked()), scenarios());
    }

    private void requireEmitted(Metric metric) {
        if (sources.stream()
                .allMatch(source ->
                        MetricSelection.whyAbsent(metric, source.scenario).isPresent())) {
            throw new InvalidInputException("metric=" + metric + " has no values: "
                    + MetricSelection.whyAbsent(metric, sources.get(0).scenario).orElseThrow());
        }
    }

    private static void requireFreeNames(Scenario scenario, Metric... metrics) {
        MetricRegistry registry = MetricRegistry.of(scenario);
        for (Metric metric : metrics) {
            if (metric.recipe() != null
                    && registry.find(metric.name())
                            .filter(known -> !YieldingMetrics.yields(known))
                            .filter(known -> known.recipe() == null
                                    || !known.definition().equals(metric.definition()))
                            .isPresent()) {
                throw new InvalidInputException("metric=" + metric + " must have another name: a metric of "
                        + scenario.protocol() + " has this one");
            }
        }
    }

    /** Like {@link #export(Class, Path)}. */
    public <E extends Record & ProtocolEvent> void export(Class<E> type, String file) {
        export(type, Path.of(file));
    }

    /**
     * Executes the runs, and streams every event of a type to a CSV file, with a column for each component. Only {@link #seeds} and
     * {@link #between} restrict the rows. The file appears when it is complete.
     *
     * @param type {@code Request.class}, {@code Sent.class}, or an event of the protocol
     * @throws IllegalArgumentException if the file does not end in {@code .csv}, or cannot be written
     * @throws IllegalStateException if a repeated run has another fingerprint
     */
    public <E extends Record & ProtocolEvent> void export(Class<E> type, Path file) {
        if (!DataTable.hasExtension(file, ".csv")) {
            throw new InvalidInputException("file=" + file + " must end in .csv");
        }
        InputFiles.requireKeptByTable(file, scenarios());
        try (EventExport export = new EventExport(file, type, split, parameters())) {
            execute(source -> export.part(source.cell), run -> export.add(run.recorder));
            if (export.complete() == 0) {
                System.err.println(
                        "lockstep: " + file + " has no rows: no " + type.getSimpleName() + " event occurred");
            }
        }
    }

    private List<Scenario> scenarios() {
        return sources.stream().map(Source::scenario).distinct().toList();
    }

    private List<String> parameters() {
        return sources.stream()
                .flatMap(source -> source.cell.keySet().stream())
                .distinct()
                .toList();
    }

    /** Passes the runs to the sink in order. None is still executing when this returns or throws. */
    private <R extends RunRecorder> void execute(Function<Source, R> recorders, Consumer<Recorded<R>> sink) {
        OrderedExecutor<Recorded<R>> executor = new OrderedExecutor<>("query", workers);
        AtomicBoolean isOver = new AtomicBoolean();
        List<Scenario> scenarios =
                sources.stream().map(source -> source.scenario).toList();
        EarlyWarnings.of(scenarios.stream().distinct().toList())
                .forEach(warning -> System.err.println("warning: " + warning));
        try (ConsoleProgress progress = new ConsoleProgress(
                        "query " + sources.get(0).scenario.name())
                .simulating(scenarios, sources.size())
                .ticking()) {
            scenarios.forEach(scenario -> progress.work().plan(RunCost.of(scenario)));
            ProgressListener listener = ProgressListener.both(
                    ProgressListener.cancellingWhen(isOver::get), ProgressListener.atEveryPosition(progress::pollAt));
            long bytesPerRun = cache.bytesForEach(sources.size());
            int submitted = 0;
            for (int done = 0; done < sources.size(); done++) {
                progress.reached(done, sources.size(), "");
                while (submitted < sources.size() && executor.pending() / OrderedExecutor.WINDOW_PER_WORKER < workers) {
                    Source source = sources.get(submitted++);
                    executor.submit(
                            () -> record(source, recorders.apply(source), bytesPerRun, listener, progress.work()));
                }
                Recorded<R> run = executor.take();
                RecordedRuns.problemOf(run.source.cell, run.result)
                        .ifPresent(problem -> System.err.println("lockstep: " + problem));
                sink.accept(run);
            }
        } finally {
            isOver.set(true);
            executor.closeAndWait();
        }
    }

    private <R extends RunRecorder> Recorded<R> record(
            Source source, R recorder, long bytesPerRun, ProgressListener progress, WorkMeter work) {
        WorkMeter.Part part = work.begin(RunCost.of(source.scenario));
        RunResult result = cache.record(
                source.scenario,
                source.seed,
                recorder,
                bytesPerRun,
                recorders -> simulate(source, recorders, ProgressListener.both(part.listener(), progress)));
        part.finish();
        return new Recorded<>(source, result, recorder);
    }

    private static RunResult simulate(Source source, List<RunRecorder> recorders, ProgressListener progress) {
        Run run = Runner.prepare(source.scenario, source.seed);
        recorders.forEach(run::record);
        RunResult result = run.execute(progress);
        if (source.fingerprint != null && !source.fingerprint.equals(result.fingerprint())) {
            throw new IllegalStateException(RecordedRuns.nameOf(source.cell, result)
                    + " did not repeat: its fingerprint is " + result.fingerprint() + ", but was " + source.fingerprint
                    + ". The scenario or code has changed, or is not deterministic");
        }
        return result;
    }
}
