package dev.lockstep.realtime;

import java.util.Locale;

/**
 * The resource metrics that are sampled once per second, with their units. Cumulative quantities are reported as rates.
 */
public enum ResourceFigure {
    /** The CPU time of the whole JVM. */
    PROCESS_CPU("the whole JVM", Unit.CORES),
    /** The CPU time of all replica threads. */
    REPLICAS_CPU("replicas", Unit.CORES),
    /** The CPU time of the clients. */
    CLIENTS_CPU("clients", Unit.CORES),
    /** The CPU time of the threads that deliver messages. */
    NETWORK_CPU("network", Unit.CORES),
    /** The CPU time of the workload and all observers. */
    OBSERVERS_CPU("workload, observers", Unit.CORES),
    /** The CPU time of the JIT compilers. */
    COMPILER_CPU("compiler", Unit.CORES),
    /** The CPU time of the garbage collector. */
    COLLECTOR_CPU("garbage collector", Unit.CORES),
    /** The average number of runnable threads that were waiting for a core. */
    WAITING_THREADS("threads waiting for a core", Unit.CORES),
    /** The CPU time of other processes. */
    OTHERS_CPU("other processes", Unit.CORES),
    /** The heap in use at the time of the sample, including garbage. */
    HEAP_USED("used heap", Unit.MEBIBYTES),
    /** The heap in use after the last collection; absent for a second without a collection. */
    HEAP_AFTER_COLLECTION("heap after collection", Unit.MEBIBYTES),
    /** The resident set size of the process. */
    RESIDENT("resident memory", Unit.MEBIBYTES),
    /** The heap allocation of all threads. */
    ALLOCATED("allocated on the heap", Unit.MEBIBYTES_PER_SECOND),
    /** The bytes that the process wrote to disk, in whole pages, except those of its observers. */
    WRITTEN("written to disk", Unit.MEBIBYTES_PER_SECOND),
    /** The time spent in stop-the-world GC pauses. */
    PAUSED("GC pauses", Unit.MILLIS_PER_SECOND),
    /** The number of completed collections. */
    COLLECTIONS("collections", Unit.PER_SECOND),
    /** The number of times that a thread was scheduled on a core. */
    SWITCHES("context switches", Unit.PER_SECOND),
    /** The number of events delivered to observers. */
    EVENTS("events", Unit.PER_SECOND),
    /** The number of live Java threads. */
    THREADS("threads", Unit.NUMBER),
    /** The number of open files and sockets. */
    OPEN_FILES("open files", Unit.NUMBER),
    /** The number of successful operations. */
    OPERATIONS("operations", Unit.PER_SECOND),
    /** The bytes that nodes wrote to sockets. */
    SOCKETS("written to sockets", Unit.MEBIBYTES_PER_SECOND),
    /** The number of fsyncs of the replicas' files. */
    FSYNCS("fsyncs", Unit.PER_SECOND),
    /** The number of times that a thread blocked on a contended monitor. */
    LOCK_WAITS("lock waits", Unit.PER_SECOND),
    /** The time spent blocked on monitors, summed over all threads. */
    BLOCKED("waiting for locks", Unit.MILLIS_PER_SECOND),
    /** The number of safepoints, for garbage collection or any other reason. */
    SAFEPOINTS("safepoints", Unit.PER_SECOND),
    /** The time spent at safepoints, including the time to reach them. */
    AT_SAFEPOINTS("at safepoints", Unit.MILLIS_PER_SECOND),
    /** The time taken by the compilations that finished. */
    COMPILING("compiling", Unit.MILLIS_PER_SECOND),
    /** The one-minute load average of the machine. */
    LOAD("system load", Unit.NUMBER),
    /** The CPU time of the whole JVM per successful operation. */
    OPERATION_CPU("CPU of the whole JVM", Unit.MICROS_PER_OPERATION),
    /** The CPU time of all replicas per successful operation. */
    OPERATION_REPLICAS_CPU("CPU of replicas", Unit.MICROS_PER_OPERATION),
    /** The heap allocation per successful operation. */
    OPERATION_ALLOCATED("allocated on the heap", Unit.BYTES_PER_OPERATION),
    /** The bytes written to sockets per successful operation. */
    OPERATION_SOCKETS("written to sockets", Unit.BYTES_PER_OPERATION),
    /** The bytes written to disk per successful operation. */
    OPERATION_WRITTEN("written to disk", Unit.BYTES_PER_OPERATION),
    /** The fsyncs per successful operation. */
    OPERATION_FSYNCS("fsyncs", Unit.PER_OPERATION),
    /** The context switches per successful operation. */
    OPERATION_SWITCHES("context switches", Unit.PER_OPERATION),
    /** The waits for a contended monitor per successful operation. */
    OPERATION_LOCK_WAITS("lock waits", Unit.PER_OPERATION),
    /** The size of all reachable objects; present only in a second with a probe of the leak check. */
    LIVE_HEAP("live heap", Unit.MEBIBYTES),
    /** The estimated part of the live heap that holds checks, metrics, the nodes' storage and the workload's data. */
    RETAINED_HEAP("checks, metrics and stored data", Unit.MEBIBYTES),
    /** The bytes of the messages that nodes read from sockets. */
    RECEIVED("received from sockets", Unit.MEBIBYTES_PER_SECOND),
    /** The number of open connections between nodes. */
    CONNECTIONS("connections", Unit.NUMBER),
    /** The bytes that the process read from disk, which excludes reads from the page cache. */
    DISK_READ("read from disk", Unit.MEBIBYTES_PER_SECOND),
    /** The mean time from a replica's request for a sync until its writes are durable; absent without a sync. */
    SYNC_LATENCY("disk sync latency", Unit.MILLIS),
    /** The mean latency of the operations that succeeded; absent if none did. */
    LATENCY_MEAN("mean latency", Unit.MILLIS),
    /** The highest latency of those operations. */
    LATENCY_MAX("max latency", Unit.MILLIS),
    /** The heap allocation of all replicas. */
    REPLICAS_ALLOCATED("allocated by replicas", Unit.MEBIBYTES_PER_SECOND),
    /** The heap allocation of all replicas per successful operation. */
    OPERATION_REPLICAS_ALLOCATED("allocated by replicas", Unit.BYTES_PER_OPERATION);

