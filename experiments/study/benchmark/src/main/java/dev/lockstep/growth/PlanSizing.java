package dev.lockstep.growth;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.StopWatch;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.IntFunction;

/** Chooses n and the load for a protocol. It counts the work of calm short runs, so the choice is the same on every machine that completes them within the budget. */
final class PlanSizing {

    private static final List<Integer> NODE_COUNTS = List.of(4, 10, 30, 100);
    /**
     * The work limit of a pilot run. The largest run has ten times as much work, and takes about a second at this limit.
     */
    private static final long MAX_WORK = 150_000;
    /** Below this amount of work, fixed costs dominate. */
    private static final long MIN_WORK = 20_000;

    private static final double LOAD_STEP = 4;
    private static final double HIGHEST_LOAD_FACTOR = 1_024;

    /** A small cluster can afford a high rate. */
    private static final int LOADED_NODES = 10;
    /** High enough that a scan of the operations in flight outweighs the fixed cost of each. */
    private static final double LOADED_RATE = 500;

    private static final Duration LOADED_DURATION = Duration.ofSeconds(8);
    /** Low, so that the cost of operations does not hide that of the fault. */
    private static final double MASS_FAULT_RATE = 1;

    private record Pilot(GrowthPlan plan, Size size) {}

    private final Protocol<?> protocol;
    private final List<String> assignments;
    private final double budgetSeconds;
    private final Map<Pilot, Long> work = new HashMap<>();

    /** Creates a sizing whose pilot runs are stopped after {@code budget} of CPU time. */
    PlanSizing(Protocol<?> protocol, List<String> assignments, Duration budget) {
        this.budgetSeconds = budget.toNanos() / 1e9;
        this.protocol = protocol;
        this.assignments = assignments;
    }

    GrowthPlan plan(Condition condition) {
        return switch (condition) {
            case CALM, PARTITIONED, CHURN, OVERLOADED -> planForFullRun();
            case LOADED -> planAtRate(LOADED_NODES, LOADED_RATE, LOADED_DURATION);
            case MASS_PARTITION, MASS_CRASH -> planAtRate(Integer.MAX_VALUE, MASS_FAULT_RATE, GrowthPlan.DURATION);
        };
    }

    private GrowthPlan planAtRate(int mostNodes, double rate, Duration duration) {
        IntFunction<GrowthPlan> plans =
                nodes -> GrowthPlan.of(protocol, nodes, Workloads.openLoop(rate), duration, assignments);
        return plans.apply(nodes(mostNodes, plans, Size.BASE));
    }

    private GrowthPlan planForFullRun() {
        int nodes = nodes(Integer.MAX_VALUE, candidate -> plan(candidate, 1), Size.SHORT);
        if (work(plan(nodes, 1), Size.SHORT) > MAX_WORK) {
            return plan(nodes, 1 / LOAD_STEP);
        }
        double load = 1;
        while (load < HIGHEST_LOAD_FACTOR && work(plan(nodes, load), Size.SHORT) < MIN_WORK) {
            load *= LOAD_STEP;
        }
        return plan(nodes, load);
    }

    /** Returns the largest affordable n up to {@code mostNodes}, or else the smallest valid one. */
    private int nodes(int mostNodes, IntFunction<GrowthPlan> plans, Size pilot) {
        int chosen = 0;
        List<String> obstacles = new ArrayList<>();
        for (int candidate : NODE_COUNTS) {
            try {
                // the assignments may override the candidate
                int nodes = plans.apply(Math.max(candidate, protocol.fewestReplicas()))
                        .base()
                        .nodes();
                if (chosen > 0 && (nodes > mostNodes || work(plans.apply(nodes), pilot) > MAX_WORK)) {
                    break;
                }
                chosen = nodes;
            } catch (IllegalArgumentException rejected) {
                obstacles.add(rejected.getMessage());
            }
        }
        if (chosen == 0) {
            throw new InvalidInputException(protocol.name() + ": " + obstacles.get(0));
        }
        return chosen;
    }

    private GrowthPlan plan(int nodes, double loadFactor) {
        return GrowthPlan.of(protocol, nodes, loadFactor, assignments);
    }

    private long work(GrowthPlan plan, Size size) {
        return work.computeIfAbsent(new Pilot(plan, size), key -> pilot(key.plan(), key.size()));
    }

    /**
     * Returns the work of a pilot run. A pilot that is rejected or stops early counts as unaffordable; the benchmark
     * itself reports why.
     */
    private long pilot(GrowthPlan plan, Size size) {
        Scenario scenario;
        try {
            scenario = plan.scenario(Condition.CALM, LinkOrdering.IN_ORDER, size, 0);
        } catch (IllegalArgumentException rejected) {
            return Long.MAX_VALUE;
        }
        StopWatch watch = StopWatch.start();
        Run run = Runner.prepare(scenario.toBuilder().eventLimit(MAX_WORK).build(), UsageMeter.SEED);
        // Keeps the run on this thread, whose CPU time is measured.
        Simulation simulation = run.observedSimulation();
        try {
            return run.findViolation(ProgressListener.cancellingWhen(() -> watch.cpuSeconds() > budgetSeconds))
                            .isPresent()
                    ? Long.MAX_VALUE
                    : Usage.work(simulation.events(), simulation.traffic().bytes());
        } catch (CancellationException overBudget) {
            return Long.MAX_VALUE;
        }
    }
}
