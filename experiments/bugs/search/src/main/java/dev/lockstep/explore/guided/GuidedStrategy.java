package dev.lockstep.explore.guided;

import dev.lockstep.coverage.CombinationCoverage;
import dev.lockstep.explore.BranchPoint;
import dev.lockstep.explore.Draft;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.StepType;
import dev.lockstep.explore.Strategy;
import dev.lockstep.explore.Tried;
import dev.lockstep.explore.corpus.CorpusStore;
import dev.lockstep.explore.enumerate.Enumeration;
import dev.lockstep.explore.generate.ClusterGenerator;
import dev.lockstep.explore.generate.EpisodeStrategy;
import dev.lockstep.explore.generate.EquivocationStrategy;
import dev.lockstep.explore.generate.FaultPhase;
import dev.lockstep.explore.generate.PowerFailures;
import dev.lockstep.explore.generate.ShortRunGenerator;
import dev.lockstep.explore.generate.SwarmStrategy;
import dev.lockstep.explore.rounds.Rounds;
import dev.lockstep.explore.rounds.RoundsPlanner;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Combines several {@linkplain RunFamily families of runs}, with feedback. Runs that reach something new form a {@link Corpus}, and earn
 * their family a larger part of the budget. Triggers and message faults name the steps that earlier runs have taken.
 *
 * <p>A step is an event, message, timer or disk operation of a replica. There are four mutations. A <i>branch</i> repeats a
 * run up to one of its rarest steps, and adds faults there. A <i>crash point</i> adds a power failure where an assertion was
 * first satisfied. A <i>variation</i> has a new seed and further triggers. A <i>splice</i> joins the early faults of one run
 * to the later faults of another.
 */
public final class GuidedStrategy implements Strategy {

    /** The fraction of mutants that test a crash point, while there are any. */
    private static final double CRASH_POINT = 0.25;

    // conditional probabilities: 60 % of the other mutants are branches, 12 % splices and 28 % variations with a new
    // seed
    private static final double BRANCH = 0.6;
    private static final double SPLICE = 0.3;

    /** The consecutive seeds in which an application's runs combine each opening fault with each last one. Mutants wait. */
    private static final int APPLICATION_RUNS_FIRST = 33;

    /** The priority of rounds if no visible state can guide the other families. It gives them about nine tenths of the events. */
    private static final double ROUNDS_OF_SERVERS = 80;

    /** The priority of long runs if the nodes are plain, and so cheap enough for hundreds of faults in a run. */
    private static final double LONG_OF_PLAIN_NODES = 4;

    private static final int FADING_RUNS = 32;

    /** Episodes give no verdict on recovery, so they wait until a short exploration has had the runs that do. */
    private static final int RUNS_BEFORE_EPISODES = 16;

    private final ClusterGenerator clusters;
    private final Set<RunFamily> families;
    private final SwarmStrategy swarm;
    private final EquivocationStrategy equivocation;
    private final EpisodeStrategy episodes;
    private final RoundsPlanner rounds;
    private final boolean hasPlainNodes;
    private final Pins pins;
    private final Corpus corpus;
    private final Iterator<PlannedRun> stored;
    private final @Nullable Enumeration enumeration;
    private final FamilyScheduler scheduler = new FamilyScheduler();
    private final CrashPoints crashPoints = new CrashPoints();
    private long planned;

    /** The number of steps of each type in the latest short run that had any. Drafts share it, so it is replaced, not modified. */
    private SortedMap<StepType, Integer> shortSteps = new TreeMap<>(StepType.ORDER);

    /** The same for long runs. */
    private SortedMap<StepType, Integer> longSteps = shortSteps;

    /** A fading sum over the runs of episodes, which shows which types are frequent under a light load. */
    private SortedMap<StepType, Integer> episodeSteps = shortSteps;

