package dev.lockstep.store.migration;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.checks.ViolatedCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the check that reported a violation, which a capsule of format 1 does not record. */
@Internal
public final class UnrecordedCheck {

    /** Such a capsule names a check that threw an exception only in its detail. */
    private static final Pattern THROWER = Pattern.compile("(?:^|: )the check (.+?) threw ");

    private UnrecordedCheck() {}

    /**
     * Returns the check that has the name of the violated property or, if the run has none, each check in which
     * {@link PropertyNames} finds that name. Empty if no check reported the violation.
     *
     * @param results the outcomes of the checks in a new run
     */
    public static List<String> guess(Scenario scenario, Violation violation, List<CheckResult> results) {
        return propertyOf(violation)
                .map(name -> ViolatedCheck.isEnabled(name, results) ? List.of(name) : including(name, scenario))
                .orElse(List.of());
    }

    private static Optional<String> propertyOf(Violation violation) {
        if (violation.isOfCheck()) {
            return Optional.of(violation.invariant());
        }
        Matcher thrower = THROWER.matcher(violation.detail());
        return violation.isErrorOfCheck() && thrower.find() ? Optional.of(thrower.group(1)) : Optional.empty();
    }

    private static List<String> including(String property, Scenario scenario) {
        List<Invariant> checks = checksOf(scenario);
        List<String> including = namesOf(checks, names -> names.holds(property));
        including = including.isEmpty() ? namesOf(checks, names -> names.spells(property)) : including;
        return including.isEmpty() ? List.of(property) : including;
    }

    private static List<Invariant> checksOf(Scenario scenario) {
        List<Invariant> all = new ArrayList<>(ViolatedCheck.newInvariants(scenario));
        Duration hop = scenario.checks().synchronousHop();
        if (hop != null) {
            Deployment<?> group = Deployment.ofOneGroup(scenario);
            Synchrony synchrony = new Synchrony(Duration.ZERO, hop);
            all.addAll(group.convergence(synchrony));
            all.addAll(group.accuracy(synchrony, false));
            all.addAll(group.accuracy(synchrony, true));
        }
        return all;
    }

    private static List<String> namesOf(List<Invariant> checks, Predicate<PropertyNames> condition) {
        return checks.stream()
                .filter(check -> condition.test(new PropertyNames(check)))
                .map(Invariant::name)
                .toList();
    }
}
