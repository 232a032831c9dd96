package dev.lockstep.property;

import java.util.List;
import java.util.Random;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCases;
import net.jqwik.api.RandomGenerator;
import net.jqwik.api.Shrinkable;
import org.jspecify.annotations.Nullable;

/**
 * Generates each edge case once, among the first values. jqwik would combine each with every edge case of the other parameters,
 * which for a {@code long} seed repeats the same four scenarios in a fifth of 200 tries.
 */
final class EdgeCasesOnce<T> implements Arbitrary<T> {

    /** One in this many values is an edge case until none is left, so that a property with few tries has others too. */
    private static final int SPACING = 5;

    private final GeneratedArbitrary<T> values;
    private final List<T> edges;

    // jqwik requests a generator in every try, so a generator cannot count the tries itself
    private @Nullable Random source;
    private int generated;

    EdgeCasesOnce(GeneratedArbitrary<T> values, List<T> edges) {
        this.values = values;
        this.edges = edges;
    }

    @Override
    public RandomGenerator<T> generator(int genSize) {
        return values.generator(genSize);
    }

    @Override
    public RandomGenerator<T> generator(int genSize, boolean withEdgeCases) {
        RandomGenerator<T> others = generator(genSize);
        return withEdgeCases ? random -> next(others, random) : others;
    }

    @Override
    public EdgeCases<T> edgeCases(int maxEdgeCases) {
        return List::of;
    }

    @SuppressWarnings("ReferenceEquality") // after regenerating a stored sample, jqwik restarts with a new source
    private Shrinkable<T> next(RandomGenerator<T> others, Random random) {
        generated = random == source ? generated + 1 : 1;
        source = random;
        int edge = generated / SPACING - 1;
        return generated % SPACING == 0 && edge < edges.size()
                ? values.shrinkable(edges.get(edge))
                : others.next(random);
    }
}
