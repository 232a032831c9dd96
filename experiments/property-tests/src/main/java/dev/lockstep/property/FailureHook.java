package dev.lockstep.property;

import dev.lockstep.property.TriedRuns.TriedRun;
import dev.lockstep.shrink.FailureShape;
import java.lang.reflect.Method;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.FalsifiedSample;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.lifecycle.Store;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;

/**
 * Reports failed properties that use {@link Simulations}, test clusters or values of {@link LockstepDomain}: it saves
 * their runs and a full report, and prints a summary instead of jqwik's report. During shrinking, a violation of a
 * different {@link FailureShape} counts as a pass, so that the shrunk run shows the original failure.
 *
 * <p>After a property passes, the hook prints what its runs checked. jqwik finds it by {@link java.util.ServiceLoader}.
 */
public final class FailureHook implements AroundPropertyHook, AroundTryHook {

    /** The properties whose tries are shrinking attempts. Those run on another thread, which can outlive the stores. */
    private final Set<Method> falsified = ConcurrentHashMap.newKeySet();

    /** For {@link java.util.ServiceLoader}. */
    public FailureHook() {}

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    /** Runs outermost, so that it sees only failures that no other hook has turned into a success. */
    @Override
    public int aroundPropertyProximity() {
        return Integer.MIN_VALUE;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        falsified.remove(context.targetMethod());
        String owner = context.containerClass().getSimpleName() + "."
                + context.targetMethod().getName();
        PropertyExecutionResult result = PropertyChecks.around(owner, context.targetMethod(), property);
        if (result.status() != PropertyExecutionResult.Status.FAILED
                || result.throwable().isEmpty()) {
            return result;
        }
        Throwable shrunk = result.throwable().get();
        List<TriedRun> runs = runs(shrunk);
        Optional<ClusterHook.FailedTry> clusters = ClusterHook.failedTry(shrunk);
        boolean hasGeneratedValue =
                result.falsifiedParameters().orElse(List.of()).stream().anyMatch(new ValueFormat()::appliesTo);
        if (runs.isEmpty() && clusters.isEmpty() && !hasGeneratedValue) {
            return result;
        }
        FailureReport report = new FailureReport(owner, result);
        if (!runs.isEmpty()) {
            List<TriedRun> original = result.originalSample()
                    .flatMap(FalsifiedSample::falsifyingError)
                    .map(FailureHook::runs)
                    .filter(first -> !first.isEmpty())
                    .orElse(runs);
            report.addRuns(original, ShrunkRuns.of(result, runs));
        }
        clusters.ifPresent(report::addClusters);
        return report.publish(context.containerClass());
    }

    @Override
    public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor attempt, List<Object> parameters) {
        TriedRuns.begin();
        TryExecutionResult result;
        List<TriedRun> runs;
        try {
            result = falsified.contains(context.targetMethod())
                    ? PropertyChecks.ignoring(() -> attempt.execute(parameters))
                    : attempt.execute(parameters);
        } finally {
            runs = TriedRuns.end();
        }
        if (result.isFalsified() && !runs.isEmpty()) {
            falsified.add(context.targetMethod());
            result.throwable().ifPresent(failure -> failures().put(failure, runs));
        }
        return violation(result.throwable())
                .map(violation -> FailureShape.of(violation.violation()))
                .filter(shape -> !shape.equals(firstShape(shape)))
                .map(other -> TryExecutionResult.satisfied())
                .orElse(result);
    }

    /** Returns the shape of the first violation of the current property. The first call records it. */
    private static FailureShape firstShape(FailureShape shape) {
        return Store.getOrCreate(FailureHook.class, Lifespan.PROPERTY, () -> shape)
                .get();
    }

    /** Returns the runs associated with a failure, or an empty list if the failure is unrelated to Lockstep. */
    private static List<TriedRun> runs(Throwable failure) {
        return violation(Optional.of(failure))
                .map(violation -> List.of(new TriedRun(violation.scenario(), violation.seed())))
                .orElseGet(() -> failures().getOrDefault(failure, List.of()));
    }

    /** Returns the runs of each failed try of the current property, keyed by the exception. */
    private static Map<Throwable, List<TriedRun>> failures() {
        return Store.getOrCreate(TriedRuns.class, Lifespan.PROPERTY, IdentityHashMap<Throwable, List<TriedRun>>::new)
                .get();
    }

    private static Optional<ViolationError> violation(Optional<Throwable> throwable) {
        return throwable.filter(ViolationError.class::isInstance).map(ViolationError.class::cast);
    }
}
