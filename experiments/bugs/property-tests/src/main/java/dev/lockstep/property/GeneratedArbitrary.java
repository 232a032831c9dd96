package dev.lockstep.property;

import dev.lockstep.shrink.Simplifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCases;
import net.jqwik.api.RandomGenerator;
import net.jqwik.api.Shrinkable;

/**
 * An arbitrary that generates each value in one piece from a single random source, and shrinks it with a
 * {@link Simplifier}. Dependent parts, such as a cluster and its fault plan, are generated in sequence. Shrinking
 * operates on the value rather than on the random choices behind it, so shrinking one part does not regenerate the
 * others.
 *
 * @param generate generates a value
 * @param edges the edge cases, simplest first
 * @param simplifiers returns the simplifier for a value
 */
record GeneratedArbitrary<T>(Function<Random, T> generate, List<T> edges, Function<T, Simplifier<T>> simplifiers)
        implements Arbitrary<T> {

    /** Creates an arbitrary whose only edge case is the simplest value. */
    GeneratedArbitrary(Function<Random, T> generate, T simplest, Simplifier<T> simplifier) {
        this(generate, List.of(simplest), value -> simplifier);
    }

    Shrinkable<T> shrinkable(T value) {
        return new ShrinkableValue<>(value, simplifiers.apply(value));
    }

    @Override
    public RandomGenerator<T> generator(int genSize) {
        return random -> shrinkable(generate.apply(random));
    }

    @Override
    public EdgeCases<T> edgeCases(int maxEdgeCases) {
        List<Supplier<Shrinkable<T>>> suppliers = new ArrayList<>();
        edges.stream().limit(Math.max(0, maxEdgeCases)).forEach(edge -> suppliers.add(() -> shrinkable(edge)));
        return () -> suppliers;
    }
}
