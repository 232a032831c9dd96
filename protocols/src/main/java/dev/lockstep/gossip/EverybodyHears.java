package dev.lockstep.gossip;

import dev.lockstep.check.Examined;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import java.util.BitSet;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The {@code everybody-hears} check: eventually, every item known to a live node is known to all live nodes.
 * Publications, crashes and starts are disturbances; a restarted node has to receive every item again. It applies to
 * rumors with {@code removal: NEVER}.
 */
@Internal
public final class EverybodyHears implements Agreement {

    private final int replicas;
    private final BitSet up = new BitSet();
    private final SortedMap<Long, BitSet> holders = new TreeMap<>();
    private boolean isChanged;
    private boolean holds = true;

    public EverybodyHears(Cluster cluster) {
        replicas = cluster.replicas();
    }

    @Override
    public Examined examined() {
        return replicas > 1 ? Examined.of(holders.size(), "updates") : Examined.nothing("there is only one replica");
    }

    @Override
    public boolean observe(int node, ProtocolEvent event) {
        if (node < 0 || node >= replicas) {
            return false;
        }
        if (event instanceof Delivery delivery) {
            BitSet informed = holders.computeIfAbsent(delivery.item(), unseen -> new BitSet());
            boolean isFirst = informed.isEmpty();
            informed.set(node);
            isChanged = true;
            return isFirst;
        } else if (event instanceof NodeLifecycle.Started || event instanceof NodeLifecycle.Crashed) {
            up.set(node, event instanceof NodeLifecycle.Started);
            if (event instanceof NodeLifecycle.Crashed) {
                holders.values().forEach(informed -> informed.clear(node));
            }
            isChanged = true;
            return true;
        }
        return event instanceof Taken;
    }

    @Override
    public boolean holds() {
        if (isChanged) {
            isChanged = false;
            holds = holders.values().stream().allMatch(informed -> informed.isEmpty() || informed.equals(up));
        }
        return holds;
    }

    @Override
    public BitSet dissenters() {
        BitSet lacking = new BitSet();
        for (BitSet informed : holders.values()) {
            if (!informed.isEmpty()) {
                up.stream().filter(node -> !informed.get(node)).forEach(lacking::set);
            }
        }
        return lacking;
    }

    @Override
    public String problem() {
        long lacking = holders.values().stream()
                .filter(informed -> !informed.isEmpty() && !informed.equals(up))
                .count();
        return lacking + " of " + holders.size() + " updates have not reached every node";
    }
}
