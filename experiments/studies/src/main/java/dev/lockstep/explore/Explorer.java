package dev.lockstep.explore;

import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.scenario.Scenario;

/** Hunts with a strategy that gives a scenario for each seed. */
final class Explorer implements Hunter {

    /** So many seeds behind the last known run is the next one: enough to keep workers busy, whatever runs take. */
    private static final int LAG = 64;

    private final HuntPlan plan;
    private final Strategy strategy;
    private final HuntListener listener;
    private final Tally tally;
    private volatile boolean isStopped;

    /** A hunt that goes on from where it was. */
    Explorer(HuntPlan plan, Trail before, HuntListener listener) {
        this.plan = plan;
        this.strategy = plan.strategy().on(plan.scenario(), plan.pins());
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
                if (next < plan.seeds().count() && pool.pending() < LAG) {
                    long seed = plan.seeds().at(next++);
                    Scenario scenario = strategy.scenario(seed);
                    pool.submit(() -> runner.attempt(scenario, seed));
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
