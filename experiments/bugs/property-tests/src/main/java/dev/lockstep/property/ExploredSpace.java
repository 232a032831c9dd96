package dev.lockstep.property;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.StepType;
import dev.lockstep.explore.generate.FaultCatalog;
import dev.lockstep.explore.generate.ScenarioGenerator;
import dev.lockstep.explore.guided.GuidedStrategy;
import dev.lockstep.explore.guided.RunFamily;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.UndecidedChecks;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.shrink.Simplifier;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Workload;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import org.jspecify.annotations.Nullable;

/**
 * The runs of exploration that a {@link Simulated} parameter allows. Only attributes that the user has written restrict them. A run
 * depends only on jqwik's random source, never on earlier tries, so that jqwik can regenerate a stored sample.
 */
final class ExploredSpace {

    /** The fraction of tries that remain bounded runs, which are never discarded. */
    private static final double BOUNDED = 0.1;

    /**
     * Scales the fraction of bounded runs if operations need a quorum. Their dense load then takes
     * several times the events of other runs.
     */
    private static final double DENSE_WITH_QUORUM = 0.5;

    private static final int ATTEMPTS = 4;

    private final ScenarioSpace space;
    private final Set<String> written;
    private final RunningProperty property;
    private final double denseWeight;
    private final Map<List<String>, GuidedStrategy> strategies = new HashMap<>();
    private final Map<RunFamily, SortedMap<StepType, Integer>> stepCounts = new EnumMap<>(RunFamily.class);
    private final ScenarioGenerator.Limits limits;

    private ExploredSpace(ScenarioSpace space, Set<String> written, RunningProperty property) {
        this.space = space;
        this.written = written;
        this.property = property;
        this.denseWeight = space.simplest().deployment().quorum() > 1 ? DENSE_WITH_QUORUM : 1;
        this.limits =
                space.plans(FaultCatalog.Factory.WITHOUT_SOCKETS).limits(space.actions(), !space.linearizability());
    }

    /** Returns the scenarios of a parameter: runs of exploration where possible, and otherwise bounded ones. */
    static Arbitrary<Scenario> scenarios(Simulated simulated, @Nullable RunningProperty property) {
        ScenarioSpace space = ScenarioSpace.of(simulated);
        if (property == null) {
            return space.scenarios();
        }
        GeneratedArbitrary<Scenario> scenarios = scenarios(simulated, space, property);
        return property.leavesEdgeCasesOpen(simulated) ? new EdgeCasesOnce<>(scenarios, scenarios.edges()) : scenarios;
    }

    private static GeneratedArbitrary<Scenario> scenarios(
            Simulated simulated, ScenarioSpace space, RunningProperty property) {
        GeneratedArbitrary<Scenario> bounded = space.scenarios();
        Optional<Set<String>> written = property.writtenAttributes(simulated);
        String obstacle = written.isEmpty()
                ? "the class file has no @Simulated directly on a Scenario parameter"
                : obstacle(space, written.get());
        if (obstacle != null) {
            property.omissions()
                    .add("the runs of explore" + (space.actions() == 0 ? ", administrative actions" : "")
                            + (space.liveness() ? "" : ", liveness bounds") + " (" + obstacle + ")");
            return bounded;
        }
        return new ExploredSpace(space, written.orElseThrow(), property).mixedWith(bounded);
    }

    private static @Nullable String obstacle(ScenarioSpace space, Set<String> written) {
        Scenario simplest = space.simplest();
        Pins pins = new Pins(space.set());
        Checks checks = simplest.checks();
        if (written.contains("duration") || pins.has("duration")) {
            return "duration is set";
        } else if (space.faults() == 0 || pins.has("faults") || pins.has("randomFaults")) {
            return "the faults are fixed";
        } else if (checks.hasSetWatchdog()
                || checks.recovery() != null
                || checks.liveness() != null
                || checks.synchronousHop() != null) {
            return "a deadline is set";
        } else if (!checks.invariants()
                || (checks.hasSetLinearizability()
                        && !checks.linearizability()
                        && !pins.has("checks.linearizability"))) {
            return "a safety check is disabled";
        }
        return checks.checksLeaks() || checks.undecided() == UndecidedChecks.FAIL
                ? "checks.leaks or checks.undecided is set"
                : null;
    }

    private GeneratedArbitrary<Scenario> mixedWith(GeneratedArbitrary<Scenario> bounded) {
        if (omitsLiveness()) {
            property.omissions().add("liveness bounds (liveness = false)");
        }
        if (maxActions() == 0) {
            property.omissions().add("administrative actions (actions = 0)");
        }
        if (restrictsKinds()) {
            property.omissions().add("faults other than " + space.kinds());
        }
        Simplifier<Scenario> simplifier = new Deferring(space.simplifier(null), property);
        return new GeneratedArbitrary<>(
                random -> sample(random).orElseGet(() -> bounded.generate().apply(random)),
                bounded.edges(),
                scenario -> property.explored().contains(scenario)
                        ? simplifier
                        : bounded.simplifiers().apply(scenario));
    }

    private Optional<Scenario> sample(Random random) {
        GuidedStrategy strategy = strategy(space.cluster(random));
        property.omissions().offer(strategy.families());
        int attempts = random.nextDouble() < BOUNDED * denseWeight ? 0 : ATTEMPTS;
        for (int attempt = 0; attempt < attempts; attempt++) {
            RunFamily family = choose(strategy, random);
            PlannedRun run = plan(strategy, family, random, stepCounts(family));
            Optional<Scenario> allowed = restricted(run.scenario());
            if (allowed.isPresent()) {
                property.omissions().sampled(family);
                // a prolonged trial checks liveness
                boolean hasTrials = run.hasTrials() && !omitsLiveness();
                return allowed.map(scenario ->
                        property.explored().add(new PlannedRun(described(scenario), run.seed(), null, hasTrials)));
            }
        }
        return Optional.empty();
    }

