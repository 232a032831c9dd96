package org.example.journal;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.threads.GuestProgram;
import java.time.Duration;
import java.util.SortedSet;
import java.util.TreeSet;

/** Servers with a thread pool, which journal each request before they acknowledge it. */
public final class JournalProtocol implements Protocol<JournalProtocol.Options> {
    /** What a server does at its fifth request. */
    public enum Bug {
        NONE,
        DEADLOCK,
        SOCKET,
        EXIT,
        /** It remembers every request in a static map, instead of journaling it. */
        LEAK
    }

    public record Options(Bug bug) {}

    public record Request(long id) implements RecordMessage {}

    public record Reply(long id) implements RecordMessage {}

    private enum Timers implements Timer {
        RETRY
    }

    @Override
    public String name() {
        return "journal";
    }

    @Override
    public Options defaultOptions() {
        return new Options(Bug.NONE);
    }

    @Override
    public boolean servesReads() {
        return false;
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return GuestProgram.of(JournalServer.class, options).node();
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        return new Client(cluster.replicas());
    }

    private static final class Client implements Node {
        private final int servers;
        private final SortedSet<Long> pending = new TreeSet<>();
        private int attempts;

        Client(int servers) {
            this.servers = servers;
        }

        @Override
        public void start(NodeContext context) {
            timeout(context, Timers.RETRY);
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (message instanceof Invoke invoke) {
                pending.add(invoke.operationId());
                context.send(0, new Request(invoke.operationId()));
            } else if (message instanceof Reply reply && pending.remove(reply.id())) {
                context.emit(new ClientEvent.Succeeded(reply.id(), Outcome.DONE));
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {
            int server = attempts++ % servers;
            pending.forEach(id -> context.send(server, new Request(id)));
            context.setTimer(Timers.RETRY, Duration.ofMillis(200));
        }
    }
}
