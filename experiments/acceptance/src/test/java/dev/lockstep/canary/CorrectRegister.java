package dev.lockstep.canary;

import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.QuorumRpc;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.protocol.Value;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Set;

/** A correct third-party store that tolerates the failure of a minority: multi-writer ABD, as {@code lockstep init} writes it. */
public final class CorrectRegister implements Protocol<CorrectRegister.Options> {

    /** The fields of {@code options} in a scenario. */
    public record Options(Duration retryTimeout) {}

    /** A value and its timestamp. The id of the write orders concurrent writes that chose the same counter. */
    record Version(long counter, long writeId, Value value) implements RecordMessage {
        static final Version NONE = new Version(0, 0, null);
        static final Comparator<Version> ORDER =
                Comparator.comparingLong(Version::counter).thenComparingLong(Version::writeId);
    }

    record Query(String key) implements RecordMessage {}

    record Store(String key, Version version) implements RecordMessage {}

    record Ack() implements RecordMessage {}

    @Override
    public String name() {
        return "canary-register";
    }

    @Override
    public Options defaultOptions() {
        return new Options(Duration.ofMillis(200));
    }

    @Override
    public Set<OperationKind> operations() {
        return EnumSet.of(OperationKind.GET, OperationKind.PUT);
    }

    @Override
    public int quorum(Options options, Cluster cluster) {
        return cluster.majority(); // any two quorums intersect
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        return QuorumRpc.client(cluster, options.retryTimeout(), call -> execute(call, quorum(options, cluster)));
    }

    /** Finds the newest version, then stores a newer one. A read stores the one it found, so no later read is older. */
    private static void execute(QuorumRpc.Call call, int quorum) {
        String key = call.operation().key();
        call.broadcast(new Query(key), quorum, Version.class, versions -> {
            Version newest = versions.stream().max(Version.ORDER).orElseThrow();
            if (call.operation() instanceof KeyValueOperation.Put put) {
                Version next = new Version(newest.counter() + 1, call.id(), put.value());
                call.broadcast(new Store(key, next), quorum, Ack.class, acks -> call.succeed(Outcome.DONE));
            } else if (call.operation() instanceof KeyValueOperation.Get) {
                Outcome found = new Outcome(true, newest.value());
                call.broadcast(new Store(key, newest), quorum, Ack.class, acks -> call.succeed(found));
            } else {
                call.fail("only get and put are supported");
            }
        });
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return QuorumRpc.replica((node, request) ->
                request instanceof Store store ? write(node, store) : read(node, ((Query) request).key()));
    }

    private static Version read(NodeContext node, String key) {
        Version stored = node.storage().get(key, Version.class);
        return stored == null ? Version.NONE : stored;
    }

    private static Ack write(NodeContext node, Store store) {
        if (Version.ORDER.compare(store.version(), read(node, store.key())) > 0) {
            node.storage().put(store.key(), store.version(), store.sizeBytes());
            node.storage().force(); // durable before it is acknowledged
        }
        return new Ack();
    }
}
