package dev.lockstep.shrink;

import com.google.common.collect.Iterators;
import dev.lockstep.data.Comparators;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ThreadDelay;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.shrink.CandidateRunner.Reproduction;
import dev.lockstep.store.Capsule;
import dev.lockstep.workload.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A greedy descent from a failing scenario to a locally minimal one, one accepted simplification at a time. */
final class Descent {

    /** A script of this length is not worth a second search. */
    private static final int FEW_OPERATIONS = 6;

    /** With at most this many steps, trying every block is cheap. */
    static final int FEW_STEPS = 8;

    /** A failure that needs no more rounds than this is found by cutting all earlier ones at once. */
    private static final int LAST_ROUNDS = 6;

    /** The number of other seeds with which each removal is retried. */
    private static final int OTHER_SEEDS = 3;

    /** A violation at a later log index or height has too long a history to read. */
    private static final long FEW_ENTRIES = 16;

    /** The factors by which a late failure is made earlier, largest first. */
    private static final List<Integer> SPEEDUPS = List.of(16, 4);

    /** The number of seeds per factor. A rare failure needs many, but each factor gets at most a quarter of the remaining runs. */
    private static final int MAX_SHORT_RUNS = 256;

    private final ShrinkListener listener;
    private final Simplifier<Scenario> simplifier;
    private final UserDeadlines deadlines;
    private Scenario scenario;
    private Capsule capsule;

    Descent(Scenario scenario, Capsule capsule, Simplifier<Scenario> simplifier, ShrinkListener listener) {
        this.scenario = scenario;
        this.capsule = capsule;
        this.listener = listener;
        this.simplifier = simplifier;
        this.deadlines = new UserDeadlines(scenario);
    }

    /** Returns the simplest failing scenario so far. */
    Scenario scenario() {
        return scenario;
    }

    /** Returns the capsule of that scenario. */
    Capsule capsule() {
        return capsule;
    }

    void tried(int runs) {
        listener.tried(runs, Steps.count(scenario));
    }

    /**
     * Retries in the opposite order, shrinking operations before faults. Shrinking faults first can leave a run
     * that fails only by a coincidence that needs many operations. This requires a violation that identifies its
     * operations.
     */
    void retryFrom(Descent start, CandidateRunner runner) {
        if (operations() <= FEW_OPERATIONS
                || start.capsule.violation().facts().operations().isEmpty()) {
            return;
        }
        start.descendWithScript(runner, false);
        long saved = (long) operations() - start.operations();
        if (saved > Math.max(0, Steps.count(start.scenario) - Steps.count(scenario))) {
            scenario = start.scenario;
            capsule = start.capsule;
        }
    }

    /** Returns the length of the script. A generated workload counts as longer than any script worth keeping. */
    private int operations() {
        return scenario.workload() instanceof Script script
                ? script.operations().size()
                : ScriptSimplifier.MAX_BLOCKS + 1;
    }

    /**
     * Replaces the workload with a script of the operations that it invoked, if the script reproduces the failure
     * and shrinks to a few operations.
     *
     * @param triesAll whether to try the whole script if the reductions guided by the violation do not reproduce
     *     the failure
     */
    void descendWithScript(CandidateRunner runner, boolean triesAll) {
        if (scenario.workload() instanceof Script || scenario.clients() == 0 || runner.isOver()) {
            return;
        }
        Scenario recorded = runner.unlessOver(isOver -> ScriptRecorder.scripted(scenario, capsule, isOver))
                .orElse(null);
        Reproduction scripted = recorded == null ? null : runner.first(scriptedCandidates(recorded, triesAll));
        if (recorded == null || scripted == null) {
            return;
        }
        Reproduction generated = new Reproduction(candidate(scenario), capsule);
        accept(scripted);
        descend(runner);
        int invoked = ((Script) recorded.workload()).operations().size();
        if (!ScriptSimplifier.isWorthKeeping((Script) scenario.workload(), invoked)) {
            accept(generated);
        }
    }

