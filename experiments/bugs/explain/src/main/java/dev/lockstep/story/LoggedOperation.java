package dev.lockstep.story;

import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * An operation that took effect or may have.
 *
 * @param response null if the client never received a result
 */
record LoggedOperation(
        long id,
        KeyValueOperation operation,
        ObservedEvent invocation,
        @Nullable ObservedEvent response) {

    int client() {
        return invocation.node();
    }

    long invokedNanos() {
        return invocation.timeNanos();
    }

    /** Returns the time of the response, or {@link Long#MAX_VALUE} if there was none. */
    long completedNanos() {
        return response == null ? Long.MAX_VALUE : response.timeNanos();
    }

    /** Returns the response, or the invocation if there was none. */
    ObservedEvent last() {
        return response == null ? invocation : response;
    }

    @Nullable
    Outcome outcome() {
        return response == null ? null : ((ClientEvent.Succeeded) response.payload()).outcome();
    }

    /** Returns whether every linearization must place this operation before the other. */
    boolean precedes(LoggedOperation other) {
        return completedNanos() < other.invokedNanos();
    }
}