    /**
     * Creates the strategy for one exploration.
     *
     * @param families must include a family that is sampled from scratch
     * @param before the enumeration from which to resume, or null
     */
    public GuidedStrategy(
            ClusterGenerator clusters,
            Set<RunFamily> families,
            CorpusStore store,
            @Nullable CombinationCoverage before) {
        this.clusters = clusters;
        this.families = families;
        this.swarm = new SwarmStrategy(clusters, false);
        this.equivocation = new EquivocationStrategy(clusters);
        this.episodes = new EpisodeStrategy(clusters);
        this.rounds = new RoundsPlanner(clusters);

        this.hasPlainNodes = families.contains(RunFamily.SHORT)
                && !families.contains(RunFamily.ROUNDS)
                && clusters.base().deployment().capabilities().isStateVisible();
        this.pins = clusters.pins();
        this.corpus = new Corpus(store);
        this.stored = store.stored().iterator();
        this.enumeration = families.contains(RunFamily.ENUMERATED) && !clusters.hasPinnedFaults()
                ? new Enumeration(clusters, before)
                : null;
    }

    @Override
    public Draft draft(long seed) {
        // alternate stored runs with new ones, so that a short exploration does more than repeat the corpus
        if (planned++ % 2 == 0 && stored.hasNext()) {
            PlannedRun run = stored.next();
            return Draft.of(() -> run).notifying(corpus::offer);
        }
        if (clusters.hasPinnedFaults()) {
            return swarm.draft(seed).notifying(corpus::offer);
        }
        Map<RunFamily, Double> priorities = priorities();
        if (planned <= RUNS_BEFORE_EPISODES) {
            priorities.remove(RunFamily.EPISODES);
        }
        RunFamily family = scheduler.next(priorities);
        return draft(family, seed).notifying(tried -> learn(family, seed, tried));
    }

    private Draft draft(RunFamily family, long seed) {
        SortedMap<StepType, Integer> steps = switch (family) {
            case LONG -> longSteps;
            case EPISODES -> episodeSteps;
            default -> shortSteps;
        };
        return draft(family, seed, steps);
    }

    /** Plans a run of one family, whose triggers and message faults name the given steps. */
    public Draft draft(RunFamily family, long seed, SortedMap<StepType, Integer> steps) {
        KeyedDraw draw = new KeyedDraw(seed, "explore", "guided", 0);
        return switch (family) {
            case ENUMERATED -> Objects.requireNonNull(enumeration).next(seed, steps);
            case SHORT -> Draft.of(() -> shortRun(draw, seed, steps));
            case LONG -> swarm.draft(seed, steps);

            case ROUNDS -> rounds.draft(seed);
            case EQUIVOCATION -> equivocation.draft(seed);
            case EPISODES -> Draft.of(() -> episodes.plan(seed, steps));
            case MUTATED -> {
                Supplier<Optional<PlannedRun>> mutant = mutant(draw, seed);
                Draft instead = draft(clusters.hasApplication() ? RunFamily.LONG : RunFamily.SHORT, seed);
                yield Draft.of(() -> mutant.get().orElseGet(instead.builder()));
            }
        };
    }

    public Set<RunFamily> families() {
        return families;
    }

    /** Returns the families that have a run to offer now, each with its relative part of the budget. */
    public Map<RunFamily, Double> priorities() {
        Map<RunFamily, Double> priorities = new EnumMap<>(RunFamily.class);
        families.forEach(family -> priorities.put(family, family.priority));
        if (enumeration == null || !enumeration.hasNext()) {
            priorities.remove(RunFamily.ENUMERATED);
        } else if (enumeration.hasSingles()) {
            priorities.put(RunFamily.ENUMERATED, RunFamily.LONG.priority);
        }
        if (scheduler.isWarm()
                && !clusters.base().deployment().capabilities().isStateVisible()
                && !clusters.hasApplication()) {
            priorities.replace(RunFamily.ROUNDS, ROUNDS_OF_SERVERS);
        }
        if (hasPlainNodes) {
            priorities.replace(RunFamily.LONG, LONG_OF_PLAIN_NODES);
        }
        if (families.contains(RunFamily.EQUIVOCATION) && equivocation.isSecondary()) {
            priorities.put(RunFamily.EQUIVOCATION, RunFamily.ENUMERATED.priority);
        }
        if (corpus.isEmpty() || (clusters.hasApplication() && planned <= APPLICATION_RUNS_FIRST)) {
            priorities.remove(RunFamily.MUTATED);
        }
        return priorities;
    }

