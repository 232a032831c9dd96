package dev.lockstep.scenario;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What is measured for each process of a run on real processes. The values are among the result's metrics. */
@Internal
public enum ProcessMetric {
    CPU("cpu_seconds", "CPU, s", "CPU time"),
    CORES("cpu_cores", "cores", "CPU seconds per second"),
    ALLOCATED("allocated_mib_per_second", "alloc., MiB/s", "MiB per second allocated on the heap"),
    HEAP("heap_mib", "heap, MiB", "Peak MiB of heap in use"),
    RESIDENT("resident_mib", "RSS, MiB", "Peak MiB of resident memory"),
    THREADS("threads", "threads", "Peak number of Java threads"),
    PAUSES("gc_pauses", "GC pauses", "Number of GC pauses"),
    PAUSED("gc_paused_ms", "total, ms", "Milliseconds in GC pauses"),
    LONGEST_PAUSE("gc_longest_pause_ms", "max, ms", "Milliseconds of the longest GC pause");

    private final String suffix;
    private final String heading;
    private final String meaning;

    ProcessMetric(String suffix, String heading, String meaning) {
        this.suffix = suffix;
        this.heading = heading;
        this.meaning = meaning;
    }

    /** Returns the name of this metric for one server or client. */
    public String of(int node) {
        return "process.node" + node + "." + suffix;
    }

    /** Returns the name of the highest value among the servers. */
    public String max() {
        return "process.max." + suffix;
    }

    public String format(double value) {
        return String.format(Locale.ROOT, this == CPU || this == CORES || this == ALLOCATED ? "%,.2f" : "%,.0f", value);
    }

    public String heading() {
        return heading;
    }

    /** Returns all metrics of a run with this many processes. */
    public static List<Metric> registered(int nodes) {
        if (nodes == 0) {
            return List.of();
        }
        List<Metric> metrics = new ArrayList<>();
        for (ProcessMetric metric : values()) {
            metrics.add(metric.described(metric.max(), "the highest among the servers"));
            for (int node = 0; node < nodes; node++) {
                metrics.add(metric.described(metric.of(node), "of node " + node));
            }
        }
        return metrics;
    }

    private Metric described(String name, String subject) {
        return Metric.number(name, meaning + ", " + subject + ".")
                .lowerIsBetter()
                .absentWhen("no real process was measured");
    }
}
