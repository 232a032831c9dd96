package dev.lockstep.byzantine;

import static dev.lockstep.byzantine.TwinRouter.FIRST;
import static dev.lockstep.byzantine.TwinRouter.SECOND;

import dev.lockstep.check.FailedCode;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.NodeFactory;
import dev.lockstep.node.NodeWrapper;
import dev.lockstep.node.ProcessExit;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Storage;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Reconfigure;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A node that a {@link TwinBehaviour} can duplicate. The second instance starts from a copy of the disk. External input
 * goes to the first, and new options to both. Only the first emits events, because observers could not interpret two
 * histories under one id.
 */
final class TwinNode implements NodeWrapper {

    private final NodeFactory factory;
    private final Node first;
    private final Compromises compromises;
    private final TwinTimers timers = new TwinTimers();
    private final TwinContext firstContext = new TwinContext(FIRST);
    private @Nullable Second second;
    /** Whether an instance may receive what no correct node could. This outlasts the fault, because messages may be late. */
    private boolean isMisled;

    /** The second instance, which exists while its fault is active. */
    private static final class Second {
        private final Misbehaviour fault;
        private final TwinRouter router;
        private final TwinContext context;
        private @Nullable Node node;

        Second(Misbehaviour fault, TwinRouter router, TwinContext context) {
            this.fault = fault;
            this.router = router;
            this.context = context;
        }
    }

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
        callFirst(() -> first.start(firstContext));
        leave(context);
    }

    @Override
    public void receive(NodeContext context, int from, Message arrived) {
        enter(context);
        Message message = ToSecond.unwrap(arrived);
        if (receives(context, FIRST, from, arrived)) {
            callFirst(() -> first.receive(firstContext.entered(), from, message));
        }
        if (second != null && receives(context, SECOND, from, arrived)) {
            callSecond(second, (node, own) -> node.receive(own, from, message));
        }
        leave(context);
    }

    private boolean receives(NodeContext context, int twin, int from, Message message) {
        if (message instanceof Reconfigure) {
            return true;
        } else if (second == null || from == context.id()) {
            return message instanceof ToSecond == (twin == SECOND);
        }
        return second.router.receives(context, twin, from, message);
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        enter(context);
        if (timers.takeIfDue(context, FIRST, timer)) {
            callFirst(() -> first.timeout(firstContext.entered(), timer));
        }
        if (second != null && timers.takeIfDue(context, SECOND, timer)) {
            callSecond(second, (node, own) -> node.timeout(own, timer));
        }
        timers.arm(context, timer);
        leave(context);
    }

    /** The exceptions of a misled instance are no bugs, but it may still exit. */
    private void callFirst(Runnable callback) {
        try {
            callback.run();
        } catch (RuntimeException | AssertionError failure) {
            if (!isMisled || !FailedCode.isCrash(failure) || failure instanceof ProcessExit) {
                throw failure;
            }
        }
    }

    private static void callSecond(Second twin, BiConsumer<Node, NodeContext> callback) {
        try {
            callback.accept(Objects.requireNonNull(twin.node), twin.context.entered());
        } catch (RuntimeException | AssertionError failure) {
            if (!twin.router.misleadsTwins() || !FailedCode.isViolation(failure)) {
                throw failure;
            }
        }
    }

    /** Begins a callback, creating or discarding the second instance as necessary. */
    private void enter(NodeContext context) {
        firstContext.use(context);
        Misbehaviour fault = compromises.twinsOf(context.id());
        if (second != null && second.fault.equals(fault)) {
            second.context.use(context);
        } else if (second != null || fault != null) {
            second = null;
            timers.forget(SECOND);
            if (fault != null && fault.behaviour() instanceof TwinBehaviour behaviour) {
                startSecond(
                        context,
                        new Second(fault, behaviour.router(context, fault, compromises), new TwinContext(SECOND)));
            }
        }
    }

    private void startSecond(NodeContext context, Second twin) {
        second = twin;
        isMisled |= twin.router.misleadsTwins();
        twin.context.use(context);
        twin.context.storage.fork(context.storage());
        twin.node = factory.create(twin.context);
        twin.node.start(twin.context);
        twin.context.storage.detach();
    }

    private void leave(NodeContext context) {
        if (second != null) {
            second.router.flush(context);
        }
    }

    /** The context of one instance. */
    private final class TwinContext extends ForwardingContext {

        private final int twin;
        private final TwinStorage storage =
                new TwinStorage(completion -> send(id(), completion), () -> host().storage());

        private final TamperingStorage watched = new TamperingStorage(value -> {
            Objects.requireNonNull(second).router.stored(value);
            return value;
        });

        TwinContext(int twin) {
            this.twin = twin;
        }

        /** Returns this context, for a callback of its instance. */
        NodeContext entered() {
            DeviationListener listener = compromises.listener();
            if (listener != null && second != null) {
                listener.handledByTwin(id(), twin);
            }
            return this;
        }

        @Override
        public void send(int to, Message message) {
            if (second == null) {
                host().send(to, message);
            } else {
                second.router.send(host(), twin, to, message);
            }
        }

        @Override
        public void setTimer(Timer timer, long delayNanos) {
            timers.set(host(), twin, timer, delayNanos);
        }

        @Override
        public void cancelTimer(Timer timer) {
            timers.cancel(host(), twin, timer);
        }

        @Override
        public Storage storage() {
            return twin == FIRST ? host().storage() : watched.over(storage);
        }

        @Override
        public void emit(ProtocolEvent event) {
            if (twin == FIRST) {
                host().emit(event);
            }
        }
    }
}
