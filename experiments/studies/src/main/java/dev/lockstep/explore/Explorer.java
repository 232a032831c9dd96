package dev.lockstep.explore;

import dev.lockstep.execution.OrderedExecutor;

/** Hunts with a strategy that gives a scenario for each seed. */
final class Explorer implements Hunter {

    /** Runs in flight at first: few, as the strategy learns most from its first runs. */
    private static final int MIN_WINDOW = 8;
    /** Runs in flight later: enough to keep the workers busy while one run takes long. */
    private static final int MAX_WINDOW = 64;

    private static final int RUNS_PER_WINDOW_SLOT = 8;

    private final HuntPlan plan;
    private final Strategy strategy;
    private final HuntListener listener;
    private final Tally tally;
    private volatile boolean isStopped;

    /** A hunt that goes on from where it was. */
    Explorer(HuntPlan plan, Trail before, CorpusStore corpus, HuntListener listener) {
        this.plan = plan;
        this.strategy = plan.strategy().on(plan.scenario(), plan.pins(), corpus);
        this.listener = listener;
        this.tally = new Tally(before, listener);
    }

    @Override
    public void stop() {
        isStopped = true;
    }

    @Override
    public Hunt run() {
        int next = Math.toIntExact(tally.runs());
        CoveredRunner runner = new CoveredRunner(plan, this::isOver);
        try (OrderedExecutor<CoveredRunner.Attempt> pool = new OrderedExecutor<>("explore-worker", plan.workers())) {
            while (!isOver() && (next < plan.seeds().count() || pool.pending() > 0)) {
                if (next < plan.seeds().count() && pool.pending() < window(next)) {
                    PlannedRun run = strategy.plan(plan.seeds().at(next++));
                    pool.submit(() -> runner.attempt(run.scenario(), run.seed()));
                } else {
                    CoveredRunner.Finished finished = runner.confirm(pool.take());
                    if (!isOver()) {
                        strategy.learn(finished.tried());
                        tally.add(finished);
                        listener.ran(soFar());
                    }
                }
            }
        }
        return soFar();
    }

    /** It must not depend on the number of workers, as it decides what the strategy knows when it plans a run. */
    private static int window(int runs) {
        return Math.min(MAX_WINDOW, MIN_WINDOW + runs / RUNS_PER_WINDOW_SLOT);
    }

    @Override
    public Trail trail() {
        return new Trail(soFar(), tally.states());
    }

    private Hunt soFar() {
        return tally.hunt(isStopped, null);
    }

    private boolean isOver() {
        return isStopped
                || (plan.budget() != null && tally.hasPassed(plan.budget().toNanos()));
    }
}
