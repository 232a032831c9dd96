package dev.lockstep.gossip;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import java.util.List;

/**
 * Checks that nodes deliver only items that a client published, and that a write is acknowledged only after some node
 * has delivered it.
 */
@Internal
public final class DeliversWhatWasPublished implements Invariant {
    private final SeenItems published = new SeenItems();
    private final SeenItems delivered = new SeenItems();

    /** Avoids repeated lookups: in a large cluster, consecutive deliveries are usually of the same item. */
    private long lastItem = Long.MIN_VALUE;

    private long deliveries;

    /** Registers an item that exists from the start, without a client publishing it. */
    public void seed(long item) {
        published.add(item);
    }

    @Override
    public String name() {
        return "delivers-what-was-published";
    }

    @Override
    public Examined examined() {
        return Examined.of(deliveries, "deliveries");
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(Delivery.class, ClientEvent.Invoked.class, ClientEvent.Succeeded.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof Delivery delivery) {
            deliveries++;
            if (delivery.item() != lastItem) {
                lastItem = delivery.item();
                if (!published.contains(lastItem)) {
                    throw violation("node " + node + " delivered " + lastItem + ", which no client published")
                            .rule("not-published")
                            .nodes(node)
                            .item(lastItem);
                }
                delivered.add(lastItem);
            }
        } else if (event instanceof ClientEvent.Invoked invoked) {
            published.add(invoked.operationId());
        } else if (event instanceof ClientEvent.Succeeded acknowledged
                && !delivered.contains(acknowledged.operationId())) {
            long item = acknowledged.operationId();
            throw violation("item " + item + " was acknowledged to client " + node + ", but no node delivered it")
                    .rule("acknowledged-not-delivered")
                    .nodes(node)
                    .operation(item)
                    .item(item);
        }
    }
}
