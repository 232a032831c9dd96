package dev.lockstep.scenario;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.Faults;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.checks.ViolatedCheck;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Tests whether a scenario that once failed shows that its bug is fixed. The absence of the violation is not enough: an edit can also
 * leave the check that had failed with nothing to examine.
 */
public final class Regression {

    private static final Duration EXTENSION = Duration.ofSeconds(30);

    /** Long enough for a failure detector that waits for confirmations, such as Lifeguard. */
    private static final Duration DETECTION = Duration.ofMinutes(2);

    private static final double LIGHT_LOAD_PER_SECOND = 1;

    private final BiFunction<Scenario, List<CheckResult>, ViolatedCheck> checkIn;
    private final ProgressListener progress;

    /**
     * Creates the test of one violation.
     *
     * @param checkIn finds the check that had failed among the outcomes of a new run
     */
    @Internal
    public Regression(BiFunction<Scenario, List<CheckResult>, ViolatedCheck> checkIn, ProgressListener progress) {
        this.checkIn = checkIn;
        this.progress = progress;
    }

    /**
     * Returns the verdict of a regression test. It passes if the check that had failed now passes, and no other fails or is undecided.
     * The run is repeated for 30 s longer if that check examined nothing, or if a fault lasts, which then heals.
     *
     * @param result the result of the scenario with the seed that had failed
     * @param check the check that had failed, such as {@code raft-safety}
     * @param property the name of its violation, such as {@code log-matching}, which may be that of the check
     */
    public static Verdict verdict(Scenario scenario, RunResult result, String check, String property) {
        return verdict(scenario, result, List.of(check), property);
    }

    /** Like {@link #verdict(Scenario, RunResult, String, String)}, for a failure that no check found, such as an exception. */
    public static Verdict verdict(Scenario scenario, RunResult result) {
        return verdict(scenario, result, List.of(), "");
    }

    private static Verdict verdict(Scenario scenario, RunResult result, List<String> checks, String property) {
        // servers without clients may have no check that could pass
        boolean mayPassNone = scenario.clients() == 0 && checks.isEmpty();
        // correct code may serve no client while a fault lasts
        boolean needsHealing = result.held()
                && !mayPassNone
                && scenario.faults().flattened().anyMatch(fault -> fault.window() == null && fault.isHealed());
        Scenario judged = needsHealing ? healed(scenario) : scenario;
        RunResult run = needsHealing ? Runner.run(judged, result.seed()) : result;
        // a fix may remove the role or the event that a fault waits for
        Verdict ofChecks = Judge.ofChecks(Expectations.DEFAULT, run.checks());
        // the check that had failed is judged below, where the probes of a calm phase count
        boolean isOpenOtherwise = ofChecks.status() == CheckStatus.UNDECIDED
                && !ofChecks.causes().stream()
                        .allMatch(cause ->
                                cause instanceof Cause.CheckUndecided(String name, String _) && checks.contains(name));
        if (ofChecks.status() == CheckStatus.FAILED || isOpenOtherwise) {
            return ofChecks;
        } else if (checks.isEmpty()) {
            return mayPassNone ? Judge.ofFix(null) : ofChecks;
        }
        Violation violation = new Violation(property, "", 0, 0, -1);
        return Judge.ofFix(new Regression(
                        (rerun, outcomes) -> new ViolatedCheck(rerun, violation, checks, outcomes),
                        ProgressListener.NONE)
                .whyNotShown(judged, run)
                .orElse(null));
    }

    private static Scenario healed(Scenario scenario) {
        return scenario.toBuilder()
                .fault(Faults.at(scenario.duration()).heal())
                .duration(scenario.duration().plus(EXTENSION))
                .build();
    }

    /** Returns why a run without a violation says nothing about the bug. It is empty if the check that had failed now passes. */
    @Internal
    public Optional<String> whyNotShown(Scenario scenario, RunResult result) {
        ViolatedCheck check = checkIn.apply(scenario, result.checks());
        return check.whyUndecided().filter(_ -> !(check.examinedNothing() && showsFix(scenario, check, result)));
    }

    /**
     * A fix can remove all that the check examined in a shrunk run, such as a premature declaration of death. The absence is no
     * pass by itself, because a system that does nothing shows it too.
     */
    private boolean showsFix(Scenario scenario, ViolatedCheck check, RunResult result) {
        OperationCounts operations = result.operations();
        if (check.isWait() && operations.invoked() > 0 && operations.succeeded() == operations.invoked()) {
            return true;
        }
        // a stimulus can also hide a bug, so it follows only a run that examined nothing and did not fail
        for (Scenario stimulated : stimulated(scenario)) {
            RunResult repeat =
                    Runner.prepare(stimulated, result.seed()).likelyToFail().execute(progress);
            ViolatedCheck again = checkIn.apply(stimulated, repeat.checks());
            if (!repeat.held() || again.whyUndecided().isEmpty() || !again.examinedNothing()) {
                return repeat.held() && again.whyUndecided().isEmpty();
            }
        }
        return false;
    }

    /** Returns continuations that give a check more and more to examine: time, a load instead of a shrunk script, and a failed replica. */
    private static List<Scenario> stimulated(Scenario scenario) {
        Duration end = scenario.duration();
        List<Scenario> runs = new ArrayList<>();
        runs.add(scenario.edit().duration(end.plus(EXTENSION)).toScenario());
        if (scenario.clients() > 0 && scenario.workload() instanceof Script script) {
            runs.add(runs.getLast().edit().workload(withLightLoad(script, end)).toScenario());
        }
        int last = scenario.nodes() / scenario.groups() - 1;
        if (last > 0 && new AllowedFaults(scenario).allows(FaultType.CRASH, List.of(NodeTarget.node(last)))) {
            List<Fault> faults = new ArrayList<>(scenario.faults().faults());
            faults.add(Faults.at(end).node(last).crash());
            runs.add(runs.getLast()
                    .edit()
                    .faults(new FaultPlan(faults))
                    .duration(end.plus(DETECTION))
                    .toScenario());
        }
        return runs;
    }

    /** Returns the operations of a script that precede a time, and a light load from then on. */
    private static Phases withLightLoad(Script script, Duration from) {
        Script before = new Script(script.operations().stream()
                .filter(operation -> operation.at().compareTo(from) < 0)
                .toList());
        return new Phases(
                List.of(before, Workloads.openLoop(LIGHT_LOAD_PER_SECOND).startingAt(from)));
    }
}
