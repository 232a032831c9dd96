package dev.lockstep.explore;

import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.StopWatch;
import dev.lockstep.store.Capsule;
import java.util.List;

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
        try (OrderedExecutor<Finished> pool = new OrderedExecutor<>("explore-worker", plan.workers())) {
            while (!isOver() && (next < plan.seeds().count() || pool.pending() > 0)) {
                if (next < plan.seeds().count() && pool.pending() < LAG) {
                    long seed = plan.seeds().at(next++);
                    Scenario scenario = strategy.scenario(seed);
                    pool.submit(() -> carryOut(scenario, seed));
                } else {
                    Finished finished = pool.take();
                    if (!isOver()) {
                        strategy.learn(finished.tried);
                        tally.add(finished.tried, finished.checks);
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

    private record Finished(Tried tried, List<CheckResult> checks) {}

    private Finished carryOut(Scenario scenario, long seed) {
        Coverage coverage = new Coverage(scenario.cluster());
        Run run = Runner.prepare(scenario, seed, List.of(coverage));
        StopWatch watch = StopWatch.start();
        Run.Checked checked = run.check(run.stoppingWhen(this::isOver));
        Tried tried = new Tried(
                scenario,
                run.resolvedFaults(),
                run.administration(),
                seed,
                run.simulation().events(),
                watch.cpuSeconds(),
                coverage.states(),
                checked.violation().map(violation -> Capsule.of(run, violation)).orElse(null));
        return new Finished(tried, checked.checks());
    }
}
