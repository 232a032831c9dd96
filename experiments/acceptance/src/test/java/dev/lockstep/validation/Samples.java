package dev.lockstep.validation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a measurement observed.
 *
 * @param values by quantity, in the order in which the quantities were first observed
 * @param machines one for each real cluster whose latency was measured
 */
record Samples(Map<Samples.Quantity, List<Double>> values, List<Machine> machines) {

    /** What is observed. An indicator is 1 or 0 in each sample, and is summarized as a count. */
    enum Quantity {
        LATENCY("latency, ms", false),
        OPERATION_FAILED("operations that failed", true),
        FAILOVER("new leader elected, ms", false),
        SECOND_ELECTION("second election needed", true),
        FIRST_WRITE("first new write done, ms", false),
        ELECTIONS("elections", false),
        LONGEST_OUTAGE("longest outage, ms", false),
        FAILED_WRITES("failed writes", false),
        TIME_TO_FAIL("median time to fail, ms", false),
        EVENT_SPREAD("event reaches all, ms", false),
        EVENT_LATE("events later than 3 s", true),
        FIRST_DETECTION("first detection, ms", false),
        LAST_DETECTION("last detection, ms", false);

        final String label;
        final boolean indicator;

        Quantity(String label, boolean indicator) {
            this.label = label;
            this.indicator = indicator;
        }
    }

    Samples() {
        this(new LinkedHashMap<>(), new ArrayList<>());
    }

    List<Double> of(Quantity quantity) {
        return values.getOrDefault(quantity, List.of());
    }

    void add(Quantity quantity, double value) {
        values.computeIfAbsent(quantity, unused -> new ArrayList<>()).add(value);
    }

    void add(Quantity indicator, boolean happened) {
        add(indicator, happened ? 1 : 0);
    }

    /** Adds a duration in milliseconds, rounded to 0.1 ms. */
    void addNanos(Quantity quantity, long nanos) {
        add(quantity, Math.round(nanos / 1e5) / 10.0);
    }

    void addAll(Samples other) {
        other.values.forEach((quantity, list) -> list.forEach(value -> add(quantity, value)));
        machines.addAll(other.machines);
    }

    /** A client's operation, real or simulated. */
    record Request(long startNanos, long endNanos, boolean succeeded) {
        long latencyNanos() {
            return endNanos - startNanos;
        }
    }

    // Real and simulated runs both report through the methods below, so a quantity has one definition.

    void addLatencies(List<Request> requests) {
        for (Request request : requests) {
            if (request.succeeded()) {
                addNanos(Quantity.LATENCY, request.latencyNanos());
            }
            add(Quantity.OPERATION_FAILED, !request.succeeded());
        }
    }

    void addElection(long nanosSinceKill, long termsSinceKill) {
        addNanos(Quantity.FAILOVER, nanosSinceKill);
        add(Quantity.SECOND_ELECTION, termsSinceKill > 1);
    }

    void addWritesAroundKill(List<Request> writes, long killNanos) {
        long firstDone = writes.stream()
                .filter(write -> write.succeeded() && write.startNanos() > killNanos)
                .mapToLong(Request::endNanos)
                .min()
                .orElseThrow(() -> new IllegalStateException("no write succeeded after the leader was killed"));
        addNanos(Quantity.FIRST_WRITE, firstDone - killNanos);
        long[] failed = writes.stream()
                .filter(write -> !write.succeeded())
                .mapToLong(Request::latencyNanos)
                .sorted()
                .toArray();
        add(Quantity.FAILED_WRITES, failed.length);
        if (failed.length > 0) {
            addNanos(Quantity.TIME_TO_FAIL, failed[failed.length / 2]);
        }
    }

    /**
     * Adds one trial of an incident. An outage is an interval of the load in which no client completes a write.
     *
     * @param electionNanos when each leader was elected; those before the load do not count
     */
    void addIncident(List<Request> writes, List<Long> electionNanos, long startNanos, long stopNanos) {
        add(
                Quantity.ELECTIONS,
                electionNanos.stream().filter(nanos -> nanos >= startNanos).count());
        long[] successes = writes.stream()
                .filter(write -> write.succeeded() && write.endNanos() <= stopNanos)
                .mapToLong(Request::endNanos)
                .sorted()
                .toArray();
        long previous = startNanos;
        long longest = 0;
        for (long success : successes) {
            longest = Math.max(longest, success - previous);
            previous = success;
        }
        addNanos(Quantity.LONGEST_OUTAGE, Math.max(longest, stopNanos - previous));
        add(
                Quantity.FAILED_WRITES,
                writes.stream().filter(write -> !write.succeeded()).count());
    }

    void addEventSpread(long nanos) {
        addNanos(Quantity.EVENT_SPREAD, nanos);
        add(Quantity.EVENT_LATE, nanos > 3e9);
    }
}
