package dev.lockstep.explore.hunt;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.check.CompositeInvariant;
import dev.lockstep.check.Invariant;
import dev.lockstep.coverage.CoverageSummary;
import dev.lockstep.explore.Tried;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Expectations;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.Capsule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Accumulates the results of an exploration's runs, and deduplicates their failures by shape. */
public final class ResultAccumulator {

    private final HuntListener listener;
    private final Variants variants = new Variants();

    private final Set<Long> states;
    private final double secondsBefore;
    private final double cpuSecondsBefore;
    private final long startCpuNanos = processCpuNanos();
    private final long startNanos = System.nanoTime();
    private long runs;
    private long events;

    /** The CPU time of the runs since the exploration was started or resumed. */
    private double runCpuSeconds;

    private CheckSummary checks;
    private CoverageSummary coverage;
    private volatile boolean isDone;

    /** Resumes from earlier progress. */
    public ResultAccumulator(Trail before, HuntListener listener) {
        this.listener = listener;
        this.states = new HashSet<>(before.states());
        Hunt hunt = before.hunt();
        runs = hunt.runs();
        checks = hunt.checks();
        coverage = hunt.coverage();
        events = hunt.events();
        cpuSecondsBefore = hunt.cpuSeconds();
        secondsBefore = hunt.wallSeconds();
        hunt.findings().forEach(variants::restore);
    }

    long runs() {
        return runs;
    }

    /** Returns the mutable set of states reached so far. */
    public Set<Long> states() {
        return states;
    }

    /** Adds a run and its coverage. */
    void add(CoverageRunner.Finished run) {
        coverage = coverage.plus(run.coverage());
        add(run.tried(), run.states(), run.checks());
    }

    /** Adds a run, and notifies the listener if it failed in a new way. */
    public void add(Tried tried, List<CheckResult> outcomes) {
        add(tried, tried.states(), outcomes);
    }

    private void add(Tried tried, Set<Long> seen, List<CheckResult> outcomes) {
        List<CheckResult> counted = variants.countRepeated(withImpliedPasses(outcomes, tried.scenario()));
        checks = checks.plus(counted);
        runs++;
        events += tried.events();
        runCpuSeconds += tried.cpuSeconds();
        states.addAll(seen);
        Capsule failure = tried.failure();
        if (failure != null) {
            Finding finding = new Finding(failure, runs, cpuSeconds(), 1);
            if (variants.add(finding, failure, coverage)) {
                isDone = listener.stopsAtFailure();
                listener.found(finding);
            }
        }
    }

    /** Adds CPU time that was spent outside complete runs. */
    public void addCpuSeconds(double seconds) {
        runCpuSeconds += seconds;
    }

    /** Returns the CPU time of the process, including compilation and garbage collection, unless remote runs have used more. */
    private double cpuSeconds() {
        return cpuSecondsBefore + Math.max(runCpuSeconds, (processCpuNanos() - startCpuNanos) / NANOS_PER_SECOND);
    }

    private static long processCpuNanos() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toNanos();
    }

    /** Returns whether a failure has ended the exploration, or its budget, if any, has elapsed since it was started or resumed. */
    public boolean isOver(@Nullable Duration budget) {
        return isDone || (budget != null && elapsedNanos() >= budget.toNanos());
    }

    long elapsedNanos() {
        return System.nanoTime() - startNanos;
    }

    /**
     * Returns the result so far.
     *
     * @param scope the extent of an exhaustive search; null for other strategies
     */
    public Hunt hunt(boolean isInterrupted, @Nullable Scope scope) {
        double wallSeconds = secondsBefore + (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
        return new Hunt(
                runs,
                events,
                states.size(),
                wallSeconds,
                cpuSeconds(),
                isInterrupted,
                variants.findings(),
                scope,
                checks,
                coverage);
    }

    /**
     * Adds the passes of checks that a run lists by name only if it omits them: the optional parts of another check, and
     * {@code convergence}, which stands for several.
     */
    @Internal
    public static List<CheckResult> withImpliedPasses(List<CheckResult> listed, Scenario scenario) {
        Deployment<?> group = Deployment.ofOneGroup(scenario);
        List<String> implied = new ArrayList<>();
        for (Invariant invariant : scenario.checks().invariants() ? group.invariants() : List.<Invariant>of()) {
            if (invariant instanceof CompositeInvariant whole && havePassed(List.of(whole), listed)) {
                implied.addAll(whole.optionalParts());
            }
        }
        Duration hop = scenario.checks().synchronousHop();
        if (hop != null && havePassed(group.convergence(new Synchrony(Duration.ZERO, hop)), listed)) {
            implied.add("convergence");
        }
        listed.forEach(check -> implied.remove(check.name()));
        List<CheckResult> all = new ArrayList<>(listed);
        implied.forEach(name -> all.add(new CheckResult(name, CheckStatus.PASSED, null, "", "")));
        return all;
    }

    private static boolean havePassed(List<Invariant> invariants, List<CheckResult> listed) {
        List<String> names = invariants.stream().map(Invariant::name).toList();
        List<CheckResult> theirs =
                listed.stream().filter(check -> names.contains(check.name())).toList();
        return Judge.ofChecks(Expectations.DEFAULT, theirs).status() == CheckStatus.PASSED;
    }
}