    /**
     * Returns the scripted candidates, shortest first, because checking a long passing history can take seconds.
     */
    private Iterator<Candidate> scriptedCandidates(Scenario recorded, boolean triesAll) {
        return Stream.concat(focused(recorded).limit(2), triesAll ? Stream.of(recorded) : Stream.empty())
                .flatMap(ScriptRecorder::variants)
                .filter(ScenarioSimplifier.noHarsherThan(scenario))
                .map(this::candidate)
                .iterator();
    }

    private Stream<Scenario> focused(Scenario from) {
        return ScenarioSimplifier.ofScript(script ->
                        ScriptSimplifier.focused(script, capsule.violation().facts()))
                .apply(from);
    }

    private void accept(Reproduction reproduction) {
        scenario = reproduction.candidate().scenario();
        capsule = reproduction.capsule();
    }

    private Candidate candidate(Scenario simpler) {
        return new Candidate(0, simpler, capsule.seed());
    }

    /** Removes most steps of a long plan with few and short runs: {@link LargeCuts} first, then from the last step backwards. */
    void thinOut(CandidateRunner runner) {
        if (Steps.count(scenario) <= FEW_STEPS) {
            return;
        }
        exhaust(ScenarioSimplifier.withinFaultModel(this::truncateAfterViolation), runner);
        exhaust(ScenarioSimplifier.withinFaultModel(Descent::withDefaultChecks), runner);
        cutRounds(runner);
        LargeCuts cuts = new LargeCuts(this, runner);
        int before;
        do {
            before = Steps.count(scenario);
            cuts.applyWhileCheap();
            exhaust(ScenarioSimplifier.withinFaultModel(Steps::withoutKinds), runner, horizonNanos());
            removeBackwards(runner);
        } while (Steps.count(scenario) > FEW_STEPS && (cuts.applyWithManySeeds() || Steps.count(scenario) < before));
    }

    /**
     * Cuts whole rounds out of a long script: all but the last few, and then blocks of them. Removing only their faults would leave
     * their time and their operations behind.
     */
    private void cutRounds(CandidateRunner runner) {
        if (!(scenario.workload() instanceof Script) || operations() <= ScriptSimplifier.MAX_READABLE) {
            return;
        }
        int rounds = TimeShift.rounds(scenario).size();
        for (int kept = 2; kept <= LAST_ROUNDS && kept < rounds; kept++) {
            if (remove(TimeShift.withoutRounds(0, rounds - kept, scenario), runner)) {
                break;
            }
        }
        removeBackwards(
                TimeShift.rounds(scenario).size() - 1,
                (from, to) -> TimeShift.withoutRounds(from, to, scenario),
                runner);
    }

    /** Spends runs only on removing steps until few are left, for systems whose runs are too slow to try every pass. */
    void removeStepsFirst(CandidateRunner runner) {
        Duration first = Steps.firstBegin(scenario);
        exhaust(ScenarioSimplifier.withinFaultModel(this::truncateAfterViolation), runner);
        keepOne(1, first, runner);
        int before;
        do {
            before = Steps.count(scenario);
            exhaust(ScenarioSimplifier.withinFaultModel(this::truncateAfterViolation), runner);
            removeBackwards(runner);
            exhaust(deadlines::trimmed, runner);
        } while (Steps.count(scenario) > Shrinker.READABLE_STEPS
                && (Steps.count(scenario) < before || removeWithOtherSeed(runner)));
        keepOne(Shrinker.READABLE_STEPS, first, runner);
    }

