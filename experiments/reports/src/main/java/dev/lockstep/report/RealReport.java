package dev.lockstep.report;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;
import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.host.DropReason;
import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.page.Chart;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.realtime.GarbageUse;
import dev.lockstep.realtime.HeapUse;
import dev.lockstep.realtime.Lateness;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceUse;
import dev.lockstep.realtime.ThreadUse;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.ProcessMetric;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.ResourceMeans;
import dev.lockstep.scenario.RunResult;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The report that compares a run on real threads with the same scenario in virtual time. */
public final class RealReport {

    static final String NOT_REPRODUCIBLE =
            "Runs on real threads are not reproducible: the seed fixes random choices, but not thread scheduling.";

    /** The unit that the JVM's GC log writes as M. */
    private static final double BYTES_PER_MEBIBYTE = 1 << 20;

    /** With more replicas, the table shows their total instead of a row for each. */
    private static final int MAX_ROWS = 16;

    private static final List<String> SUMMARY = List.of(
            "operationsPerSecond",
            "latencyP50Millis",
            "latencyP99Millis",
            "latencyMaxMillis",
            "availability",
            "worstClientAvailability",
            "longestUnservedSeconds",
            "operationsSucceeded",
            "operationsFailed",
            "operationsAbandoned");

    private static final String COMPARISON = "Compared with virtual time";

    private RealReport() {}

    /** Prints the results of both runs and their differences. */
    public static void print(Comparison comparison, PrintStream out) {
        content(comparison).print(out);
    }

    static Report content(Comparison comparison) {
        RealResult real = comparison.real();
        RealMetrics metrics = new RealMetrics(comparison);
        Report report = new Report(Report.RESULT, COMPARISON, Report.CHECKS);
        addCharts(report, comparison);
        if (!real.faults().isEmpty() || !real.decisions().isEmpty()) {
            report.gap().textOnly(new Timeline(real.succeededPerSecond(), real.decisions()).lines(real.faults()));
        }
        addChanges(report, real);
        report.section(COMPARISON).table(metrics.rows());
        addResources(report, real, comparison.virtual().result());
        addChecks(report.gap().notes(metrics.differences()).gap(), comparison);
        return report;
    }

    /** Returns the report on a run without its simulation, as the run database stores it. */
    static Report content(RealResult real) {
        Report report = new Report(Report.RESULT).banner(Verdicts.of(real.checks(), real));
        report.findings(real.violations().stream()
                .map(violation -> violation.textIn(real))
                .toList());
        report.findings(UndecidedText.lines(real.undecided()));
        report.notes(List.of(LatencyCorrelation.of(real).text()));
        report.notes(CryptographyNote.of(real));
        report.notes(FaultNotes.of(real.faults())).section(Report.CHECKS).checks(CheckSummary.of(real.checks()));
        report.section("Metrics").table(summary(real));
        addCharts(report, real, null);
        addResources(report, real, null);
        return addChanges(report, real);
    }

    private static Report addChanges(Report report, RealResult real) {
        new DecisionReport(real.decisions()).addTo(report, new TimeCharts(real.asRunResult(), "time"));
        new MachineReport(real.asRunResult()).addTo(report, new TimeCharts(real.asRunResult(), "time"));
        return report.section("Administration").table(RunReport.administration(real.administration()));
    }

    private static TextTable summary(RealResult real) {
        Map<String, Number> values = MetricValues.of(real.asRunResult());
        MetricLabels labels = new MetricLabels(MetricRegistry.common());
        TextTable table = new TextTable().text("metric").figures("value");
        for (String name : SUMMARY) {
            Number value = values.get(name);
            table.row(labels.title(name), value == null ? ReportNumbers.NONE : ReportNumbers.of(value));
        }
        return table;
    }

    private static void addResources(Report report, RealResult real, @Nullable RunResult virtual) {
        ResourceUse use = real.resources();
        report.section("Resources");
        if (use == null) {
            report.gap().prose("the run ended before the measurement started");
        } else if (real.ranOnProcesses()) {
            report.table(processes(real, use)).gap().add(machine(real, use, virtual));
        } else {
            report.table(threads(use)).gap().add(machine(real, use, virtual));
        }
    }

