package dev.lockstep.scenario.checks;

import com.google.common.primitives.Ints;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.data.Comparators;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.measure.Watchdog;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeFeature;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.PermanentFault;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Delivery;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lengthens runs that are too short to decide the {@code progress} or {@code delivery} check. This is for guests, and for commands that
 * choose the length of their runs: without it, a store that serves nothing would never fail them.
 */
@Internal
public final class ProlongedRuns {

    /** A closed loop needs many times the limit to time out often enough on each kind of operation. */
    private static final Duration MAX_EXTENSION = Duration.ofMinutes(5);

    private ProlongedRuns() {}

    /**
     * Repeats a fault-free run, doubling its length until {@code progress} is decided or the {@link #longest} length is
     * reached. If the check is still undecided then, the cause is overload.
     *
     * @param scenario the scenario from which the limit derives
     * @param length the length of the first run, as {@code run} interprets it
     * @param run executes the scenario with a given length
     * @return the result of the last run
     */
    public static RunResult untilProgressIsDecided(
            Scenario scenario, Duration length, RunResult first, Function<Duration, RunResult> run) {
        return isProgressUndecided(first)
                ? doubling(length, longest(scenario, length), first, run, ProlongedRuns::isProgressUndecided)
                : first;
    }

    /** The outcome of a longer run. */
    public record Attempt(Duration duration, @Nullable InvariantViolation violation, boolean isTooShort) {

        public boolean hasNoStall() {
            return violation == null && !isTooShort;
        }

        /** Returns whether it failed for lack of service. Final reads that passed before may only have met a longer backlog. */
        public boolean confirmsStall(CheckLedger original) {
            boolean wasRead = original.checks().stream()
                    .anyMatch(check ->
                            check.name().equals(ExternalSystem.FINAL_READS) && check.status() == CheckStatus.PASSED);
            return violation != null
                    && (List.of(Watchdog.NAME, Delivery.NAME).contains(violation.invariant())
                            || (!wasRead
                                    && List.of(ExternalSystem.UNAVAILABLE, ExternalSystem.NOT_RECOVERED)
                                            .contains(violation.facts().rule())));
        }

        /** Returns its violation as one of the original run, which had these faults. */
        public Optional<InvariantViolation> asStall(Scenario original, FaultPlan faults) {
            String conditions = "duration=" + DurationText.format(duration)
                    + (endsFaults(original, faults)
                            ? " even if its slowdowns and link faults end at "
                                    + DurationText.format(original.duration())
                            : "");
            return Optional.ofNullable(violation)
                    .map(found -> found.invariant().equals(Delivery.NAME)
                            ? found.withDetail(found.detail() + " (in a repeat of the run with " + conditions + ")")
                            : new InvariantViolation(
                                            Watchdog.NAME,
                                            "the run ends in a stall, and fails with " + conditions + ": "
                                                    + found.detail())
                                    .rule("stall-persists")
                                    .nodes(Ints.toArray(found.facts().nodes())));
        }
    }

    /**
     * In older revisions, an open loop above the capacity makes the clients of a correct server time out for ever. Returns such a
     * scenario with the revision that corrects them: a stall is the server's only if that run has one too.
     */
    public static Optional<Scenario> withoutClientCollapse(Scenario scenario) {
        RuntimeFeature correction = RuntimeFeature.TIMEOUT_AFTER_QUEUEING;
        boolean mayCollapse = !correction.isIn(scenario.effectiveRevision())
                && scenario.workload().isOpen()
                && scenario.deployment().capabilities().hasProcesses();
        return mayCollapse
                ? Optional.of(scenario.toBuilder()
                        .workload(scenario.workload())
                        .runtimeRevision(correction.firstRevision())
                        .unvalidated())
                : Optional.empty();
    }

    /** Repeats a run that has ended in a stall, and ends the faults that excuse it, until it is decided. */
    public static Attempt prolong(Scenario scenario, FaultPlan faults, Function<Scenario, Attempt> run) {
        Duration length = scenario.duration();
        FaultPlan ending = new FaultPlan(faults.faults().stream()
                .map(fault -> excusesStall(scenario, fault) ? endingAt(length, fault) : fault)
                .toList());
        return doubling(
                length,
                length.plus(MAX_EXTENSION),
                new Attempt(length, null, true),
                longer -> run.apply(scenario.toBuilder()
                        .duration(longer)
                        .faults(ending)
                        .randomFaults(null)
                        .pauses(null)
                        .unvalidated()),
                Attempt::isTooShort);
    }

    /** Returns whether a longer run ends some of these faults. */
    static boolean endsFaults(Scenario scenario, FaultPlan faults) {
        return faults.faults().stream().anyMatch(fault -> excusesStall(scenario, fault));
    }

    /** Returns whether a fault is active at the end of the run, stops no node, and keeps progress from being owed. */
    private static boolean excusesStall(Scenario scenario, Fault fault) {
        Duration window = fault.window();
        if (fault.at().compareTo(scenario.duration()) >= 0
                || (window != null && fault.at().plus(window).compareTo(scenario.duration()) <= 0)) {
            return false;
        }
        return FaultType.of(fault).category() == FaultType.Category.CUTS
                ? scenario.deployment().toleratedFaults().stream().allMatch(PermanentFault.CRASH::equals)
                : fault instanceof NodeFault.Slow
                        || fault instanceof NodeFault.SlowThreads
                        || fault instanceof LinkFault;
    }

    private static Fault endingAt(Duration time, Fault fault) {
        return (Fault) RecordCopy.with((Record) fault, "lasts", time.minus(fault.at()));
    }

    /** Doubles the length of a run, up to {@code longest}, while it is undecided. Returns the last result. */
    private static <T> T doubling(
            Duration length, Duration longest, T first, Function<Duration, T> run, Predicate<T> isUndecided) {
        T result = first;
        for (Duration last = length; isUndecided.test(result) && last.compareTo(longest) < 0; ) {
            last = Comparators.min(last.multipliedBy(2), longest);
            result = run.apply(last);
        }
        return result;
    }

    /**
     * Returns the length at which a stall that began within {@code length} has lasted twice as long as the scenario
     * allows.
     */
    public static Duration longest(Scenario scenario, Duration length) {
        return length.plus(limit(scenario).multipliedBy(2));
    }

    private static boolean isProgressUndecided(RunResult result) {
        return result.held()
                && result.undecided().stream().anyMatch(open -> open.check().equals(Watchdog.NAME));
    }

    private static Duration limit(Scenario scenario) {
        Duration watchdog = Objects.requireNonNullElse(scenario.checks().watchdog(), Duration.ZERO);
        return ProgressCheck.starvationLimit(scenario, watchdog);
    }
}
