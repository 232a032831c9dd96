package dev.lockstep.property;

import dev.lockstep.cluster.TestDirectory;
import dev.lockstep.property.TriedRuns.TriedRun;
import dev.lockstep.shrink.FailureShape;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import net.jqwik.api.ShrinkingMode;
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
import org.jspecify.annotations.Nullable;

/**
 * Reports failed properties that use {@link Simulations}, test clusters or values of {@link LockstepDomain}: it saves
 * their runs and a full report, and prints a summary instead of jqwik's report. During shrinking, a violation of a
 * different {@link FailureShape} counts as a pass, so that the shrunk run shows the original failure.
 *
 * <p>After a property passes, the hook prints what its runs checked. jqwik finds it by {@link java.util.ServiceLoader}.
 */
public final class FailureHook implements AroundPropertyHook, AroundTryHook {

    /** The properties in progress. Shrinking attempts run on another thread, which can outlive the stores. */
    private final Map<TestDirectory, RunningProperty> running = new ConcurrentHashMap<>();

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
        TestDirectory test = TestDirectory.of(context.containerClass(), context.targetMethod());
        RunningProperty current = new RunningProperty(
                test, context.targetMethod(), context.attributes().tries().orElse(0));
        running.put(test, current);
        PropertyExecutionResult result;
        try {
            result = current.execute(property);
        } finally {
            running.remove(test, current);
        }
        return current.reporting(() -> report(context, current, result));
    }

    private static PropertyExecutionResult report(
            PropertyLifecycleContext context, RunningProperty property, PropertyExecutionResult result) {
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
        FailureReport report = new FailureReport(property.directory(), result);
        if (!runs.isEmpty()) {
            List<TriedRun> original = result.originalSample()
                    .flatMap(FalsifiedSample::falsifyingError)
                    .map(FailureHook::runs)
                    .filter(first -> !first.isEmpty())
                    .orElse(runs);
            report.addRuns(
                    original,
                    ShrunkRuns.of(result, runs, context.attributes().shrinking().orElse(ShrinkingMode.BOUNDED)));
        }
        clusters.ifPresent(report::addClusters);
        return report.publish(context.containerClass());
    }

    /** Wraps a hook that repeats a failed try: its second attempt would otherwise be mistaken for shrinking. */
    @Override
    public int aroundTryProximity() {
        return Integer.MIN_VALUE + 1;
    }

    @Override
    public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor attempt, List<Object> parameters) {
        RunningProperty property = propertyOf(context);
        // jqwik does not stop its shrinking thread at the time limit
        if (property == null || property.defersShrinking()) {
            return TryExecutionResult.satisfied();
        }
        property.beginTry();
        ExploredTry explored = new ExploredTry(property);
        TryExecutionResult result = explored.execute(attempt, parameters);
        List<TriedRun> runs = explored.recent().drain();
        if (property.hasEnded()) {
            return TryExecutionResult.satisfied();
        }
        if (result.isFalsified() && !runs.isEmpty()) {
            Throwable failure = result.throwable().orElseGet(() -> new AssertionError("the property returned false"));
            failures().put(failure, runs);
            if (!property.isFalsified()) {
                property.falsify(
                        failure,
                        Objects.requireNonNull(runs(failure).getLast()),
                        failure instanceof ViolationError error && explored.isAsGenerated(error));
            }
        }
        return violation(result.throwable())
                .map(violation -> FailureShape.of(violation.violation()))
                .filter(shape -> !property.isLikeFirstFailure(shape))
                .map(other -> TryExecutionResult.satisfied())
                .orElse(result);
    }

    private @Nullable RunningProperty propertyOf(TryLifecycleContext context) {
        RunningProperty ofThread = RunningProperty.current();
        TestDirectory test = TestDirectory.of(context.containerClass(), context.targetMethod());
        return ofThread != null && ofThread.directory().equals(test) ? ofThread : running.get(test);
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