    private final String label;
    private final Unit unit;

    /** The unit of a resource metric. */
    public enum Unit {
        /** CPU seconds per second. */
        CORES("cores"),
        /** Mebibytes, which the JVM's log abbreviates as M. */
        MEBIBYTES("MiB"),
        /** Mebibytes per second. */
        MEBIBYTES_PER_SECOND("MiB/s"),
        /** Milliseconds per second. */
        MILLIS_PER_SECOND("ms/s"),
        /** A count per second. */
        PER_SECOND("1/s"),
        /** A count. */
        NUMBER(""),
        /** Microseconds per operation. */
        MICROS_PER_OPERATION("us/op"),
        /** Bytes per operation. */
        BYTES_PER_OPERATION("bytes/op"),
        /** A count per operation. */
        PER_OPERATION("1/op"),
        /** Milliseconds. */
        MILLIS("ms");

        private final String text;

        Unit(String text) {
            this.text = text;
        }

        /** Returns whether the unit is per successful operation. */
        public boolean isPerOperation() {
            return text.endsWith("/op");
        }

        /** Returns the printed form of the unit, which is empty for a plain number. */
        public String text() {
            return text;
        }
    }

    ResourceFigure(String label, Unit unit) {
        this.label = label;
        this.unit = unit;
    }

    /** Returns the human-readable name. */
    public String label() {
        return label;
    }

    /** Returns the unit of the values. */
    public Unit unit() {
        return unit;
    }

    /** Returns the machine-readable column name, such as {@code process_cpu_cores}. */
    public String column() {
        String suffix = unit.text
                .replace("/s", "_per_second")
                .replaceAll("1_|1?/op", "")
                .toLowerCase(Locale.ROOT);
        return name().toLowerCase(Locale.ROOT) + (suffix.isEmpty() ? "" : "_" + suffix);
    }
}
