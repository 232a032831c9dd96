package dev.lockstep.raft;

import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.List;

/**
 * Options for request routing and overload control.
 *
 * @param forwarding whether each client is attached to a member instead of searching for the leader. The member
 *     forwards each write once to the leader it knows, obtains read indexes one at a time, and responds from its own
 *     state machine
 * @param members with forwarding, the members that clients use, or empty for all. Client i is attached to element i
 *     modulo the size of the list, or to a member in its own region if there is one.
 *     It uses the other members only while that one does not respond
 * @param timeout with forwarding, how long a member waits for a request to complete; the outcome of the operation is
 *     then unknown. Must be positive with forwarding, and zero without
 * @param maxUncommitted the number of uncommitted requests at which a leader rejects further ones; zero means no limit.
 *     A backlog may then drain by only this many per retry timeout
 * @param maxBackoff the upper limit of a client's retry timeout, which doubles after each retry and has jitter; zero
 *     disables backoff. An operation that completes within {@code retryTimeout} resets it
 * @param deduplicateAcrossTerms whether a new leader also recognizes retries of uncommitted requests that earlier
 *     leaders appended. A leader never appends a second copy of a pending request that it appended itself
 * @param atMostOnce with forwarding, whether a client sends each write at most once, and never resends a request because
 *     it is slow. It changes members when a connection closes, and abandons the writes in flight on that connection.
 *     Requests wait while no member is up. The client checks at most once per retry timeout whether it can return to
 *     its own member
 */
public record RequestOptions(
        boolean forwarding,
        List<Integer> members,
        Duration timeout,
        int maxUncommitted,
        Duration maxBackoff,
        boolean deduplicateAcrossTerms,
        boolean atMostOnce) {

    /**
     * The default options: clients search for the leader and retry at a fixed interval (§8), and the leader accepts
     * every request.
     */
    public static final RequestOptions DEFAULTS =
            new RequestOptions(false, List.of(), Duration.ZERO, 0, Duration.ZERO, false, false);

    /**
     * Validates the options.
     *
     * @throws IllegalArgumentException if {@code timeout} or {@code members} contradicts {@code forwarding}, or if
     *     {@code maxUncommitted} is negative
     */
    @Internal
    public RequestOptions {
        members = List.copyOf(members);
        if (forwarding && timeout.compareTo(Duration.ZERO) <= 0) {
            throw new IllegalArgumentException("requests.timeout=" + timeout
                    + " must be above zero with requests.forwarding=true, because a forwarded request can be lost");
        }
        if (!forwarding && !timeout.isZero()) {
            throw new IllegalArgumentException("requests.timeout=" + timeout
                    + " must be zero unless requests.forwarding=true; the timeout of clients is giveUpAfter");
        }
        if (!forwarding && !members.isEmpty()) {
            throw new IllegalArgumentException(
                    "requests.members=" + members + " must be empty unless requests.forwarding=true");
        }
        if (atMostOnce && !forwarding) {
            throw new IllegalArgumentException(
                    "requests.atMostOnce=true must be false unless requests.forwarding=true");
        }
        if (atMostOnce && !maxBackoff.isZero()) {
            throw new IllegalArgumentException("requests.maxBackoff=" + maxBackoff
                    + " must be zero with requests.atMostOnce=true, because such clients do not retry");
        }
        if (maxUncommitted < 0) {
            throw new IllegalArgumentException(
                    "requests.maxUncommitted=" + maxUncommitted + " must not be negative; 0 means no limit");
        }
    }

    /** Returns a copy with the given {@link #atMostOnce}. */
    public RequestOptions withAtMostOnce(boolean other) {
        return new RequestOptions(
                forwarding, members, timeout, maxUncommitted, maxBackoff, deduplicateAcrossTerms, other);
    }

    /** Returns the member that a client is attached to, given the client's zero-based number among the clients. */
    int memberOf(int client, int servers) {
        return members.isEmpty() ? client % servers : members.get(client % members.size());
    }

    /** Returns whether clients may send requests to a server. */
    boolean isEndpoint(int server) {
        return members.isEmpty() || members.contains(server);
    }

    void validate(int servers) {
        if (members.stream().anyMatch(member -> member < 0 || member >= servers)) {
            throw new IllegalArgumentException(
                    "requests.members=" + members + " must contain only servers from 0 to " + (servers - 1));
        }
    }

    void validate(Duration retryTimeout) {
        if (!maxBackoff.isZero() && maxBackoff.compareTo(retryTimeout) <= 0) {
            throw new IllegalArgumentException("requests.maxBackoff=" + maxBackoff + " must be above retryTimeout="
                    + retryTimeout + ", or 0 for no backoff");
        }
    }
}
