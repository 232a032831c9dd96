package dev.lockstep.instrument;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Protocol;
import java.util.List;

/** A protocol whose branches can be counted by hand. */
public final class CountedProtocol implements Protocol<CountedProtocol.Options> {

    /** A switch that the instrumenter can compare. */
    static boolean failsByField;

    /** A switch that it cannot. */
    static final boolean[] FAILS_BY_ARRAY = {false};

    private static final int ONE = sign(1);

    public enum Mode {
        QUIET,
        LOUD
    }

    public record Options(Mode mode, int limit) {
        public Options {
            limit = limit < 0 ? 0 : limit;
        }
    }

    record Ping() implements Message {
        @Override
        public int sizeBytes() {
            return 1;
        }
    }

    record Shout(int volume) implements Message {
        @Override
        public int sizeBytes() {
            return 1;
        }
    }

    @Override
    public String name() {
        return "counted";
    }

    @Override
    public Options defaultOptions() {
        return new Options(Mode.QUIET, 3);
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return new Server(options);
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        return new Server(options);
    }

    @Override
    public List<Invariant> invariants(Options options, Cluster cluster) {
        return List.of(new Invariant() {
            private int events;

            @Override
            public String name() {
                return "counting";
            }

            @Override
            public void observe(long timeNanos, int node, ProtocolEvent event) {
                events += node > 0 ? 1 : events;
            }
        });
    }

    private static int sign(int value) {
        return value > 0 ? 1 : 0;
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw new IllegalStateException("required");
        }
    }

    private record Server(Options options) implements Node {

        @Override
        public void start(NodeContext context) {
            assert context.id() >= 0 || ONE == 0;
            require(context.id() >= 0 && options.limit() < 100);
            boolean isLegal = context.id() < 100 && sign(-ONE) < 1;
            if (!isLegal) {
                throw new IllegalStateException("illegal");
            }
            if (failsByField || FAILS_BY_ARRAY[0]) {
                throw new IllegalStateException("planted");
            }
            switch (options.mode()) {
                case QUIET -> context.send(context.id(), new Ping());
                case LOUD -> shout(context);
            }
        }

        private void shout(NodeContext context) {
            context.sometimes(true, "a server shouts");
            context.send(context.id(), new Shout(options.limit() > 5 ? 2 : 1));
            require(options.limit() > 0);
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            context.sometimes(true, "a message arrives");
            context.sometimes(false, "a message is late");
            switch (message.kindName()) {
                case "Ping" -> context.sometimes(true, "a ping arrives");
                default -> {}
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}

        @Override
        public String toString() {
            return options.limit() > 1 ? "large" : "small";
        }
    }
}
