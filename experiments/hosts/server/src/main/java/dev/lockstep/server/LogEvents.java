package dev.lockstep.server;

import dev.lockstep.byzantine.ForwardingContext;
import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.NodeWrapper;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Timer;
import java.util.Map;

/** A node decorator that follows each log line with the events of {@code options.log.events} whose patterns it matches. */
final class LogEvents implements NodeWrapper {

    private final Node process;
    private final Map<String, LogPattern> patterns;
    private final Tap tap = new Tap();

    private LogEvents(Node process, Map<String, LogPattern> patterns) {
        this.process = process;
        this.patterns = patterns;
    }

    /** Returns the process itself if there are no patterns. */
    static Node around(Node process, ServerOptions.Log log) {
        return log.events() == null ? process : new LogEvents(process, log.eventPatterns());
    }

    /** Returns the "sometimes" assertion through which an exploration reports a pattern that never matches. */
    static String assertionOf(String event) {
        return "log.events." + event;
    }

    @Override
    public Object wrapped() {
        return process;
    }

    @Override
    public void start(NodeContext context) {
        tap.use(context);
        process.start(tap);
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        tap.use(context);
        process.receive(tap, from, message);
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        tap.use(context);
        process.timeout(tap, timer);
    }

    private final class Tap extends ForwardingContext {

        @Override
        public void emit(ProtocolEvent event) {
            host().emit(event);
            if (event instanceof LogLine line) {
                patterns.forEach((name, pattern) -> pattern.groupsIn(line).ifPresent(fields -> {
                    host().sometimes(true, assertionOf(name));
                    host().emit(new ApplicationEvent(name, fields));
                }));
            }
        }
    }
}
