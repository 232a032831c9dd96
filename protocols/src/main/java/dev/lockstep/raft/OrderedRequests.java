package dev.lockstep.raft;

import dev.lockstep.node.LookupOnly;
import dev.lockstep.random.Mix;
import dev.lockstep.statemachine.Command;
import java.util.HashSet;
import java.util.Set;

/**
 * What clients have asked a leader for, and what it has in its log and has not applied yet. Clients repeat requests that take long. To
 * append each of them again would make a cluster slower the longer it takes, until it does nothing else.
 */
@LookupOnly("requests are found by who numbered them")
final class OrderedRequests {

    private final Set<Request> requests = new HashSet<>();

    /** Operations of earlier terms that were in the log, and not yet applied, when this leader was elected. */
    private final Set<Request> inherited = new HashSet<>();

    /** Records a request. Returns whether it has to be appended, because the log has no pending copy. */
    boolean add(Command command) {
        Request request = Request.of(command);
        return requests.add(request) && !inherited.contains(request);
    }

    void inherit(Command.Execute command) {
        inherited.add(Request.of(command));
    }

    /** An operation of an earlier term was applied. Returns whether its client has retried it at this leader and is waiting. */
    boolean removeInherited(Command.Execute command) {
        Request request = Request.of(command);
        return inherited.remove(request) && requests.remove(request);
    }

    /** Whether this request would be one more than the limit. */
    boolean wouldExceed(int limit, Command command) {
        return requests.size() >= limit && !requests.contains(Request.of(command));
    }

    /** It was applied: what is asked again is answered from the session. Returns whether it was pending. */
    boolean remove(Command command) {
        return requests.remove(Request.of(command));
    }

    /** Sessions count their operations; before there is one, a client names a nonce. */
    private record Request(long asker, long number) {

        // those that a record has by itself go through method handles, and give sessions that are near each other the
        // same hashes

        @Override
        public int hashCode() {
            return (int) (asker * Mix.GOLDEN + number);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Request that && asker == that.asker && number == that.number;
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