    /** An empty string does not keep its identity in a builder, so it could not be a label of {@link CurrentTry}. */
    private static Scenario described(Scenario run) {
        return RecordCopy.with(run, "description", ("A run of explore. " + run.description()).strip());
    }

    private GuidedStrategy strategy(Cluster size) {
        List<String> pinned = new ArrayList<>();
        if (written.contains("nodes")) {
            pinned.add("nodes=" + size.replicas());
        }
        if (written.contains("clients")) {
            pinned.add("clients=" + size.clients());
        }
        if (space.linearizability()) {
            pinned.add("checks.linearizability=true");
        }
        pinned.addAll(space.set());
        return strategies.computeIfAbsent(pinned, pins -> {
            Scenario base = FixedFields.in(space.simplest(), pins);
            return (GuidedStrategy) StrategyName.broad(base, new Pins(pins));
        });
    }

    /** Chooses so that each family gets about the same part of the time as in exploration. */
    private RunFamily choose(GuidedStrategy strategy, Random random) {
        Map<RunFamily, Double> weights = new EnumMap<>(strategy.priorities());
        weights.keySet()
                .removeIf(family -> needsFeedback(family)
                        || (family == RunFamily.EQUIVOCATION && !limits.types().test(FaultType.BYZANTINE)));
        // a short run costs about half as much as the others
        weights.computeIfPresent(RunFamily.SHORT, (family, priority) -> 2 * priority);

        double left = random.nextDouble() * weights.values().stream().reduce(0.0, Double::sum);
        for (Map.Entry<RunFamily, Double> weight : weights.entrySet()) {
            left -= weight.getValue();
            if (left < 0) {
                return weight.getKey();
            }
        }
        return RunFamily.LONG;
    }

    /** Rounds count too: they react to their own run, whose seed the property chooses only later. */
    static boolean needsFeedback(RunFamily family) {
        return family == RunFamily.ENUMERATED || family == RunFamily.MUTATED || family == RunFamily.ROUNDS;
    }

    private static PlannedRun plan(
            GuidedStrategy strategy, RunFamily family, Random random, SortedMap<StepType, Integer> steps) {
        return strategy.draft(family, random.nextInt(Integer.MAX_VALUE), steps)
                .builder()
                .get();
    }

    private SortedMap<StepType, Integer> stepCounts(RunFamily family) {
        SortedMap<StepType, Integer> unknown = new TreeMap<>(StepType.ORDER);
        if (!limits.types().test(FaultType.TRIGGER) || family == RunFamily.EQUIVOCATION) {
            return unknown;
        }
        return stepCounts.computeIfAbsent(
                family,
                pilot -> PilotRuns.stepCounts(random -> plan(strategy(space.cluster(random)), pilot, random, unknown)
                        .scenario()));
    }

    /** Removes the faults, actions and checks that the attributes exclude. Returns empty if the run still conflicts with one. */
    private Optional<Scenario> restricted(Scenario run) {
        List<Fault> faults =
                run.faults().faults().stream().filter(this::isAllowed).toList();
        long counted = faults.stream()
                .filter(fault -> FaultType.of(fault) != FaultType.HEAL)
                .count();
        // a property may add a Byzantine replica of its own
        boolean isTooSmall = run.nodes() < space.sizes().get(0)
                && run.deployment().survivedByzantine() == 0
                && space.simplest().deployment().survivedByzantine() > 0;
        if (isTooSmall
                || (written.contains("faults") && counted > space.faults())
                || !space.orderings().contains(run.network().ordering())
                || (!limits.mayBeOpen() && isOpen(run.workload()))) {
            return Optional.empty();
        }
        Scenario allowed = run.toBuilder()
                .faults(new FaultPlan(faults))
                .administration(
                        run.administration().stream().limit(maxActions()).toList())
                .build();
        return Optional.of(allowed)
                .filter(rest -> rest.equals(run) || new FaultModel(run).admits(rest))
                .map(rest -> omitsLiveness() ? ExploredTry.withoutDeadlines(rest) : rest);
    }

    private boolean isAllowed(Fault fault) {
        return !restrictsKinds()
                || FaultType.of(fault) == FaultType.HEAL
                || new FaultPlan(List.of(fault)).flattened().allMatch(limits.isAllowed());
    }

    private static boolean isOpen(Workload load) {
        return load instanceof Phases phases
                ? phases.phases().stream().anyMatch(ExploredSpace::isOpen)
                : load instanceof OpenLoop;
    }

    private boolean restrictsKinds() {
        return !space.kinds().containsAll(List.of(FaultKind.values()));
    }

    private boolean omitsLiveness() {
        return written.contains("liveness") && !space.liveness();
    }

    private int maxActions() {
        return written.contains("actions") && !new Pins(space.set()).has("administration")
                ? space.actions()
                : Integer.MAX_VALUE;
    }

    /** Offers jqwik no candidates if the shrinker of exploration can take the failure, which needs far fewer runs. */
    record Deferring(FixedFields fields, RunningProperty property) implements Simplifier<Scenario> {

        @Override
        public List<Function<Scenario, Stream<Scenario>>> passes() {
            return property.defersShrinking()
                    ? List.of()
                    : fields.passes().stream().map(this::explored).toList();
        }

        private Function<Scenario, Stream<Scenario>> explored(Function<Scenario, Stream<Scenario>> pass) {
            return pass.andThen(candidates -> candidates.map(property.explored()::add));
        }

        @Override
        public long[] distance(Scenario scenario) {
            return fields.distance(scenario);
        }
    }
}