    private static void addChecks(Report report, Comparison comparison) {
        RealResult real = comparison.real();
        RunResult virtual = comparison.virtual().result();
        List<String> findings = new ArrayList<>();
        real.violations().forEach(violation -> findings.add(violation.textIn(real)));
        virtual.violations().forEach(violation -> findings.add(violation.text()));
        UndecidedText.lines(real.undecided()).forEach(line -> findings.add(line + " (" + real.hostName() + ")"));
        UndecidedText.lines(virtual.undecided()).forEach(line -> findings.add(line + " (virtual time)"));
        report.notes(FaultNotes.of(comparison))
                .section(Report.CHECKS)
                .checks(CheckSummary.of(real.checks()))
                .findings(findings);
        Verdict verdict = Verdicts.of(comparison.checks(), real);
        String basis = verdict.tone() == Tone.GOOD
                ? ", on the record of " + ReportNumbers.integer(real.events()) + " events"
                : "";
        report.verdict(new Verdict(verdict.tone(), verdict.text() + basis));
    }

    /** Adds the highlights, and sections on latency and resources, where they were measured. */
    static void addCharts(Report report, Comparison comparison) {
        if (new RealMetrics(comparison).isInvalid()) {
            report.highlights(() ->
                    List.of(new Verdict(Tone.WARNING, "other processes interfered, so the timings are not valid")));
        }
        addCharts(report, comparison.real(), comparison.virtual().result());
    }

    private static void addCharts(Report report, RealResult real, @Nullable RunResult virtual) {
        Supplier<TimeCharts> time = () -> new TimeCharts(real.asRunResult(), "time");
        report.highlights(() -> {
            RunResult result = real.asRunResult();
            return RunHeadlines.of(
                    result, MetricRegistry.ofNames(result.measures().keySet()));
        });
        report.highlights(() -> time.get().overview(real.measuredFromSeconds()));
        if (real.latency().count() > 0 && !real.latencyHistogram().isEmpty()) {
            report.section("Latency").charts(() -> latencyCharts(real, virtual));
        }
        report.section("Resources").charts(() -> time.get().resources(real.samples(), real.measuredFromSeconds()));
    }

    /** Returns the resource usage of each process. */
    private static TextTable processes(RealResult real, ResourceUse use) {
        TextTable table = new TextTable()
                .text("process")
                .figures(Stream.of(ProcessMetric.values())
                        .map(ProcessMetric::heading)
                        .toArray(String[]::new));
        for (int node = 0; real.measures().containsKey(ProcessMetric.PAUSES.of(node)); node++) {
            List<String> cells =
                    new ArrayList<>(List.of((node < use.replicas().size() ? "server " : "client ") + node));
            for (ProcessMetric metric : ProcessMetric.values()) {
                Number value = real.measures().get(metric.of(node));
                cells.add(value == null ? "" : metric.format(value.doubleValue()));
            }
            table.row(cells.toArray(String[]::new));
        }
        return table;
    }

    /** Returns the resource usage of each thread. */
    private static TextTable threads(ResourceUse use) {
        double seconds = use.measuredNanos() / NANOS_PER_SECOND;
        TextTable table =
                new TextTable().text("thread").figures("CPU, s", "core usage", "allocated, MiB/s", "callbacks");
        addReplicas(table, use.replicas(), seconds);
        if (use.clients() != null) {
            addThread(table, "clients", use.clients(), seconds, "");
        }
        addThread(table, "network", use.network(), seconds, "");
        addThread(table, "workload, observers", use.conductor(), seconds, "");
        addJvmThread(table, "compiler", use.system().compilerNanos(), seconds);
        addJvmThread(table, "garbage collector", use.system().collectorNanos(), seconds);
        addJvmThread(table, "JVM total", use.processCpuNanos(), seconds);
        return table;
    }

