package dev.lockstep.explore.hunt;

import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.explore.Draft;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.Strategy;
import dev.lockstep.explore.corpus.CorpusStore;
import dev.lockstep.explore.guided.RunFamily;
import dev.lockstep.scenario.syntax.TimeOverflow;
import dev.lockstep.sweep.RunPlace;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** Runs an exploration whose {@link Strategy} plans one run per seed. */
final class Explorer implements Hunter {

    /** The initial number of runs in flight. It is small because the strategy learns most from its first runs. */
    private static final int MIN_WINDOW = 8;
    /** The maximum number of runs in flight: enough to keep the workers busy during one long run. */
    private static final int MAX_WINDOW = 64;

    private static final int RUNS_PER_WINDOW_SLOT = 8;

    private final HuntPlan plan;
    private final CoverageRunner runner;
    private final Strategy strategy;
    private final HuntListener listener;
    private final ResultAccumulator results;
    private final SeedSchedule schedule;
    private final @Nullable RemoteRunner remote;
    private volatile boolean isStopped;
    private volatile boolean hasEnded;

    /** Creates an explorer that resumes from {@code before}. A guided search leaves out the family {@code omitted}. */
    Explorer(
            HuntPlan plan,
            Trail before,
            CorpusStore corpus,
            @Nullable RunPlace place,
            HuntListener listener,
            @Nullable RunFamily omitted) {
        this.plan = plan;

        this.listener = listener;
        this.results = new ResultAccumulator(before, listener);
        this.schedule = plan.schedule(before.mergedRuns());
        this.remote = place == null ? null : new RemoteRunner(place, plan);
        this.runner = new CoverageRunner(plan, this::isOver);
        this.strategy = plan.strategy()
                .on(
                        plan.scenario(),
                        plan.pins(),
                        corpus,
                        before.hunt().coverage().combinationsOf(runner.codeHash()),
                        omitted);
    }

    @Override
    public void stop() {
        isStopped = true;
        if (remote != null) {
            remote.cancel();
        }
    }

    @Override
    public Hunt run() {
        return TimeOverflow.guard(plan.scenario(), this::explore);
    }

    private Hunt explore() {
        int next = Math.toIntExact(results.runs());
        Queue<Draft> inFlight = new ArrayDeque<>();
        try (OrderedExecutor<CoverageRunner.Attempt> pool = new OrderedExecutor<>("explore-worker", workers())) {
            while (!isOver() && (next < plan.runs() || pool.pending() > 0)) {
                if (next < plan.runs() && pool.pending() < window(next)) {
                    Draft draft = strategy.draft(schedule.seed(next++));
                    inFlight.add(draft);
                    pool.growTo(workers());
                    pool.submit(() -> attempt(draft.builder().get()));
                } else {
                    CoverageRunner.Finished finished = runner.confirm(pool.takeUnless(this::isOver));
                    if (!isOver()) {
                        inFlight.remove().feedback().accept(finished.tried());
                        results.add(finished);
                        listener.ran(results.hunt(isStopped, null));
                    }
                }
            }
        } catch (CancellationException e) {
            if (!isOver()) {
                throw e;
            }
        } finally {
            // after an interrupt or an exception, nothing else stops the runs in flight
            hasEnded = true;
            if (remote != null) {
                remote.cancel();
            }
        }
        return result();
    }

    private int workers() {
        return remote == null ? plan.workers() : remote.slots();
    }

    private CoverageRunner.Attempt attempt(PlannedRun run) {
        if (remote == null) {
            return runner.attempt(run);
        }
        Duration left = plan.budget() == null ? null : plan.budget().minusNanos(results.elapsedNanos());
        return remote.attempt(run, runner.disabledReason(), left);
    }

    /**
     * Returns the number of runs in flight. This determines which results the strategy has seen when it plans a run, so
     * it must not depend on the number of workers.
     */
    private static int window(int runs) {
        return Math.min(MAX_WINDOW, MIN_WINDOW + runs / RUNS_PER_WINDOW_SLOT);
    }

    @Override
    public Trail trail() {
        return new Trail(result(), results.states(), schedule.mergedRuns());
    }

    private Hunt result() {
        Hunt hunt = results.hunt(isStopped, null);
        return hunt.withCoverage(hunt.coverage().withCombinations(strategy.combinations()));
    }

    private boolean isOver() {
        return isStopped || hasEnded || results.isOver(plan.budget());
    }
}
