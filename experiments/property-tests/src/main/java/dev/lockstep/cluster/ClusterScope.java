package dev.lockstep.cluster;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Violation;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The clusters that one test starts. Their checks run when the scope ends, whatever the test did with their exceptions. */
@Internal
public final class ClusterScope {

    static final String SEED_PROPERTY = "lockstep.seed";

    /** Inherited, because a test with a preemptive timeout runs on a thread of its own. */
    private static final ThreadLocal<@Nullable ClusterScope> CURRENT = new InheritableThreadLocal<>();

    private final @Nullable ClusterScope outer = CURRENT.get();
    private final @Nullable Long seed;
    private final List<TestCluster> clusters = new CopyOnWriteArrayList<>();

    private ClusterScope(@Nullable Long seed) {
        this.seed = seed;
    }

    /**
     * Opens a scope on this thread.
     *
     * @param seed for clusters that are started without one; null for the default
     */
    public static ClusterScope open(@Nullable Long seed) {
        ClusterScope scope = new ClusterScope(seed);
        CURRENT.set(scope);
        return scope;
    }

    static void register(TestCluster cluster) {
        ClusterScope scope = CURRENT.get();
        if (scope != null) {
            scope.clusters.add(cluster);
        }
    }

    static long currentSeed() {
        ClusterScope scope = CURRENT.get();
        return scope != null && scope.seed != null
                ? scope.seed
                : parse(SEED_PROPERTY, System.getProperty(SEED_PROPERTY, "1"));
    }

    static long parse(String property, String value) {
        try {
            return Long.parseLong(value.strip());
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(property + "=" + value + " must be an integer", e);
        }
    }

    /** Leaves the scope. Later clusters belong to the enclosing one. */
    public void leave() {
        CURRENT.set(outer);
    }

    /** Whether the test has started no cluster. */
    public boolean isEmpty() {
        return clusters.isEmpty();
    }

    /** Ends all runs, and returns the first failure. */
    public Optional<AssertionError> failure() {
        return clusters.stream().flatMap(cluster -> cluster.failure().stream()).findFirst();
    }

    /** The name of the first check that failed. */
    public Optional<String> failedCheck() {
        return clusters.stream()
                .flatMap(cluster -> cluster.result().violations().stream())
                .map(Violation::invariant)
                .findFirst();
    }

    /** Writes a space-time diagram of each run, and returns the causal traces and the paths. */
    public List<String> explain(String test, Throwable failure) {
        return ClusterReport.failure(test, clusters, failure);
    }

    List<TestCluster> clusters() {
        return clusters;
    }
}
