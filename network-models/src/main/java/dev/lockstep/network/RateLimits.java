package dev.lockstep.network;

import dev.lockstep.protocol.Cluster;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The active bandwidth limits. Data waits at its sender until a {@link Pacer} has reserved its transmission time. A flow
 * reserves only one turn ahead, so flows share a limit round-robin, and no reservation outlives its limit.
 */
final class RateLimits {

    /** A limit that is busy for this long without a break may make timeouts expire. */
    private static final long CONGESTED_NANOS = 10_000_000;

    /** The longest sleep of a waiting flow, and therefore the resolution of {@link #congested}. */
    private static final long SLOT_NANOS = LinkRule.Limit.RELEASE_DELAY.toNanos();

    private final Cluster cluster;
    private final Bandwidth sizes;
    private final RuleIndex<RateLimit> index;
    private final Map<ActiveRule, RateLimit> active = new LinkedHashMap<>();

    /** For each sender, the time slots in which it waited for a congested limit. Checks read it from other threads. */
    private final Map<Integer, BitSet> congested = new LinkedHashMap<>();

    /** Creates an empty set of limits, which use the header and queue sizes of the NICs. */
    RateLimits(Cluster cluster, @Nullable Bandwidth nic) {
        this.cluster = cluster;
        this.sizes = nic == null ? Bandwidth.defaults() : nic;
        this.index = new RuleIndex<>(cluster.size());
    }

    void add(LinkRule.Limit rule, ActiveRule activation) {
        RateLimit limit = new RateLimit(rule, activation, cluster, sizes.queue().bytes());
        active.put(activation, limit);
        index.add(activation, limit);
    }

    void remove(ActiveRule activation) {
        RateLimit limit = active.remove(activation);
        if (limit != null) {
            limit.end();
            index.remove(activation);
        }
    }

    boolean isEmpty() {
        return active.isEmpty();
    }

    long headerBytes() {
        return sizes.header().bytes();
    }

    Pacer newPacer(int from, int to, LinkTransport transport) {
        return new Pacer(from, to, transport);
    }

    /** Returns when a node last waited for a congested limit, or 0. It reads only past slots, which no lane still changes. */
    synchronized long lastCongestedNanos(int node, long nowNanos) {
        BitSet slots = congested.get(node);
        return slots == null ? 0 : (slots.previousSetBit(slotOf(nowNanos) - 1) + 1) * SLOT_NANOS;
    }

    private synchronized void markCongested(int node, long nowNanos) {
        congested.computeIfAbsent(node, first -> new BitSet()).set(slotOf(nowNanos));
    }

    private static int slotOf(long timeNanos) {
        return (int) Math.min(Integer.MAX_VALUE - 1, timeNanos / SLOT_NANOS);
    }

    /** Paces one flow by all the limits on its link. */
    final class Pacer {
        final int nic;
        private final int from;
        private final int to;
        private final LinkTransport transport;

        /** The bytes of completed turns that have not been sent. */
        private long creditBytes;

        /** The limit that ends the current turn last; null between turns. */
        private @Nullable RateLimit awaited;

        private long turnBytes;
        private long turnEndNanos;

        private Pacer(int from, int to, LinkTransport transport) {
            this.nic =
                    cluster.isReplica(from) ? cluster.machineOf(from) : cluster.machines() + from - cluster.replicas();
            this.from = from;
            this.to = to;
            this.transport = transport;
        }

        /**
         * Returns {@code nowNanos} if the flow may send this many bytes, which it then must, or else when to call again.
         *
         * @param backlogBytes all that the flow has to send, so that small messages can share a turn
         */
        long acquire(long bytes, long backlogBytes, long nowNanos) {
            if (awaited != null && nowNanos >= Math.min(turnEndNanos, awaited.endNanos())) {
                creditBytes += nowNanos >= turnEndNanos ? turnBytes : 0;
                awaited = null;
            }
            if (awaited == null && creditBytes < bytes) {
                reserveTurn(backlogBytes - creditBytes, nowNanos);
            }
            RateLimit limit = awaited;
            if (limit == null) {
                creditBytes = Math.max(0, creditBytes - bytes);
                return nowNanos;
            }
            if (limit.busyPeriodNanos(nic) >= CONGESTED_NANOS) {
                markCongested(from, nowNanos);
            }
            return Math.min(Math.min(turnEndNanos, limit.endNanos()), nowNanos + SLOT_NANOS);
        }

        /** Forfeits the time that was reserved for data that the flow has dropped. */
        void limitCredit(long backlogBytes) {
            creditBytes = Math.min(creditBytes, backlogBytes);
            turnBytes = Math.min(turnBytes, backlogBytes - creditBytes);
        }

        boolean isWaiting() {
            return awaited != null;
        }

        /** Returns the limit with the lowest rate, or null if none applies. */
        @Nullable
        RateLimit slowest(long nowNanos) {
            RateLimit slowest = null;
            for (int at = next(RuleIndex.NONE, nowNanos); at != RuleIndex.NONE; at = next(at, nowNanos)) {
                if (slowest == null || index.get(at).isSlowerThan(slowest)) {
                    slowest = index.get(at);
                }
            }
            return slowest;
        }

        private void reserveTurn(long wantedBytes, long nowNanos) {
            RateLimit slowest = slowest(nowNanos);
            if (slowest == null) {
                return;
            }
            turnBytes = Math.min(wantedBytes, slowest.turnBytes());
            turnEndNanos = nowNanos;
            for (int at = next(RuleIndex.NONE, nowNanos); at != RuleIndex.NONE; at = next(at, nowNanos)) {
                long endNanos = index.get(at).reserve(nic, turnBytes, nowNanos);
                if (endNanos > turnEndNanos) {
                    turnEndNanos = endNanos;
                    awaited = index.get(at);
                }
            }
        }

        private int next(int position, long nowNanos) {
            int at = position;
            do {
                at = index.next(from, to, transport, at);
            } while (at != RuleIndex.NONE && index.get(at).endNanos() <= nowNanos);
            return at;
        }
    }
}
