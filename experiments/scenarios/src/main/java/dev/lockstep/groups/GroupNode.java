package dev.lockstep.groups;

import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.NodeFactory;
import dev.lockstep.node.NodeWrapper;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Purpose;
import dev.lockstep.node.SocketStack;
import dev.lockstep.node.Storage;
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
    private static final class LocalContext implements NodeContext {

        private final GroupIds ids;
        private final int group;
        private final int id;
        private NodeContext context;

        LocalContext(GroupIds ids, NodeContext context) {
            this.ids = ids;
            this.group = ids.groupOf(context.id());
            this.id = ids.within(context.id());
            this.context = context;
        }

        /** Rebinds this view. Hosts reuse a context for many nodes, and may have several contexts. */
        @SuppressWarnings("ReferenceEquality")
        NodeContext with(NodeContext current) {
            // a redundant store would make every young collection scan this node
            if (context != current) {
                context = current;
            }
            return this;
        }

        @Override
        public int id() {
            return id;
        }

        @Override
        public long monotonicNanos() {
            return context.monotonicNanos();
        }

        @Override
        public long clockNanos() {
            return context.clockNanos();
        }

        @Override
        public boolean isRestart() {
            return context.isRestart();
        }

        @Override
        public boolean isRealTime() {
            return context.isRealTime();
        }

        @Override
        public boolean isResumedRun() {
            return context.isResumedRun();
        }

        @Override
        public void send(int to, Message message) {
            context.send(ids.inRun(group, to), message);
        }

        @Override
        public void setTimer(Timer timer, long delayNanos) {
            context.setTimer(timer, delayNanos);
        }

        @Override
        public void cancelTimer(Timer timer) {
            context.cancelTimer(timer);
        }

        @Override
        public Storage storage() {
            return context.storage();
        }

        @Override
        public long draw(Purpose purpose) {
            return context.draw(purpose);
        }

        @Override
        public void charge(CpuWork work, int times) {
            context.charge(work, times);
        }

        @Override
        public void emit(ProtocolEvent event) {
            context.emit(event);
        }

        @Override
        public void sometimes(boolean condition, String name) {
            context.sometimes(condition, name);
        }

        @Override
        public void onExit(Runnable release) {
            context.onExit(release);
        }

        @Override
        public void dependsOnJdk() {
            context.dependsOnJdk();
        }

        @Override
        public void attach(SocketStack sockets) {
            context.attach(new LocalSockets(sockets, this));
        }

        @Override
        public long randomKey(Purpose purpose) {
            return context.randomKey(purpose);
        }

        @Override
        public int runtimeRevision() {
            return context.runtimeRevision();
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
