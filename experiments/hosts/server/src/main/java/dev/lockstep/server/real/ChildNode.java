package dev.lockstep.server.real;

import dev.lockstep.hosting.LogLine;
import dev.lockstep.hosting.LoggedException;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.protocol.Shutdown;
import dev.lockstep.server.child.Frame;
import dev.lockstep.server.child.Frames;

/** The node that stands for a child on the real-time host: it passes on the inputs, and emits the child's events. */
final class ChildNode implements Node {
    /** Notifies the node that its child has output. */
    record Output() implements RecordMessage {}

    private final Child child;
    private final Runnable wake;

    /** Creates a node to which {@code wake} delivers an {@link Output}. */
    ChildNode(Child child, Runnable wake) {
        this.child = child;
        this.wake = wake;
    }

    @Override
    public void start(NodeContext context) {
        context.hostServices().onExit(() -> {
            child.kill();
            // a forbidden line counts even if it is the last
            child.events().stream()
                    .filter(event -> event instanceof LogLine || event instanceof LoggedException)
                    .forEach(context::emit);
        });
        child.onOutput(wake);
        emitOutput(context);
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        switch (message) {
            case Invoke invoke
            when invoke.operation() instanceof KeyValueOperation operation ->
                child.send(Frames.of(invoke.operationId(), operation));
            case Invoke invoke
            when invoke.operation() instanceof ExternalSystem.DirectRead read ->
                child.send(Frames.of(invoke.operationId(), read));
            case Invoke invoke ->
                context.emit(new ClientEvent.Failed(invoke.operationId(), "not a key-value operation"));
            case ExternalSystem.LoadEnded ended -> child.send(Frame.of(Frame.Kind.LOAD_ENDED, ended.faults()));
            case Shutdown _ -> child.signal("TERM");
            case Output _ -> emitOutput(context);
            default -> {}
        }
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {}

    private void emitOutput(NodeContext context) {
        // read first, so that all events before the end are emitted
        RuntimeException end = child.end();
        for (ProtocolEvent event = child.events().poll();
                event != null;
                event = child.events().poll()) {
            context.emit(event);
        }
        if (end != null) {
            throw end;
        }
    }
}
