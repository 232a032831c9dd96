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
        Happening invocation,
        @Nullable Happening response) {

    int client() {
        return invocation.node();
    }

    long invokedNanos() {
        return invocation.timeNanos();
    }

    /** The greatest number if there was no response. */
    long completedNanos() {
        return response == null ? Long.MAX_VALUE : response.timeNanos();
    }

    /** The response, or else the invocation. */
    Happening last() {
        return response == null ? invocation : response;
    }

    @Nullable
    Outcome outcome() {
        return response == null ? null : ((ClientEvent.Succeeded) response.what()).outcome();
    }

    /** Whether every linearization must place this operation before the other. */
    boolean precedes(LoggedOperation other) {
        return completedNanos() < other.invokedNanos();
    }
}
