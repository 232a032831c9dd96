package dev.lockstep.measure.linearizability;

import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.Observer;
import dev.lockstep.model.KeyValueModel;
import dev.lockstep.model.KeyValueModel.Cell;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExecutedRequests;
import dev.lockstep.protocol.ExecutionOrder;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.KeyValueOperation.Append;
import dev.lockstep.protocol.KeyValueOperation.CompareAndSet;
import dev.lockstep.protocol.KeyValueOperation.Delete;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.KeyValueOperation.Put;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** A key-value store with concurrent clients, driven by a seed, that can be given a defect. */
public final class GeneratedHistory {

    public enum Defect {
        NONE,
        STALE_READ,
        LOST_WRITE,
        REPEATED_WRITE,
        FAILED_WRITE_APPLIED
    }

    /**
     * What to generate.
     *
     * @param kinds the operations to sample from, by their first letters
     * @param faultPercent how many operations are abandoned, fail or are lost in a crash of their client
     * @param repeatsValues whether writes choose among three values instead of writing unique ones
     * @param defectFrom the id of the first operation that the defect may affect; it occurs once
     */
    public record Shape(
            int operations,
            int clients,
            int keys,
            String kinds,
            int faultPercent,
            boolean repeatsValues,
            Defect defect,
            int defectFrom,
            InitialRecords records) {

        public Shape(
                int operations,
                int clients,
                int keys,
                String kinds,
                int faultPercent,
                boolean repeatsValues,
                Defect defect,
                int defectFrom) {
            this(
                    operations,
                    clients,
                    keys,
                    kinds,
                    faultPercent,
                    repeatsValues,
                    defect,
                    defectFrom,
                    InitialRecords.NONE);
        }

        public Cluster cluster() {
            return new Cluster(1, clients).withInitialRecords(records);
        }
    }

    private static final KeyValueModel MODEL = new KeyValueModel();

    private final Shape shape;
    private final Random random;
    private final List<Event> events = new ArrayList<>();
    private final Map<String, List<Cell>> versions = new TreeMap<>();
    private final Map<Integer, Request> pending = new TreeMap<>();
    private final List<Request> delayed = new ArrayList<>();
    private final List<Request> written = new ArrayList<>();
    private long nowNanos;
    private int invoked;
    private boolean hasStruck;

    private record Event(long timeNanos, int node, ProtocolEvent event) {}

    public record Executed(long id, int client, KeyValueOperation operation) implements ProtocolEvent {}

    private static final class Request {
        private final long id;
        private final int client;
        private final KeyValueOperation operation;
        private @Nullable Outcome outcome;

        Request(long id, int client, KeyValueOperation operation) {
            this.id = id;
            this.client = client;
            this.operation = operation;
        }
    }

    public GeneratedHistory(Shape shape, long seed) {
        this.shape = shape;
        this.random = new Random(seed);
        while (invoked < shape.operations()) {
            nowNanos += random.nextInt(3);
            step(1 + random.nextInt(shape.clients()));
            if (!delayed.isEmpty() && random.nextInt(60) == 0) {
                execute(delayed.remove(random.nextInt(delayed.size())));
            }
        }
    }

    public void feed(Observer check) {
        events.forEach(event -> check.observe(event.timeNanos(), event.node(), event.event()));
    }

    private void step(int client) {
        Request request = pending.get(client);
        if (request == null) {
            request = new Request(invoked++, client, operation());
            pending.put(client, request);
            emit(client, new ClientEvent.Invoked(request.id, request.operation));
        } else if (random.nextInt(200) < shape.faultPercent()) {
            pending.remove(client);
            giveUp(request);
        } else if (request.outcome == null) {
            execute(request);
        } else {
            pending.remove(client);
            boolean denies = !request.operation.isReadOnly() && strikes(Defect.FAILED_WRITE_APPLIED);
            emit(
                    client,
                    denies
                            ? new ClientEvent.Failed(request.id, "rejected")
                            : new ClientEvent.Succeeded(request.id, request.outcome));
        }
    }

    private void giveUp(Request request) {
        if (request.outcome == null && random.nextBoolean()) {
            emit(request.client, new ClientEvent.Failed(request.id, "rejected"));
            return;
        }
        if (random.nextInt(4) == 0) {
            emit(request.client, new NodeLifecycle.Crashed(DiskFate.values()[0]));
            nowNanos++;
            emit(request.client, new NodeLifecycle.Started(true));
        } else {
            emit(request.client, new ClientEvent.Abandoned(request.id, "timeout"));
        }
        if (request.outcome == null && random.nextBoolean()) {
            delayed.add(request);
        }
    }

    private KeyValueOperation operation() {
        String key = "k" + random.nextInt(shape.keys());
        Value value = Value.of((shape.repeatsValues() ? random.nextInt(3) : invoked) + ";");
        return switch (shape.kinds().charAt(random.nextInt(shape.kinds().length()))) {
            case 'g' -> new Get(key);
            case 'p' -> new Put(key, value);
            case 'a' -> new Append(key, value);
            case 'd' -> new Delete(key);
            default -> new CompareAndSet(key, version(key, random.nextInt(2)).value(), value);
        };
    }

    private void execute(Request request) {
        KeyValueOperation operation = request.operation;
        if (!written.isEmpty() && strikes(Defect.REPEATED_WRITE)) {
            apply(written.get(random.nextInt(written.size())).operation);
        }
        boolean isStale = operation.isReadOnly() && strikes(Defect.STALE_READ);
        int age = isStale ? 1 + random.nextInt(random.nextBoolean() ? 3 : shape.operations()) : 0;
        Value held = version(operation.key(), age).value();
        if (operation instanceof CompareAndSet swap) {
            request.outcome = new Outcome(Objects.equals(held, swap.expected()), held);
        } else {
            request.outcome = operation.isReadOnly() ? new Outcome(true, held) : Outcome.DONE;
        }
        if (!operation.isReadOnly() && !strikes(Defect.LOST_WRITE)) {
            apply(operation);
            written.add(request);
        }
        emit(0, new Executed(request.id, request.client, operation));
    }

    private void apply(KeyValueOperation operation) {
        Cell next = Objects.requireNonNull(MODEL.step(version(operation.key(), 0), operation, null));
        versions.computeIfAbsent(operation.key(), unseen -> new ArrayList<>()).add(next);
    }

    private Cell version(String key, int age) {
        List<Cell> all = versions.getOrDefault(key, List.of());
        return age < all.size()
                ? all.get(all.size() - 1 - age)
                : new Cell(shape.records().valueOf(key));
    }

    private boolean strikes(Defect defect) {
        boolean strikes = !hasStruck && shape.defect() == defect && invoked > shape.defectFrom();
        hasStruck |= strikes;
        return strikes;
    }

    private void emit(int node, ProtocolEvent event) {
        events.add(new Event(nowNanos, node, event));
    }

    /** The store's execution order. */
    public static class Order implements ExecutionOrder {

        public final ExecutedRequests requests = new ExecutedRequests();

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            if (event instanceof Executed executed) {
                requests.executed(executed.client(), executed.id(), 0, executed.operation());
            } else if (event instanceof ClientEvent.Succeeded succeeded) {
                requests.answered(succeeded.operationId(), node, succeeded.operationId(), 0);
            }
        }

        @Override
        public void tell(Listener listener) {
            requests.tell(listener);
        }

        @Override
        public boolean isIncremental() {
            return true;
        }

        @Override
        public void retainOnly(LongPredicate isNeeded) {
            requests.retainOnly(isNeeded);
        }
    }
}
