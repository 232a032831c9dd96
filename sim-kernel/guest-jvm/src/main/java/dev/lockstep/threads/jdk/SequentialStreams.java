package dev.lockstep.threads.jdk;

import dev.lockstep.threads.substitution.Replaces;
import java.util.Spliterator;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Creates sequential streams, because parallel ones would run on the real common pool. {@link Waiting} has the other ways. */
public final class SequentialStreams {
    private SequentialStreams() {}

    @Replaces(StreamSupport.class)
    public static <T> Stream<T> stream(
            Supplier<? extends Spliterator<T>> source, int characteristics, boolean isParallel) {
        return StreamSupport.stream(source, characteristics, false);
    }

    @Replaces(StreamSupport.class)
    public static IntStream intStream(Spliterator.OfInt source, boolean isParallel) {
        return StreamSupport.intStream(source, false);
    }

    @Replaces(StreamSupport.class)
    public static IntStream intStream(
            Supplier<? extends Spliterator.OfInt> source, int characteristics, boolean isParallel) {
        return StreamSupport.intStream(source, characteristics, false);
    }

    @Replaces(StreamSupport.class)
    public static LongStream longStream(Spliterator.OfLong source, boolean isParallel) {
        return StreamSupport.longStream(source, false);
    }

    @Replaces(StreamSupport.class)
    public static LongStream longStream(
            Supplier<? extends Spliterator.OfLong> source, int characteristics, boolean isParallel) {
        return StreamSupport.longStream(source, characteristics, false);
    }

    @Replaces(StreamSupport.class)
    public static DoubleStream doubleStream(Spliterator.OfDouble source, boolean isParallel) {
        return StreamSupport.doubleStream(source, false);
    }

    @Replaces(StreamSupport.class)
    public static DoubleStream doubleStream(
            Supplier<? extends Spliterator.OfDouble> source, int characteristics, boolean isParallel) {
        return StreamSupport.doubleStream(source, characteristics, false);
    }
}
