package dev.lockstep.byzantine;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Envelope;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.NodeFactory;
import dev.lockstep.node.NodeWrapper;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Storage;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Reconfigure;
import dev.lockstep.random.Mix;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A node that a {@link Twins} fault can duplicate. While the fault is active, the victims communicate with the second
 * copy and all other nodes with the first. Between nodes that are duplicated with the same victims, each copy
 * communicates with its counterpart. External input goes to the first copy, and new options to both. Only the first copy emits events, because
 * observers could not interpret two histories under one id.
 */
final class TwinNode implements NodeWrapper {

    private static final int FIRST = 0;
    private static final int SECOND = 1;

    private final NodeFactory factory;
    private final Node first;
    private final Compromises compromises;
    private final TwinTimers timers = new TwinTimers();
    private final CopyContext firstContext = new CopyContext(FIRST);
    private @Nullable Misbehaviour fault;
    private @Nullable Node second;
    private CopyContext secondContext = new CopyContext(SECOND);

    TwinNode(NodeFactory factory, Node first, Compromises compromises) {
        this.factory = factory;
        this.first = first;
        this.compromises = compromises;
    }

    @Override
    public Object wrapped() {
        return first;
    }

    @Override
    public void start(NodeContext context) {
        enter(context);
        first.start(firstContext);
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        enter(context);
        Node twin = second;
        if (message instanceof ToSecond own) {
            if (twin != null) {
                twin.receive(secondContext.entered(), from, own.message);
            }
        } else if (twin != null && message instanceof Reconfigure) {
            first.receive(firstContext.entered(), from, message);
            twin.receive(secondContext.entered(), from, message);
        } else if (twin != null && from != context.id() && isForSecond(from)) {
            twin.receive(secondContext.entered(), from, message);
        } else {
            first.receive(firstContext.entered(), from, message);
        }
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        enter(context);
        if (timers.takeIfDue(context, FIRST, timer)) {
            first.timeout(firstContext.entered(), timer);
        }
        Node twin = second;
        if (twin != null && timers.takeIfDue(context, SECOND, timer)) {
            twin.timeout(secondContext.entered(), timer);
        }
        timers.arm(context, timer);
    }

    /** Begins a callback, creating or discarding the second copy as necessary. */
    private void enter(NodeContext context) {
        firstContext.use(context);
        secondContext.use(context);
        Misbehaviour now = twins(context.id());
        if (Objects.equals(now, fault)) {
            return;
        }
        fault = now;
        second = null;
        timers.forget(SECOND);
        if (now != null) {
            compromises.markDeviated(context.id(), now);
            secondContext = new CopyContext(SECOND);
            secondContext.use(context);
            secondContext.storage.fork(context.storage());
            Node twin = factory.create(secondContext);
            second = twin;
            twin.start(secondContext);
            secondContext.storage.detach();
        }
    }

    private @Nullable Misbehaviour twins(int node) {
        for (Misbehaviour misbehaviour : compromises.of(node)) {
            if (misbehaviour.behaviour() instanceof Twins) {
                return misbehaviour;
            }
        }
        return null;
    }

    /** Returns whether a node that is not duplicated communicates with the second copy. */
    private boolean isForSecond(int node) {
        return fault != null && fault.isVictim(node) && !isTwinned(node);
    }

    /** Returns whether another node is also duplicated, with the same victims. */
    private boolean isTwinned(int node) {
        Misbehaviour own = fault;
        Misbehaviour other = node < 0 ? null : twins(node);
        return own != null && other != null && other.victims().equals(own.victims());
    }

    /** The context of one copy. */
    private final class CopyContext extends ForwardingContext {

        private final int copy;
        private final TwinStorage storage =
                new TwinStorage(completion -> send(id(), completion), () -> host().storage());

        /** Returns this context, for a callback of its copy. */
        NodeContext entered() {
            DeviationListener listener = compromises.listener();
            if (listener != null && fault != null) {
                listener.handledByTwin(id(), copy);
            }
            return this;
        }

        CopyContext(int copy) {
            this.copy = copy;
        }

        @Override
        public void send(int to, Message message) {
            Message sent = message;
            if (to == id() || isTwinned(to)) {
                sent = copy == FIRST ? message : new ToSecond(message);
            } else if (fault != null && isForSecond(to) != (copy == SECOND)) {
                return;
            }
            host().send(to, sent);
            DeviationListener listener = compromises.listener();
            if (listener != null && fault != null) {
                listener.sentByTwin(id(), copy, to, sent);
            }
        }

        @Override
        public void setTimer(Timer timer, long delayNanos) {
            timers.set(host(), copy, timer, delayNanos);
        }

        @Override
        public void cancelTimer(Timer timer) {
            timers.cancel(host(), copy, timer);
        }

        @Override
        public Storage storage() {
            return copy == FIRST ? host().storage() : storage;
        }

        @Override
        public void emit(ProtocolEvent event) {
            if (copy == FIRST) {
                host().emit(event);
            }
        }
    }

    /** A message from a second copy to itself or to another second copy. */
    private record ToSecond(Message message) implements Envelope {

        private static final long KIND = ContentHash.hash("to-second");

        @Override
        public int sizeBytes() {
            return message.sizeBytes();
        }

        @Override
        public Message value() {
            return message;
        }

        @Override
        public long contentHash() {
            return Mix.mix(KIND, message.contentHash());
        }
    }
}
