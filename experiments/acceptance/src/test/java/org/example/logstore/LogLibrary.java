package org.example.logstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.Value;
import dev.lockstep.threads.GuestProgram;
import dev.lockstep.threads.GuestServices;
import dev.lockstep.threads.ThreadedGuest;
import dev.lockstep.threads.guest.Rpc;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** The {@link LogStore} as a library with threads. Clients use replica 0. */
public final class LogLibrary implements Protocol<LogLibrary.Options> {

    /** The settings of the store, and the timeout of its clients. */
    public record Options(String settings, Duration timeout) {}

    @Override
    public String name() {
        return "log-library";
    }

    @Override
    public Options defaultOptions() {
        return new Options("", Duration.ofSeconds(2));
    }

    @Override
    public Set<OperationKind> operations() {
        return EnumSet.of(OperationKind.GET, OperationKind.PUT, OperationKind.APPEND);
    }

    @Override
    public boolean isLinearizable(Options options, Cluster cluster) {
        return true;
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return GuestProgram.of(Guest.class, options).withPreemption(30).node();
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        return replica(options, cluster, context);
    }

    /** A replica or a client. */
    public static final class Guest implements ThreadedGuest {
        private final Options options;
        private GuestServices services;
        private Rpc rpc;

        public Guest(Options options) {
            this.options = options;
        }

        @Override
        public void start(GuestServices services) throws IOException {
            this.services = services;
            rpc = new Rpc(services);
            if (services.id() == 0) {
                LogStore store = new LogStore(options.settings());
                rpc.handle("execute", (from, request) -> {
                    String response = store.execute(from + " " + new String(request, UTF_8));
                    return response.equals(LogStore.NO_RESPONSE)
                            ? new CompletableFuture<>()
                            : CompletableFuture.completedFuture(response.getBytes(UTF_8));
                });
            }
        }

        @Override
        public void receive(int from, Message message) throws InterruptedException {
            if (!rpc.receive(from, message) && message instanceof Invoke invoke) {
                services.emit(execute(invoke.operationId(), (KeyValueOperation) invoke.operation()));
            }
        }

        private ClientEvent execute(long id, KeyValueOperation operation) throws InterruptedException {
            String request = operation.kind() + " " + operation.key();
            if (operation instanceof KeyValueOperation.Put put) {
                request += " " + padded(put.value());
            } else if (operation instanceof KeyValueOperation.Append append) {
                request += " " + padded(append.value());
            }
            try {
                String response = new String(
                        rpc.call(0, "execute", request.getBytes(UTF_8), options.timeout())
                                .get(),
                        UTF_8);
                return switch (response) {
                    case LogStore.ERROR -> new ClientEvent.Abandoned(id, response);
                    case LogStore.REJECTED -> new ClientEvent.Failed(id, response);
                    case "" -> new ClientEvent.Succeeded(id, Outcome.DONE);
                    default ->
                        new ClientEvent.Succeeded(
                                id, new Outcome(true, new Value(response.replace("~", ""), response.length())));
                };
            } catch (ExecutionException e) {
                return new ClientEvent.Abandoned(id, "timeout");
            }
        }

        private static String padded(Value value) {
            return value.text() + "~".repeat(value.sizeBytes() - value.length());
        }
    }
}
