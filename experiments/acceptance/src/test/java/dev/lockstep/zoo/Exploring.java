package dev.lockstep.zoo;

import dev.lockstep.explore.Pins;
import dev.lockstep.explore.guided.RunFamily;
import dev.lockstep.explore.hunt.Finding;
import dev.lockstep.explore.hunt.HuntListener;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.Hunter;
import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.StopWatch;
import java.lang.management.ManagementFactory;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What {@code lockstep explore} does with the name of a protocol, optionally without one family of runs. */
record Exploring(StrategyName strategy, @Nullable RunFamily omitted) implements Strategy {

    Exploring(StrategyName strategy) {
        this(strategy, null);
    }

    @Override
    public String name() {
        return (strategy + (omitted == null ? "" : "-without-" + omitted)).toLowerCase(Locale.ROOT);
    }

    @Override
    public Search search(List<Scenario> scenarios, Hunt.Budget budget, boolean stopsAtFailure) {
        HuntPlan plan = new HuntPlan(
                StartingPoint.of(scenarios.get(0).protocol()),
                Pins.NONE,
                strategy,
                dev.lockstep.sweep.Seeds.range(budget.firstSeed(), budget.firstSeed() + budget.seeds() - 1),
                null,
                HuntPlan.USUAL_DEPTH,
                0,
                1,
                EnumSet.of(StrategyName.GUIDED, StrategyName.MIXED, StrategyName.SHORT)
                                .contains(strategy)
                        ? List.of()
                        : null,
                null);
        return new Session(plan, omitted, budget, stopsAtFailure).run();
    }

    /** Counts the CPU time of the runs and that of planning them, but not that of the compiler or of other mutants. */
    private static final class Session implements HuntListener {

        private final Hunter hunter;
        private final Hunt.Budget budget;
        private final boolean stopsAtFailure;
        private final StopWatch planning = StopWatch.start();
        private @Nullable Thread worker;
        private long workerNanos;

        Session(HuntPlan plan, @Nullable RunFamily omitted, Hunt.Budget budget, boolean stopsAtFailure) {
            this.hunter = Hunter.without(omitted, plan, this);
            this.budget = budget;
            this.stopsAtFailure = stopsAtFailure;
        }

        Search run() {
            dev.lockstep.explore.hunt.Hunt result = hunter.run();
            return new Search(
                    (int) result.runs(),
                    cpuSeconds(),
                    result.findings().stream().map(Finding::capsule).toList());
        }

        private double cpuSeconds() {
            if (worker == null) {
                ClassLoader mutant = Thread.currentThread().getContextClassLoader();
                worker = Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> thread.getName().contains("explore-worker"))
                        .filter(thread -> Stream.iterate(
                                        thread.getContextClassLoader(), Objects::nonNull, ClassLoader::getParent)
                                .anyMatch(mutant::equals))
                        .findFirst()
                        .orElse(null);
            }
            if (worker != null) {
                workerNanos = Math.max(
                        workerNanos, ManagementFactory.getThreadMXBean().getThreadCpuTime(worker.getId()));
            }
            return planning.cpuSeconds() + workerNanos / 1e9;
        }

        @Override
        public void ran(dev.lockstep.explore.hunt.Hunt soFar) {
            if (cpuSeconds() >= budget.cpuSeconds()) {
                hunter.stop();
            }
        }

        @Override
        public void found(Finding finding) {
            if (stopsAtFailure) {
                hunter.stop();
            }
        }
    }
}
