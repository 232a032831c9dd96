package dev.lockstep.protocol;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;

/** The client of a protocol that does not implement {@link Protocol#client}. */
final class IdleClient implements Node {

    static boolean isUsedBy(Protocol<?> protocol) {
        try {
            return protocol.getClass()
                            .getMethod("client", Record.class, Cluster.class, NodeContext.class)
                            .getDeclaringClass()
                    == Protocol.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void start(NodeContext context) {}

    @Override
    public void receive(NodeContext context, int from, Message message) {}

    @Override
    public void timeout(NodeContext context, Timer timer) {}
}
