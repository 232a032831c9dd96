package dev.lockstep.groups;

import dev.lockstep.byzantine.ForwardingContext;
import dev.lockstep.node.ForwardingHostServices;
import dev.lockstep.node.HostServices;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.NodeFactory;
import dev.lockstep.node.NodeWrapper;
import dev.lockstep.node.SocketStack;
import dev.lockstep.node.Timer;
import org.jspecify.annotations.Nullable;

/** Wraps a node so that it sees only its own group, under local ids. */
final class GroupNode implements NodeWrapper {

    private final GroupIds ids;
    private final Node node;
    private final LocalContext localContext;

    /**
     * Creates a node of a group.
     *
     * @param factory builds the protocol's node from a context with local ids
     */
    GroupNode(GroupIds ids, NodeFactory factory, NodeContext context) {
        this.ids = ids;
        this.localContext = new LocalContext(ids, context);
        this.node = factory.create(localContext);
    }

    Node inner() {
        return node;
    }

    @Override
    public Object wrapped() {
        return node;
    }

    @Override
    public void start(NodeContext context) {
        node.start(localContext.with(context));
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        node.receive(localContext.with(context), ids.within(from), message);
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        node.timeout(localContext.with(context), timer);
    }

    /** A view of the host's context that uses local ids. */
    private static final class LocalContext extends ForwardingContext {

        private final GroupIds ids;
        private final int group;
        private final int id;
        private final HostServices services = new Services();

        LocalContext(GroupIds ids, NodeContext context) {
            this.ids = ids;
            this.group = ids.groupOf(context.id());
            this.id = ids.within(context.id());
            use(context);
        }

        /** Rebinds this view. Hosts reuse a context for many nodes, and may have several contexts. */
        NodeContext with(NodeContext current) {
            use(current);
            return this;
        }

        @Override
        public int id() {
            return id;
        }

        @Override
        public void send(int to, Message message) {
            host().send(ids.inRun(group, to), message);
        }

        @Override
        public HostServices hostServices() {
            return services;
        }

        private final class Services extends ForwardingHostServices {
            @Override
            protected HostServices delegate() {
                return host().hostServices();
            }

            @Override
            public void attach(SocketStack sockets) {
                delegate().attach(new LocalSockets(sockets, LocalContext.this));
            }
        }
    }

    /** Translates between the host's ids and those of a node's sockets. */
    private record LocalSockets(SocketStack sockets, LocalContext local) implements SocketStack {
        @Override
        public boolean isUsed() {
            return sockets.isUsed();
        }

        @Override
        public @Nullable Message resetRequest(int peer) {
            boolean isInGroup = peer == ALL_PEERS || local.ids.groupOf(peer) == local.group;
            return isInGroup ? sockets.resetRequest(local.ids.within(peer)) : null;
        }

        @Override
        public void closeAll() {
            sockets.closeAll();
        }

        @Override
        public long runDetached(NodeContext context, @Nullable Message arrived) {
            return sockets.runDetached(local.with(context), arrived);
        }
    }
}
