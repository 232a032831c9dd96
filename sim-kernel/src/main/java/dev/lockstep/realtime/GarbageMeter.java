package dev.lockstep.realtime;

import java.time.Instant;
import java.util.function.Predicate;
import jdk.jfr.consumer.RecordingStream;

/** Watches the garbage collector during a run. */
interface GarbageMeter extends AutoCloseable {

    /** Somebody who wants other events of the flight recorder, of which one stream serves all. */
    interface Follower {
        void follow(RecordingStream stream);
    }

    /** Waits until all events until now have come, once, when measuring ends. Returns whether they did. */
    default boolean awaitAll() {
        return true;
    }

    /** Counts from now on. */
    void begin();

    /** Runs a task whose collections are not counted. */
    void exclude(Runnable task);

    /** What was counted. May wait for figures that are on their way. */
    GarbageUse end();

    @Override
    void close();

    /** Follows each collection where this JVM can tell of them, or reads the platform beans. */
    static GarbageMeter of(boolean followsEach) {
        return of(followsEach, moment -> false);
    }

    /** The same for a run with {@linkplain #exclude excluded} tasks, whose events the recorder delivers after they have ended. */
    static GarbageMeter of(boolean followsEach, Predicate<Instant> isExcluded, Follower... others) {
        if (followsEach) {
            try {
                return FlightRecorderGarbage.start(isExcluded, others);
            } catch (IllegalStateException | LinkageError | SecurityException unavailable) {
                return new BeanGarbage();
            }
        }
        return new BeanGarbage();
    }
}