    private static void addReplicas(TextTable table, List<ResourceUse.NodeUse> replicas, double seconds) {
        if (replicas.size() <= MAX_ROWS) {
            replicas.forEach(replica -> addThread(
                    table,
                    "node " + replica.node(),
                    replica.use(),
                    seconds,
                    ReportNumbers.integer(replica.callbacks())));
            return;
        }
        ThreadUse all = replicas.stream().map(ResourceUse.NodeUse::use).reduce(new ThreadUse(0L, 0L), ThreadUse::plus);
        addThread(
                table,
                ReportNumbers.integer(replicas.size()) + " nodes",
                all,
                seconds,
                ReportNumbers.integer(replicas.stream()
                        .mapToLong(ResourceUse.NodeUse::callbacks)
                        .sum()));
        ResourceUse.NodeUse busiest =
                Collections.max(replicas, Comparator.comparingLong(ResourceUse.NodeUse::callbacks));
        addThread(
                table,
                "  the busiest, node " + busiest.node(),
                busiest.use(),
                seconds,
                ReportNumbers.integer(busiest.callbacks()));
    }

    private static void addJvmThread(TextTable table, String name, @Nullable Long cpuNanos, double seconds) {
        if (cpuNanos != null) {
            addThread(table, name, new ThreadUse(cpuNanos, null), seconds, "");
        }
    }

    private static void addThread(TextTable table, String name, ThreadUse use, double seconds, String callbacks) {
        Long cpuNanos = use.cpuNanos();
        Long bytes = use.allocatedBytes();
        table.row(
                name,
                cpuNanos == null ? "" : ReportNumbers.hundredths(cpuNanos / NANOS_PER_SECOND),
                cpuNanos == null ? "" : percent(cpuNanos / NANOS_PER_SECOND / seconds),
                bytes == null ? "" : ReportNumbers.hundredths(bytes / BYTES_PER_MEBIBYTE / seconds),
                callbacks);
    }

    /**
     * Describes threads, heap and scheduling delays. A run without its simulation is a stored one, possibly from
     * another machine.
     */
    private static Facts machine(RealResult real, ResourceUse use, @Nullable RunResult virtual) {
        List<Fact> facts = new ArrayList<>();
        String cores = ", on " + Runtime.getRuntime().availableProcessors() + " cores";
        facts.add(new Fact(
                real.ranOnProcesses() ? "processes" : "threads", real.threads() + (virtual == null ? "" : cores)));
        if (real.ranOnProcesses()) {
            fact(
                            "Lockstep",
                            Stream.of(mean(
                                    ResourceMeans.of(real),
                                    ResourceFigure.OBSERVERS_CPU,
                                    "%.2f cores for the proxy, the workload and the checks")))
                    .forEach(facts::add);
        } else {
            HeapUse heap = real.heap();
            facts.add(new Fact("heap", collections(use.garbage()) + (heap == null ? "" : "\n" + finalHeap(heap))));
            facts.add(new Fact("deliveries", deliveries(real)));
        }
        facts.addAll(inputAndOutput(ResourceMeans.of(real)));
        String time = String.format(
                Locale.ROOT,
                "%.1f s, measured from %.1f s%s",
                real.seconds(),
                real.measuredFromSeconds(),
                virtual == null
                        ? ""
                        : "; the simulation took " + ReportNumbers.hundredths(virtual.wallSeconds()) + " s");
        facts.add(new Fact("time", time));
        return new Facts(facts);
    }

    private static String finalHeap(HeapUse heap) {
        return mebibytes(heap.bytes()) + " at the end, "
                + (heap.recordBytes() == 0
                        ? "including the state of the checks"
                        : mebibytes(heap.recordBytes()) + " of which is the event log for the checks");
    }

