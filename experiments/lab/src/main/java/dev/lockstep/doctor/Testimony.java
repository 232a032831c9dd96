package dev.lockstep.doctor;

import dev.lockstep.probe.Leak;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a JVM has to say about one event of its run.
 *
 * @param event the event in words, or null if the run has ended before it
 * @param timeNanos virtual time of the event
 * @param cause the event that brought it about, in words, or null if that came from outside
 * @param story what led to it, a sentence an item
 * @param calls suspicious calls that were made so far
 * @param hostsThreads whether the run has a library with its own threads, whose classes the thread runtime rewrites
 */
public record Testimony(
        @Nullable String event,
        long timeNanos,
        @Nullable String cause,
        List<String> story,
        List<Call> calls,
        boolean hostsThreads) {

    /** Copies the lists. */
    public Testimony {
        story = List.copyOf(story);
        calls = List.copyOf(calls);
    }

    /**
     * A suspicious call that was made.
     *
     * @param leak what may have got in
     * @param where class, method and line
     * @param call what was called
     * @param times how often
     * @param suspicion how near it is to the event that is asked for
     */
    public record Call(Leak leak, String where, String call, long times, Suspicion suspicion) {}

    /** How near a call is to an event. */
    public enum Suspicion {
        /** It was made while the event was brought about. */
        IN_CAUSE,
        /** The node that brought the event about had made it before. */
        BY_NODE,
        /** Somebody made it. */
        ELSEWHERE
    }
}
