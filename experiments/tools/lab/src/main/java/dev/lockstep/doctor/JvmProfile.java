package dev.lockstep.doctor;

import java.util.List;

/** The JVM configurations in which a run is repeated. They differ in every setting that could leak into a run. */
public enum JvmProfile {
    /** The reference: a typical configuration. */
    USUAL(
            Long.MAX_VALUE,
            0,
            "reference: English, UTC, UTF-8, 4 cores",
            "-XX:hashCode=5",
            "-XX:+UseParallelGC",
            "-XX:ActiveProcessorCount=4",
            "-Duser.timezone=UTC",
            "-Duser.language=en",
            "-Duser.country=US",
            "-Dfile.encoding=UTF-8"),
    /** Differs from the reference in as many ways as possible. */
    OTHER(
            Long.MAX_VALUE,
            400 * 86_400 + 12_345,
            "different identity hashes, Set.of order, locale, time zone, encoding, core count and GC; the protocol's clock 400 days ahead; after a run with another seed",
            "-XX:hashCode=0",
            "-XX:+UseSerialGC",
            "-XX:ActiveProcessorCount=1",
            "-XX:TieredStopAtLevel=1",
            "-Duser.timezone=Pacific/Kiritimati",
            "-Duser.language=tr",
            "-Duser.country=TR",
            "-Dfile.encoding=ISO-8859-1"),
    /** Runs without the JIT compiler, which is slow, so it covers only the start of the run. */
    INTERPRETED(
            20_000,
            0,
            "interpreter only (no JIT), first 20,000 events",
            "-Xint",
            // the first callback of a threaded guest rewrites a whole library
            "-Dlockstep.callbackBudget=300s",
            "-XX:hashCode=3",
            "-XX:+UseSerialGC",
            "-XX:ActiveProcessorCount=2");

    private final long maxEvents;
    private final long clockShiftSeconds;
    private final String description;
    private final List<String> options;

    JvmProfile(long maxEvents, long clockShiftSeconds, String description, String... options) {
        this.maxEvents = maxEvents;
        this.clockShiftSeconds = clockShiftSeconds;
        this.description = description;
        this.options = List.of(options);
    }

    /** Returns the maximum number of events that this JVM executes. */
    public long maxEvents() {
        return maxEvents;
    }

    /** Returns how far the clocks read by third-party classes are shifted forward. */
    public long clockShiftSeconds() {
        return clockShiftSeconds;
    }

    /** Returns a summary of the configuration. */
    public String description() {
        return description;
    }

    /** Returns the JVM options. */
    List<String> options() {
        return options;
    }

    /** Returns whether a run with another seed comes first, to expose state that leaks between runs. */
    public boolean hasPriorRun() {
        return this == OTHER;
    }
}
