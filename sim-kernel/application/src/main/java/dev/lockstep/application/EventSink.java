package dev.lockstep.application;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Receives the calls of {@link Events} inside Lockstep. Applications must not use this class. A real process may load it from the
 * application's jar of another release, so its signatures must not change.
 */
public abstract class EventSink {

    private static final AtomicReference<@Nullable Supplier<@Nullable EventSink>> SOURCE = new AtomicReference<>();

    protected EventSink() {}

    /** Sets the function that returns the sink of the calling thread, or null if that thread is not under test. */
    public static void install(Supplier<@Nullable EventSink> ofCallingThread) {
        SOURCE.set(ofCallingThread);
    }

    static @Nullable EventSink current() {
        Supplier<@Nullable EventSink> installed = SOURCE.get();
        return installed == null ? null : installed.get();
    }

    protected abstract void emit(@Nullable String name, @Nullable Object @Nullable [] namesAndValues);

    protected abstract void always(
            boolean condition, @Nullable String name, @Nullable Object @Nullable [] namesAndValues);

    protected abstract void sometimes(boolean condition, @Nullable String name);
}
