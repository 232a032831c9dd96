package dev.lockstep.network;

import dev.lockstep.data.BitRate;
import dev.lockstep.protocol.Cluster;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What limits the rate at which nodes send: their NICs, and the active bandwidth faults. A {@link Pacer} applies them to a flow. */
final class RateLimits {

    /** The longest sleep of a flow that waits for a fault's limit. */
    private static final long SLOT_NANOS = LinkRule.Limit.RELEASE_DELAY.toNanos();

    /** The default limit of netem. */
    private static final int MAX_DATAGRAMS = 1_000;

    private final Cluster cluster;
    private final @Nullable Nics nics;
    private final Bandwidth sizes;
    private final RuleIndex<Fault> index;
    private final Map<ActiveRule, Fault> active = new LinkedHashMap<>();

    /**
     * Creates the limits without a fault.
     *
     * @param sizes gives the header and queue sizes, also to faults
     */
    RateLimits(Cluster cluster, @Nullable Nics nics, Bandwidth sizes) {
        this.cluster = cluster;
        this.nics = nics;
        this.sizes = sizes;
        this.index = new RuleIndex<>(cluster.size());
    }

    void add(LinkRule.Limit rule, ActiveRule activation) {
        Fault fault = new Fault(rule, activation);
        active.put(activation, fault);
        index.add(activation, fault);
    }

    void remove(ActiveRule activation) {
        Fault fault = active.remove(activation);
        if (fault != null) {
            fault.endNanos = Long.MIN_VALUE;
            index.remove(activation);
        }
    }

    boolean isEmpty() {
        return nics == null && active.isEmpty();
    }

    @Nullable
    Nics nics() {
        return nics;
    }

    long headerBytes() {
        return sizes.header().bytes();
    }

    /** Returns the limit with the lowest rate on a link, or null if none applies. */
    @Nullable
    RateLimit slowest(int from, int to, LinkTransport transport, long nowNanos) {
        RateLimit slowest = nics == null ? null : nics.outboundOf(from);
        int at = nextFault(from, to, transport, RuleIndex.NONE, nowNanos);
        for (; at != RuleIndex.NONE; at = nextFault(from, to, transport, at, nowNanos)) {
            RateLimit limit = fault(at).limitOf(from);
            slowest = slowest == null || limit.nanosPerByte > slowest.nanosPerByte ? limit : slowest;
        }
        return slowest;
    }

    /** Returns the position of the next fault on a link that has not ended, or {@link RuleIndex#NONE}. */
    int nextFault(int from, int to, LinkTransport transport, int position, long nowNanos) {
        int at = position;
        do {
            at = index.next(from, to, transport, at);
        } while (at != RuleIndex.NONE && fault(at).endNanos <= nowNanos);
        return at;
    }

    Fault fault(int position) {
        return index.get(position);
    }

    /** One active bandwidth fault, which limits each NIC separately. */
    final class Fault {
        private final BitRate rate;
        private final ActiveRule activation;
        private final @Nullable RateLimit[] byNic = new RateLimit[Nics.count(cluster)];
        private long endNanos;

        private Fault(LinkRule.Limit rule, ActiveRule activation) {
            this.rate = rule.rate();
            this.activation = activation;
            this.endNanos = rule.endNanos();
        }

        long endNanos() {
            return endNanos;
        }

        /** Reserves the next turn of a node's NIC, and returns when it ends. */
        long reserve(int node, long bytes, long nowNanos) {
            activation.markApplied();
            return limitOf(node).reserve(bytes, nowNanos);
        }

        /** Returns when a flow that waits for this fault must look again whether the fault has ended. */
        long wakeUpNanos(long nowNanos) {
            return Math.min(endNanos, nowNanos + SLOT_NANOS);
        }

        private RateLimit limitOf(int node) {
            int nic = Nics.indexOf(node, cluster);
            RateLimit limit = byNic[nic];
            if (limit == null) {
                limit = new RateLimit(rate, sizes, MAX_DATAGRAMS);
                byNic[nic] = limit;
            }
            return limit;
        }
    }
}