    private void learn(RunFamily family, long seed, Tried tried) {
        rounds.learn(tried);
        if (family == RunFamily.EPISODES) {
            SortedMap<StepType, Integer> sum = new TreeMap<>(episodeSteps);
            sum.replaceAll((type, count) -> count - count / FADING_RUNS);
            tried.steps().counts().forEach((type, count) -> sum.merge(type, count, Integer::sum));
            episodeSteps = sum;
        }
        if (family == RunFamily.ROUNDS || family == RunFamily.EQUIVOCATION || family == RunFamily.EPISODES) {
            // the faults of such a run fit only its own timing, so it is no parent of mutants
            scheduler.record(family, tried.events(), 0);
            return;
        }
        scheduler.record(family, tried.events(), corpus.offer(tried));
        // a mutant with its parent's seed repeats the parent's steps
        if (tried.seed() == seed) {
            crashPoints.offer(tried);
        }
        shortSteps = updated(shortSteps, tried, family == RunFamily.SHORT);
        longSteps = updated(longSteps, tried, family == RunFamily.LONG);
    }

    /** A run of another length contributes only the types that are still unknown, as rare ones. */
    private static SortedMap<StepType, Integer> updated(
            SortedMap<StepType, Integer> known, Tried tried, boolean isOfSameLength) {
        SortedMap<StepType, Integer> counts = tried.steps().counts();
        if (!isOfSameLength && known.keySet().containsAll(counts.keySet())) {
            return known;
        }
        SortedMap<StepType, Integer> updated = new TreeMap<>(known);
        counts.forEach((type, count) -> updated.put(type, isOfSameLength ? count : known.getOrDefault(type, 1)));
        return updated;
    }

    /** Plays a run with rounds, to record the scenario that describes it completely. */
    @Override
    public Scenario scenario(long seed) {
        PlannedRun run = draft(seed).builder().get();
        if (run.rounds() == null) {
            return run.scenario();
        }
        Rounds played = new Rounds(run.scenario(), run.seed(), run.rounds(), List.of(), () -> false);
        played.play();
        return played.recorded();
    }

    @Override
    public @Nullable CombinationCoverage combinations() {
        return enumeration == null ? null : enumeration.coverage();
    }

    private PlannedRun shortRun(KeyedDraw draw, long seed, SortedMap<StepType, Integer> steps) {
        ShortRunGenerator generator = new ShortRunGenerator(clusters, draw);
        return new PlannedRun(generator.scenario(generator.sample(seed), seed, steps), seed);
    }

    /** Chooses from the corpus now, and returns the rest of the work. */
    private Supplier<Optional<PlannedRun>> mutant(KeyedDraw draw, long seed) {
        if (crashPoints.hasNext() && draw.happens("crash point", CRASH_POINT)) {
            CrashPoints.CrashPoint crash = crashPoints.next();
            return () -> mutate(crash.run(), crash.run().seed(), draw, plan -> plan.crashAfter(crash.point()));
        }
        Corpus.Entry entry = corpus.choose(draw, "parent");
        PlannedRun parent = entry.run();
        if (draw.happens("branch", BRANCH)) {
            Optional<BranchPoint> chosen = corpus.chooseBranchPoint(entry, draw);
            return () -> chosen.flatMap(
                    point -> mutate(parent, parent.seed(), draw, plan -> plan.branch(point, entry.stepCounts())));
        }
        if (draw.happens("splice", SPLICE)) {
            Scenario donor = corpus.choose(draw, "donor").run().scenario();
            return () -> FaultPhase.of(donor, clusters.catalogs())
                    .flatMap(phase -> mutate(parent, parent.seed(), draw, plan -> plan.splice(donor, phase)));
        }
        return () -> mutate(
                parent, seed, draw, plan -> plan.thin(Duration.ZERO).addTriggers(entry.stepCounts(), Duration.ZERO));
    }

    /**
     * Returns a mutant, or empty if the parent has no fault-injection phase or the mutation violates a pin or the fault
     * model.
     */
    private Optional<PlannedRun> mutate(
            PlannedRun parent, long seed, KeyedDraw draw, UnaryOperator<PlanMutator> change) {
        Scenario before = parent.scenario();
        return FaultPhase.of(before, clusters.catalogs())
                .flatMap(phase ->
                        change.apply(new PlanMutator(before, phase, draw)).build())
                .map(after -> PowerFailures.of(after, seed).restrict(after))
                .filter(after -> pins.applyTo(after, before).equals(after))
                .map(after -> new PlannedRun(after, seed));
    }
}
