package dev.lockstep.scenario.results;

import dev.lockstep.measure.linearizability.LinearizableClients;
import dev.lockstep.measure.waits.Recovery;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.CheckSummary.Total;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Expectations;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.scenario.checks.ApplicationChecks;
import java.util.List;
import java.util.function.Predicate;

/** Finds the checks that some run of an exploration must decide, for the command line and the Java API alike. */
@Internal
public record RequiredChecks(Scenario scenario, CheckSummary summary) {

    /** Stands for the checks of runs whose release stored no outcomes. They may have decided any check. */
    public static final String UNRECORDED = "earlier runs";

    /**
     * Returns the verdict of an exploration. It has none if a check that is enabled never passed.
     *
     * @param isStrict whether no open run is tolerated
     */
    public Verdict verdict(boolean isStrict) {
        boolean isRecorded =
                summary.checks().stream().noneMatch(check -> check.name().equals(UNRECORDED));
        return Judge.ofSearch(
                summary,
                Judge.openRuns(Expectations.of(scenario.checks()), summary),
                isRecorded ? neverPassed(summary, this::isEnabled) : List.of(),
                isStrict);
    }

    /** Returns whether a check has passed or a known failure has occurred. A test requires that; a command does not, because nodes may check themselves. */
    public boolean hasChecked() {
        return summary.checks().stream()
                .anyMatch(check -> check.runs().passed() > 0
                        || (check.kind().isAboutKnownFailure() && check.runs().undecided() > 0));
    }

    /** Returns the required checks that passed in no run. */
    public static List<String> neverPassed(CheckSummary summary, Predicate<Total> isRequired) {
        return summary.checks().stream()
                .filter(check -> check.runs().passed() == 0 && isRequired.test(check))
                .filter(check -> !check.kind().isAboutKnownFailure() && !metKnownFailure(summary, check))
                .map(Total::name)
                .toList();
    }

    /** A check that did not run matters only if the scenario enables it. So does recovery, which exploration adds. A generated run omits linearizability only if the user has not requested it. */
    public boolean isEnabled(Total check) {
        Checks asked = scenario.checks();
        boolean isUndecided = check.runs().undecided() > 0 && !passesUnlisted(check);
        return switch (check.name()) {
            case Recovery.NAME -> asked.recovery() != null;
            case LinearizableClients.NAME -> (asked.linearizability() && !check.isNeverEnabled()) || isUndecided;
            default -> isUndecided || ApplicationChecks.names(scenario).contains(check.name());
        };
    }

    /** Checks such as {@code deadlock} count nothing, and appear only in the runs that they do not pass. */
    private boolean passesUnlisted(Total check) {
        return check.examined() == null && check.runs().total() < summary.runs().total();
    }

    /** The reason shows a known failure only if the check had no other. It also met one if the other runs are too few to explain its count. */
    private static boolean metKnownFailure(CheckSummary summary, Total check) {
        return check.runs().undecided()
                > summary.runs().failed() + summary.runs().undecided() - summary.knownOnly();
    }
}
