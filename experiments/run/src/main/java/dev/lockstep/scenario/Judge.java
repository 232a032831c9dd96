package dev.lockstep.scenario;

import dev.lockstep.check.FailedCode;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.measure.linearizability.LinearizableClients;
import dev.lockstep.measure.waits.Watchdog;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CheckResult.Kind;
import dev.lockstep.scenario.FaultWindow.NoEffect;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates every {@link Verdict}. Each method lists the {@linkplain Cause causes} in one kind of evidence, and {@link #weigh}
 * alone says what they amount to.
 */
@Internal
public final class Judge {

    /** Generated faults sometimes prevent a verdict, so an exploration or a property may have one open run in this many. */
    private static final int RUNS_PER_OPEN_RUN = 20;

    /** The value of {@link RunResult#stopped} for a run that its caller ended. */
    private static final String STOPPED_EARLY = "STOPPED";

    private Judge() {}

    // One run

    /** Returns the verdict of a run that ended for this reason. */
    public static Verdict ofRun(
            Expectations expected, List<CheckResult> checks, List<FaultWindow> faults, String stopped) {
        CheckStatus status = CheckStatus.of(checks);
        if (status == CheckStatus.FAILED) {
            return weigh(failures(checks), true);
        }
        List<Cause> causes = new ArrayList<>();
        for (CheckResult check : checks) {
            if (check.status() == CheckStatus.UNDECIDED) {
                causes.add(
                        check.kind().isAboutKnownFailure()
                                ? new Cause.KnownFailureOccurred(check.name())
                                : unlessWaived(expected, new Cause.CheckUndecided(check.name(), check.reason())));
            }
        }
        if (status == CheckStatus.NOT_RUN
                && checks.stream().anyMatch(check -> isRequested(expected, check.name(), check.kind()))) {
            causes.add(unlessWaived(expected, new Cause.NothingExamined()));
        }
        // a trigger of a run that was stopped early might still have fired
        listedWithoutEffect(faults)
                .filter(fault -> fault.kind() == NoEffect.Kind.ROLE_VACANT
                        || (fault.kind() == NoEffect.Kind.NOT_TRIGGERED && !stopped.equals(STOPPED_EARLY)))
                .forEach(fault -> causes.add(unlessWaived(expected, fault)));
        return weigh(causes, status == CheckStatus.PASSED);
    }

    /** Returns the verdict of a run whose faults were all generated. A generator cannot know which of them will happen. */
    public static Verdict ofChecks(Expectations expected, List<CheckResult> checks) {
        return ofRun(expected, checks, List.of(), "");
    }

    /** Returns the verdict of a real run, with checks that may include those of its simulation. */
    public static Verdict ofReal(RealResult real, List<CheckResult> checks) {
        return ofRun(real.expectations(), checks, real.faults(), real.stopped());
    }

    /** Returns the verdict of a run that an early release stored without the outcomes of its checks. */
    public static Verdict ofStored(
            Expectations expected, boolean hasFailed, List<String> undecided, boolean isChecked) {
        if (hasFailed) {
            return weigh(List.of(new Cause.RunsFailed(1, 1)), true);
        }
        return weigh(
                undecided.stream()
                        .map(check ->
                                unlessWaived(expected, new Cause.CheckUndecided(check, "the reason was not stored")))
                        .toList(),
                isChecked);
    }

    /**
     * Returns the listed faults that a run did not reach, in addition to those in its verdict. A shortened run may have them, but
     * then a bound on its metrics says nothing about its scenario.
     */
    public static List<Cause> unreachedFaults(RunResult result) {
        Verdict verdict = result.verdict();
        List<Cause.FaultNeverHappened> counted = verdict.causes(Cause.FaultNeverHappened.class);
        return listedWithoutEffect(verdict.status() == CheckStatus.FAILED ? List.of() : result.faults())
                .filter(fault -> fault.kind() != NoEffect.Kind.HARMLESS && !counted.contains(fault))
                .map(fault -> new Cause.FaultNeverHappened(fault.fault(), NoEffect.Kind.NOT_REACHED))
                .map(fault -> unlessWaived(result.expectations(), fault))
                .toList();
    }

    private static Stream<Cause.FaultNeverHappened> listedWithoutEffect(List<FaultWindow> faults) {
        return faults.stream()
                .flatMap(fault -> Stream.ofNullable(fault.noEffect()))
                .filter(why -> !why.generated())
                .map(why -> new Cause.FaultNeverHappened(why.planned(), why.kind()))
                .distinct();
    }

    /** An exception in a check is listed under the name of that check too. */
    private static List<Cause> failures(List<CheckResult> checks) {
        List<String> failed = checks.stream()
                .filter(check -> check.status() == CheckStatus.FAILED)
                .map(CheckResult::name)
                .toList();
        return failed.contains(FailedCode.OBSERVER)
                ? List.of(new Cause.CheckThrew())
                : failed.stream().<Cause>map(Cause.CheckFailed::new).toList();
    }

    private static boolean isRequested(Expectations expected, String check, Kind kind) {
        return kind == Kind.CHECK && (expected.requiresProgress() || !check.equals(Watchdog.NAME));
    }

    private static Cause unlessWaived(Expectations expected, Cause cause) {
        return expected.waivesUndecided() ? new Cause.Waived(cause) : cause;
    }

    /**
     * Returns the verdict of a step test. It ends where it chooses, often during an outage, so the checks of liveness need not be
     * decided. Some operation must succeed instead, unless the test invokes none.
     *
     * @param run the verdict of its run
     * @param required the invariants that its scenario adds, which must pass
     */
    public static Verdict ofSteps(
            Expectations expected,
            Verdict run,
            List<CheckResult> checks,
            List<String> required,
            OperationCounts operations) {
        if (run.status() == CheckStatus.FAILED) {
            return run;
        }
        List<Cause> causes = new ArrayList<>();
        checks.stream()
                .filter(check -> required.contains(check.name()) && check.status() != CheckStatus.PASSED)
                .forEach(check -> causes.add(new Cause.CheckUndecided(check.name(), check.reason())));
        if (operations.invoked() > 0 && operations.succeeded() == 0) {
            causes.add(unlessWaived(expected, new Cause.NothingSucceeded(operations.invoked())));
        }
        for (Cause cause : run.causes()) {
            boolean isRequired = cause instanceof Cause.FaultNeverHappened
                    || (cause instanceof Cause.CheckUndecided open
                            && open.check().equals(LinearizableClients.NAME)
                            && operations.succeeded() > 0);
            causes.add(isRequired ? cause : new Cause.Waived(cause.unwaived()));
        }
        return weigh(causes, run.status() == CheckStatus.PASSED);
    }

    // Replays

    /** Returns the verdict of runs that had these violations, of which there is at least one. */
    public static Verdict ofViolations(List<Violation> violations) {
        return ofAll(violations.stream()
                .map(violation -> violation.isErrorOfCheck()
                        ? new Cause.CheckThrew()
                        : new Cause.CheckFailed(violation.invariant()))
                .map(cause -> weigh(List.of(cause), false))
                .toList());
    }

    /**
     * Returns the verdict of the replay of a failure in which no check failed.
     *
     * @param whyNotShown why that does not show that the bug is fixed, or null if it does
     */
    public static Verdict ofFix(@Nullable String whyNotShown) {
        return weigh(whyNotShown == null ? List.of() : List.of(new Cause.FixNotShown(whyNotShown)), true);
    }

    /** Returns the verdict of several results together. It is a pass only if each is. */
    public static Verdict ofAll(List<Verdict> verdicts) {
        List<Cause> causes = verdicts.stream()
                .flatMap(verdict -> verdict.causes().stream())
                .collect(Collectors.toCollection(ArrayList::new));
        // an exception in a check must not take the verdict from a violation elsewhere
        if (causes.stream().anyMatch(cause -> effect(cause) == Conclusion.FAILED)) {
            causes.removeIf(cause -> effect(cause) == Conclusion.NO_VERDICT);
        }
        return weigh(
                causes,
                !verdicts.isEmpty() && verdicts.stream().allMatch(verdict -> verdict.status() == CheckStatus.PASSED));
    }

    // Many runs

    /** Returns how many of the runs of a scenario are {@linkplain Verdict#isOpen open}. */
    public static long openRuns(Expectations expected, CheckSummary summary) {
        if (expected.waivesUndecided()) {
            return 0;
        }
        boolean hasRequested = summary.checks().stream()
                .anyMatch(check -> check.runs().passed() > 0 || isRequested(expected, check.name(), check.kind()));
        return summary.runs().undecided()
                - summary.knownOnly()
                + (hasRequested ? summary.runs().notRun() : 0);
    }

    /** Returns the verdict of several runs, of which {@code open} are open. It is a pass only if each has passed. */
    public static Verdict ofRuns(CheckSummary summary, long open) {
        CheckSummary.Counts runs = summary.runs();
        if (runs.failed() > 0) {
            return weigh(
                    List.of(
                            summary.hasOnlyErrorsOfChecks()
                                    ? new Cause.CheckThrew()
                                    : new Cause.RunsFailed(runs.failed(), runs.total())),
                    true);
        } else if (runs.notRun() == runs.total()) {
            return weigh(open > 0 ? List.of(new Cause.NothingExamined()) : List.of(), false);
        } else if (open > 0) {
            return weigh(List.of(new Cause.RunsUndecided(open, runs.total())), false);
        }
        long others = runs.total() - runs.passed();
        return weigh(
                others == 0 ? List.of() : List.of(new Cause.Waived(new Cause.RunsUndecided(others, runs.total()))),
                true);
    }

    /**
     * Returns the verdict of an exploration or a property.
     *
     * @param neverDecided the required checks that passed in no run
     * @param isStrict whether no open run is tolerated, instead of one in twenty
     */
    public static Verdict ofSearch(CheckSummary summary, long open, List<String> neverDecided, boolean isStrict) {
        if (summary.runs().failed() == 0 && !neverDecided.isEmpty()) {
            return weigh(List.of(new Cause.NeverDecided(neverDecided)), false);
        }
        return ofRuns(summary, !isStrict && tolerates(open, summary.runs().total()) ? 0 : open);
    }

    /** Returns whether an exploration or a property may have this many runs without a verdict. */
    public static boolean tolerates(long open, long runs) {
        return open * RUNS_PER_OPEN_RUN <= runs;
    }

    /**
     * Returns the verdict of a command of an early release, which stored only its runs and its exit code.
     *
     * @return empty if that code is not the one of a verdict on the system
     */
    public static Optional<Verdict> ofStoredCommand(int exitCode, long undecided, long runs) {
        if (exitCode == Conclusion.FAILED.exitCode()) {
            return Optional.of(weigh(List.of(new Cause.RequirementMissed("the command failed")), true));
        } else if (exitCode == Conclusion.UNDECIDED.exitCode()) {
            return Optional.of(weigh(List.of(new Cause.NotEstablished("the command was undecided")), true));
        } else if (exitCode != Conclusion.PASSED.exitCode()) {
            return Optional.empty();
        }
        // those releases also exited with 0 if checks were undecided
        return Optional.of(
                weigh(undecided == 0 ? List.of() : List.of(new Cause.RunsUndecided(undecided, runs)), runs > 0));
    }

    /** Returns the verdict of one or more runs together with the thresholds that they crossed or left undecided. */
    public static Verdict withThresholds(Verdict runs, List<String> crossed, List<String> undecided) {
        List<Cause> causes = new ArrayList<>(runs.causes());
        crossed.forEach(threshold -> causes.add(new Cause.ThresholdCrossed(threshold)));
        undecided.forEach(threshold -> causes.add(new Cause.ThresholdUndecided(threshold)));
        return weigh(causes, runs.status() == CheckStatus.PASSED);
    }

    // The rule

    /**
     * Returns what some causes amount to.
     *
     * @param hasEvidence whether something was examined and passed. The absence of causes is no pass
     */
    public static Verdict weigh(List<? extends Cause> causes, boolean hasEvidence) {
        Set<Conclusion> effects = EnumSet.noneOf(Conclusion.class);
        causes.forEach(cause -> effects.add(effect(cause)));
        Conclusion conclusion = Stream.of(
                        Conclusion.INTERRUPTED,
                        Conclusion.NO_VERDICT,
                        Conclusion.FAILED,
                        Conclusion.UNDECIDED,
                        Conclusion.WAIVED)
                .filter(effects::contains)
                .findFirst()
                .orElse(hasEvidence ? Conclusion.PASSED : Conclusion.WAIVED);
        CheckStatus status;
        if (effects.contains(Conclusion.FAILED) || causes.contains(new Cause.CheckThrew())) {
            status = CheckStatus.FAILED;
        } else if (!causes.stream().allMatch(Judge::isAbsenceOfChecks)) {
            status = CheckStatus.UNDECIDED;
        } else {
            status = conclusion == Conclusion.PASSED ? CheckStatus.PASSED : CheckStatus.NOT_RUN;
        }
        return new Verdict(status, conclusion, List.copyOf(causes));
    }

    /** Returns the first cause of a verdict whose conclusion is {@link Conclusion#NO_VERDICT}. */
    public static String whyNoVerdict(Verdict verdict) {
        return verdict.causes().stream()
                .filter(cause -> effect(cause) == Conclusion.NO_VERDICT)
                .findFirst()
                .orElseThrow()
                .text();
    }

    private static boolean isAbsenceOfChecks(Cause cause) {
        return cause.unwaived() instanceof Cause.NothingExamined;
    }

    private static Conclusion effect(Cause cause) {
        return switch (cause) {
            case Cause.Interrupted _ -> Conclusion.INTERRUPTED;
            case Cause.CheckThrew _, Cause.NeverDecided _, Cause.NoEvidence _ -> Conclusion.NO_VERDICT;
            case Cause.CheckFailed _, Cause.RunsFailed _, Cause.ThresholdCrossed _, Cause.RequirementMissed _ ->
                Conclusion.FAILED;
            case Cause.CheckUndecided _,
                    Cause.NothingExamined _,
                    Cause.NothingSucceeded _,
                    Cause.FaultNeverHappened _,
                    Cause.ThresholdUndecided _,
                    Cause.FixNotShown _,
                    Cause.RunsUndecided _,
                    Cause.NotEstablished _ -> Conclusion.UNDECIDED;
            case Cause.KnownFailureOccurred _, Cause.Waived _ -> Conclusion.WAIVED;
        };
    }
}