    /**
     * Tries each of the latest faults of an application alone: at an earlier time, which is cheaper, and then at its own. The
     * other faults may only have decided which node had a role, such as holding a lock, so it is tried on each of its kind.
     */
    private void keepOne(int latest, Duration earlier, CandidateRunner runner) {
        if (!AllowedFaults.hasApplication(scenario) || Steps.count(scenario) <= 1) {
            return;
        }
        AllowedFaults nodes = new AllowedFaults(scenario);
        List<Fault> faults = scenario.faults().faults().stream()
                .filter(fault ->
                        fault.targets().stream().limit(1).anyMatch(node -> nodes.isOfApplication(node, List.of())))
                .sorted(Comparator.comparing(Fault::at).reversed())
                .limit(latest)
                .toList();
        for (Fault fault : faults) {
            for (Duration at : List.of(Comparators.min(earlier, fault.at()), fault.at())) {
                long horizonNanos = horizonNanos()
                        - (deadlines.checksAtEnd() ? 0 : fault.at().minus(at).toNanos());
                if (acceptFirst(Steps.alone(fault, at, scenario).map(this::candidate), runner, horizonNanos)) {
                    return;
                }
            }
        }
    }

    private void removeBackwards(CandidateRunner runner) {
        removeBackwards(Steps.count(scenario), (from, to) -> Stream.of(Steps.withoutRange(from, to, scenario)), runner);
    }

    /**
     * Removes blocks of steps or rounds, latest first, because that leaves the run before them unchanged. The block grows after a
     * success and halves after a failure, so its size adapts to the density of necessary steps.
     */
    private void removeBackwards(
            int count, BiFunction<Integer, Integer, Stream<Scenario>> withoutRange, CandidateRunner runner) {
        int end = count;
        int size = Math.max(1, end / 4);
        boolean wasRemoved = false;
        while (end > 0 && !runner.isOver()) {
            size = Math.min(size, end);
            boolean isRemoved = remove(withoutRange.apply(end - size, end), runner);
            if (isRemoved || size == 1) {
                end -= size;
            }
            if (!isRemoved) {
                size = Math.max(1, size / 2);
            } else if (wasRemoved) {
                size *= 2;
            }
            wasRemoved = isRemoved;
        }
    }

    boolean remove(Stream<Scenario> smaller, CandidateRunner runner) {
        return acceptFirst(smaller.map(this::candidate), runner, horizonNanos());
    }

    /**
     * Retries the removal of steps with other seeds, and returns whether one succeeded. A step may be necessary only
     * because it shifts the timing of this seed.
     */
    boolean removeWithOtherSeed(CandidateRunner runner) {
        Scenario from = scenario;
        long seed = capsule.seed();
        List<Scenario> fewer = runner.isOver()
                ? List.of()
                : Stream.concat(Steps.withoutKinds(from), Steps.without(1, from))
                        .toList();
        return acceptFirst(
                LongStream.rangeClosed(1, OTHER_SEEDS)
                        .boxed()
                        .flatMap(offset -> fewer.stream().map(simpler -> new Candidate(0, simpler, seed + offset))),
                runner,
                Long.MAX_VALUE);
    }

    /** Moves a violation that is late in the log towards its start. */
    void shortenLog(CandidateRunner runner) {
        boolean isShorter = true;
        while (isShorter && isLateInLog()) {
            isShorter = failEarlier(runner);
        }
    }

    private boolean isLateInLog() {
        return capsule.violation().facts().indexes().stream().min(Long::compare).orElse(0L) > FEW_ENTRIES;
    }

    private Stream<Scenario> withLastOperations(Scenario from) {
        return isLateInLog()
                ? ScenarioSimplifier.ofScript(
                                script -> ScriptSimplifier.lastOperations(script, from.nodes() / from.groups()))
                        .apply(from)
                : Stream.empty();
    }

