package dev.lockstep.gossip;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that no node delivers the same rumor or message twice. A crash also loses the application's state, so a
 * restarted node may deliver an item again. A duplicate is found however late it is.
 */
public final class NoDuplicateDelivery implements Invariant {

    private static final int RECENT_ITEMS = 4096;

    /** The nodes that have delivered each recent item. This form suits many nodes. */
    private final Map<Long, BitSet> holders = new LinkedHashMap<>();

    /** The other items that each node has delivered. This form suits many items. */
    private final List<SeenItems> older = new ArrayList<>();

    private long highestOlder = Long.MIN_VALUE;
    private long deliveries;

    @Override
    public String name() {
        return "no-duplicate-delivery";
    }

    @Override
    public Examined examined() {
        return Examined.of(deliveries, "deliveries");
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(Delivery.class, NodeLifecycle.Crashed.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof Delivery delivery) {
            deliveries++;
            if (!add(delivery.item(), node)) {
                throw violation("node " + node + " delivered " + delivery.item() + " twice")
                        .rule("delivered-twice")
                        .nodes(node)
                        .item(delivery.item());
            }
        } else if (event instanceof NodeLifecycle.Crashed) {
            holders.values().forEach(deliveredBy -> deliveredBy.clear(node));
            if (node < older.size()) {
                older.set(node, new SeenItems());
            }
        }
    }

    /** Records a delivery, and returns whether it is the node's first of this item. */
    private boolean add(long item, int node) {
        BitSet deliveredBy = holders.get(item);
        if (deliveredBy == null) {
            if (item <= highestOlder) {
                return olderOf(node).add(item);
            }
            if (holders.size() == RECENT_ITEMS) {
                moveOldestItem();
            }
            deliveredBy = new BitSet();
            holders.put(item, deliveredBy);
        }
        boolean isFirst = !deliveredBy.get(node);
        deliveredBy.set(node);
        return isFirst;
    }

    private void moveOldestItem() {
        Iterator<Map.Entry<Long, BitSet>> items = holders.entrySet().iterator();
        Map.Entry<Long, BitSet> oldest = items.next();
        long item = oldest.getKey();
        BitSet nodes = oldest.getValue();
        for (int node = nodes.nextSetBit(0); node >= 0; node = nodes.nextSetBit(node + 1)) {
            olderOf(node).add(item);
        }
        highestOlder = Math.max(highestOlder, item);
        items.remove();
    }

    private SeenItems olderOf(int node) {
        while (older.size() <= node) {
            older.add(new SeenItems());
        }
        return older.get(node);
    }
}
