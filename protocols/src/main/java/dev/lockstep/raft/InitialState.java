package dev.lockstep.raft;

import static dev.lockstep.raft.RaftMessage.NOBODY;

import dev.lockstep.node.Storage;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.statemachine.Command;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The persistent state with which the servers begin a run. All servers are in the same term, and their logs contain
 * only no-ops of that term. Each log is therefore a prefix of the longest, and a longer log is more up-to-date
 * (§5.4.1).
 *
 * @param term the current term of all servers; 0 for a new cluster. A leader or a log needs at least 1
 * @param leader the leader of this term, for which all servers have voted, or null if there is none. It begins the run
 *     by sending a heartbeat to all followers
 * @param logLengths the number of entries in each server's log, or an empty list if all logs are empty. A log holds up
 *     to 1,000,000 no-ops, and none may be longer than the leader's
 */
public record InitialState(long term, @Nullable Integer leader, List<Integer> logLengths) {

    /** The state of a cluster that has never run. */
    public static final InitialState NONE = new InitialState(0, null, List.of());

    /** Longer logs are slow to build, and reveal nothing more about elections. */
    private static final int MAX_LOG_LENGTH = 1_000_000;

    /**
     * Validates the values.
     *
     * @throws IllegalArgumentException if a value is out of range, or if term 0 has a leader or entries
     */
    public InitialState {
        logLengths = List.copyOf(logLengths);
        if (term < 0) {
            throw new IllegalArgumentException("initialState.term=" + term + " must be at least 0");
        }
        for (int length : logLengths) {
            if (length < 0 || length > MAX_LOG_LENGTH) {
                throw new IllegalArgumentException("initialState.logLengths=" + logLengths
                        + " must have numbers from 0 to " + MAX_LOG_LENGTH + " only");
            }
        }
        if (term == 0 && (leader != null || logLengths.stream().anyMatch(length -> length > 0))) {
            throw new IllegalArgumentException(
                    "initialState.term=0 must be at least 1 if there is a leader or a log entry");
        }
    }

    /**
     * Checks that the cluster could have reached this state.
     *
     * @throws IllegalArgumentException if it could not
     */
    void validate(Cluster cluster, Configuration members) {
        if (!logLengths.isEmpty() && logLengths.size() != cluster.replicas()) {
            throw new IllegalArgumentException("initialState.logLengths=" + logLengths
                    + " must have a number for each of the " + cluster.replicas() + " servers, or none");
        }
        for (int server = 0; server < logLengths.size(); server++) {
            if (logLengths.get(server) > 0 && !members.isMember(server)) {
                throw new IllegalArgumentException("initialState.logLengths=" + logLengths + " must be 0 for server "
                        + server + ", which is not an initial member: membership.initialServers="
                        + members.voters().cardinality());
            }
        }
        if (leader == null) {
            return;
        }
        if (!cluster.isReplica(leader)) {
            throw new IllegalArgumentException(
                    "initialState.leader=" + leader + " must be a server from 0 to " + (cluster.replicas() - 1));
        }
        if (!members.isVoter(leader)) {
            throw new IllegalArgumentException(
                    "initialState.leader=" + leader + " must be an initial member: membership.initialServers="
                            + members.voters().cardinality());
        }
        if (!logLengths.isEmpty() && logLengths.get(leader) < Collections.max(logLengths)) {
            throw new IllegalArgumentException("initialState.logLengths=" + logLengths + " must be largest at leader="
                    + leader + ", as all entries of its term come from it");
        }
    }

    /** Returns whether a server is the initial leader. */
    boolean isLedBy(int server) {
        return leader != null && leader == server;
    }

    /** Returns the server that all servers voted for in this term, or {@code NOBODY}. */
    int votedFor() {
        return leader == null ? NOBODY : leader;
    }

    /** Writes the log of a server that starts for the first time. */
    void writeLog(int server, Storage storage) {
        int length = logLengths.isEmpty() ? 0 : logLengths.get(server);
        LogEntry entry = new LogEntry(term, Command.NoOp.INSTANCE);
        for (int i = 0; i < length; i++) {
            storage.append(entry, entry.sizeBytes());
        }
    }
}
