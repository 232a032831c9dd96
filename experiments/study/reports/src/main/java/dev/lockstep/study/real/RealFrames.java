package dev.lockstep.study.real;

import com.google.common.collect.Maps;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.HeapProbing;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Metrics;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Band;
import dev.lockstep.protocol.Metric;
import dev.lockstep.report.FaultRows;
import dev.lockstep.results.Frame;
import dev.lockstep.results.NoteReport;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.CryptographyUse;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.real.MissingPayloads;
import dev.lockstep.scenario.real.ResourceValues;
import dev.lockstep.study.Frames;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.JitSettling;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.RunFigures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the tables of runs in real time, whether they have just ended or are stored. */
@Internal
public final class RealFrames {
    static final String DISTORTED = "distorted by the leak check";

    private static final String HOST = "host";
    private static final String SIMULATION = "simulation";

    private final List<Cell> cells;
    private final List<String> labels;
    private final List<Run> runs;

    /**
     * A run with its simulation.
     *
     * @param cell null for a single stored run, whose scenario is unknown
     * @param caveat gives that of its notes, for the metrics of a table
     */
    record Run(@Nullable Cell cell, Comparison both, String verdict, Function<List<Metric>, String> caveat) {}

    /** The cells include those that an interrupted grid did not reach, so that the others keep their labels. */
    RealFrames(List<Cell> cells, List<Run> runs) {
        this.cells = cells;
        this.labels = Frames.labels(cells);
        this.runs = runs;
    }

    /** Returns the {@link #withSimulations table} before the first run, with a row without values for each host and cell. */
    public static Frame columns(List<Cell> cells, MetricRegistry known, List<String> names, boolean hasProcesses) {
        List<String> labels = Frames.labels(cells);
        List<Frame.Row> rows = Stream.of(hasProcesses ? "real processes" : "real threads", SIMULATION)
                .flatMap(one -> cells.stream()
                        .map(cell ->
                                Frames.row(first(one, Frames.labelsOf(cell, labels)), 0, List.of(), name -> null, "")))
                .toList();
        return Frame.of(Frame.plus(first(HOST, labels), Frame.SEED), Frames.metrics(known, names), rows)
                .sharing(cells);
    }

    /** Returns a row for each real run. */
    Frame measured(List<Metric> metrics) {
        return Frame.of(
                        Frame.plus(labels, Frame.SEED),
                        metrics,
                        runs.stream().map(run -> measured(run, metrics)).toList())
                .sharing(cells);
    }

    /** Returns a row for each real run, and then one for each simulation, unless simulations have none of the metrics, or a
     * parameter has the name of their label. */
    Frame withSimulations(List<Metric> metrics) {
        String host = runs.get(0).both.real().hostName();
        Frame real = measured(metrics).sharing(HOST, host);
        boolean areOnlyReal = metrics.stream()
                .allMatch(metric -> ResourceMetrics.isResource(metric.name())
                        && !metric.equals(Metrics.MEASURED_CPU_PER_OPERATION));
        if (areOnlyReal || labels.contains(HOST)) {
            return real;
        }
        Frame both = real.showing(HOST);
        return both.with(
                both.labels(),
                metrics,
                Stream.concat(both.rows().stream(), runs.stream().map(run -> simulated(run, metrics)))
                        .toList());
    }

    private Frame.Row measured(Run run, List<Metric> metrics) {
        RealResult real = run.both.real();
        RunResult result = real.asRunResult();
        if (run.verdict.equals(RunValues.FAILED)) {
            return Frames.row(labelsOf(run), real.seed(), metrics, name -> null, run.verdict);
        }
        Map<String, Measured> values =
                values(run, result, Metrics.MEASURED_CPU_PER_OPERATION, Metrics.CPU_PER_OPERATION);
        values.keySet().removeIf(name -> HeapProbing.distorts(name, result));
        if (new LeakText(real).isShort()) {
            values.remove(ResourceValues.HEAP_GROWTH_PER_REPLICA);
        }
        return Frames.row(labelsOf(run), real.seed(), metrics, values::get, run.verdict)
                .withCaveat(caveat(run, metrics));
    }

