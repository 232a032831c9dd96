package dev.lockstep.raft;

import dev.lockstep.node.LookupOnly;
import dev.lockstep.random.Mix;
import dev.lockstep.statemachine.Command;
import java.util.HashSet;
import java.util.Set;

/**
 * The client requests that a leader has proposed but not yet applied. Clients retry slow requests. Appending every
 * retry would slow the cluster further, until it processed nothing but retries.
 */
@LookupOnly("requests are found by who numbered them")
final class PendingProposals {

    private final Set<Request> requests = new HashSet<>();

    /** Operations of earlier terms that were in the log, and not yet applied, when this leader was elected. */
    private final Set<Request> inherited = new HashSet<>();

    /** Records a request. Returns true if it must be appended because the log has no pending copy. */
    boolean add(Command command) {
        Request request = Request.of(command);
        return requests.add(request) && !inherited.contains(request);
    }

    boolean isEmpty() {
        return requests.isEmpty() && inherited.isEmpty();
    }

    void inherit(Command.Execute command) {
        inherited.add(Request.of(command));
    }

    /**
     * Removes an applied operation of an earlier term. Returns whether its client has retried it at this leader and is
     * waiting.
     */
    boolean removeInherited(Command.Execute command) {
        Request request = Request.of(command);
        return inherited.remove(request) && requests.remove(request);
    }

    /** Returns whether adding this request would exceed the limit on pending requests. */
    boolean wouldExceed(int limit, Command command) {
        return requests.size() >= limit && !requests.contains(Request.of(command));
    }

    /** Removes an applied request, and returns whether it was pending. Later retries are served from the session. */
    boolean remove(Command command) {
        return requests.remove(Request.of(command));
    }

    /** Identifies a request: by session and sequence number, or by client and nonce if it opens a session. */
    private record Request(long scope, long number) {

        // The generated hashCode and equals go through method handles, and the generated hashes collide for nearby
        // session ids.

        @Override
        public int hashCode() {
            return (int) (scope * Mix.GOLDEN + number);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Request that && scope == that.scope && number == that.number;
        }

        static Request of(Command command) {
            if (command instanceof Command.Execute execute) {
                return new Request(execute.session(), execute.sequence());
            }
            if (command instanceof Command.OpenSession open) {
                return new Request(-1L - open.client(), open.nonce());
            }
            throw new IllegalArgumentException("unexpected client request: " + command);
        }
    }
}
