package dev.lockstep.property;

import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.ApplicationChecks;
import dev.lockstep.store.ConsoleText;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.lifecycle.PropertyExecutionResult;

/**
 * Aggregates the checks of a property's runs. The test fails if more than one run in twenty is undecided, or if no run
 * decides a check of the application.
 */
final class PropertyChecks {

    private final PropertyAttacks attacks = new PropertyAttacks();
    private final CheckTotals totals = new CheckTotals();

    /** Counts a run, and the checks of the application that some run must decide. */
    void add(Scenario scenario, RunResult result, List<String> required) {
        totals.add(scenario, result, required);
    }

    /** Counts a run of {@link Simulations#check} for the scenario that was passed to it. */
    synchronized void add(Scenario given, ExploredTry.Finished run) {
        attacks.add(given, run.result());
        totals.addFaults(given.faults());
        add(run.scenario(), run.result(), ApplicationChecks.names(given));
    }

    /** Returns the result of a property and, unless it fails, prints what its runs checked in at most five lines, instead of jqwik's report. */
    synchronized PropertyExecutionResult conclude(
            String name, Method method, Omissions omissions, PropertyExecutionResult result) {
        // jqwik only skips a property with too few valid tries
        if (result.status() == PropertyExecutionResult.Status.ABORTED
                && !omissions.discards().isEmpty()) {
            return result.mapToFailed(name + " checked too few tries: " + String.join("; ", omissions.discards()));
        }
        if (result.throwable().isPresent()) {
            return result;
        }
        if (totals.isEmpty()) {
            printNotes(name + ": ", omissions.ofTries());
            return result;
        }
        AssertionError undecided = totals.undecided(name).orElse(null);
        if (undecided != null) {
            return result.mapToFailed(undecided);
        }
        totals.print(name);
        List<String> notes = new ArrayList<>(attacks.unavailable(method));
        notes.addAll(omissions.lines());
        printNotes("", notes);
        JqwikReportFilter.install();
        return result;
    }

    private static void printNotes(String prefix, List<String> notes) {
        if (!notes.isEmpty()) {
            ConsoleText.standardOutput().println(prefix + "note: " + String.join("; ", notes));
        }
    }

    /** Checks and prints a run outside a property at once, if it neither passed nor failed. */
    static void concludeAlone(Scenario scenario, RunResult result) {
        if (result.held() && result.status() != CheckStatus.PASSED) {
            CheckTotals totals = new CheckTotals();
            totals.add(scenario, result, ApplicationChecks.names(scenario));
            String name = result.scenario() + ", seed " + result.seed();
            totals.undecided(name).ifPresent(failure -> {
                throw failure;
            });
            totals.print(name);
        }
    }
}
