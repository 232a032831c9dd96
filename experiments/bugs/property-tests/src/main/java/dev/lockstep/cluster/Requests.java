package dev.lockstep.cluster;

import dev.lockstep.data.DurationText;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.engine.SteppedRun;
import dev.lockstep.workload.KeyOwnership;
import dev.lockstep.workload.OperationKinds;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Submits the operations and administrative actions of a test to clients, and tracks them until they complete. */
final class Requests implements Observer {

    private final Protocol<?> protocol;
    private final @Nullable Set<OperationKind> declared;
    private final GroupIds ids;
    private final Map<Long, Request> operations = new TreeMap<>();
    private final Map<Integer, Request> actions = new TreeMap<>();

    /** Groups are separate stores, so a key that two of them served would not be linearizable. */
    private final Map<String, Integer> groupOfKey = new TreeMap<>();

    /** One operation or action. */
    static final class Request {

        private final String text;
        private final int client;

        @Nullable
        Outcome outcome;

        @Nullable
        String failure;

        private Request(String what, int client, SteppedRun run) {
            this.text = what + " (client " + client + ", invoked at "
                    + DurationText.formatNanos(run.run().simulation().nowNanos()) + ")";
            this.client = client;
        }

        boolean isDone() {
            return outcome != null || failure != null;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    Requests(Scenario scenario) {
        this.protocol = Protocols.named(scenario.protocol());
        this.declared = OperationKinds.declared(protocol, scenario.options());
        this.ids = GroupIds.of(scenario.groups(), scenario.cluster());
    }

    /** Invokes an operation on the first client that is up, in the group of its key. */
    Request invoke(SteppedRun run, Operation operation) {
        requireSupported(operation);
        return invoke(run, firstClientUp(run, groupOf(operation)), operation);
    }

    Request invoke(SteppedRun run, int client, Operation operation) {
        requireSupported(operation);
        if (!run.run().simulation().isUp(client)) {
            throw new IllegalStateException("client " + client + " is down and cannot invoke " + text(operation));
        }
        if (operation instanceof KeyValueOperation keyed) {
            int group = groupOfKey.computeIfAbsent(keyed.key(), key -> ids.groupOf(client));
            if (group != ids.groupOf(client)) {
                throw new IllegalArgumentException("key=" + keyed.key() + " must be used through a client of group "
                        + group + ", which has it; client " + client + " is in group " + ids.groupOf(client));
            }
        }
        Request request = new Request(text(operation), client, run);
        run.invoke(client, operation, id -> operations.put(id, request));
        return request;
    }

    Request administer(SteppedRun run, int group, AdministrativeAction action) {
        if (group < 0 || group >= ids.groups()) {
            throw new IllegalArgumentException("group=" + group + " must be from 0 to " + (ids.groups() - 1));
        }
        Request request = new Request(action.toString(), firstClientUp(run, group), run);
        run.administer(group, action, id -> actions.put(id, request));
        return request;
    }

    /** Returns the requests that have not completed. */
    List<Request> pending() {
        List<Request> pending = new ArrayList<>(operations.values());
        pending.addAll(actions.values());
        return pending;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ClientEvent.Succeeded success) {
            succeed(operations.remove(success.operationId()), success.outcome());
        } else if (event instanceof ClientEvent.Failed failed) {
            fail(operations.remove(failed.operationId()), "failed: " + failed.reason());
        } else if (event instanceof ClientEvent.Abandoned abandoned) {
            fail(operations.remove(abandoned.operationId()), "was abandoned: " + abandoned.reason());
        } else if (event instanceof AdministrationEvent.Done done) {
            succeed(actions.remove(done.requestId()), Outcome.DONE);
        } else if (event instanceof AdministrationEvent.Refused refused) {
            fail(actions.remove(refused.requestId()), "was rejected: " + refused.reason());
        } else if (event instanceof NodeLifecycle.Crashed) {
            pending().stream()
                    .filter(request -> request.client == node)
                    .forEach(request -> fail(request, "was abandoned: its client crashed"));
            operations.values().removeIf(Request::isDone);
            actions.values().removeIf(Request::isDone);
        }
    }

    private static void succeed(@Nullable Request request, Outcome outcome) {
        if (request != null) {
            request.outcome = outcome;
        }
    }

    private static void fail(@Nullable Request request, String reason) {
        if (request != null) {
            request.failure = reason;
        }
    }

    /**
     * Returns the group of an operation's key. A key named like a workload's key maps to the group in which the
     * workload would use it.
     */
    private int groupOf(Operation operation) {
        if (!(operation instanceof KeyValueOperation keyed)) {
            return 0;
        }
        return groupOfKey.getOrDefault(keyed.key(), KeyOwnership.groupOf(keyed.key(), ids.groups()));
    }

    private int firstClientUp(SteppedRun run, int group) {
        return IntStream.range(ids.all().replicas(), ids.all().size())
                .filter(client ->
                        ids.groupOf(client) == group && run.run().simulation().isUp(client))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        ids.all().clients() == 0
                                ? "clients=0 must be at least 1 to submit operations or actions"
                                : "all clients" + (ids.groups() == 1 ? "" : " of group " + group) + " are down"));
    }

    private void requireSupported(Operation operation) {
        if (!(operation instanceof KeyValueOperation)) {
            return;
        }
        OperationKind kind =
                OperationKind.valueOf(operation.kind().toUpperCase(Locale.ROOT).replace('-', '_'));
        if ((declared != null && !declared.contains(kind)) || (kind == OperationKind.GET && !protocol.servesReads())) {
            throw new IllegalArgumentException("operation=" + operation.kind() + " must be one that protocol "
                    + protocol.name() + " supports"
                    + (declared == null ? "" : ": " + (declared.isEmpty() ? "it has no client operations" : declared)));
        }
    }

    private static String text(Operation operation) {
        return operation instanceof KeyValueOperation keyed
                ? operation.kind() + " " + keyed.key()
                : operation.toString();
    }
}
