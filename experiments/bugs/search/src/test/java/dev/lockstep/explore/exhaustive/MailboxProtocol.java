package dev.lockstep.explore.exhaustive;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Protocol;
import java.time.Duration;
import java.util.List;

/** A protocol in which all replicas send to the first one, which fails on one particular order of their messages. */
public final class MailboxProtocol implements Protocol<MailboxProtocol.Options> {

    /**
     * Options.
     *
     * @param unbearable ids of the senders in this order; nothing is, if it is empty
     */
    public record Options(String unbearable) {}

    private enum Hour implements Timer {
        TO_WRITE
    }

    private record Letter() implements Message {

        @Override
        public int sizeBytes() {
            return 1;
        }
    }

    private record Read(String senders) implements ProtocolEvent {}

    @Override
    public String name() {
        return "mailbox";
    }

    @Override
    public String description() {
        return "letters to the first node";
    }

    @Override
    public Options defaultOptions() {
        return new Options("");
    }

    @Override
    public void validate(Options options, Cluster cluster) {}

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return new Correspondent();
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        throw new IllegalArgumentException("clients=" + cluster.clients() + " must be 0");
    }

    @Override
    public List<Invariant> invariants(Options options, Cluster cluster) {
        return List.of(new Temper(options.unbearable()));
    }

    @Override
    public List<Measure> measures(Options options, Cluster cluster) {
        return List.of();
    }

    private static final class Correspondent implements Node {

        private String senders = "";

        @Override
        public void start(NodeContext context) {
            if (context.id() > 0) {
                context.setTimer(Hour.TO_WRITE, Duration.ofMillis(10));
            }
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            senders += from;
            context.emit(new Read(senders));
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {
            context.send(0, new Letter());
        }
    }

    private record Temper(String unbearable) implements Invariant {

        @Override
        public String name() {
            return "temper";
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            if (event instanceof Read read && read.senders().equals(unbearable)) {
                throw violation("letters came in the order " + unbearable);
            }
        }
    }
}
