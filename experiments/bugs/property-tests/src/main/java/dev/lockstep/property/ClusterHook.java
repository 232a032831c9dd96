package dev.lockstep.property;

import dev.lockstep.cluster.ClusterScope;
import dev.lockstep.node.Internal;
import dev.lockstep.store.Capsule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.Store;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;
import net.jqwik.api.state.ActionChain;

/**
 * Closes the test clusters of each try, so that their end-of-run checks can falsify it.
 * {@link FailureHook} reports the failure. jqwik finds it by {@link java.util.ServiceLoader}.
 */
@Internal
public final class ClusterHook implements AroundTryHook {

    /** Wraps {@code @BeforeTry} and {@code @AfterTry} methods, whose proximity is -10. */
    private static final int PROXIMITY = -50;

    record FailedTry(ClusterScope scope, List<String> steps) {}

    /** For {@link java.util.ServiceLoader}. */
    public ClusterHook() {}

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public int aroundTryProximity() {
        return PROXIMITY;
    }

    @Override
    public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor attempt, List<Object> parameters) {
        ClusterScope scope = ClusterScope.open();
        TryExecutionResult result;
        try {
            result = attempt.execute(parameters);
        } finally {
            scope.leave();
        }
        if (scope.isEmpty()) {
            return result;
        }
        Optional<AssertionError> violation = scope.failure();
        Optional<ExploredTry> current = CurrentTry.ofThread();
        if (violation.isEmpty() && !result.isFalsified()) {
            // a cluster has already required its own invariants
            scope.results()
                    .forEach(run ->
                            current.ifPresent(found -> found.checks().add(run.scenario(), run.result(), List.of())));
            return result;
        }
        String check = scope.failedCheck().orElse(Capsule.ASSERTION);
        if (current.isPresent() && !current.get().property().isLikeFirstFailure(check)) {
            // shrinking must not move on to a failure of another check
            return TryExecutionResult.satisfied();
        }
        TryExecutionResult failed = result.isFalsified() ? result : TryExecutionResult.falsified(violation.get());
        failed.throwable().ifPresent(failure -> failures().put(failure, new FailedTry(scope, steps(parameters))));
        return failed;
    }

    /** Returns the try of the current property that ended with this failure, if it started a cluster. */
    static Optional<FailedTry> failedTry(Throwable failure) {
        return Optional.ofNullable(failures().get(failure));
    }

    private static List<String> steps(List<Object> parameters) {
        List<String> lines = new ArrayList<>();
        for (Object parameter : parameters) {
            if (parameter instanceof ActionChain<?> chain) {
                chain.transformations()
                        .forEach(step -> lines.add((lines.isEmpty() ? "steps    " : " ".repeat(9)) + step));
            }
        }
        return lines;
    }

    /** Weak, so that the clusters of the shrinking attempts that jqwik discards are freed. */
    private static Map<Throwable, FailedTry> failures() {
        return Store.getOrCreate(WeakHashMap.class, Lifespan.PROPERTY, WeakHashMap<Throwable, FailedTry>::new)
                .get();
    }
}
