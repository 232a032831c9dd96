package dev.lockstep.property;

import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The context class loader of a test, through which protocols and the user's classes are found. jqwik shrinks on the
 * common pool, whose threads have the system class loader instead.
 */
record TestClassLoader(@Nullable ClassLoader loader) {

    static TestClassLoader ofThisThread() {
        return new TestClassLoader(Thread.currentThread().getContextClassLoader());
    }

    /** Executes a task on the calling thread, with this context class loader. */
    <T> T call(Supplier<T> task) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return task.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Returns a stream whose elements are still computed lazily, but with this context class loader. */
    <T> Stream<T> stream(Supplier<Stream<T>> source) {
        Spliterator<T> elements = call(() -> source.get().spliterator());
        return StreamSupport.stream(
                new Spliterators.AbstractSpliterator<T>(Long.MAX_VALUE, Spliterator.ORDERED) {
                    @Override
                    public boolean tryAdvance(Consumer<? super T> action) {
                        return call(() -> elements.tryAdvance(action));
                    }
                },
                false);
    }
}
