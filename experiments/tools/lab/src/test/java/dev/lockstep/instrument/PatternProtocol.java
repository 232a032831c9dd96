package dev.lockstep.instrument;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Protocol;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** A protocol in Java 25 that takes every branch of its source code, except for the two cases that are marked. */
public final class PatternProtocol implements Protocol<PatternProtocol.Options> {
    private static final ScopedValue<Integer> SENDER = ScopedValue.newInstance();

    public record Options() {}

    sealed interface Note extends Message {
        @Override
        default int sizeBytes() {
            return 1;
        }
    }

    record Vote(int term, long index) implements Note {}

    record Forward(int hops, Note note) implements Note {}

    enum Signal implements Note {
        STOP,
        GO;

        @Override
        public long contentHash() {
            return name().hashCode();
        }
    }

    @Override
    public String name() {
        return "patterns";
    }

    @Override
    public Options defaultOptions() {
        return new Options();
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return new Server();
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        return new Server();
    }

    private static final class Server implements Node {
        @Override
        public void start(NodeContext context) {
            Stream.of(1, 1, 1)
                    .gather(Gatherers.scan(() -> 0, Integer::sum))
                    .forEach(term -> context.send(context.id(), new Vote(term, 2)));
            context.send(context.id(), new Forward(1, new Vote(0, 0)));
            context.send(context.id(), new Forward(1, Signal.GO));
            context.send(context.id(), Signal.GO);
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            ScopedValue.where(SENDER, from).run(() -> context.sometimes(weight((Note) message) > 0, "a note counts"));
        }

        private static long weight(Note note) {
            if (note instanceof Vote(int term, long index) && term > index) {
                return term;
            }
            return switch (note) {
                case Vote(int term, long index) when term == index -> SENDER.get();
                case Vote(int term, long _) -> term;
                case Forward(int hops, Vote _) -> hops;
                case Forward(int hops, Signal _) -> -hops;
                case Forward(int _, Forward _) -> 0; // not taken
                case Signal.GO -> 1;
                case Signal.STOP -> 2; // not taken
            };
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }
}
