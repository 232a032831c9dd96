package dev.lockstep.application;

import org.jspecify.annotations.Nullable;

/**
 * Reports an application's events and assertions to Lockstep:
 *
 * <pre>{@code
 * Events.emit("acquired", "lock", "job", "token", 7);
 * Events.always(balance >= 0, "balance-not-negative", "balance", balance);
 * Events.sometimes(attempts > 1, "retried");
 * }</pre>
 *
 * <p>These methods work in whole servers, their clients and libraries with threads. Anywhere else, including production, they
 * ignore their arguments and never throw.
 *
 * <p>In Lockstep, each value is converted with its {@code toString} method, on the calling thread. The run is rejected as bad
 * input if a name is null or blank, a field is repeated or has no value, or a value is an array.
 */
public final class Events {

    private Events() {}

    /**
     * Reports an event to invariants, fault triggers and explanations.
     *
     * @param name what has happened; a constant, because exploration treats each name as a separate kind of step
     * @param namesAndValues the name of each field, followed by its value
     */
    public static void emit(String name, @Nullable Object... namesAndValues) {
        EventSink sink = EventSink.current();
        if (sink != null) {
            sink.emit(name, namesAndValues);
        }
    }

    /**
     * Asserts that a condition is true whenever this point is reached. If it is false, the check {@code assertions} fails. No
     * exception is thrown, so the application cannot hide the failure.
     *
     * @param name a constant that identifies the assertion
     * @param namesAndValues details for the report of a failure: the name of each, followed by its value
     */
    public static void always(boolean condition, String name, @Nullable Object... namesAndValues) {
        EventSink sink = EventSink.current();
        if (sink != null) {
            sink.always(condition, name, namesAndValues);
        }
    }

    /**
     * Asserts that a condition is true at this point in at least one run of an exploration. Exploration favours runs that satisfy
     * it, and reports it if it was always false. No run fails because of it.
     *
     * @param name a constant that identifies the assertion
     */
    public static void sometimes(boolean condition, String name) {
        EventSink sink = EventSink.current();
        if (sink != null) {
            sink.sometimes(condition, name);
        }
    }
}
