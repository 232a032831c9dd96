package dev.lockstep.explore.hunt;

import com.google.common.base.Throwables;
import dev.lockstep.coverage.CoverageSummary;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.explore.BranchPoint;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.RoundsPlan;
import dev.lockstep.explore.StepType;
import dev.lockstep.explore.Steps;
import dev.lockstep.explore.Tried;
import dev.lockstep.explore.hunt.CoverageRunner.Attempt;
import dev.lockstep.explore.hunt.CoverageRunner.Finished;
import dev.lockstep.fault.FaultType;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.LockstepVersion;
import dev.lockstep.sweep.RemoteRuns;
import dev.lockstep.sweep.RunPlace;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Executes planned runs in other JVMs. The strategy stays in the driver, and each response carries all of the
 * strategy's feedback, so the exploration is identical to a local one.
 */
public final class RemoteRunner {

    /** Distinguishes these requests from those of sweeps. */
    private static final String PREFIX = "explore ";

    /** Executors stop a run this long after the budget expires, so that the driver never counts a truncated run. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    /** Caches runners, so that an executor instruments each protocol once per value of {@code --cover}. */
    private static final ClassValue<Map<Optional<List<String>>, CoverageRunner>> RUNNERS = new ClassValue<>() {
        @Override
        protected Map<Optional<List<String>>, CoverageRunner> computeValue(Class<?> protocol) {
            return new ConcurrentHashMap<>();
        }
    };

    private final RunPlace place;
    private final HuntPlan plan;
    private final AtomicBoolean isCancelled = new AtomicBoolean();

    private record Request(
            String lockstepVersion,
            JsonNode scenario,
            long seed,
            @Nullable RoundsPlan rounds,
            boolean hasTrials,
            @Nullable List<String> cover,
            @Nullable String disabledReason,
            Shortcuts shortcuts,
            long timeLimitNanos) {}

    /** An executor's response. Both fields are null if the instrumented classes threw an exception. */
    private record Reply(@Nullable Result result, @Nullable String exception) {}

    private record StepCount(StepType type, int count) {}

    /** A finished run without its scenario. */
    private record Result(
            long events,
            double cpuSeconds,
            Set<Long> features,
            List<StepCount> stepCounts,
            List<BranchPoint> moments,
            Set<FaultType> effectiveFaults,
            @Nullable Capsule failure,
            Set<Long> states,
            List<CheckResult> checks,
            CoverageSummary coverage,
            String fingerprint) {

        static Result of(Finished run) {
            Tried tried = run.tried();
            List<StepCount> counts = tried.steps().counts().entrySet().stream()
                    .map(step -> new StepCount(step.getKey(), step.getValue()))
                    .toList();
            return new Result(
                    tried.events(),
                    tried.cpuSeconds(),
                    tried.states(),
                    counts,
                    tried.steps().branchPoints(),
                    tried.effectiveFaults(),
                    tried.failure(),
                    run.states(),
                    run.checks(),
                    run.coverage(),
                    run.fingerprint());
        }

        Finished toFinished(PlannedRun run) {
            SortedMap<StepType, Integer> counts = new TreeMap<>(StepType.ORDER);
            stepCounts.forEach(step -> counts.put(step.type, step.count));
            Tried tried = new Tried(
                    run.scenario(),
                    run.seed(),
                    events,
                    cpuSeconds,
                    features,
                    new Steps(counts, moments),
                    effectiveFaults,
                    coverage.sites(),
                    failure);
            return new Finished(tried, states, checks, coverage, fingerprint);
        }
    }

    RemoteRunner(RunPlace place, HuntPlan plan) {
        this.place = place;
        this.plan = plan;
    }

    int slots() {
        return Math.max(1, place.slots());
    }

    /**
     * Sends a run to an executor and waits for the result.
     *
     * @param disabledReason the reason why the driver has disabled branch coverage; null if it is enabled
     * @param budgetLeft the remaining wall-clock budget; null if there is no budget
     * @throws CancellationException if {@link #cancel} was called
     */
    Attempt attempt(PlannedRun run, @Nullable String disabledReason, @Nullable Duration budgetLeft) {
        Request request = new Request(
                LockstepVersion.current(),
                ScenarioTree.of(run.scenario()).toJson(),
                run.seed(),
                run.rounds(),
                run.hasTrials(),
                disabledReason == null ? plan.cover() : null,
                disabledReason,
                plan.shortcuts(),
                budgetLeft == null ? Long.MAX_VALUE : budgetLeft.plus(GRACE).toNanos());
        Reply reply = LockstepMapper.json().read(send(request), Reply.class);
        if (reply.exception != null) {
            throw new IllegalStateException(
                    "seed " + run.seed() + ": "
                            + reply.exception.lines().findFirst().orElse(""),
                    new IllegalStateException("on an executor: " + reply.exception));
        }
        return new Attempt(run, reply.result == null ? null : reply.result.toFinished(run));
    }

    private String send(Request request) {
        try {
            return place.carryOut(PREFIX + LockstepMapper.json().write(request));
        } catch (IllegalStateException e) {
            throw isCancelled.get() ? new CancellationException("the exploration has ended") : e;
        }
    }

    /** Abandons the runs in flight. May be called from any thread. */
    void cancel() {
        try {
            if (!isCancelled.getAndSet(true)) {
                place.stop();
            }
        } catch (IllegalStateException alreadyEnded) {
            // on Ctrl-C, Spark shuts itself down, and the progress must still be saved
        }
    }

    /** Returns whether a request is meant for {@link #execute}. */
    public static boolean accepts(String request) {
        return request.startsWith(PREFIX);
    }

    /**
     * Executes a request on an executor and returns the response. Exceptions are returned in the response, because
     * retrying the task would only throw them again.
     */
    public static String execute(String request) {
        // branches are counted only on the threads of an OrderedExecutor
        try (OrderedExecutor<Attempt> worker = new OrderedExecutor<>("explore-worker", 1)) {
            worker.submit(() ->
                    attemptLocally(LockstepMapper.json().read(request.substring(PREFIX.length()), Request.class)));
            Finished run = worker.take().result();
            return LockstepMapper.json().write(new Reply(run == null ? null : Result.of(run), null));
        } catch (RuntimeException | StackOverflowError e) {
            return LockstepMapper.json().write(new Reply(null, Throwables.getStackTraceAsString(e)));
        }
    }

    private static Attempt attemptLocally(Request request) {
        long startNanos = System.nanoTime();
        RemoteRuns.requireVersion(request.lockstepVersion);
        Scenario scenario = ScenarioTree.of(request.scenario).bind();
        Class<?> protocol = Protocols.named(scenario.protocol()).getClass();
        // the loader of an in-process Spark would link the instrumented classes to Spark's libraries
        Thread.currentThread().setContextClassLoader(protocol.getClassLoader());
        CoverageRunner shared = RUNNERS.get(protocol)
                .computeIfAbsent(
                        Optional.ofNullable(request.cover),
                        cover -> new CoverageRunner(
                                scenario.protocol(), cover.orElse(null), Shortcuts.NONE, () -> false));
        CoverageRunner runner = new CoverageRunner(
                shared, request.shortcuts, () -> System.nanoTime() - startNanos > request.timeLimitNanos);
        if (request.disabledReason != null) {
            runner.disable(request.disabledReason);
        }
        return runner.attempt(new PlannedRun(scenario, request.seed, request.rounds, request.hasTrials));
    }
}
