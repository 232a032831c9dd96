package dev.lockstep.replication;

import dev.lockstep.replication.ClientMessage.Request;
import org.jspecify.annotations.Nullable;

/**
 * The value of one log entry, for a {@link LogApplier}. It can be a component of messages and stored records.
 *
 * @param client the node that sent the request
 * @param request the request, or null in {@link #NO_OP}
 */
public record Command(int client, @Nullable Request request) {

    /** A command with no effect and no client, such as a new leader uses to fill a gap in the log. */
    public static final Command NO_OP = new Command(ClientMessage.NOBODY, null);

    @Override
    public String toString() {
        return request == null ? "no-op" : request.operation() + " from client " + client;
    }
}