    /** Neither other processes nor thresholds affect a simulation, so its row has only the verdict of its own checks. */
    private Frame.Row simulated(Run run, List<Metric> metrics) {
        RunResult result = run.both.virtual().result();
        boolean isCutShort = result.held()
                && (run.verdict.equals(RunValues.INTERRUPTED)
                        || result.stopped().equals("STOPPED"));
        Map<String, Measured> values = result.status() == CheckStatus.FAILED
                ? Map.of()
                : values(run, result, Metrics.CPU_PER_OPERATION, Metrics.MEASURED_CPU_PER_OPERATION);
        return Frames.row(
                        first(SIMULATION, labelsOf(run)),
                        result.seed(),
                        metrics,
                        values::get,
                        isCutShort ? RunValues.INTERRUPTED : RunValues.verdict(result.verdict()))
                .withCaveat(NoteReport.caveat(result, false));
    }

    /** Each host has one kind of CPU time, measured or modeled, which also stands for the other. */
    private static Map<String, Measured> values(Run run, RunResult result, Metric ownCpu, Metric otherCpu) {
        Map<String, Measured> values = new HashMap<>(
                run.cell == null
                        ? Maps.transformValues(RunFigures.of(result), Measured::of)
                        : Measured.allOf(run.cell.scenario(), result));
        values.compute(otherCpu.name(), (name, old) -> values.get(ownCpu.name()));
        return values;
    }

    /**
     * Returns a row for each second of each real run.
     *
     * @throws InvalidInputException unless all metrics are sampled
     */
    Frame timeline(List<Metric> metrics) {
        for (Metric metric : metrics) {
            if (ResourceMetrics.figure(metric.name()).isEmpty()) {
                throw new InvalidInputException("metric=" + metric
                        + " must be a resource that is sampled every second, such as " + Metrics.USED_HEAP);
            }
        }
        List<Frame.Row> rows = new ArrayList<>();
        for (Run run : runs) {
            RealResult real = run.both.real();
            String caveat = caveat(run, metrics);
            bySecond(real).forEach((second, values) -> {
                Frame.Row row = Frames.row(labelsOf(run), real.seed(), metrics, values::get, run.verdict);
                rows.add(
                        new Frame.Row(periodOf(row.labels(), "" + (second - 1), "" + second), row.values(), run.verdict)
                                .withCaveat(caveat));
            });
        }
        List<Band> faults = runs.stream()
                .flatMap(run ->
                        FaultRows.of(FaultWindow.effective(run.both.real().faults())).stream())
                .map(fault -> new Band(fault.fault(), fault.fromSeconds(), fault.untilSeconds()))
                .distinct()
                .toList();
        List<String> columns = periodOf(Frame.plus(labels, Frame.SEED), Frame.FROM, Frame.UNTIL);
        return new Frame("", columns, metrics, rows, List.of(), List.of(), Band.condensed(faults)).sharing(cells);
    }

    /** Samples are a little late, and only equal periods of several seeds have a mean. A run's last sample may repeat a second. */
    private static SortedMap<Long, Map<String, Measured>> bySecond(RealResult real) {
        SortedMap<Long, Map<String, Measured>> seconds = new TreeMap<>();
        real.samples().forEach(sample -> {
            Map<String, Measured> values = new LinkedHashMap<>();
            sample.figures().forEach((figure, value) -> values.put(ResourceValues.name(figure), Measured.of(value)));
            values.keySet().removeIf(name -> MissingPayloads.invalidate(name, real.measures()));
            seconds.putIfAbsent(Math.max(1, Math.round(sample.atNanos() / 1e9)), values);
        });
        return seconds;
    }

    private static String caveat(Run run, List<Metric> metrics) {
        RealResult real = run.both.real();
        RunResult result = real.asRunResult();
        return Frame.marks(
                run.caveat.apply(metrics),
                RealFindings.isSaturated(real) ? "cores busy" : "",
                JitSettling.compilerFraction(real).isPresent() ? "JIT" : "",
                real.cryptography() == CryptographyUse.OMITTED ? "no cryptography" : "",
                metrics.stream().anyMatch(metric -> HeapProbing.distorts(metric.name(), result)) ? DISTORTED : "");
    }

    private List<String> labelsOf(Run run) {
        return run.cell == null ? List.of() : Frames.labelsOf(run.cell, labels);
    }

    private static List<String> first(String label, List<String> others) {
        return Stream.concat(Stream.of(label), others.stream()).toList();
    }

    private static List<String> periodOf(List<String> run, String from, String until) {
        return Frame.plus(Frame.plus(run, from), until);
    }
}
