package dev.lockstep.scenario.checks;

import com.google.common.primitives.Ints;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.Comparators;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.measure.Watchdog;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.PermanentFault;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioBuilder;
import dev.lockstep.scenario.checks.Repeats.Attempt;
import dev.lockstep.scenario.checks.Repeats.Repeater;
import dev.lockstep.scenario.faults.FaultEnds;
import dev.lockstep.scenario.liveness.FaultTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The {@code stall-persists} rule of {@code progress}: a run that ends in a wait is repeated for longer, and service
 * does not return in that repeat.
 *
 * <p>The faults heal where the original run ends. Those that the protocol claims to tolerate stay while it owes service in spite of them:
 * restarting a crashed leader would hide a failover that never happens.
 *
 * <p>Only the waits and requests that began in the original run count, so that later successes cannot dilute its misses.
 */
final class StallRepeat {

    private static final String ABOUT = "the end of the run";
    private static final Duration MIN_EXTENSION = Duration.ofSeconds(1);
    private static final int GROWTH = 4;

    /** A repeat may have this many times the events per second of the original run, which leaves room for a backlog. */
    private static final int EVENT_FACTOR = 10;

    private static final long MIN_EVENT_LIMIT = 10_000_000;

    private final Scenario scenario;
    private final long seed;
    private final Duration end;
    private final FaultPlan faults;
    private final Attempt original;
    private final Repeater repeater;

    private boolean healsAll;

    StallRepeat(Scenario scenario, long seed, FaultPlan faults, Attempt original, Repeater repeater) {
        this.scenario = scenario;
        this.seed = seed;
        this.end = scenario.duration();
        this.faults = faults;
        this.original = original;
        this.repeater = repeater;
    }

    /** Returns the verdict of the repeat, or of the original run if it needs none. */
    ProgressVerdict settle() {
        ProgressVerdict own = ProgressVerdict.of(original);
        return own.known() == null && original.progress().needsLongerRun() && !staysOverloaded() && canHeal()
                ? ProgressVerdict.ofRepeat("a longer repeat", () -> verdictOf(lastRepeat()))
                : own;
    }

    /** A backlog that only grows would stall a correct protocol in the end. */
    private boolean staysOverloaded() {
        return !original.progress().hasGuests() && original.endsOverloaded().getAsBoolean();
    }

    /** Byzantine faults never heal. */
    private boolean canHeal() {
        Deployment<?> deployment = scenario.deployment();
        return FaultTimes.byzantineReplicas(faults, scenario.cluster(), deployment.recoversByReboot())
                <= deployment.survivedByzantine();
    }

    /** Most waits end soon, so the first extension is short. */
    private Attempt lastRepeat() {
        ProgressCheck first = original.progress();
        healsAll = !first.endsWithQuorum()
                || scenario.deployment().toleratedFaults().isEmpty();
        Duration extension = Collections.min(
                List.of(Comparators.max(MIN_EXTENSION, end), first.limit().dividedBy(2), ProlongedRuns.MAX_EXTENSION));
        Suspicions.Question question = new Suspicions.Question(Watchdog.NAME, end, original.endNanos(), List.of());
        while (true) {
            Attempt repeat = repeater.run(lasting(end.plus(extension)), seed, question);
            if (repeat.violation() != null
                    || ProgressVerdict.of(repeat).known() != null
                    || !repeat.progress().needsLongerRun()) {
                return repeat;
            } else if (!healsAll && !repeat.progress().hasOpenWait(false) && hasActiveFault()) {
                healsAll = true;
            } else if (extension.equals(ProlongedRuns.MAX_EXTENSION)) {
                return repeat;
            } else {
                extension = Comparators.min(extension.multipliedBy(GROWTH), ProlongedRuns.MAX_EXTENSION);
            }
        }
    }

