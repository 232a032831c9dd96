package dev.lockstep.shrink;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Removes many steps at once: those without effect, a whole kind, the faults that last throughout, or a span of time.
 *
 * <p>Removing steps one by one can end at dozens, each of which only shifts the timing of this seed. A large cut usually loses that
 * timing too, so it is also tried with the next seeds, in which the bug can occur in another way.
 */
final class LargeCuts {

    /** A cut removes at least one step in this many. */
    private static final int SMALLEST_PART = 5;

    /** The runs to escape from a plan of which no single step can be removed. They are at most a quarter of the remaining ones. */
    private static final int MAX_ESCAPE_RUNS = 256;

    private final Descent descent;
    private final CandidateRunner runner;

    /** Whole servers get too few runs to spend any on other seeds. */
    private final boolean isAffordable;

    LargeCuts(Descent descent, CandidateRunner runner) {
        this.descent = descent;
        this.runner = runner;
        this.isAffordable = !descent.scenario().deployment().capabilities().isExpensive();
    }

    /** Cuts until few steps are left, or a cut takes more runs than removing the steps one by one, which is about one run each. */
    void applyWhileCheap() {
        do {
            removeIneffective();
        } while (steps() > Descent.FEW_STEPS && cutWithin(steps()));
    }

    /** Returns whether one cut has succeeded. */
    boolean applyWithManySeeds() {
        return cutWithin(Math.min(MAX_ESCAPE_RUNS, runner.remainingRuns() / 4));
    }

    private int steps() {
        return Steps.count(descent.scenario());
    }

    /** Tries all cuts with one seed after another, in about this many runs. */
    private boolean cutWithin(int runs) {
        List<Scenario> cuts =
                isAffordable && !runner.isOver() ? of(descent.scenario(), descent.violatedAt()) : List.of();
        long seed = descent.capsule().seed();
        Stream<Candidate> candidates = LongStream.range(0, cuts.isEmpty() ? 0 : Math.ceilDiv(runs, cuts.size()))
                .boxed()
                .flatMap(offset -> cuts.stream().map(fewer -> new Candidate(0, fewer, seed + offset)));
        return descent.acceptFirst(candidates, runner, Long.MAX_VALUE);
    }

    /** Returns the cuts of a scenario that fails at a time, largest first. */
    static List<Scenario> of(Scenario scenario, Duration violated) {
        int steps = Steps.count(scenario);
        Stream<Scenario> withoutStart =
                Stream.of(8, 2).map(part -> Steps.since(violated.minus(violated.dividedBy(part)), scenario));
        return Stream.of(
                        Steps.withoutKinds(scenario),
                        Stream.of(Steps.withoutBackground(violated, scenario)),
                        withoutStart,
                        Steps.without(Math.ceilDiv(steps, 2), scenario))
                .flatMap(cuts -> cuts)
                .filter(fewer -> (steps - Steps.count(fewer)) * SMALLEST_PART >= steps)
                .distinct()
                .filter(ScenarioSimplifier.noHarsherThan(scenario))
                .sorted(Comparator.comparingInt(Steps::count))
                .toList();
    }

    /** Removes the faults that had no effect and the steps after the violation, which hardly changes the run. */
    private void removeIneffective() {
        if (!isAffordable || runner.isOver()) {
            return;
        }
        Scenario scenario = descent.scenario();
        Run run = Runner.prepare(scenario, descent.capsule().seed());
        if (runner.unlessOver(isOver -> run.findViolation(ProgressListener.cancellingWhen(isOver)))
                .isEmpty()) {
            return;
        }
        List<Fault> listed = scenario.faults().faults();
        // the run has the listed faults first, with node ids instead of roles
        List<Fault> resolved = run.allFaults().faults();
        List<Fault> effective = run.effectiveFaults().faults();
        FaultPlan kept = new FaultPlan(IntStream.range(0, listed.size())
                .filter(index -> effective.contains(resolved.get(index)))
                .mapToObj(listed::get)
                .toList());
        descent.remove(
                Steps.built(scenario.edit().faults(kept)).stream()
                        .map(fewer -> Steps.until(descent.violatedAt(), fewer))
                        .filter(fewer -> Steps.count(fewer) < Steps.count(scenario)),
                runner);
    }
}
