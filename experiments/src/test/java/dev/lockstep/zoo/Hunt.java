package dev.lockstep.zoo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.StopWatch;
import dev.lockstep.scenario.Violation;
import dev.lockstep.shrink.ShrinkLimits;
import dev.lockstep.shrink.ShrinkListener;
import dev.lockstep.shrink.Shrinker;
import dev.lockstep.shrink.Shrunk;
import dev.lockstep.store.Capsule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Looks for mutants in one way, until one is found or the budget is spent. */
final class Hunt {

    private static final Duration LONGEST_SHRINKING = Duration.ofMinutes(1);

    private final Strategy strategy;
    private final List<JsonNode> habitats;
    private final Budget budget;

    /**
     * What may be spent on one mutant.
     *
     * @param seeds most runs
     * @param cpuSeconds most time of the CPU
     * @param shrinkingRuns most runs to make a failure simpler; 0 if it stays as it is
     */
    record Budget(int seeds, double cpuSeconds, int shrinkingRuns) {}

    /**
     * What came of a hunt.
     *
     * @param seeds how many runs it took
     * @param cpuSeconds time of the CPU for them
     * @param violation that gave the mutant away, or null if nothing did
     * @param steps faults and administrative actions that are left in the simplest run that fails alike; -1 if nobody looked
     * @param falseAlarm what that run violates on unmutated code; null if it passes, or if nothing was shrunk
     */
    record Outcome(
            int seeds,
            double cpuSeconds,
            @Nullable Violation violation,
            int steps,
            @Nullable Violation falseAlarm) {}

    Hunt(Strategy strategy, List<JsonNode> habitats, Budget budget) {
        this.strategy = strategy;
        this.habitats = habitats;
        this.budget = budget;
    }

    /** Hunts for a protocol of which these classes were changed. */
    Outcome hunt(Map<String, byte[]> mutated) throws Exception {

        return new MutantLoader(mutated).call(this::search);
    }

    /** Runs the protocol as it is, and returns what checks say against it: false alarms, or bugs of ours. */
    List<String> alarms() {
        Strategy.Search search = begin();
        List<String> alarms = new ArrayList<>();
        for (int number = 1; number <= budget.seeds; number++) {
            Run run = search.next(number);
            run.findViolation(ProgressListener.NONE)
                    .ifPresent(violation ->
                            alarms.add(run.scenario().name() + ", seed " + run.seed() + ": " + violation.text()));
        }
        return alarms;
    }

    private Strategy.Search begin() {
        List<Scenario> scenarios =
                habitats.stream().map(tree -> ScenarioTree.of(tree).bind()).toList();
        return strategy.begin(scenarios);
    }

    private Outcome search() throws Exception {
        Strategy.Search search = begin();
        double cpuSeconds = 0;
        int number = 0;
        while (number < budget.seeds && cpuSeconds < budget.cpuSeconds) {
            number++;
            Run run = search.next(number);
            StopWatch watch = StopWatch.start();
            Optional<Violation> broken = run.findViolation(ProgressListener.NONE);
            cpuSeconds += watch.cpuSeconds();
            if (broken.isPresent()) {
                return shrunk(number, cpuSeconds, run, broken.get());
            }
        }
        return new Outcome(number, cpuSeconds, null, -1, null);
    }

    private Outcome shrunk(int seeds, double cpuSeconds, Run run, Violation broken) throws Exception {
        if (budget.shrinkingRuns == 0) {
            return new Outcome(seeds, cpuSeconds, broken, -1, null);
        }
        Scenario resolved = Capsule.of(run, broken).resolvedScenario();
        Shrunk shrunk = new Shrinker(new ShrinkLimits(budget.shrinkingRuns, LONGEST_SHRINKING, 1))
                .shrink(resolved, run.seed(), broken, ShrinkListener.NONE);
        return new Outcome(
                seeds,
                cpuSeconds,
                broken,
                shrunk.steps(),
                withoutMutation(shrunk.capsule()).orElse(null));
    }

    /** Runs a capsule on the correct protocol. It passes through text because its options are classes of the mutant's loader. */
    private static Optional<Violation> withoutMutation(Capsule capsule) throws Exception {
        String yaml = capsule.resolvedScenario().toYaml();
        return MutantLoader.callUnmutated(
                () -> Runner.prepare(Scenario.fromYaml(yaml), capsule.seed()).findViolation(ProgressListener.NONE));
    }
}
