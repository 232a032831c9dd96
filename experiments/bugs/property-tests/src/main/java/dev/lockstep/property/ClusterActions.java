package dev.lockstep.property;

import dev.lockstep.cluster.ClusterFuture;
import dev.lockstep.cluster.KeyValueClient;
import dev.lockstep.cluster.TestCluster;
import dev.lockstep.host.DiskFate;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.OperationKinds;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.state.Action;
import net.jqwik.api.state.ActionChain;
import net.jqwik.api.state.ActionChainArbitrary;
import net.jqwik.api.state.Transformer;

/**
 * jqwik actions on a {@link TestCluster}. Each step is described by the Java statement that executes it, so a shrunk chain can
 * be pasted into a step test.
 *
 * <pre>{@code
 * @Provide
 * Arbitrary<ActionChain<TestCluster>> chains() {
 *     return ClusterActions.of(Scenario.builder("raft").nodes(3).build()).chains();
 * }
 * }</pre>
 *
 * <p>No action has a precondition or requires progress, so jqwik can remove any step while it shrinks a chain.
 */
public final class ClusterActions {

    private static final int MAX_STEPS = 30;

    /** Small, so that reads and writes often hit the same key. */
    private static final int KEYS = 2;

    /** Long enough for a failover with the default timeouts. */
    private static final int OPERATION_WAIT_SECONDS = 5;

    private final Scenario scenario;

    private ClusterActions(Scenario scenario) {
        this.scenario = scenario;
    }

    /** Returns the actions for clusters of the given scenario. */
    public static ClusterActions of(Scenario scenario) {
        return new ClusterActions(scenario);
    }

    /**
     * Returns chains of 30 steps that use every action applicable to the scenario. Add your own with
     * {@code withAction}.
     */
    public ActionChainArbitrary<TestCluster> chains() {
        ActionChainArbitrary<TestCluster> chains = ActionChain.<TestCluster>startWith(() -> TestCluster.start(scenario))
                .withAction(3, runFor())
                .withAction(2, crash())
                .withAction(2, restart())
                .withAction(2, heal());
        if (scenario.nodes() > 1) {
            chains = chains.withAction(isolate()).withAction(partition());
        }
        for (OperationKind kind : List.of(OperationKind.PUT, OperationKind.GET)) {
            if (supports(kind)) {
                chains = chains.withAction(3, kind == OperationKind.PUT ? put() : get());
            }
        }
        return chains.withMaxTransformations(MAX_STEPS);
    }

    /**
     * Returns an action in which a client invokes a put. The chain either waits up to 5 s for it or continues at once.
     */
    public Action<TestCluster> put() {
        return action(Arbitraries.integers()
                .between(1, 99)
                .map(String::valueOf)
                .flatMap(value -> operation(
                        key -> "putAsync(\"" + key + "\", \"" + value + "\")",
                        (client, key) -> client.putAsync(key, value))));
    }

    /** Returns an action in which a client invokes a get, with the same waiting behaviour as {@link #put}. */
    public Action<TestCluster> get() {
        return action(operation(key -> "getAsync(\"" + key + "\")", KeyValueClient::getAsync));
    }

    /** Returns an action that crashes a replica, which may lose its unsynced writes. */
    public Action<TestCluster> crash() {
        Arbitrary<DiskFate> disks = Arbitraries.of(DiskFate.KEEP, DiskFate.LOSE_UNSYNCED, DiskFate.TORN_TAIL);
        return action(Combinators.combine(replicas(), disks)
                .as((node, disk) -> step(
                        "crash(" + node + (disk == DiskFate.KEEP ? "" : ", DiskFate." + disk) + ")",
                        cluster -> cluster.crash(node, disk))));
    }

    /** Returns an action that restarts a replica if it is down. */
    public Action<TestCluster> restart() {
        return action(replicas().map(node -> step("restart(" + node + ")", cluster -> cluster.restart(node))));
    }

    /** Returns an action that partitions one replica from the others. */
    public Action<TestCluster> isolate() {
        return action(replicas().map(node -> step("isolate(" + node + ")", cluster -> cluster.isolate(node))));
    }

    /** Returns an action that partitions up to half of the replicas from the others. */
    public Action<TestCluster> partition() {
        if (scenario.nodes() < 2) {
            throw new IllegalArgumentException("nodes=" + scenario.nodes() + " must be at least 2 for a partition");
        }
        return action(
                replicas().set().ofMinSize(1).ofMaxSize(scenario.nodes() / 2).map(ClusterActions::partitionStep));
    }

    /** Returns an action that ends all faults. */
    public Action<TestCluster> heal() {
        return action(Arbitraries.just(step("heal()", TestCluster::heal)));
    }

    /** Returns an action that advances virtual time by between 1 ms and 10 s. */
    public Action<TestCluster> runFor() {
        return action(Arbitraries.of(1, 10, 100, 1_000, 3_000, 10_000)
                .map(millis -> step(
                        "runFor(Duration.ofMillis(" + millis + "))",
                        cluster -> cluster.runFor(Duration.ofMillis(millis)))));
    }

    private static Transformer<TestCluster> partitionStep(Set<Integer> side) {
        return step(
                side.stream().sorted().map(String::valueOf).collect(Collectors.joining(", ", "partition(", ")")),
                cluster -> cluster.partition(
                        side.stream().mapToInt(node -> node).sorted().toArray()));
    }

    private Arbitrary<Transformer<TestCluster>> operation(
            Function<String, String> text, BiFunction<KeyValueClient, String, ClusterFuture<?>> invoke) {
        if (scenario.clients() == 0) {
            throw new IllegalArgumentException("clients=0 must be at least 1 for client operations");
        }
        return Combinators.combine(below(scenario.clients()), below(KEYS), Arbitraries.of(true, false))
                .as((client, number, waits) -> {
                    // a key of the client's group
                    String key = "k" + (number * scenario.groups() + client % scenario.groups());
                    String wait = waits ? ".succeedsWithin(Duration.ofSeconds(" + OPERATION_WAIT_SECONDS + "))" : "";
                    return step("client(" + client + ")." + text.apply(key) + wait, cluster -> {
                        ClusterFuture<?> future = invoke.apply(cluster.client(client), key);
                        if (waits) {
                            future.succeedsWithin(Duration.ofSeconds(OPERATION_WAIT_SECONDS));
                        }
                    });
                });
    }

    private boolean supports(OperationKind kind) {
        return scenario.clients() > 0
                && OperationKinds.supported(
                                Protocols.named(scenario.protocol()), scenario.options(), scenario.workload())
                        .contains(kind);
    }

    private Arbitrary<Integer> replicas() {
        return below(scenario.nodes());
    }

    private static Arbitrary<Integer> below(int count) {
        return Arbitraries.integers().between(0, count - 1);
    }

    private static Transformer<TestCluster> step(String call, Consumer<TestCluster> step) {
        return Transformer.mutate("cluster." + call + ";", step);
    }

    private static Action<TestCluster> action(Arbitrary<Transformer<TestCluster>> steps) {
        return (Action.Independent<TestCluster>) () -> steps;
    }
}
