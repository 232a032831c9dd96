package dev.lockstep.doctor;

import java.util.List;

/** The JVMs in which a run is tried. What one of them has, another one has not. */
public enum Machine {
    /** As most people have it. */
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
    /** All that can be different is. */
    OTHER(
            Long.MAX_VALUE,
            400 * 86_400 + 12_345,
            "different identity hashes, Set.of order, locale, time zone, encoding, core count and GC; clock 400 days ahead; after a run with another seed",
            "-XX:hashCode=0",
            "-XX:+UseSerialGC",
            "-XX:ActiveProcessorCount=1",
            "-XX:TieredStopAtLevel=1",
            "-Duser.timezone=Pacific/Kiritimati",
            "-Duser.language=tr",
            "-Duser.country=TR",
            "-Dfile.encoding=ISO-8859-1"),
    /** Compiles nothing, and so takes part for a while only. */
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

    private final long mostEvents;
    private final long clockShiftSeconds;
    private final String description;
    private final List<String> options;

    Machine(long mostEvents, long clockShiftSeconds, String description, String... options) {
        this.mostEvents = mostEvents;
        this.clockShiftSeconds = clockShiftSeconds;
        this.description = description;
        this.options = List.of(options);
    }

    /** How many events of a run it takes part in. */
    public long mostEvents() {
        return mostEvents;
    }

    /** How far the clocks are put forward that foreign classes read. */
    public long clockShiftSeconds() {
        return clockShiftSeconds;
    }

    /** What is special about it. */
    public String description() {
        return description;
    }

    /** Options of its JVM. */
    List<String> options() {
        return options;
    }

    /** Whether another run goes before the one that counts, so that what outlives a run shows. */
    public boolean hasHistory() {
        return this == OTHER;
    }
}