    private static String deliveries(RealResult real) {
        Lateness late = real.lateness();
        long lost = real.drops().getOrDefault(DropReason.QUEUE_FULL.name(), 0L);
        return String.format(
                Locale.ROOT,
                "%,d; scheduling delay p50 %.2f ms, p99 %.2f ms, max %.2f ms%s",
                late.deliveries(),
                late.p50Nanos() / NANOS_PER_MILLI,
                late.p99Nanos() / NANOS_PER_MILLI,
                late.maxNanos() / NANOS_PER_MILLI,
                lost == 0
                        ? ""
                        : "\n" + ReportNumbers.integer(lost)
                                + " messages dropped at full inboxes, TCP windows or NICs");
    }

    /** Returns a fact each for sockets and the disk, with the values that were measured. */
    private static List<Fact> inputAndOutput(Map<ResourceFigure, Double> means) {
        Stream<String> sockets = Stream.of(
                mean(means, ResourceFigure.SOCKETS, "%,.2f MiB/s sent"),
                mean(means, ResourceFigure.RECEIVED, "%,.2f MiB/s received"),
                mean(means, ResourceFigure.CONNECTIONS, "%,.0f connections"));
        Stream<String> disk = Stream.of(
                mean(means, ResourceFigure.WRITTEN, "%,.2f MiB/s written"),
                mean(means, ResourceFigure.DISK_READ, "%,.2f MiB/s read"),
                mean(means, ResourceFigure.SYNC_LATENCY, "%,.2f ms per sync"));
        return Stream.concat(fact("sockets", sockets), fact("disk", disk)).toList();
    }

    private static String mean(Map<ResourceFigure, Double> means, ResourceFigure figure, String format) {
        Double mean = means.get(figure);
        return mean == null ? "" : String.format(Locale.ROOT, format, mean);
    }

    private static Stream<Fact> fact(String label, Stream<String> parts) {
        String text = parts.filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
        return text.isEmpty() ? Stream.empty() : Stream.of(new Fact(label, text));
    }

    private static String collections(GarbageUse garbage) {
        Long count = garbage.collections();
        if (count != null && count == 0) {
            return "no garbage collection during the measurement";
        }
        return mebibytes(garbage.heapAfterBytes()) + " in use after the last collection"
                + "; " + orUnknown(count)
                + (count != null && count == 1 ? " collection" : " collections") + concurrentCycles(garbage)
                + ", paused for "
                + millis(garbage.pausedNanos()) + " in total, " + millis(garbage.longestPauseNanos()) + " at most";
    }

    /** Describes concurrent GC cycles. Such a cycle is not itself a pause, but contains several. */
    private static String concurrentCycles(GarbageUse garbage) {
        Long cycles = garbage.concurrentCycles();
        return cycles == null || cycles == 0
                ? ""
                : " (" + ReportNumbers.integer(cycles) + " concurrent) with " + orUnknown(garbage.pauses()) + " pauses";
    }

    private static String mebibytes(@Nullable Long bytes) {
        return bytes == null ? "an unknown amount" : ReportNumbers.hundredths(bytes / BYTES_PER_MEBIBYTE) + " MiB";
    }

    private static String millis(@Nullable Long nanos) {
        return nanos == null ? "an unknown time" : ReportNumbers.hundredths(nanos / NANOS_PER_MILLI) + " ms";
    }

    private static String orUnknown(@Nullable Long count) {
        return count == null ? "an unknown number of" : ReportNumbers.integer(count);
    }

    private static String percent(double fraction) {
        return String.format(Locale.ROOT, "%.0f %%", fraction * 100);
    }

    /** Returns charts that overlay both latency distributions. */
    private static List<Chart> latencyCharts(RealResult real, @Nullable RunResult virtual) {
        Map<String, LatencyHistogram> both = new LinkedHashMap<>();
        both.put(real.hostName(), LatencyHistogram.parse(real.latencyHistogram()));
        if (virtual != null && virtual.latency().count() > 0) {
            both.put("virtual time", LatencyHistogram.parse(virtual.latencyHistogram()));
        }
        return List.of(RunCharts.percentiles(both, Map.of()), RunCharts.cumulative(both));
    }
}
