package dev.lockstep.doctor;

import dev.lockstep.probe.Leak;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One JVM's report on an event of its run.
 *
 * @param event a description of the event, or null if the run ended before it
 * @param timeNanos the virtual time of the event
 * @param cause a description of the event that caused it, or null if the cause was external
 * @param story the causal trace, one sentence per element
 * @param calls the suspicious calls made so far
 * @param hostsThreads whether the run has a library with its own threads, whose classes the thread runtime rewrites
 * @param details what the description omits
 */
public record EventReport(
        @Nullable String event,
        long timeNanos,
        @Nullable String cause,
        List<String> story,
        List<Call> calls,
        boolean hostsThreads,
        EventDetails details) {

    public EventReport {
        story = List.copyOf(story);
        calls = List.copyOf(calls);
    }

    /**
     * A suspicious call that was executed.
     *
     * @param leak the kind of nondeterminism that it may introduce
     * @param where the calling class, method and line
     * @param call the method called
     * @param times the number of calls
     * @param suspicion how closely the call is related to the reported event
     */
    public record Call(Leak leak, String where, String call, long times, Suspicion suspicion) {}

    /** How closely a call is related to an event, most suspicious first. */
    public enum Suspicion {
        /** The call was made while handling the event's cause. */
        IN_CAUSE,
        /** The node that caused the event made the call at another time. */
        BY_NODE,
        /** The call was made elsewhere. */
        ELSEWHERE
    }
}
