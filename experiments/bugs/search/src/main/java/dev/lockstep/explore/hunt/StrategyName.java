package dev.lockstep.explore.hunt;

import dev.lockstep.coverage.CombinationCoverage;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.explore.Draft;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.Strategy;
import dev.lockstep.explore.corpus.CorpusStore;
import dev.lockstep.explore.generate.ClusterGenerator;
import dev.lockstep.explore.generate.EpisodeStrategy;
import dev.lockstep.explore.generate.EquivocationStrategy;
import dev.lockstep.explore.generate.RoundsGenerator;
import dev.lockstep.explore.generate.SwarmStrategy;
import dev.lockstep.explore.generate.UpgradeGenerator;
import dev.lockstep.explore.guided.GuidedStrategy;
import dev.lockstep.explore.guided.RunFamily;
import dev.lockstep.explore.rounds.RoundsPlanner;
import dev.lockstep.fault.FaultType;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Scenario;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The exploration strategies that users can select. */
public enum StrategyName {
    /** Runs the scenario unchanged with different seeds. */
    RANDOM,
    /** Enables a random subset of faults, options and workloads in each run. */
    SWARM,
    /** Generates clusters and workloads like {@link #SWARM}, but uses link priorities instead of faults. */
    PRIORITIES,
    /** Combines {@link #SHORT} runs, swarm runs with triggers, and mutants of the runs that increased coverage. */
    GUIDED,
    /** Runs the scenario in every order in which its first messages and timers can be handled. */
    EXHAUSTIVE,
    /** Another name for {@link #GUIDED}. */
    MIXED,
    /** Enumerates single faults, pairs and triples on small clusters, and samples runs of up to ten steps. */
    SHORT,

    /** Paces the faults by the progress of the cluster. {@link #GUIDED} includes such runs if the nodes have threads. */
    ROUNDS;

    /** Returns this strategy for a starting scenario and its pinned fields. */
    public Strategy on(Scenario base, Pins pins) {
        return on(base, pins, CorpusStore.NONE, null, null);
    }

    /** Returns this strategy with a store for its corpus, and the enumeration from which to resume. {@link #GUIDED} leaves out {@code omitted}. */
    Strategy on(
            Scenario given,
            Pins all,
            CorpusStore store,
            @Nullable CombinationCoverage before,
            @Nullable RunFamily omitted) {
        return on(start(given, all, false), store, before, omitted);
    }

    /** Returns {@link #GUIDED} for a caller whose few hundred runs must reach every feature. */
    @Internal
    public static Strategy broad(Scenario base, Pins pins) {
        return GUIDED.on(start(base, pins, true), CorpusStore.NONE, null, null);
    }

    private static Start start(Scenario given, Pins all, boolean isBroad) {
        // controllers are fitted to each generated run, which a pin would undo
        Scenario controlled = all.only("controllers").applyTo(given, given);
        // so is an upgrade
        Scenario overridden = all.only("overrides").applyTo(controlled, controlled);
        boolean hasUpgrade = UpgradeGenerator.hasUpgrade(overridden);
        Scenario base = hasUpgrade ? overridden : controlled;
        Pins pins = hasUpgrade ? all.except("overrides") : all;
        return new Start(base, new ClusterGenerator(base, pins.except("controllers"), isBroad));
    }

    /** The user's scenario, and the generator of its variations. */
    private record Start(Scenario base, ClusterGenerator clusters) {}

    private Strategy on(
            Start start, CorpusStore store, @Nullable CombinationCoverage before, @Nullable RunFamily omitted) {
        Scenario base = start.base;
        ClusterGenerator clusters = start.clusters;
        if (this != RANDOM && this != EXHAUSTIVE) {
            clusters.requireAllowedFaults(type -> this != PRIORITIES || type == FaultType.DEGRADE);
        }

        return switch (this) {
            case RANDOM, EXHAUSTIVE -> seed -> Draft.of(() -> new PlannedRun(base, seed));
            case SWARM -> new SwarmStrategy(clusters, false);
            case PRIORITIES -> new SwarmStrategy(clusters, true);
            case SHORT ->
                new GuidedStrategy(clusters, EnumSet.of(RunFamily.ENUMERATED, RunFamily.SHORT), store, before);
            case GUIDED, MIXED -> new GuidedStrategy(clusters, guidedFamilies(clusters, omitted), store, before);
            case ROUNDS -> {
                new RoundsPlanner(clusters).obstacle().ifPresent(reason -> {
                    throw new InvalidInputException(
                            "--strategy rounds must not be used for scenario " + base.name() + ": " + reason);
                });
                yield new GuidedStrategy(clusters, EnumSet.of(RunFamily.ROUNDS), CorpusStore.NONE, null);
            }
        };
    }

    private static Set<RunFamily> guidedFamilies(ClusterGenerator clusters, @Nullable RunFamily omitted) {
        Set<RunFamily> families = EnumSet.of(RunFamily.LONG, RunFamily.MUTATED);
        // the long runs of an application are short, and are the ones that aim at it
        if (!clusters.hasApplication()) {
            families.addAll(List.of(RunFamily.ENUMERATED, RunFamily.SHORT));
        }
        // plain nodes are so cheap that many short runs find more
        if (new RoundsPlanner(clusters).obstacle().isEmpty() && new RoundsGenerator(clusters).hasThreads()) {
            families.add(RunFamily.ROUNDS);
        }
        if (!clusters.hasPinnedFaults() && new EquivocationStrategy(clusters).isPossible()) {
            families.add(RunFamily.EQUIVOCATION);
        }
        if (new EpisodeStrategy(clusters).isPossible()) {
            families.add(RunFamily.EPISODES);
        }
        families.remove(omitted);
        return families;
    }
}
