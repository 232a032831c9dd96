package dev.lockstep.story;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.NodeWrapper;
import dev.lockstep.node.Timer;

/** A node wrapper that suppresses one message delivery or timeout, identified by its event number. */
final class EventSuppressingNode implements NodeWrapper {

    private final Node node;
    private final EventRecorder recorder;
    private final long suppressedEvent;

    EventSuppressingNode(Node node, EventRecorder recorder, long suppressedEvent) {
        this.node = node;
        this.recorder = recorder;
        this.suppressedEvent = suppressedEvent;
    }

    @Override
    public Object wrapped() {
        return node;
    }

    @Override
    public void start(NodeContext context) {
        node.start(context);
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        if (recorder.event() != suppressedEvent) {
            node.receive(context, from, message);
        }
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        if (recorder.event() != suppressedEvent) {
            node.timeout(context, timer);
        }
    }
}
