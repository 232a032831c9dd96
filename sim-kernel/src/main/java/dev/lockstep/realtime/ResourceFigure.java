package dev.lockstep.realtime;

import java.util.Locale;

/** What is looked at once a second, with its unit. What is counted or used up is told per second. */
public enum ResourceFigure {
    /** CPU time of the whole JVM. */
    PROCESS_CPU("the whole JVM", Unit.CORES),
    /** CPU time of the threads of all replicas. */
    REPLICAS_CPU("replicas", Unit.CORES),
    /** CPU time of the clients. */
    CLIENTS_CPU("clients", Unit.CORES),
    /** CPU time of the threads that carry messages. */
    NETWORK_CPU("network", Unit.CORES),
    /** CPU time of the workload and of all that watches. */
    OBSERVERS_CPU("workload, observers", Unit.CORES),
    /** CPU time of the JVM's compilers. */
    COMPILER_CPU("compiler", Unit.CORES),
    /** CPU time of the garbage collector. */
    COLLECTOR_CPU("garbage collector", Unit.CORES),
    /** How many threads that were ready to run waited for a core, in the mean. */
    WAITING_THREADS("threads waiting for a core", Unit.CORES),
    /** CPU time of other processes. */
    OTHERS_CPU("other processes", Unit.CORES),
    /** Heap in use at that moment, garbage included. */
    HEAP_USED("heap", Unit.MEBIBYTES),
    /** Heap in use after the last collection; not known of a second without one. */
    HEAP_AFTER_COLLECTION("heap after collection", Unit.MEBIBYTES),
    /** Memory of the process that is in RAM. */
    RESIDENT("resident memory", Unit.MEBIBYTES),
    /** Heap that all threads allocated. */
    ALLOCATED("allocated on the heap", Unit.MEBIBYTES_PER_SECOND),
    /** Bytes that the process had written to disks. */
    WRITTEN("written to disk", Unit.MEBIBYTES_PER_SECOND),
    /** Time for which the collector stopped all threads. */
    PAUSED("GC pauses", Unit.MILLIS_PER_SECOND),
    /** Collections that ended. */
    COLLECTIONS("collections", Unit.PER_SECOND),
    /** How often a thread got a core. */
    SWITCHES("context switches", Unit.PER_SECOND),
    /** Events that observers were told. */
    EVENTS("events", Unit.PER_SECOND),
    /** Threads of the JVM that Java knows. */
    THREADS("threads", Unit.NUMBER),
    /** Files and sockets that are open. */
    OPEN_FILES("open files", Unit.NUMBER),
    /** Operations that succeeded. */
    OPERATIONS("operations", Unit.PER_SECOND),
    /** Bytes that nodes wrote to sockets. */
    SOCKETS("written to sockets", Unit.MEBIBYTES_PER_SECOND),
    /** Fsyncs of the files of replicas. */
    FSYNCS("fsyncs", Unit.PER_SECOND),
    /** How often a thread found a monitor taken, and had to wait. */
    LOCK_WAITS("lock waits", Unit.PER_SECOND),
    /** Time of these waits, added up over the threads. */
    BLOCKED("waiting for locks", Unit.MILLIS_PER_SECOND),
    /** How often the JVM stopped all threads, for the collector or anything else. */
    SAFEPOINTS("safepoints", Unit.PER_SECOND),
    /** Time of these stops, with the time to reach them. */
    AT_SAFEPOINTS("at safepoints", Unit.MILLIS_PER_SECOND),
    /** Time that the compilations took which ended. */
    COMPILING("compiling", Unit.MILLIS_PER_SECOND),
    /** Load average of the machine over the last minute. */
    LOAD("system load", Unit.NUMBER),
    /** CPU time of the whole JVM, for each operation that succeeded. */
    OPERATION_CPU("CPU of the whole JVM", Unit.MICROS_PER_OPERATION),
    /** CPU time of all replicas, for each. */
    OPERATION_REPLICAS_CPU("CPU of replicas", Unit.MICROS_PER_OPERATION),
    /** Heap that was allocated, for each. */
    OPERATION_ALLOCATED("allocated on the heap", Unit.BYTES_PER_OPERATION),
    /** Bytes written to sockets, for each. */
    OPERATION_SOCKETS("written to sockets", Unit.BYTES_PER_OPERATION),
    /** Bytes written to disks, for each. */
    OPERATION_WRITTEN("written to disk", Unit.BYTES_PER_OPERATION),
    /** Fsyncs, for each. */
    OPERATION_FSYNCS("fsyncs", Unit.PER_OPERATION),
    /** Threads that got a core, for each. */
    OPERATION_SWITCHES("context switches", Unit.PER_OPERATION),
    /** Waits for a monitor, for each. */
    OPERATION_LOCK_WAITS("lock waits", Unit.PER_OPERATION),
    /** Size of all reachable objects; known only in a second with a probe of the leak check. */
    LIVE_HEAP("live heap", Unit.MEBIBYTES),
    /** The estimated part of the live heap that holds checks, metrics, the nodes' storage and the workload's data. */
    RETAINED_HEAP("checks, metrics and stored data", Unit.MEBIBYTES);

    private final String label;
    private final Unit unit;

    /** Units, as they are printed. */
    public enum Unit {
        /** Seconds per second. */
        CORES("cores"),
        /** The M of the JVM's log. */
        MEBIBYTES("MiB"),
        /** Of these, per second. */
        MEBIBYTES_PER_SECOND("MiB/s"),
        /** Part of the time, in thousandths. */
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
        PER_OPERATION("1/op");

        private final String text;

        Unit(String text) {
            this.text = text;
        }

        /** Whether it is told for each operation that succeeded. */
        public boolean isPerOperation() {
            return text.endsWith("/op");
        }

        /** The unit as it is printed; empty for a mere number. */
        public String text() {
            return text;
        }
    }

    ResourceFigure(String label, Unit unit) {
        this.label = label;
        this.unit = unit;
    }

    /** What it is, in words. */
    public String label() {
        return label;
    }

    /** What it is counted in. */
    public Unit unit() {
        return unit;
    }

    /** Its name where there is no room for words, such as {@code process_cpu_cores}. */
    public String column() {
        String suffix = unit.text
                .replace("/s", "_per_second")
                .replaceAll("1_|1?/op", "")
                .toLowerCase(Locale.ROOT);
        return name().toLowerCase(Locale.ROOT) + (suffix.isEmpty() ? "" : "_" + suffix);
    }
}
