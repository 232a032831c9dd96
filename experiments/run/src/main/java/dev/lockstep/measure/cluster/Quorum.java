package dev.lockstep.measure.cluster;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.QuorumRule;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which replicas of one group can make progress, from the protocol's declared quorum and the current voters.
 * An instance that follows no events describes the initial membership. Ids are local to the group.
 *
 * @param size the declared size of a quorum of the initial membership, or 0 if it is unknown
 * @param rule the protocol's rule, or null if any {@code size} replicas are a quorum
 */
@Internal
public record Quorum(int replicas, int size, @Nullable QuorumRule rule) {

    /** Returns a quorum that only counts replicas, which suffices while all of them are healthy. */
    public Quorum withoutRule() {
        return new Quorum(replicas, size, null);
    }

    /** Returns a quorum of the given size if the protocol declares none. */
    public Quorum orSize(int assumed) {
        return size == 0 ? new Quorum(replicas, assumed, rule) : this;
    }

    public void follow(int node, ProtocolEvent event) {
        if (rule != null) {
            rule.follow(node, event);
        }
    }

    List<Class<? extends ProtocolEvent>> membershipEvents() {
        return rule == null ? List.of() : rule.membershipEvents();
    }

    /** Returns whether a replica can make progress with those that it is connected to, which include itself if it is up. */
    boolean isLedBy(int leader, BitSet connected) {
        return connected.get(leader)
                && (rule == null ? connected.cardinality() >= size : rule.isQuorum(connected, leader, size));
    }

    /** Returns a number of connected replicas below which none can currently make progress. */
    int fewestReplicas() {
        return rule == null ? size : rule.fewestReplicas();
    }

    /** Returns whether fully connected replicas include a quorum. */
    public boolean existsIn(BitSet connected) {
        return connected.stream().anyMatch(leader -> isLedBy(leader, connected));
    }

    /** Returns how many replicas may fail in the given order while the others include a quorum. */
    public int survivedFailures(List<Integer> order) {
        BitSet up = new BitSet();
        up.set(0, replicas);
        for (int failed = 0; failed < order.size(); failed++) {
            up.clear(order.get(failed));
            if (size > 0 && !existsIn(up)) {
                return failed;
            }
        }
        return order.size();
    }

    /** Returns how many replicas may fail if the voters fail first. */
    public int toleratedCrashes() {
        return survivedFailures(IntStream.range(0, replicas)
                .boxed()
                .sorted(Comparator.comparing(replica -> !isVoter(replica)))
                .toList());
    }

    private boolean isVoter(int replica) {
        QuorumRule voters = rule;
        return voters == null || IntStream.range(0, replicas).anyMatch(leader -> voters.counts(replica, leader));
    }

    /** Returns whether there are several replicas, each of which makes progress alone. */
    public boolean isAnyReplica() {
        return size == 1 && replicas > 1 && (rule == null || toleratedCrashes() == replicas - 1);
    }

    /** Explains why there is no quorum while at most this many replicas are connected. */
    public String obstacle(int connected) {
        return rule != null && connected >= size
                ? rule.obstacle()
                : "at most " + connected + " of " + replicas + " replicas connected, " + size + " required";
    }
}
