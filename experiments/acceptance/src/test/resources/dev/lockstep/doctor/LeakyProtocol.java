package org.example.leaky;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Protocol;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Replicas answer with what the machine, or the JVM, has leaked to them. */
public final class LeakyProtocol implements Protocol<LeakyProtocol.Options> {

    public enum Leaky {
        NOTHING,
        WALL_CLOCK,
        DATE,
        NANO_TIME,
        IDENTITY_HASH,
        HASH_ORDER,
        SALTED_ORDER,
        CHANCE,
        THREAD,
        VIRTUAL_THREAD,
        CONCURRENT_GATHERER,
        PARALLEL_STREAM,
        WAITING,
        STATIC_STATE,
        MACHINE
    }

    public record Options(Leaky leak) {}

    record Request(long operationId) implements Message {
        @Override
        public int sizeBytes() {
            return 8;
        }
    }

    record Answer(long operationId, long leaked) implements Message {
        @Override
        public int sizeBytes() {
            return 16;
        }
    }

    static final class Peer {}

    static int answers;

    @Override
    public String name() {
        return "leaky";
    }

    @Override
    public String description() {
        return "answers with what the machine tells";
    }

    @Override
    public Options defaultOptions() {
        return new Options(Leaky.NOTHING);
    }

    @Override
    public void validate(Options options, Cluster cluster) {}

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return new Replica(options.leak());
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        return new Client(cluster);
    }

    @Override
    public List<Invariant> invariants(Options options, Cluster cluster) {
        return List.of();
    }

    @Override
    public List<Measure> measures(Options options, Cluster cluster) {
        return List.of();
    }

    private static final class Replica implements Node {
        private final Leaky leak;
        private final Map<Peer, Integer> peers = new HashMap<>();

        Replica(Leaky leak) {
            this.leak = leak;
            for (int i = 0; i < 9; i++) {
                peers.put(new Peer(), i);
            }
        }

        @Override
        public void start(NodeContext context) {}

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (message instanceof Request request) {
                context.send(from, new Answer(request.operationId(), leaked()));
            }
        }

        private long leaked() {
            switch (leak) {
                case WALL_CLOCK:
                    return System.currentTimeMillis() / 86_400_000;
                case DATE:
                    return LocalDate.now().getDayOfYear();
                case NANO_TIME:
                    return System.nanoTime();
                case IDENTITY_HASH:
                    return System.identityHashCode(this);
                case HASH_ORDER:
                    return peers.values().iterator().next();
                case SALTED_ORDER:
                    return Arrays.hashCode(Set.of("a", "b").toArray());
                case CHANCE:
                    return new Random().nextInt();
                case THREAD:
                    return elsewhere();
                case VIRTUAL_THREAD:
                    return Thread.ofVirtual().start(() -> {}).threadId();
                case CONCURRENT_GATHERER:
                    return Stream.of(1)
                            .gather(Gatherers.mapConcurrent(1, _ -> Thread.currentThread().threadId()))
                            .toList()
                            .getFirst();
                case PARALLEL_STREAM:
                    ConcurrentLinkedQueue<Integer> order = new ConcurrentLinkedQueue<>();
                    IntStream.range(0, 1_000).parallel().forEach(order::add);
                    return Arrays.hashCode(order.toArray());
                case WAITING:
                    return waited();
                case STATIC_STATE:
                    return answers++;
                case MACHINE:
                    return "LIST".toLowerCase().hashCode();
                default:
                    return 0;
            }
        }

        private static long elsewhere() {
            long[] result = new long[1];
            Thread thread = new Thread(() -> result[0] = Thread.currentThread().getId(), "leaky-helper");
            thread.start();
            try {
                thread.join();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            return result[0];
        }

        private static long waited() {
            try {
                Thread.sleep(1);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            return 0;
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }

    private static final class Client implements Node {
        private final Cluster cluster;

        Client(Cluster cluster) {
            this.cluster = cluster;
        }

        @Override
        public void start(NodeContext context) {}

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (message instanceof Invoke invoke) {
                context.send((int) (invoke.operationId() % cluster.replicas()), new Request(invoke.operationId()));
            } else if (message instanceof Answer answer) {
                context.emit(new ClientEvent.Succeeded(answer.operationId(), Outcome.DONE));
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }
}
