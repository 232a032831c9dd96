package dev.lockstep.scorecard;

import dev.lockstep.measure.linearizability.StaleReads;

/**
 * A row of the scorecard.
 *
 * @param name the identifier in JSON and Java, which is the metric's name if the row is a metric
 * @param label the human-readable label
 * @param unit the unit of the values; {@link #PERCENT} for a fraction, which is stored between 0 and 1
 */
public record Criterion(String name, String label, String unit) {

    public static final String PERCENT = "%";

    public static final Criterion THROUGHPUT = new Criterion("peakOperationsPerSecond", "peak throughput", "op/s");
    public static final Criterion LATENCY_P50 = new Criterion("latencyP50Millis", "p50 latency", "ms");
    public static final Criterion LATENCY_P99 = new Criterion("latencyP99Millis", "p99 latency", "ms");

    public static final Criterion CPU = new Criterion("cpuMicrosPerOperation", "CPU per operation", "us");
    public static final Criterion MESSAGES = new Criterion("messagesPerOperation", "messages per operation", "");
    public static final Criterion BYTES = new Criterion("bytesPerOperation", "bytes per operation", "");
    public static final Criterion FSYNCS = new Criterion("fsyncsPerOperation", "fsyncs per operation", "");
    public static final Criterion DISK_STATE = new Criterion("storedBytesPerNode", "bytes on disk per node", "");
    public static final Criterion MEMORY_STATE = new Criterion("memoryBytesPerNode", "bytes in memory per node", "");

    public static final Criterion STALE_READS = new Criterion(StaleReads.SHARE, "stale reads", PERCENT);
    public static final Criterion STALENESS_P50 = new Criterion(StaleReads.P50, "p50 staleness", "ms");
    public static final Criterion STALENESS_P99 = new Criterion(StaleReads.P99, "p99 staleness", "ms");

    public static final Criterion SERVED = new Criterion("servedShare", "served in time", PERCENT);
    public static final Criterion RECOVERY = new Criterion("recoverySeconds", "recovery", "s");
    public static final Criterion LOADED_RECOVERY = new Criterion(
            "leaderCrashAtHalfPeak.recoverySeconds", "leader crash at half of the peak throughput: recovery", "s");
    public static final Criterion FORGED_READS = new Criterion("forgedReadShare", "forged reads", PERCENT);
    public static final Criterion LOST_WRITES = new Criterion("lostWrites", "lost acknowledged writes", "");
    public static final Criterion CONVERGENCE = new Criterion("convergenceSeconds", "time to converge", "s");

    public static final Criterion JVM_CPU = new Criterion("jvmCpuMicrosPerOperation", "JVM CPU per operation", "us");
    public static final Criterion JVM_ALLOCATION =
            new Criterion("jvmAllocatedBytesPerOperation", "JVM bytes allocated per op.", "");
    public static final Criterion JVM_HEAP = new Criterion("jvmHeapMebibytes", "JVM heap per replica", "MiB");

    /** Returns this criterion for a cluster of the given size. */
    public Criterion at(int nodes) {
        return new Criterion("nodes" + nodes + "." + name, label + ", " + nodes + " nodes", unit);
    }

    /** Returns this criterion under the given fault. */
    public Criterion under(Disruption disruption) {
        return new Criterion(disruption.key() + "." + name, disruption.label() + ": " + label, unit);
    }

    /** Returns the label with its unit. */
    public String title() {
        return unit.isEmpty() ? label : label + " (" + unit + ")";
    }
}