    private ProgressVerdict verdictOf(Attempt repeat) {
        String conditions = "duration=" + DurationText.format(repeat.duration()) + healing();
        InvariantViolation found = repeat.violation();
        if (found != null) {
            String detail = "the run ends in a stall, and fails with " + conditions + ": " + found.detail();
            return confirmsStall(found)
                    ? ProgressVerdict.failed(() -> new InvariantViolation(Watchdog.NAME, detail)
                            .rule("stall-persists")
                            .nodes(Ints.toArray(found.facts().nodes())))
                    : undecided("a repeat with " + conditions + " ended early: " + found.detail());
        }
        ProgressVerdict own = ProgressVerdict.of(original);
        ProgressVerdict longer = ProgressVerdict.of(repeat);
        if (longer.known() != null) {
            return longer;
        } else if (own.isPass() || !original.progress().hasServed()) {
            // without service, the other checks had nothing to examine
            return own;
        } else if (!longer.isPass()) {
            return undecided("a repeat with " + conditions + " is undecided too: "
                    + longer.doubts().get(0).reason());
        } else if (repeat.progress().checksum() != original.progress().checksum()) {
            return undecided("a longer repeat differed from this run before its end");
        }
        String pass = own.doubts().get(0).reason() + ", but it passes in a repeat with " + conditions;
        return repeat.checks()
                .laterFailure()
                .map(failure -> undecided("a node failed in a repeat with " + conditions + ": " + failure.detail()))
                .orElse(ProgressVerdict.passed(pass, longer.leavesManyUnserved()));
    }

    /** Returns the doubts of the original run, with the reason why the repeat has not removed them. */
    private ProgressVerdict undecided(String why) {
        List<Undecided> doubts = original.doubtsOf(Watchdog.NAME).stream()
                .map(doubt ->
                        new Undecided(doubt.check(), doubt.about(), doubt.operations(), doubt.reason() + "; " + why))
                .toList();
        return doubts.isEmpty()
                ? ProgressVerdict.undecided(ABOUT, "the run ends in a stall, and " + why)
                : ProgressVerdict.undecided(doubts);
    }

    /** Returns whether a repeat failed for lack of a service that is owed. */
    private boolean confirmsStall(InvariantViolation found) {
        if (scenario.controllers() != null) {
            return false; // they might have ended the stall, but the repeat only replays their decisions so far
        } else if (found.invariant().equals(Watchdog.NAME)) {
            return true;
        }
        // final reads that passed before may only have met a longer backlog
        return !original.has(ExternalSystem.FINAL_READS, CheckStatus.PASSED)
                && List.of(ExternalSystem.UNAVAILABLE, ExternalSystem.NOT_RECOVERED)
                        .contains(found.facts().rule());
    }

    private String healing() {
        String time = DurationText.format(end);
        if (healsAll) {
            return hasActiveFault() ? " and its faults healed at " + time : "";
        }
        return endsFaults(scenario, faults) ? " and its slowdowns and link faults ended at " + time : "";
    }

    private Scenario lasting(Duration length) {
        List<Fault> plan = new ArrayList<>(faults.faults());
        plan.removeIf(fault -> fault.at().compareTo(end) >= 0);
        if (!healsAll) {
            plan.replaceAll(fault -> excusesStall(scenario, fault) ? endingAt(end, fault) : fault);
        } else if (hasActiveFault()) {
            plan.add(new Fault.Heal(end));
        }
        ScenarioBuilder longer = ProlongedRuns.lasting(scenario, length, new FaultPlan(plan)).frozen().toBuilder();
        Duration stop = scenario.workload().stop();
        if (stop != null && stop.compareTo(end) >= 0) {
            longer.workload(ProlongedRuns.withoutStop(scenario.workload()));
        }
        return (scenario.hasSetEventLimit() ? longer : longer.eventLimit(eventLimit(length))).unvalidated();
    }

    private long eventLimit(Duration length) {
        double factor = (double) length.toNanos()
                / (double) Comparators.max(end, MIN_EXTENSION).toNanos();
        return Math.max(MIN_EVENT_LIMIT, (long) (EVENT_FACTOR * factor * (double) original.events()));
    }

    private boolean hasActiveFault() {
        FaultEnds ends = new FaultEnds(faults);
        List<Fault> begun = faults.faults().stream()
                .filter(fault -> fault.isHealed() && fault.at().compareTo(end) < 0)
                .toList();
        return ends.endingBy(end, begun).size() < begun.size();
    }

    /** Returns whether a longer run ends some of these faults, even if it does not heal all. */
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
}
