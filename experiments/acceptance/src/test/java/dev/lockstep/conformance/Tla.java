package dev.lockstep.conformance;

import java.util.Collection;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Values as TLA+ writes them. */
final class Tla {

    private Tla() {}

    static String text(String value) {
        return '"' + value + '"';
    }

    static String tuple(Object... items) {
        return tuple(List.of(items));
    }

    static String tuple(Collection<?> items) {
        return items.stream().map(String::valueOf).collect(Collectors.joining(", ", "<<", ">>"));
    }

    static String set(Collection<?> items) {
        return items.stream().map(String::valueOf).collect(Collectors.joining(", ", "{", "}"));
    }

    /** A record of names and values, which take turns. */
    static String record(Object... namesAndValues) {
        return IntStream.range(0, namesAndValues.length / 2)
                .mapToObj(i -> namesAndValues[2 * i] + " |-> " + namesAndValues[2 * i + 1])
                .collect(Collectors.joining(", ", "[", "]"));
    }

    /** An event of a trace: what happened to whom, and more names and values. */
    static String event(String event, String whom, int node, Object... namesAndValues) {
        return record("event", text(event), whom, node).replace("]", namesAndValues.length == 0 ? "]" : ", ")
                + (namesAndValues.length == 0 ? "" : record(namesAndValues).substring(1));
    }

    /** A function of the numbers from 0 to {@code count - 1}. */
    static String function(int count, IntFunction<String> value) {
        return IntStream.range(0, count)
                .mapToObj(i -> i + " :> " + value.apply(i))
                .collect(Collectors.joining(" @@ ", "(", ")"));
    }
}