    /**
     * Keeps only the last part before the violation, and tries it with many seeds. A failure that needs one unlucky round occurs late
     * only by chance. Yet no earlier round can be removed with the same seed, because that changes all later random choices.
     */
    private boolean failEarlier(CandidateRunner runner) {
        if (scenario.deployment().capabilities().isExpensive()) {
            return false;
        }
        long seed = capsule.seed();
        for (int speedup : SPEEDUPS) {
            int seeds = Math.min(MAX_SHORT_RUNS, runner.remainingRuns() / 4);
            Stream<Candidate> candidates = TimeShift.lastPart(speedup, violatedAt(), scenario)
                    .flatMap(part ->
                            LongStream.range(0, seeds).mapToObj(offset -> new Candidate(0, part, seed + offset)));
            if (acceptFirst(candidates, runner, Long.MAX_VALUE)) {
                return true;
            }
        }
        return false;
    }

    Duration violatedAt() {
        Violation violation = capsule.violation();
        return Duration.ofNanos(Objects.requireNonNullElse(violation.facts().occurredNanos(), violation.timeNanos()));
    }

    /** Descends until neither this seed nor another allows a simplification. */
    void descendWithOtherSeeds(CandidateRunner runner) {
        do {
            descend(runner);
        } while (removeWithOtherSeed(runner));
    }

    boolean acceptFirst(Stream<Candidate> candidates, CandidateRunner runner, long horizonNanos) {
        Predicate<Scenario> isAdmitted = ScenarioSimplifier.noHarsherThan(scenario);
        Reproduction reproduction = runner.first(
                Iterators.filter(candidates.iterator(), candidate -> isAdmitted.test(candidate.scenario())),
                horizonNanos);
        if (reproduction != null) {
            accept(reproduction);
        }
        return reproduction != null;
    }

    /** Returns a time shortly after the violation. A candidate that has not failed by then rarely fails later. */
    private long horizonNanos() {
        long violatedNanos = capsule.violation().timeNanos();
        return violatedNanos + violatedNanos / 10;
    }

    /** Repeats all passes until none of them simplifies the scenario. */
    void descend(CandidateRunner runner) {
        List<Function<Scenario, Stream<Scenario>>> passes = new ArrayList<>();
        passes.add(this::truncateAfterViolation);
        passes.add(Descent::withDefaultChecks);
        passes.add(this::focused);
        passes.add(from -> focused(from).limit(1).flatMap(ScriptRecorder::variants));
        passes.add(this::withLastOperations);
        passes.replaceAll(ScenarioSimplifier::withinFaultModel);
        passes.add(deadlines::trimmed);
        passes.addAll(simplifier.passes());
        boolean isSimpler = true;
        while (isSimpler && !runner.isOver()) {
            isSimpler = false;
            for (Function<Scenario, Stream<Scenario>> pass : passes) {
                isSimpler |= exhaust(pass, runner);
            }
        }
    }

    /**
     * Replaces triggers with the faults that they injected, if that leads to a simpler scenario. This runs last,
     * because a fault at a fixed time misses its window when anything before it changes.
     */
    void descendWithoutTriggers(CandidateRunner runner) {
        if (!scenario.faults().hasTrigger() || runner.isOver()) {
            return;
        }
        Scenario triggered = scenario;
        Capsule ofTriggered = capsule;
        Run run = Runner.prepare(triggered, capsule.seed());
        if (runner.unlessOver(isOver -> run.findViolation(ProgressListener.cancellingWhen(isOver)))
                .isEmpty()) {
            return;
        }
        Reproduction plain = runner.first(Steps.built(triggered.edit().faults(run.unwrappedFaults())).stream()
                .filter(ScenarioSimplifier.noHarsherThan(triggered))
                .map(this::candidate)
                .iterator());
        if (plain == null) {
            return;
        }
        scenario = plain.candidate().scenario();
        capsule = plain.capsule();
        descend(runner);
        if (Arrays.compare(simplifier.distance(scenario), simplifier.distance(triggered)) >= 0) {
            scenario = triggered;
            capsule = ofTriggered;
        }
    }

