package dev.lockstep.shrink;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A shrinking strategy for values of one type. It proposes candidates in passes, each of which applies one kind of
 * reduction. The most promising passes come first.
 */
@Internal
public interface Simplifier<T> {

    /** Returns the passes. A pass may propose candidates that are not simpler; the caller discards those. */
    List<Function<T, Stream<T>>> passes();

    /**
     * Returns the distance of a value from the simplest value, as non-negative numbers that are compared
     * lexicographically.
     */
    long[] distance(T value);

    /** Returns the candidates of all passes. */
    default Stream<T> simpler(T value) {
        return passes().stream().flatMap(pass -> pass.apply(value));
    }
}
