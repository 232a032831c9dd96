package dev.lockstep.scenario.results;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.check.Undecided;
import dev.lockstep.fault.FaultInjector;
import dev.lockstep.measure.Watchdog;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.KnownFailure;
import dev.lockstep.scenario.NotEnabled;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.UndecidedChecks;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the runs that are open: no check failed, but one that was requested is undecided, or none examined anything. A scenario waives
 * the verdict with {@code checks.undecided: REPORT}, by listing the cause as a known failure, or by enabling no check.
 */
@Internal
public final class OpenRuns {

    private static final int RUNS_PER_OPEN_RUN = 20;

    /** Stands among the undecided checks of a stored run for its {@link #faultsWithoutRole}. */
    private static final String FAULT_WITHOUT_ROLE = "fault-without-role";

    /** Stands there for the checks of an open run that examined nothing. */
    private static final String NOTHING_CHECKED = "nothing-checked";

    /** Stands there for the checks that a run with a known failure left undecided for another reason. */
    private static final String ANOTHER_CAUSE = "another-cause";

    private OpenRuns() {}

    /** Returns whether a run with these outcomes is open. */
    public static boolean includes(Scenario scenario, List<CheckResult> checks) {
        return scenario.checks().undecided() != UndecidedChecks.REPORT
                && switch (CheckStatus.of(checks)) {
                    case PASSED, FAILED -> false;
                    case UNDECIDED -> !KnownFailure.explains(checks);
                    case NOT_RUN ->
                        checks.stream().anyMatch(check -> isEnabled(scenario, check.name(), check.reason()));
                };
    }

    /**
     * Returns the listed faults of a run whose role never had a holder, so that the run did not test what its scenario describes.
     * Nobody asks this of a generated scenario, because a generator cannot know which roles will be held.
     */
    public static List<FaultWindow.NoEffect> faultsWithoutRole(RunResult result) {
        return listedFaults(result, List.of(FaultInjector.NEVER_BEGAN));
    }

    /**
     * Returns the listed faults before which a run stopped, and the listed triggers that injected nothing. A shortened run may
     * have them, but then a bound on its metrics says nothing about its scenario.
     */
    public static List<FaultWindow.NoEffect> unreachedFaults(RunResult result) {
        return listedFaults(result, FaultInjector.UNREACHED);
    }

    private static List<FaultWindow.NoEffect> listedFaults(RunResult result, List<String> reasons) {
        return result.faults().stream()
                .flatMap(fault -> Stream.ofNullable(fault.noEffect()))
                .filter(why ->
                        result.held() && !why.generated() && reasons.stream().anyMatch(why.reason()::startsWith))
                .toList();
    }

    /** Returns the names of what a run without a failure has left undecided, which a sweep stores. */
    public static List<String> undecidedNames(Scenario scenario, RunResult result) {
        List<String> names = new ArrayList<>();
        if (result.held()) {
            result.undecided().stream().map(Undecided::check).distinct().forEach(names::add);
        }
        if (result.status() == CheckStatus.NOT_RUN && includes(scenario, result.checks())) {
            names.add(NOTHING_CHECKED);
        } else if (hasKnownFailure(names) && includes(scenario, result.checks())) {
            names.add(ANOTHER_CAUSE);
        }
        if (!faultsWithoutRole(result).isEmpty()) {
            names.add(FAULT_WITHOUT_ROLE);
        }
        return names;
    }

    /** Returns the status by which tables count and mark a run. It is undecided if the run has any {@link #undecidedNames}. */
    public static CheckStatus status(Scenario scenario, RunResult result) {
        return undecidedNames(scenario, result).isEmpty() ? result.status() : CheckStatus.UNDECIDED;
    }

    /** Returns whether a stored run is open, of which only the {@link #undecidedNames} are known. */
    public static boolean includes(JsonNode scenario, List<String> undecided) {
        return !scenario.at("/checks/undecided").asText().equalsIgnoreCase(UndecidedChecks.REPORT.name())
                && !undecided.isEmpty()
                && (undecided.contains(FAULT_WITHOUT_ROLE)
                        || undecided.contains(ANOTHER_CAUSE)
                        || !hasKnownFailure(undecided));
    }

    private static boolean hasKnownFailure(List<String> undecided) {
        return undecided.stream().anyMatch(check -> check.startsWith(KnownFailure.PREFIX));
    }

    /** Returns the number of open runs. A known failure excuses only the checks that it has affected. */
    public static long count(Scenario scenario, CheckSummary summary) {
        if (scenario.checks().undecided() == UndecidedChecks.REPORT) {
            return 0;
        }
        boolean hasEnabled = summary.checks().stream()
                .anyMatch(check -> check.runs().passed() > 0 || isEnabled(scenario, check.name(), check.reason()));
        return summary.runs().undecided()
                - summary.knownOnly()
                + (hasEnabled ? summary.runs().notRun() : 0);
    }

    /** Returns whether an exploration or a property may have this many open runs. Generated faults sometimes prevent a verdict. */
    public static boolean areTolerated(long open, long runs) {
        return open * RUNS_PER_OPEN_RUN <= runs;
    }

    /** The check of progress is on by default, also where there are no requests. */
    private static boolean isEnabled(Scenario scenario, String check, String reason) {
        return !NotEnabled.includes(reason)
                && !KnownFailure.isNamedIn(check, reason)
                && (!check.equals(Watchdog.NAME) || scenario.checks().hasSetWatchdog());
    }
}
