package dev.lockstep.debug;

import dev.lockstep.byzantine.ForwardingContext;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import java.util.function.Consumer;

/** Reports what a node sends during a callback. The network sees it only later, after the callback's CPU time. */
final class SendWatcher implements Node {

    private final Node node;
    private final ForwardingContext watched;

    SendWatcher(Node node, Consumer<Debugger.Sent> listener) {
        this.node = node;
        this.watched = new ForwardingContext() {
            @Override
            public void send(int to, Message message) {
                super.send(to, message);
                listener.accept(new Debugger.Sent(to, message));
            }
        };
    }

    Node node() {
        return node;
    }

    @Override
    public void start(NodeContext context) {
        watched.use(context);
        node.start(watched);
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        watched.use(context);
        node.receive(watched, from, message);
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        watched.use(context);
        node.timeout(watched, timer);
    }
}
