package dev.lockstep.raft.invariants;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.ReadMode;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The part of {@link RaftStability} that requires the operations of clients that know their server to succeed without a retry. */
final class OperationDeadlines {

    /** In addition to replication: request, forwarding, acknowledgment, commit notification and response. */
    private static final int HOPS = 5;

    /** After the first success, a redirect for an earlier request may still be in flight. */
    private static final int WARM_UP_OPERATIONS = 2;

    private final Invariant check;
    private final RaftOptions options;
    private final int clients;
    private final Channel commands;
    private final Channel reads;
    private long exemptUntilNanos;
    private long outstanding;

    /**
     * An operation in flight.
     *
     * @param warmUps the operations of this client that had succeeded one after another when this one was invoked
     */
    private record Pending(long id, int client, long invokedNanos, int warmUps) {}

    OperationDeadlines(Invariant check, RaftOptions options, Cluster cluster, long hopNanos, long replicationNanos) {
        this.check = check;
        this.options = options;
        clients = cluster.clients();
        long roundNanos = replicationNanos + HOPS * hopNanos;
        boolean mayReopenSession =
                !options.sessions().timeout().isZero() && options.quiescence().enabled();
        // a follower may learn the commit index only from a heartbeat, and one heartbeat may be skipped
        long notificationNanos = 2 * options.heartbeatInterval().toNanos();
        commands = new Channel(
                (mayReopenSession ? 2 : 1) * roundNanos + (options.requests().forwarding() ? notificationNanos : 0),
                cluster.size());
        // a follower waits for the previous read index and its own
        boolean asksLeader = options.requests().forwarding() || options.reads().mode() == ReadMode.FOLLOWER_READ_INDEX;
        reads = new Channel(asksLeader ? 2 * (roundNanos + notificationNanos) : roundNanos, cluster.size());
    }

    /** Exempts all operations so far. Their clients may start to search for another server. */
    void exempt(long nowNanos) {
        exemptUntilNanos = nowNanos;
        commands.clear();
        reads.clear();
    }

    void check(long nowNanos) {
        commands.check(nowNanos);
        reads.check(nowNanos);
    }

    /** Returns whether the event starts or ends an operation. One that is abandoned keeps its deadline. */
    boolean follow(long nowNanos, int node, ProtocolEvent event) {
        if (event instanceof ClientEvent.Invoked invoked) {
            outstanding++;
            int limit = options.requests().maxUncommitted();
            if (limit > 0 && outstanding + clients > limit) {
                exempt(nowNanos);
            } else if (nowNanos > exemptUntilNanos) {
                boolean bypassesLog =
                        invoked.operation().isReadOnly() && options.reads().mode() != ReadMode.LOG;
                (bypassesLog ? reads : commands).add(invoked.operationId(), node, nowNanos);
            }
        } else if (event instanceof ClientEvent.Succeeded succeeded) {
            outstanding--;
            commands.succeeded(succeeded.operationId());
            reads.succeeded(succeeded.operationId());
        } else if (event instanceof ClientEvent.Abandoned || event instanceof ClientEvent.Failed) {
            outstanding--;
        } else {
            return false;
        }
        return true;
    }

    /** The operations with one bound. A client finds a server separately for each channel. */
    private final class Channel {
        private final long boundNanos;
        private final boolean isCoveredByTimeouts;
        private final int[] warmUps;
        private final Map<Long, Pending> pending = new LinkedHashMap<>();
        private boolean isUsed;
        private long nextDueNanos;

        Channel(long boundNanos, int nodes) {
            this.boundNanos = boundNanos;
            warmUps = new int[nodes];
            isCoveredByTimeouts = Stream.of(
                            options.retryTimeout(),
                            options.giveUpAfter(),
                            options.requests().timeout())
                    .allMatch(timeout -> timeout.isZero() || timeout.toNanos() > boundNanos);
        }

        void add(long id, int client, long nowNanos) {
            if (isCoveredByTimeouts) {
                isUsed = true;
                pending.put(id, new Pending(id, client, nowNanos, warmUps[client]));
            }
        }

        void succeeded(long id) {
            Pending done = pending.remove(id);
            if (done != null) {
                warmUps[done.client] = Math.max(warmUps[done.client], Math.min(done.warmUps + 1, WARM_UP_OPERATIONS));
            }
        }

        void clear() {
            if (isUsed) {
                isUsed = false;
                pending.clear();
                Arrays.fill(warmUps, 0);
            }
        }

        void check(long nowNanos) {
            if (nowNanos <= nextDueNanos || pending.isEmpty()) {
                return;
            }
            Pending oldest = pending.values().iterator().next();
            nextDueNanos = oldest.invokedNanos + boundNanos;
            if (nowNanos > nextDueNanos && oldest.warmUps < WARM_UP_OPERATIONS) {
                clear();
            } else if (nowNanos > nextDueNanos) {
                throw check.violation("operation " + oldest.id + " of client " + oldest.client
                                + " did not succeed within " + boundNanos / NANOS_PER_SECOND
                                + " s, though the leader was established, replication kept up and no fault was active")
                        .rule("slow-operation")
                        .nodes(oldest.client)
                        .operation(oldest.id);
            }
        }
    }
}
