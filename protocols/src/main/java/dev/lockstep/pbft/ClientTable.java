package dev.lockstep.pbft;

import static dev.lockstep.node.NodeAssertions.checkAtMost;
import static dev.lockstep.pbft.AnsweredRequests.PAGE;

import dev.lockstep.pbft.AnsweredRequests.Answer;
import dev.lockstep.pbft.AnsweredRequests.Page;
import dev.lockstep.pbft.ClientMessage.Request;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.statemachine.OutcomeDigest;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The reply cache: the timestamp and result of the last executed request of each client lane. A lane's timestamps
 * increase, so the table ensures exactly-once execution (OSDI'99 §4.1). It is part of the replicated state.
 */
final class ClientTable {

    private static final long NEVER = Long.MIN_VALUE;

    private final Lanes lanes;
    private long[] timestamps = {};
    private @Nullable Outcome[] outcomes = new Outcome[0];
    /** Each lane's contribution to the table's hash. */
    private long[] hashes = {};

    private long hash;
    /** The pages of the last snapshot; null for a page that has been modified since. */
    private @Nullable Page[] pages = new Page[0];

    ClientTable(Lanes lanes) {
        this.lanes = lanes;
    }

    /** Returns whether the lane has executed a request with this timestamp or a later one. */
    boolean isExecuted(int index, long timestamp) {
        return index < timestamps.length && timestamps[index] >= timestamp;
    }

    /** Returns the lane's cached result if it belongs to the given timestamp, or null otherwise. */
    @Nullable
    Outcome outcome(int index, long timestamp) {
        return index < timestamps.length && timestamps[index] == timestamp ? outcomes[index] : null;
    }

    /** Returns the lane's current entry, which can later be passed to {@link #rollBack}. */
    SavedEntry before(int index) {
        return index < timestamps.length
                ? new SavedEntry(index, timestamps[index], outcomes[index])
                : new SavedEntry(index, NEVER, null);
    }

    /**
     * Caches the result of a request.
     *
     * @param outcomeDigest the digest of the outcome
     */
    void put(int index, long timestamp, Outcome outcome, long outcomeDigest) {
        if (index >= timestamps.length) {
            int old = timestamps.length;
            int capacity = Math.max(index + 1, 2 * old);
            timestamps = Arrays.copyOf(timestamps, capacity);
            Arrays.fill(timestamps, old, capacity, NEVER);
            outcomes = Arrays.copyOf(outcomes, capacity);
            hashes = Arrays.copyOf(hashes, capacity);
            pages = Arrays.copyOf(pages, Math.ceilDiv(capacity, PAGE));
        }
        set(index, timestamp, outcome, outcomeDigest);
    }

    /** Rolls a lane back to an earlier entry. */
    void rollBack(SavedEntry before) {
        checkAtMost(before.timestamp, timestamps[before.index], "a rollback does not advance a timestamp");
        Outcome outcome = before.outcome;
        set(before.index, before.timestamp, outcome, outcome == null ? 0 : OutcomeDigest.of(outcome));
    }

    /** Returns the hash of all entries. */
    long hash() {
        return hash;
    }

    /** Returns a snapshot for a checkpoint. It shares unmodified pages with the previous snapshot. */
    AnsweredRequests snapshot() {
        Page[] held = new Page[pages.length];
        for (int i = 0; i < held.length; i++) {
            Page page = pages[i];
            if (page == null) {
                page = page(i * PAGE);
                pages[i] = page;
            }
            held[i] = page;
        }
        return new AnsweredRequests(lanes, held, hash);
    }

    /** Replaces the contents with those of a snapshot. */
    void restore(AnsweredRequests answered) {
        timestamps = new long[0];
        outcomes = new Outcome[0];
        hashes = new long[0];
        pages = new Page[0];
        hash = 0;
        for (Answer answer : answered.answers()) {
            int index = lanes.index(answer.client(), answer.lane());
            put(index, answer.timestamp(), answer.outcome(), OutcomeDigest.of(answer.outcome()));
        }
    }

    private void set(int index, long timestamp, @Nullable Outcome outcome, long outcomeDigest) {
        hash -= hashes[index];
        hashes[index] =
                outcome == null ? 0 : Answer.hash(lanes.client(index), lanes.lane(index), timestamp, outcomeDigest);
        hash += hashes[index];
        pages[index / PAGE] = null;
        timestamps[index] = timestamp;
        outcomes[index] = outcome;
    }

    private Page page(int first) {
        @Nullable Answer[] answers = new Answer[PAGE];
        for (int index = first; index < Math.min(first + PAGE, timestamps.length); index++) {
            Outcome outcome = outcomes[index];
            if (outcome != null) {
                answers[index - first] = new Answer(lanes.client(index), lanes.lane(index), timestamps[index], outcome);
            }
        }
        return new Page(answers);
    }

    /** A saved entry of one lane. The outcome is null if the lane had executed no request. */
    record SavedEntry(int index, long timestamp, @Nullable Outcome outcome) {}

    /** Maps the lanes of all clients to dense indices. Low lane numbers come first, which keeps the tables small. */
    record Lanes(int replicas, int firstClient, int clients, int perClient) {

        /**
         * Returns the lanes of a cluster. With proactive recovery, replicas also have lanes, for their recovery
         * requests.
         */
        static Lanes of(Cluster cluster, PbftOptions options) {
            int perClient = options.clients().maxLanes(cluster.clients());
            return options.recovery().isOn()
                    ? new Lanes(cluster.replicas(), 0, cluster.size(), perClient)
                    : new Lanes(cluster.replicas(), cluster.replicas(), cluster.clients(), perClient);
        }

        /** Returns whether the lane exists. */
        boolean contains(int client, int lane) {
            return client >= firstClient && client < firstClient + clients && lane >= 0 && lane < perClient;
        }

        /** Returns whether the request's lane exists and may issue it: recovery for replicas, all else for clients. */
        boolean admits(Request request) {
            return contains(request.client(), request.lane())
                    && request.client() < replicas == request.operation() instanceof Recover;
        }

        int index(int client, int lane) {
            return lane * clients + client - firstClient;
        }

        int client(int index) {
            return firstClient + index % clients;
        }

        int lane(int index) {
            return index / clients;
        }

        /** Returns the total number of lanes. */
        long count() {
            return (long) clients * perClient;
        }

        /** Returns the depth of the 16-ary partition tree whose leaves are single lanes. */
        int levels() {
            int levels = 0;
            while (1L << (4 * levels) < count()) {
                levels++;
            }
            return levels;
        }

        /** Returns the number of lanes covered by a partition at the given level. */
        long width(int level) {
            return 1L << (4 * (levels() - level));
        }
    }
}
