package dev.lockstep.zoo;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.lockstep.property.NoVerdictException;
import dev.lockstep.property.Simulations;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Violation;
import dev.lockstep.shrink.ShrinkLimits;
import dev.lockstep.shrink.ShrinkListener;
import dev.lockstep.shrink.Shrinker;
import dev.lockstep.shrink.Shrunk;
import dev.lockstep.store.Capsule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Looks for mutants in one way, until one is found or the budget is spent. */
final class Hunt {

    private final Strategy strategy;
    private final List<JsonNode> habitats;
    private final Budget budget;

    /**
     * What may be spent on one mutant.
     *
     * @param seeds most runs
     * @param cpuSeconds most time of the CPU
     * @param shrinkingRuns most runs to make a failure simpler; 0 if it stays as it is
     * @param firstSeed the seed of the first run
     */
    record Budget(int seeds, double cpuSeconds, int shrinkingRuns, long firstSeed) {

        Budget(int seeds, double cpuSeconds, int shrinkingRuns) {
            this(seeds, cpuSeconds, shrinkingRuns, 1);
        }
    }

    /**
     * What came of a hunt.
     *
     * @param seeds how many runs it took
     * @param cpuSeconds time of the CPU for them
     * @param violation that gave the mutant away, or null if nothing did
     * @param steps faults and administrative actions that are left in the simplest run that fails alike; -1 if nobody looked
     * @param falseAlarm why the regression test of that run fails on unmutated code; null if it passes, or if nothing was shrunk
     */
    record Outcome(
            int seeds,
            double cpuSeconds,
            @Nullable Violation violation,
            int steps,
            @Nullable String falseAlarm) {}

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
        Budget unlimited = new Budget(budget.seeds, Double.POSITIVE_INFINITY, 0, budget.firstSeed);
        return strategy.search(scenarios(), unlimited, false).failures().stream()
                .map(capsule -> capsule.resolvedScenario().name() + ", seed " + capsule.seed() + ": "
                        + capsule.violation().text())
                .toList();
    }

    private List<Scenario> scenarios() {
        return habitats.stream().map(tree -> ScenarioTree.of(tree).bind()).toList();
    }

    private Outcome search() throws Exception {
        Strategy.Search search = strategy.search(scenarios(), budget, true);
        return search.failures().isEmpty()
                ? new Outcome(search.runs(), search.cpuSeconds(), null, -1, null)
                : shrunk(search.runs(), search.cpuSeconds(), search.failures().get(0));
    }

    private Outcome shrunk(int seeds, double cpuSeconds, Capsule failure) throws Exception {
        Violation broken = failure.violation();
        if (budget.shrinkingRuns == 0) {
            return new Outcome(seeds, cpuSeconds, broken, -1, null);
        }
        Scenario resolved = failure.resolvedScenario();
        Shrunk shrunk = new Shrinker(new ShrinkLimits(budget.shrinkingRuns, ShrinkLimits.DEFAULT_EVENTS, 1))
                .shrink(resolved, failure.seed(), broken, ShrinkListener.NONE);
        return new Outcome(
                seeds,
                cpuSeconds,
                broken,
                shrunk.steps(),
                withoutMutation(shrunk.capsule()).orElse(null));
    }

    /** Replays a capsule on the correct protocol, as a user's regression test does, and returns why that fails. */
    private static Optional<String> withoutMutation(Capsule capsule) throws Exception {
        Path directory = Files.createTempDirectory("zoo");
        try {
            Path file = capsule.write(directory);
            MutantLoader.callUnmutated(() -> Simulations.replay(file));
            return Optional.empty();
        } catch (AssertionError | NoVerdictException failure) {
            return Optional.of(String.valueOf(failure.getMessage()));
        } finally {
            MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }
}
