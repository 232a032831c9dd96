package dev.lockstep.raft;

import java.time.Duration;
import java.util.List;

/**
 * How client requests reach the leader, and what happens to them under overload.
 *
 * @param forwarding whether each client is attached to a member instead of looking for the leader. The member forwards each write
 *     once to the leader it knows, obtains read indexes one at a time, and responds from its own state machine
 * @param members with forwarding: the members that clients use, or empty for all. Client i is attached to element i modulo their
 *     number, and uses the others only while that one does not respond
 * @param timeout with forwarding: how long a member waits for a request to complete. The operation's outcome is then unknown
 * @param maxUncommitted a leader with this many uncommitted requests rejects further ones; zero means no limit
 * @param maxBackoff upper limit of a client's retry timeout, which doubles after each retry and has jitter; zero means no backoff
 * @param deduplicateAcrossTerms whether a new leader also recognizes retries of the uncommitted requests that earlier leaders
 *     appended. A leader never appends a second copy of a pending request that it appended itself
 */
public record RequestOptions(
        boolean forwarding,
        List<Integer> members,
        Duration timeout,
        int maxUncommitted,
        Duration maxBackoff,
        boolean deduplicateAcrossTerms) {

    /** Clients look for the leader and retry at a fixed interval (§8), and the leader accepts every request. */
    public static final RequestOptions DEFAULTS =
            new RequestOptions(false, List.of(), Duration.ZERO, 0, Duration.ZERO, false);

    /** Checks each value. */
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
        if (maxUncommitted < 0) {
            throw new IllegalArgumentException(
                    "requests.maxUncommitted=" + maxUncommitted + " must not be negative; 0 means no limit");
        }
    }

    /** The member that a client is attached to, by its number among the clients. */
    int memberOf(int client, int servers) {
        return members.isEmpty() ? client % servers : members.get(client % members.size());
    }

    /** Whether clients may send requests to a server. */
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
