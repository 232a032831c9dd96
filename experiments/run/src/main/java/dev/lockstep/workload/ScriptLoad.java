package dev.lockstep.workload;

import dev.lockstep.host.Host;
import dev.lockstep.host.HostAction;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Drives a {@link Script}. */
final class ScriptLoad implements ClientLoad {

    private final LoadWindow window;
    private final Invoker invoker;
    private final Map<Integer, List<ScriptedOperation>> byClient = new TreeMap<>();

    /**
     * The written values, by key and text. Equality includes the size, so an expected value must use the size that was
     * written.
     */
    private final Map<String, Map<String, Value>> written = new TreeMap<>();

    ScriptLoad(Script script, LoadWindow window, Invoker invoker) {
        this.window = window;
        this.invoker = invoker;
        for (ScriptedOperation operation : script.operations()) {
            byClient.computeIfAbsent(operation.client(), client -> new ArrayList<>())
                    .add(operation);
            if (operation.value() != null) {
                written.computeIfAbsent(operation.key(), key -> new TreeMap<>())
                        .putIfAbsent(operation.value(), value(operation));
            }
        }
    }

    @Override
    public void start(Host host, int client) {
        for (ScriptedOperation operation : byClient.getOrDefault(client, List.of())) {
            if (operation.at().toNanos() < window.stopNanos()) {
                host.schedule(operation.at().toNanos(), new Invocation(client, operation(operation)));
            }
        }
    }

    @Override
    public void observe(Host host, long timeNanos, int client, ProtocolEvent event) {
        // Invocations do not depend on responses.
    }

    private Operation operation(ScriptedOperation operation) {
        String key = operation.key();
        Integer server = operation.server();
        return switch (operation.kind()) {
            case GET -> server == null ? new KeyValueOperation.Get(key) : new ExternalSystem.DirectRead(server, key);
            case PUT -> new KeyValueOperation.Put(key, value(operation));
            case APPEND -> new KeyValueOperation.Append(key, value(operation));
            case DELETE -> new KeyValueOperation.Delete(key);
            case COMPARE_AND_SET -> new KeyValueOperation.CompareAndSet(key, expected(operation), value(operation));
        };
    }

    private static Value value(ScriptedOperation operation) {
        String text = Objects.requireNonNull(operation.value());
        return operation.size() == null
                ? Value.of(text)
                : new Value(text, (int) operation.size().bytes());
    }

    private @Nullable Value expected(ScriptedOperation operation) {
        String text = operation.expected();
        if (text == null) {
            return null;
        }
        Value initial = invoker.initialRecords().valueOf(operation.key());
        return initial != null && initial.text().equals(text)
                ? initial
                : Objects.requireNonNull(written.get(operation.key())).getOrDefault(text, Value.of(text));
    }

    private final class Invocation implements HostAction {

        private final int client;
        private final Operation operation;

        Invocation(int client, Operation operation) {
            this.client = client;
            this.operation = operation;
        }

        @Override
        public void run(Host host) {
            invoker.invokeIfUp(host, client, operation);
        }

        @Override
        public boolean isLoad() {
            return true;
        }

        @Override
        public String describe() {
            return "scripted invocation at client " + invoker.nodeOf(client);
        }
    }
}
