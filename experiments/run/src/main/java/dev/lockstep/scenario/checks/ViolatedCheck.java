package dev.lockstep.scenario.checks;

import dev.lockstep.check.CompositeInvariant;
import dev.lockstep.check.FailedCode;
import dev.lockstep.check.Invariant;
import dev.lockstep.measure.linearizability.LinearizableClients;
import dev.lockstep.measure.waits.CoreLiveness;
import dev.lockstep.measure.waits.Recovery;
import dev.lockstep.measure.waits.Watchdog;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Delivery;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.MutualExclusion;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The check that a stored violation belongs to, such as {@code raft-safety} for {@code log-matching}, in a new run of its
 * scenario.
 */
@Internal
public final class ViolatedCheck {

    private final Scenario scenario;
    private final Violation violation;
    private final List<CheckResult> results;
    private final List<Invariant> invariants;
    private final List<String> names;

    /**
     * Finds the check.
     *
     * @param checks the check that reported the violation, or all that may have; empty if none did
     * @param results the outcomes of the checks in the new run
     */
    public ViolatedCheck(Scenario scenario, Violation violation, List<String> checks, List<CheckResult> results) {
        this.scenario = scenario;
        this.violation = violation;
        this.results = results;
        this.invariants = newInvariants(scenario);
        this.names = checks.stream()
                .flatMap(check -> withProperty(check).stream())
                .distinct()
                .toList();
    }

    /** Creates the invariants of the protocol and of {@code checks.custom} for one group. */
    public static List<Invariant> newInvariants(Scenario scenario) {
        Deployment<?> group = Deployment.ofOneGroup(scenario);
        List<Invariant> all = new ArrayList<>(scenario.checks().invariants() ? group.invariants() : List.of());
        InvariantClasses classes = InvariantClasses.of(scenario);
        for (int index = 0; index < classes.types().size(); index++) {
            all.add(classes.create(index, group.cluster()));
        }
        return all;
    }

    /** A check can pass without one of its parts. That part then has an entry of its own, or the check says so. */
    private List<String> withProperty(String check) {
        String property = violation.invariant();
        boolean isOmitted = invariants.stream()
                .anyMatch(invariant -> invariant instanceof CompositeInvariant whole
                        && whole.name().equals(check)
                        && whole.omits(property));
        return violation.isOfCheck() && !property.equals(check) && (isEnabled(property, results) || isOmitted)
                ? List.of(check, property)
                : List.of(check);
    }

    /** Returns whether a run with these outcomes has a check of this name, and has not disabled it. */
    public static boolean isEnabled(String name, List<CheckResult> results) {
        return results.stream()
                .anyMatch(result -> result.name().equals(name) && result.kind() != CheckResult.Kind.NOT_ENABLED);
    }

    private Optional<CheckResult> result(String name) {
        return results.stream().filter(result -> result.name().equals(name)).findFirst();
    }

    /** Returns why the new run says nothing about the violation. Empty if the check passed, or no check had found it. */
    public Optional<String> whyUndecided() {
        return names.stream().flatMap(name -> whyUndecided(name).stream()).findFirst();
    }

    private Optional<String> whyUndecided(String name) {
        Optional<CheckResult> result = result(name);
        return result.isEmpty()
                ? Optional.of(name + " is no longer checked")
                : result.filter(check -> check.status() != CheckStatus.PASSED && !hasServedProbes(check))
                        .map(check -> name + " is " + check.status().text() + " (" + check.reason() + ")");
    }

    /** Shrinking can arrive at a run that is too short for any request. Its calm phase shows whether the cluster serves. */
    private static boolean hasServedProbes(CheckResult check) {
        return check.name().equals(Watchdog.NAME) && check.unit().equals(Watchdog.PROBES);
    }

    /** Returns whether the check lacks a verdict only because the new run gave it nothing to examine. */
    public boolean examinedNothing() {
        return names.stream()
                .filter(name -> whyUndecided(name).isPresent())
                .allMatch(name -> result(name)
                        .filter(check -> Objects.equals(check.examined(), 0L))
                        .isPresent());
    }

    /** Returns whether the violation is a wait for an operation. */
    public boolean isWait() {
        return List.of(Watchdog.NAME, Recovery.NAME, CoreLiveness.NAME).contains(violation.invariant());
    }

    /** Returns whether a violation can be due neither to slow code, nor to a run that was stopped early. */
    public static boolean isCertainInStoppedRun(Violation found) {
        return !KnownFailures.isWait(found)
                && !found.facts().rule().equals(RunChecks.UNDECIDED)
                && (found.node() >= 0 || found.invariant().equals(LinearizableClients.NAME));
    }

    /**
     * Returns whether a violation of this check, with any seed, is an exception or breaks a safety property. Otherwise
     * it may be a missed deadline, which correct code can miss with some seeds. The end of the run is a deadline too.
     */
    public boolean isSafety(Violation found) {
        String rule = found.facts().rule();
        if (KnownFailures.isWait(found) || rule.equals(RunChecks.UNDECIDED) || rule.equals(MissingMessages.LOST)) {
            return false;
        } else if (FailedCode.isNamed(found.invariant()) || found.invariant().equals(LinearizableClients.NAME)) {
            return true;
        }
        boolean isAtEnd =
                found.node() < 0 && found.timeNanos() >= scenario.duration().toNanos();
        return !isAtEnd
                && Stream.concat(
                                invariants.stream().map(Invariant::name),
                                Stream.of(AssertionsCheck.NAME, MutualExclusion.NAME, Delivery.NAME))
                        .anyMatch(names::contains);
    }

    /** Returns a factory for each invariant that may have found the violation. Its instances check one group. */
    public List<Supplier<Invariant>> suspects() {
        return IntStream.range(0, invariants.size())
                .filter(index -> violation.isOfCheck()
                        && names.contains(invariants.get(index).name()))
                .<Supplier<Invariant>>mapToObj(
                        index -> () -> newInvariants(scenario).get(index))
                .toList();
    }
}
