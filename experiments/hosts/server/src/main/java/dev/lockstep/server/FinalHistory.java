package dev.lockstep.server;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.measure.linearizability.LinearizableClients;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.server.FinalReadEvent.FinalRead;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The operation history of a linearizable system, with the final reads as its last operations. */
final class FinalHistory {

    private final Cluster cluster;
    private final LinearizableClients checker;

    /** The last response of each server with each value of a key. Reads are repeated while servers disagree. */
    private final Map<FinalRead, Response> reads = new LinkedHashMap<>();

    private long nextId;

    private record Response(int client, long timeNanos) {}

    FinalHistory(Cluster cluster) {
        this.cluster = cluster;
        checker = new LinearizableClients(cluster);
    }

    void add(long timeNanos, int client, ClientEvent event) {
        nextId = Math.max(nextId, event.operationId() + 1);
        checker.observe(timeNanos, client, event);
    }

    void add(long timeNanos, int client, FinalRead read) {
        reads.put(read, new Response(client, timeNanos));
    }

    /**
     * Checks the history, unless it fails even without the final reads, which the check {@code linearizability} reports.
     *
     * @param readsBeganNanos a time before which no final read was invoked
     * @return the keys that remain undecided
     * @throws InvariantViolation if no order of the operations explains the final reads
     */
    List<Undecided> check(long readsBeganNanos, long endNanos, Set<String> skippedKeys) {
        reads.keySet().removeIf(read -> skippedKeys.contains(read.key()));
        if (reads.isEmpty()) {
            return List.of();
        } else if (!isLinearizableSoFar(endNanos)) {
            return List.of(new Undecided(
                    ExternalSystem.FINAL_READS, "all keys", 0, "the operations before them are not linearizable"));
        }
        Map<Long, FinalRead> byId = new TreeMap<>();
        reads.forEach((read, response) -> {
            long id = nextId;
            byId.put(id, read);
            add(readsBeganNanos, response.client, new ClientEvent.Invoked(id, new KeyValueOperation.Get(read.key())));
            add(response.timeNanos, response.client, new ClientEvent.Succeeded(id, new Outcome(true, read.value())));
        });
        try {
            checker.finish(endNanos);
        } catch (InvariantViolation contradiction) {
            throw violation(contradiction, byId);
        }
        return checker.undecided().stream()
                .map(open -> new Undecided(ExternalSystem.FINAL_READS, open.about(), open.operations(), open.reason()))
                .toList();
    }

    private boolean isLinearizableSoFar(long endNanos) {
        try {
            checker.finish(endNanos);
            return true;
        } catch (InvariantViolation reportedElsewhere) {
            return false;
        }
    }

    private InvariantViolation violation(InvariantViolation contradiction, Map<Long, FinalRead> byId) {
        List<Long> ids = contradiction.facts().operations();
        String key = contradiction.facts().keys().get(0);
        int server = ids.stream()
                .filter(byId::containsKey)
                .map(byId::get)
                .findFirst()
                .or(() -> byId.values().stream()
                        .filter(read -> read.key().equals(key))
                        .findFirst())
                .orElseThrow()
                .server();
        return new InvariantViolation(
                        ExternalSystem.FINAL_READS,
                        cluster.nameOf(server, "server") + " has lost or altered a write: " + contradiction.detail())
                .rule(ExternalSystem.WRITE_LOST)
                .nodes(server)
                .operation(ids.stream()
                        .filter(id -> !byId.containsKey(id))
                        .mapToLong(Long::longValue)
                        .toArray())
                .key(key);
    }
}
