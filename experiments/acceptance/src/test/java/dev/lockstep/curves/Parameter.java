package dev.lockstep.curves;

import java.time.Duration;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;

/**
 * A field of a scenario, and the range over which it is swept.
 *
 * @param context the assignments without which the field would have no effect
 * @param extraSeconds the time that is added to a run, for each unit of the value
 */
record Parameter(
        String name,
        String path,
        DoubleFunction<Object> value,
        double from,
        double to,
        Worse worse,
        boolean isInteger,
        List<String> context,
        double extraSeconds) {

    private static final double GRID_RATIO = 1.25;

    /** Which end of the range is the worse resource. A tuning option has none, so its curves can only jump. */
    enum Worse {
        HIGH,
        LOW,
        NEITHER
    }

    static Parameter of(String name, String path, DoubleFunction<Object> value, double from, double to, Worse worse) {
        return new Parameter(name, path, value, from, to, worse, false, List.of(), 0);
    }

    static Parameter millis(String path, double from, double to, Worse worse) {
        return of(lastName(path) + "Ms", path, x -> seconds(x / 1e3), from, to, worse);
    }

    static Parameter number(String path, double from, double to, Worse worse) {
        return of(lastName(path), path, x -> x, from, to, worse);
    }

    static Parameter integer(String path, int from, int to, Worse worse) {
        return new Parameter(lastName(path), path, x -> (int) x, from, to, worse, true, List.of(), 0);
    }

    static Parameter roundTrip(double toMillis) {
        return of("roundTripMs", "network.latency", x -> seconds(x / 2e3), 1, toMillis, Worse.HIGH);
    }

    static Parameter megabits(double from, double to) {
        return of("megabits", "network.bandwidth.rate", x -> Math.round(x * 1e3) + "kbps", from, to, Worse.LOW);
    }

    static Duration seconds(double seconds) {
        return Duration.ofNanos(Math.round(seconds * 1e9));
    }

    /** Writes a time for use within a YAML value. */
    static String micros(double millis) {
        return Math.round(millis * 1e3) + "us";
    }

    private static String lastName(String path) {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    Parameter with(String... assignments) {
        return new Parameter(name, path, value, from, to, worse, isInteger, List.of(assignments), extraSeconds);
    }

    Parameter named(String other) {
        return new Parameter(other, path, value, from, to, worse, isInteger, context, extraSeconds);
    }

    /**
     * Adds 40 round trips to each run of this round trip in milliseconds. A shorter run of a steady load would measure slow start, and in
     * a closed loop a small whole number of rounds.
     */
    Parameter pastSlowStart() {
        return new Parameter(name, path, value, from, to, worse, isInteger, context, 40 / 1e3);
    }

    Parameter between(double low, double high) {
        return new Parameter(name, path, value, low, high, worse, isInteger, context, extraSeconds);
    }

    double round(double x) {
        return isInteger ? Math.rint(x) : x;
    }

    /** Returns a geometric series of values, from the best resource to the worst. */
    double[] grid() {
        int steps = (int) Math.ceil(StrictMath.log(to / from) / StrictMath.log(GRID_RATIO));
        return IntStream.rangeClosed(0, steps)
                .map(i -> worse == Worse.LOW ? steps - i : i)
                .mapToDouble(i -> round(from * StrictMath.pow(to / from, (double) i / steps)))
                .distinct()
                .toArray();
    }
}
