package dev.lockstep.curves;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * A system under a load, and what is measured of it.
 *
 * @param system the YAML that selects the protocol or preset
 * @param startSeconds when the load starts, or zero for the default
 * @param seconds how long the run lasts after that. For a closed loop, it is only a first guess
 * @param operations how many operations a closed loop should complete, or zero for an open loop
 * @param assignments each is {@code path=value}, where {@code LOOP} stands for the open or closed loop
 */
record Setup(
        String name,
        String system,
        double startSeconds,
        double seconds,
        int operations,
        List<Gauge> gauges,
        List<String> assignments) {

    static Setup of(String name, String system, double startSeconds) {
        return new Setup(name, system, startSeconds, 0, 0, List.of(), List.of());
    }

    /** Returns the same system with its default workload. */
    Setup byDefault(double length) {
        return new Setup(name + "/default", system, 0, length, 0, gauges, assignments);
    }

    Setup openLoop(String load, double rate, double length) {
        return new Setup(name + "/" + load, system, startSeconds, length, 0, gauges, assignments)
                .with("LOOP.rate=" + rate);
    }

    Setup closedLoop(String load, int outstanding, int count, double guessedLength) {
        return new Setup(name + "/" + load, system, startSeconds, guessedLength, count, gauges, assignments)
                .with("LOOP.outstanding=" + outstanding);
    }

    Setup withoutLoad(String load, double length) {
        return new Setup(name + "/" + load, system, 0, length, 0, gauges, assignments);
    }

    Setup ofSystem(String other) {
        return new Setup(name, other, startSeconds, seconds, operations, gauges, assignments);
    }

    Setup with(String... more) {
        return new Setup(name, system, startSeconds, seconds, operations, gauges, join(assignments, more));
    }

    Setup measuring(Gauge... more) {
        return new Setup(name, system, startSeconds, seconds, operations, join(gauges, more), assignments);
    }

    boolean isClosed() {
        return operations > 0;
    }

    Stream<Curve> against(Parameter... parameters) {
        return against(List.of(parameters));
    }

    Stream<Curve> against(List<Parameter> parameters) {
        return parameters.stream().map(parameter -> new Curve(this, parameter));
    }

    private static <T> List<T> join(List<T> list, T[] more) {
        return Stream.concat(list.stream(), Arrays.stream(more)).toList();
    }
}
