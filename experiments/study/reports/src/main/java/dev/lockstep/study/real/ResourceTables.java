package dev.lockstep.study.real;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;
import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.host.DropReason;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.realtime.GarbageUse;
import dev.lockstep.realtime.HeapUse;
import dev.lockstep.realtime.Lateness;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceUse;
import dev.lockstep.realtime.ThreadUse;
import dev.lockstep.results.Report;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.results.TextTable;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.real.ProcessMetric;
import dev.lockstep.scenario.real.ResourceMeans;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The details of what a real run used: a table of its threads or processes, and facts about the machine. */
final class ResourceTables {
    /** The unit that the JVM's GC log writes as M. */
    private static final double BYTES_PER_MEBIBYTE = 1 << 20;

    /** With more replicas, the table shows their total instead of a row for each. */
    private static final int MAX_ROWS = 16;

    private ResourceTables() {}

    static void addTo(Report report, RealResult real, @Nullable RunResult virtual) {
        ResourceUse use = real.resources();
        report.section("Resources");
        if (use == null) {
            report.gap().prose("the run ended before the measurement started");
        } else if (real.ranOnProcesses()) {
            report.table(processes(real, use, false))
                    .table(processes(real, use, true))
                    .gap()
                    .add(machine(real, use, virtual));
        } else {
            report.table(threads(real, use)).gap().add(machine(real, use, virtual));
        }
    }

    /** Returns the resource usage of each process, or what the leak check found in each. */
    private static TextTable processes(RealResult real, ResourceUse use, boolean isProbed) {
        List<ProcessMetric> metrics = Stream.of(ProcessMetric.values())
                .filter(metric -> metric.isProbed() == isProbed)
                .toList();
        TextTable table = new TextTable()
                .text("process")
                .figures(metrics.stream().map(ProcessMetric::heading).toArray(String[]::new));
        for (int node = 0; real.measures().containsKey(ProcessMetric.PAUSES.of(node)); node++) {
            List<String> cells = new ArrayList<>();
            for (ProcessMetric metric : metrics) {
                Number value = real.measures().get(metric.of(node));
                cells.add(value == null ? "" : metric.format(value.doubleValue()));
            }
            if (!cells.stream().allMatch(String::isEmpty)) {
                cells.add(0, real.nameOf(node, node < use.replicas().size() ? "server" : "client"));
                table.row(cells.toArray(String[]::new));
            }
        }
        return table;
    }

    /** Returns the resource usage of each thread. */
    private static TextTable threads(RealResult real, ResourceUse use) {
        double seconds = use.measuredNanos() / NANOS_PER_SECOND;
        TextTable table =
                new TextTable().text("thread").figures("CPU, s", "core usage", "allocated, MiB/s", "callbacks");
        addReplicas(table, real, use.replicas(), seconds);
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

    private static void addReplicas(
            TextTable table, RealResult real, List<ResourceUse.NodeUse> replicas, double seconds) {
        if (replicas.size() <= MAX_ROWS) {
            replicas.forEach(replica -> addThread(
                    table,
                    real.nameOf(replica.node(), "node"),
                    replica.use(),
                    seconds,
                    ReportNumbers.integer(replica.callbacks())));
            return;
        }
        ThreadUse all = replicas.stream().map(ResourceUse.NodeUse::use).reduce(new ThreadUse(0L, 0L), ThreadUse::plus);
        addThread(
                table,
                ReportNumbers.counted(replicas.size(), "node"),
                all,
                seconds,
                ReportNumbers.integer(replicas.stream()
                        .mapToLong(ResourceUse.NodeUse::callbacks)
                        .sum()));
        ResourceUse.NodeUse busiest =
                Collections.max(replicas, Comparator.comparingLong(ResourceUse.NodeUse::callbacks));
        addThread(
                table,
                "  the busiest, " + real.nameOf(busiest.node(), "node"),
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
        String cores = ", on " + ReportNumbers.counted(Runtime.getRuntime().availableProcessors(), "core");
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
        facts.addAll(inputAndOutput(real));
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
                        : "\n" + ReportNumbers.counted(lost, "message")
                                + " dropped at full inboxes, TCP windows or NICs");
    }

    /** Returns a fact each for sockets and the disk, with the values that were measured. */
    private static List<Fact> inputAndOutput(RealResult real) {
        Map<ResourceFigure, Double> means = ResourceMeans.of(real);
        Stream<String> sockets = Stream.of(
                mean(means, ResourceFigure.SOCKETS, "%,.2f MiB/s sent"),
                mean(means, ResourceFigure.RECEIVED, "%,.2f MiB/s received"),
                mean(means, ResourceFigure.CONNECTIONS, "%,.0f connections"));
        Stream<String> disk = Stream.of(
                mean(means, ResourceFigure.WRITTEN, "%,.2f MiB/s written"),
                mean(means, ResourceFigure.DISK_READ, "%,.2f MiB/s read"));
        String sync = mean(means, ResourceFigure.SYNC_LATENCY, "%,.2f ms per sync");
        Stream<Fact> disks = real.ranOnModeledDisks() && !sync.isEmpty()
                ? Stream.concat(
                        fact("disk", Stream.of("modeled", sync + "; --storage writes real files")),
                        fact("JVM file I/O", disk))
                : fact("disk", Stream.concat(disk, Stream.of(sync)));
        return Stream.concat(fact("sockets", sockets), disks).toList();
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
}
