package dev.lockstep.canary;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Storage;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.protocol.Value;
import java.io.ByteArrayOutputStream;
import java.io.CharArrayWriter;
import java.io.DataOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Each replica responds to its requests at once, and retains a receipt of some of them. */
public final class RetainingProtocol implements Protocol<RetainingProtocol.Options> {

    /** Where the receipts are kept. */
    public enum Holder {
        LIST,
        DATA_STREAM,
        PRINT_WRITER,
        FUTURE,
        SYNCHRONIZED_LIST,
        SET_FROM_MAP,
        COMPOSED_LAMBDA,
        STRING_JOINER,
        OVERRIDING_LIST,
        THREAD_LOCAL,
        FIELD_OF_PROTOCOL,
        WEAK_MAP
    }

    /** Which receipts are kept. */
    public enum Extent {
        NONE,
        /** Those that fit into a cache, which is full after about 6 minutes. */
        CACHE,
        ALL,
        ONE_NODE,
        SOME_KEYS,
        /** Those after 280 s, which the ids of the operations tell even after a restart. */
        LATE,
        /** Those before 5 minutes, as if a fault of that length caused the leak. */
        EARLY,
        /** None, but 12 MB are held for the requests from 2 s to 4 s of the load. */
        BRIEF_PEAK,
        /** None, but a large value of each request is. */
        VALUES
    }

    /**
     * Options.
     *
     * @param logEntries the length at which a stored log is compacted, or 0 for no log
     * @param ballast the number of small objects, which make an inspection expensive
     */
    public record Options(Holder holder, Extent extent, int logEntries, int ballast) {}

    record Request(long id, String key) implements RecordMessage {}

    record Response(long id) implements RecordMessage {}

    /** The operations per second that {@link Extent} assumes. */
    static final int RATE = 4;

    private final List<String> archive = new ArrayList<>();

    @Override
    public String name() {
        return "retaining";
    }

    @Override
    public Options defaultOptions() {
        return new Options(Holder.LIST, Extent.NONE, 0, 0);
    }

    @Override
    public boolean isLinearizable(Options options, Cluster cluster) {
        return false;
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return new Replica(options, holder(options.holder()));
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        return new Client(cluster.replicas());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the future is never completed
    private Consumer<String> holder(Holder kind) {
        List<String> list = new ArrayList<>();
        Consumer<String> plain = list::add;
        return switch (kind) {
            case LIST -> plain;
            case DATA_STREAM ->
                new PrintStream(new DataOutputStream(new ByteArrayOutputStream()), true, StandardCharsets.UTF_8)::print;
            case PRINT_WRITER -> new PrintWriter(new CharArrayWriter())::print;
            case FUTURE -> {
                CompletableFuture<String> closed = new CompletableFuture<>();
                yield receipt -> closed.thenApply(receipt::concat);
            }
            case SYNCHRONIZED_LIST -> Collections.synchronizedList(list)::add;
            case SET_FROM_MAP -> Collections.newSetFromMap(new TreeMap<String, Boolean>())::add;
            case COMPOSED_LAMBDA -> plain.andThen(receipt -> {});
            case STRING_JOINER -> new StringJoiner(",")::add;
            case OVERRIDING_LIST -> new OverridingList()::add;
            case THREAD_LOCAL -> {
                ThreadLocal<List<String>> local = ThreadLocal.withInitial(ArrayList::new);
                yield receipt -> local.get().add(receipt);
            }
            case FIELD_OF_PROTOCOL -> receipt -> archive.add(receipt);
            case WEAK_MAP -> {
                Map<String, String> weak = new WeakHashMap<>();
                yield receipt -> weak.put(receipt, receipt);
            }
        };
    }

    private static final class OverridingList extends ArrayList<String> {
        private static final long serialVersionUID = 1L;

        @Override
        public Iterator<String> iterator() {
            throw new AssertionError("the node's code was called");
        }
    }

    private static final class Replica implements Node {
        private final Options options;
        private final Consumer<String> receipts;
        private final List<Object> ballast = new ArrayList<>();
        private final List<Request> log = new ArrayList<>();
        private final Map<String, Long> store = new TreeMap<>();
        private final List<Value> values = new ArrayList<>();
        private int served;

        Replica(Options options, Consumer<String> receipts) {
            this.options = options;
            this.receipts = receipts;
        }

        @Override
        public void start(NodeContext context) {
            ballast.addAll(Collections.nCopies(options.ballast(), ""));
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            Request request = (Request) message;
            store.put(request.key(), request.id());
            if (options.logEntries() > 0) {
                append(context.storage(), request);
            }
            served++;
            holdValue(request);
            if (keeps(context.id(), request)) {
                receipts.accept("x".repeat(200) + request.id());
            }
            context.send(from, new Response(request.id()));
        }

        private void holdValue(Request request) {
            if (options.extent() == Extent.VALUES) {
                values.add(new Value("v" + request.id(), 200_000));
            } else if (options.extent() == Extent.BRIEF_PEAK) {
                values.clear();
                if (request.id() >= 2 * RATE && request.id() < 4 * RATE) {
                    values.add(new Value("peak", 12_000_000));
                }
            }
        }

        private boolean keeps(int node, Request request) {
            return switch (options.extent()) {
                case NONE, BRIEF_PEAK, VALUES -> false;
                case CACHE -> served < 180 * RATE;
                case ALL -> true;
                case ONE_NODE -> node == 1;
                case SOME_KEYS -> request.key().hashCode() % 3 == 0;
                case LATE -> request.id() > 280 * RATE;
                case EARLY -> request.id() < 300 * RATE;
            };
        }

        private void append(Storage storage, Request request) {
            log.add(request);
            storage.append(request, 16);
            if (log.size() == options.logEntries()) {
                log.clear();
                storage.discardBefore(storage.endPosition());
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}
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
