package dev.lockstep.explore;

import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.KnownFailure;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The logged exceptions that an exploration has already reported. A server survives them, and a frequent one would end most long
 * runs before a rarer bug shows. Such runs therefore list them as known failures, which still count as occurrences.
 *
 * @param sites the class and throw site of each
 */
public record RepeatedExceptions(List<String> sites) {
    public static final RepeatedExceptions NONE = new RepeatedExceptions(List.of());

    /** Returns these exceptions with that of a violation, if it is a logged one. */
    public RepeatedExceptions with(Violation violation) {
        String site = violation.facts().site();
        if (!violation.invariant().equals(ExternalSystem.FORBIDDEN_LOG_LINES)
                || site.isEmpty()
                || sites.contains(site)) {
            return this;
        }
        List<String> more = new ArrayList<>(sites);
        more.add(site);
        return new RepeatedExceptions(List.copyOf(more));
    }

    /** Returns a scenario whose runs continue after these exceptions. */
    public Scenario toleratedIn(Scenario scenario) {
        Checks checks = scenario.checks();
        for (String site : sites) {
            checks = checks.withKnown(entry(site));
        }
        return scenario.toBuilder().checks(checks).build();
    }

    private static KnownFailure entry(String site) {
        return new KnownFailure(
                "reported earlier: " + site, Pattern.quote(site) + "$", ExternalSystem.FORBIDDEN_LOG_LINES);
    }

    /** Passes on the site of each of these exceptions in a run, and returns the outcomes of the run with those as failures. */
    public List<CheckResult> count(List<CheckResult> outcomes, Consumer<String> occurred) {
        List<CheckResult> counted = new ArrayList<>(outcomes);
        for (String site : sites) {
            String name = KnownFailure.PREFIX + entry(site).name();
            for (CheckResult row : outcomes) {
                String switchedOff = name + KnownFailure.SWITCHED_OFF + row.name();
                counted.removeIf(check -> check.name().equals(switchedOff));
                if (row.name().equals(name) && counted.remove(row) && row.status() == CheckStatus.UNDECIDED) {
                    occurred.accept(site);
                    counted.replaceAll(check -> check.name().equals(ExternalSystem.FORBIDDEN_LOG_LINES)
                            ? new CheckResult(check.name(), CheckStatus.FAILED, check.examined(), check.unit(), name)
                            : check);
                }
            }
        }
        return counted;
    }
}
