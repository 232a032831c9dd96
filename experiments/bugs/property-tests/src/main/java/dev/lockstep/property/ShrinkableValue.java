package dev.lockstep.property;

import com.google.common.base.Suppliers;
import dev.lockstep.shrink.Simplifier;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;

/**
 * A value that shrinks with a {@link Simplifier}. A shrunk value resumes with the pass that just succeeded, and wraps
 * around to the earlier passes only when the later ones are exhausted. Their candidates were just rejected, and each
 * candidate costs a simulation.
 */
final class ShrinkableValue<T> implements Shrinkable<T> {

    private final T value;
    private final Simplifier<T> simplifier;
    private final int firstPass;

    /** Lazy, because only the values of a failed try are compared. */
    private final Supplier<ShrinkingDistance> distance;

    private final TestClassLoader loader = TestClassLoader.ofThisThread();
    private volatile boolean isMinimal;

    ShrinkableValue(T value, Simplifier<T> simplifier) {
        this(value, simplifier, 0);
    }

    private ShrinkableValue(T value, Simplifier<T> simplifier, int firstPass) {
        this.value = value;
        this.simplifier = simplifier;
        this.firstPass = firstPass;
        this.distance = Suppliers.memoize(() -> ShrinkingDistance.of(loader.call(() -> simplifier.distance(value))));
    }

    @Override
    public T value() {
        return value;
    }

    @Override
    public Stream<Shrinkable<T>> shrink() {
        return loader.stream(this::candidates);
    }

    private Stream<Shrinkable<T>> candidates() {
        List<Function<T, Stream<T>>> passes = simplifier.passes();
        Stream<Shrinkable<T>> candidates = IntStream.range(0, passes.size())
                .map(i -> (firstPass + i) % passes.size())
                .boxed()
                .flatMap(pass ->
                        passes.get(pass).apply(value).map(simpler -> new ShrinkableValue<T>(simpler, simplifier, pass)))
                .filter(simpler -> simpler.distance().compareTo(distance()) < 0)
                .map(Function.identity());
        // jqwik reads the stream lazily, and reaches its end only if it rejects every candidate
        return Stream.concat(candidates, Stream.of(this).<Shrinkable<T>>flatMap(exhausted -> {
            exhausted.isMinimal = true;
            return Stream.empty();
        }));
    }

    Simplifier<T> simplifier() {
        return simplifier;
    }

    /** Returns whether jqwik has tried all candidates of this value. */
    boolean isMinimal() {
        return isMinimal;
    }

    @Override
    public ShrinkingDistance distance() {
        return distance.get();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ShrinkableValue<?> that && value.equals(that.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public String toString() {
        return value + " at " + distance();
    }
}