    /** Narrows the faults that slow down unnamed threads to the one name that reproduces the failure, if there is one. */
    void nameSlowThreads(CandidateRunner runner) {
        if (runner.isOver() || scenario.faults().faults().stream().noneMatch(Descent::hasUnnamedThreads)) {
            return;
        }
        Set<String> patterns = new TreeSet<>();
        Observer collector = (timeNanos, node, event) -> {
            if (event instanceof ThreadDelay.ThreadHeld held) {
                patterns.add(ThreadDelay.patternOf(held.thread()));
            }
        };
        Run run = Runner.prepare(scenario, capsule.seed(), List.of(collector));
        if (runner.unlessOver(isOver -> run.findViolation(ProgressListener.cancellingWhen(isOver)))
                .isPresent()) {
            exhaust(from -> patterns.stream().flatMap(pattern -> withThreads(pattern, from)), runner);
        }
    }

    private static Stream<Scenario> withThreads(String pattern, Scenario from) {
        List<Fault> faults = from.faults().faults().stream()
                .map(fault -> hasUnnamedThreads(fault) ? ((NodeFault.SlowThreads) fault).withThreads(pattern) : fault)
                .toList();
        return Steps.built(from.edit().faults(new FaultPlan(faults))).stream();
    }

    private static boolean hasUnnamedThreads(Fault fault) {
        return fault instanceof NodeFault.SlowThreads slow && !slow.namesThreads();
    }

    /** Drops expensive checks that are unrelated to the failure, which speeds up all later runs. */
    private static Stream<Scenario> withDefaultChecks(Scenario from) {
        Checks usual = Checks.defaults();
        return (from.checks().linearizability() ? Stream.of(usual, usual.withLinearizability()) : Stream.of(usual))
                .flatMap(checks -> Stream.of(checks, checks.withApplicationChecksOf(from.checks()))
                        .distinct())
                .flatMap(checks -> Steps.built(from.edit().checks(checks)).stream());
    }

    /**
     * Drops the steps that start after the violation, since they cannot have caused it, and ends the run shortly
     * afterwards. The new end leaves a margin, because simpler runs may fail later.
     */
    private Stream<Scenario> truncateAfterViolation(Scenario from) {
        Duration violated = violatedAt();
        Scenario fewer = Steps.until(violated, from);
        Duration soon = Duration.ofSeconds(violated.multipliedBy(5).dividedBy(4).toSeconds() + 2);
        // a later step may end a fault that must not become permanent
        Stream<Scenario> shorter = (deadlines.mayExist() ? Stream.of(fewer, from) : Stream.of(fewer))
                .filter(longer -> soon.compareTo(longer.duration()) < 0)
                .flatMap(longer -> Steps.built(longer.edit().duration(soon)).stream());
        return Stream.concat(shorter, Stream.of(fewer));
    }

    /**
     * Tries all candidates of a pass. After a success it resumes at the same index, because the earlier candidates
     * have just been rejected.
     */
    private boolean exhaust(Function<Scenario, Stream<Scenario>> pass, CandidateRunner runner) {
        return exhaust(pass, runner, Long.MAX_VALUE);
    }

    private boolean exhaust(Function<Scenario, Stream<Scenario>> pass, CandidateRunner runner, long horizonNanos) {
        boolean isSimpler = false;
        Reproduction reproduction = runner.first(candidates(pass, 0), horizonNanos);
        while (reproduction != null) {
            accept(reproduction);
            isSimpler = true;
            reproduction =
                    runner.first(candidates(pass, reproduction.candidate().index()), horizonNanos);
        }
        return isSimpler;
    }

    /**
     * Returns the candidates of a pass that are strictly simpler than the current scenario, starting at index
     * {@code from}.
     */
    private Iterator<Candidate> candidates(Function<Scenario, Stream<Scenario>> pass, int from) {
        long[] distance = simplifier.distance(scenario);
        int[] index = {from};
        return pass.apply(scenario)
                .skip(from)
                .map(simpler -> new Candidate(index[0]++, simpler, capsule.seed()))
                .filter(candidate -> Arrays.compare(simplifier.distance(candidate.scenario()), distance) < 0)
                .iterator();
    }
}
