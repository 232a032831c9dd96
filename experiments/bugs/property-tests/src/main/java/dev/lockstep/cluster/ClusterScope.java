package dev.lockstep.cluster;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The clusters that one test starts. Their checks run when the scope ends, whatever the test did with their exceptions. */
@Internal
public final class ClusterScope {

    static final String SEED_PROPERTY = "lockstep.seed";

    /** A test that loops over thousands of seeds must not retain the recordings of all. */
    private static final int MAX_RETAINED = 4;

    /** Inherited, because a test with a preemptive timeout runs on a thread of its own. */
    private static final ThreadLocal<@Nullable ClusterScope> CURRENT = new InheritableThreadLocal<>();

    /** The scopes that have been entered and not left, with the threads that entered them. */
    private static final Map<ClusterScope, Thread> OPEN = new ConcurrentHashMap<>();

    private volatile @Nullable ClusterScope outer;
    private final @Nullable Long seed;
    private final List<TestCluster> clusters = new CopyOnWriteArrayList<>();

    /** The results of the clusters that passed and were dropped from {@link #clusters}. */
    private final List<Outcome> retired = new CopyOnWriteArrayList<>();

    private final Set<String> retiredWarnings = new CopyOnWriteArraySet<>();

    /** The scenario of a cluster, and the result of its run. */
    public record Outcome(Scenario scenario, RunResult result) {

        private static Outcome of(TestCluster cluster) {
            return new Outcome(cluster.scenario(), cluster.result());
        }
    }

    /** Creates a scope whose clusters use this seed unless they are given one. Null selects the default seed. */
    ClusterScope(@Nullable Long seed) {
        this.seed = seed;
    }

    /** Enters a new scope on this thread. */
    public static ClusterScope open() {
        ClusterScope scope = new ClusterScope(null);
        scope.enter();
        return scope;
    }

    void enter() {
        outer = CURRENT.get();
        CURRENT.set(this);
        OPEN.put(this, Thread.currentThread());
    }

    /**
     * Returns the scope of the test for which this thread works. A thread of a pool has inherited none, or that of an
     * earlier test. It then belongs to the only test in progress, if there is just one.
     */
    private static @Nullable ClusterScope current() {
        ClusterScope inherited = Stream.iterate(CURRENT.get(), Objects::nonNull, scope -> scope.outer)
                .filter(OPEN::containsKey)
                .findFirst()
                .orElse(null);
        if (inherited != null && Thread.currentThread().equals(OPEN.get(inherited))) {
            return inherited;
        }
        List<ClusterScope> open = List.copyOf(OPEN.keySet());
        List<ClusterScope> innermost = open.stream()
                .filter(scope -> open.stream().noneMatch(other -> other.isWithin(scope)))
                .toList();
        return innermost.size() == 1 ? innermost.get(0) : inherited;
    }

    private boolean isWithin(ClusterScope scope) {
        ClusterScope parent = outer;
        return parent != null && (parent.equals(scope) || parent.isWithin(scope));
    }

    static void register(TestCluster cluster) {
        ClusterScope scope = current();
        if (scope != null) {
            scope.retire();
            scope.clusters.add(cluster);
        }
    }

    private synchronized void retire() {
        for (TestCluster cluster : List.copyOf(clusters)) {
            if (clusters.size() >= MAX_RETAINED
                    && cluster.isClosed()
                    && cluster.failure().isEmpty()) {
                clusters.remove(cluster);
                retired.add(Outcome.of(cluster));
                retiredWarnings.addAll(ClusterReport.warnings(cluster));
            }
        }
    }

    static long currentSeed() {
        ClusterScope scope = current();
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
        // a scope whose test could not be constructed was never left
        OPEN.entrySet()
                .removeIf(
                        open -> open.getKey().isWithin(this) && open.getValue().equals(Thread.currentThread()));
        OPEN.remove(this);
        CURRENT.set(outer);
    }

    /** Returns whether the test has started no cluster. */
    public boolean isEmpty() {
        return clusters.isEmpty();
    }

    /** Ends all runs, and returns the first failure. */
    public Optional<AssertionError> failure() {
        return clusters.stream().flatMap(cluster -> cluster.failure().stream()).findFirst();
    }

    /** Ends all runs, and returns the first failure of a cluster that the test did not close. */
    Optional<AssertionError> unseenFailure() {
        return clusters.stream()
                .filter(cluster -> !cluster.isClosed())
                .flatMap(cluster -> cluster.failure().stream())
                .findFirst();
    }

    /** Ends all runs, and returns their results. */
    public List<Outcome> results() {
        return Stream.concat(retired.stream(), clusters.stream().map(Outcome::of))
                .toList();
    }

    /** Returns the name of the first check that failed. */
    public Optional<String> failedCheck() {
        return clusters.stream()
                .flatMap(cluster -> cluster.end().violations().stream())
                .map(Violation::invariant)
                .findFirst();
    }

    /** Writes a space-time diagram of each run, and returns the causal traces and the paths. */
    public List<String> explain(TestDirectory test, Throwable failure) {
        return ClusterReport.failure(test, clusters, failure);
    }

    /** Returns the distinct warnings of the clusters that passed. */
    List<String> warnings() {
        Stream<String> current = clusters.stream()
                .filter(cluster -> cluster.failure().isEmpty())
                .flatMap(cluster -> ClusterReport.warnings(cluster).stream());
        return Stream.concat(retiredWarnings.stream(), current).distinct().toList();
    }
}
