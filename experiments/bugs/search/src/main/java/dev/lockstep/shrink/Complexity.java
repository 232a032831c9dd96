package dev.lockstep.shrink;

import java.util.Collection;

/**
 * The size of a value, which shrinking minimizes lexicographically.
 *
 * @param parts the number of details that could be omitted
 * @param roughness the number of digits that rounding could remove from its durations and numbers
 * @param amount the sum of its numbers and its durations in milliseconds
 */
record Complexity(long parts, long roughness, long amount) {

    static final Complexity NONE = new Complexity(0, 0, 0);

    Complexity plus(Complexity other) {
        return new Complexity(parts + other.parts, roughness + other.roughness, amount + other.amount);
    }

    /** Returns the components as a distance vector. */
    long[] numbers() {
        return new long[] {parts, roughness, amount};
    }

    static Complexity sum(Collection<Complexity> complexities) {
        return complexities.stream().reduce(NONE, Complexity::plus);
    }
}
