package dev.lockstep.scenario.engine;

import dev.lockstep.byzantine.ForwardingContext;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.node.ForwardingHostServices;
import dev.lockstep.node.HostServices;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.NodeFactory;
import dev.lockstep.node.NodeWrapper;
import dev.lockstep.node.ProcessExit;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Timer;
import dev.lockstep.scenario.FaultAssumptions.Exit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A node decorator that marks the exits that {@code faultModel.exits} describes, so that the host continues the run. */
final class IntendedExits implements NodeWrapper {

    private static final int LINES = 100;

    private final List<Exit> exits;
    private final Deque<String> log = new ArrayDeque<>();
    private final Tap tap = new Tap();
    private final Node process;
    private @Nullable ProcessExit pending;

    /** Follows the last messages of the process, which a failed callback would discard. */
    private record Exited() implements Message {
        @Override
        public int sizeBytes() {
            return 0;
        }
    }

    private IntendedExits(List<Exit> exits, NodeFactory factory, NodeContext context) {
        this.exits = exits;
        tap.use(context);
        this.process = factory.create(tap);
    }

    static NodeFactory wrap(List<Exit> exits, NodeFactory factory) {
        return exits.isEmpty() ? factory : context -> new IntendedExits(exits, factory, context);
    }

    @Override
    public Object wrapped() {
        return process;
    }

    @Override
    public void start(NodeContext context) {
        call(context, () -> process.start(tap));
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        if (!(message instanceof Exited)) {
            call(context, () -> process.receive(tap, from, message));
        } else if (pending != null) {
            throw pending;
        }
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        call(context, () -> process.timeout(tap, timer));
    }

    private void call(NodeContext context, Runnable callback) {
        if (pending != null) {
            return;
        }
        tap.use(context);
        try {
            callback.run();
        } catch (ProcessExit exit) {
            Exit intended =
                    exits.stream().filter(one -> matches(one, exit)).findFirst().orElseThrow(() -> exit);
            pending = exit.intended(intended.restartAfter());
            context.send(context.id(), new Exited());
        }
    }

    /** An exit that an uncaught exception caused has no status, and is never intended. */
    private boolean matches(Exit intended, ProcessExit exit) {
        String pattern = intended.log();
        return exit.status() != null
                && (intended.status() == null || intended.status().equals(exit.status()))
                && (pattern == null
                        || log.stream().anyMatch(Pattern.compile(pattern).asPredicate()));
    }

    private final class Tap extends ForwardingContext {

        private final HostServices services = new ForwardingHostServices() {
            @Override
            protected HostServices delegate() {
                return host().hostServices();
            }

            @Override
            public boolean toleratesExit() {
                return true;
            }
        };

        @Override
        public HostServices hostServices() {
            return services;
        }

        @Override
        public void emit(ProtocolEvent event) {
            if (event instanceof LogLine line) {
                if (log.size() == LINES) {
                    log.removeFirst();
                }
                log.addLast(line.text());
            }
            host().emit(event);
        }
    }
}
