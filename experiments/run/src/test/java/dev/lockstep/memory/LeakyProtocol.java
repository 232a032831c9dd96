package dev.lockstep.memory;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.RecordMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Each replica responds to its requests, and keeps something of them: too much, or a bounded amount. */
public final class LeakyProtocol implements Protocol<LeakyProtocol.Options> {

    /** What a replica keeps. */
    public enum Keeps {
        NOTHING,
        MAP_BY_REQUEST,
        LIST_IN_HELPER,
        TEXT,
        DOUBLING_BUFFER,
        CHAIN,
        TICKS_OF_ONE_NODE,
        /** The same, but only after three minutes. */
        LATE_TICKS,
        /** The same on node 40, from the start. */
        TICKS_OF_NODE_40,
        STATIC_LIST,
        STATIC_MAP,
        LIST_PER_CLIENT,
        /** The last version of each key. */
        STORE,
        /** A log that is emptied after 1,000 entries. */
        COMPACTED_LOG,
        /** A log that is also in storage, and never compacted. */
        STORED_LOG,
        /** The last 3,000 requests. */
        CACHE,
        /** A queue of requests, of which it serves one per second. */
        BACKLOG,
        /** Many small objects from the start. Node 1 adds {@code bytes} after 30 s. */
        JUMP
    }

    /**
     * Options.
     *
     * @param bytes the size of what is kept of a request
     */
    public record Options(Keeps keeps, int bytes) {}

    record Request(long id, String key) implements RecordMessage {}

    record Response(long id) implements RecordMessage {}

    record Receipt(byte[] text) {}

    record Link(@Nullable Link previous, byte[] text) {}

    private enum Tick implements Timer {
        SECOND
    }

    /** Tests must clear it. */
    static final List<Receipt> ARCHIVE = new ArrayList<>();

    /** Tests must clear it. */
    static final Map<Long, Receipt> SEEN = new HashMap<>();

    @Override
    public String name() {
        return "leaky";
    }

    @Override
    public Options defaultOptions() {
        return new Options(Keeps.NOTHING, 16);
    }

    @Override
    public boolean isLinearizable(Options options, Cluster cluster) {
        return false;
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return new Replica(options);
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        return new Client(cluster.replicas());
    }

    private static final class Audit {
        final List<Receipt> trail = new ArrayList<>();
    }

    private record Waiting(int client, long id) {}

    private static final class Replica implements Node {

        private final Options options;
        private final Map<Long, Receipt> responses = new HashMap<>();
        private final Audit audit = new Audit();
        private final StringBuilder text = new StringBuilder();
        private final List<Receipt> ticks = new ArrayList<>();
        private final Map<Integer, List<Receipt>> sessions = new TreeMap<>();
        private final Map<String, Receipt> store = new TreeMap<>();
        private final List<Receipt> log = new ArrayList<>();
        private final Queue<Waiting> backlog = new ArrayDeque<>();
        private final Map<Long, Receipt> cache = new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<Long, Receipt> eldest) {
                return size() > 3_000;
            }
        };
        private byte[] buffer = new byte[256];
        private int used;
        private @Nullable Link last;

        Replica(Options options) {
            this.options = options;
        }

        @Override
        public void start(NodeContext context) {
            while (options.keeps() == Keeps.JUMP && log.size() < 20_000) {
                log.add(new Receipt(buffer));
            }
            context.setTimer(Tick.SECOND, Duration.ofSeconds(1));
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            Request request = (Request) message;
            if (options.keeps() == Keeps.BACKLOG) {
                backlog.add(new Waiting(from, request.id()));
            } else {
                keep(context, from, request, new Receipt(new byte[options.bytes()]));
                context.send(from, new Response(request.id()));
            }
        }

        private void keep(NodeContext context, int from, Request request, Receipt receipt) {
            switch (options.keeps()) {
                case MAP_BY_REQUEST -> responses.put(request.id(), receipt);
                case LIST_IN_HELPER -> audit.trail.add(receipt);
                case TEXT -> text.append("x".repeat(options.bytes()));
                case DOUBLING_BUFFER -> write();
                case CHAIN -> last = new Link(last, receipt.text());
                case STATIC_LIST -> archive(receipt);
                case STATIC_MAP -> SEEN.putIfAbsent(request.id(), receipt);
                case LIST_PER_CLIENT ->
                    sessions.computeIfAbsent(from, client -> new ArrayList<>()).add(receipt);
                case STORE -> store.put(request.key(), receipt);
                case COMPACTED_LOG -> {
                    log.add(receipt);
                    if (log.size() == 1_000) {
                        log.clear();
                    }
                }
                case STORED_LOG -> {
                    log.add(receipt);
                    context.storage().append(receipt, options.bytes());
                }
                case CACHE -> cache.put(request.id(), receipt);
                default -> {}
            }
        }

        private void write() {
            while (used + options.bytes() > buffer.length) {
                buffer = Arrays.copyOf(buffer, 2 * buffer.length);
            }
            Arrays.fill(buffer, used, used + options.bytes(), (byte) 1);
            used += options.bytes();
        }

        private static void archive(Receipt receipt) {
            synchronized (ARCHIVE) {
                ARCHIVE.add(receipt);
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {
            boolean isLate = options.keeps() == Keeps.LATE_TICKS
                    && context.monotonicNanos() > Duration.ofMinutes(3).toNanos();
            boolean isJump = options.keeps() == Keeps.JUMP
                    && context.id() == 1
                    && context.monotonicNanos() / 1_000_000_000 == 30;
            if (isLate
                    || isJump
                    || (options.keeps() == Keeps.TICKS_OF_NODE_40 && context.id() == 40)
                    || (options.keeps() == Keeps.TICKS_OF_ONE_NODE && context.id() == 1)) {
                ticks.add(new Receipt(new byte[options.bytes()]));
            }
            Waiting next = backlog.poll();
            if (next != null) {
                context.send(next.client(), new Response(next.id()));
            }
            start(context);
        }
    }

    private record Client(int replicas) implements Node {

        @Override
        public void start(NodeContext context) {}

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (message instanceof Invoke invoke) {
                String key = ((KeyValueOperation) invoke.operation()).key();
                context.send((int) (invoke.operationId() % replicas), new Request(invoke.operationId(), key));
            } else if (message instanceof Response response) {
                context.emit(new ClientEvent.Succeeded(response.id(), Outcome.DONE));
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }
}
