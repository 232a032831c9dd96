package dev.lockstep.property;

import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.results.CheckText;
import dev.lockstep.store.ConsoleText;
import java.util.function.Supplier;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;

/**
 * Aggregates the checks of a property's runs. jqwik knows only pass and fail, so undecided and skipped checks are
 * printed.
 */
final class PropertyChecks {

    private static final ThreadLocal<CheckSummary> CURRENT = new ThreadLocal<>();

    private PropertyChecks() {}

    /** Executes a property and, unless it fails, prints what its runs checked. */
    static PropertyExecutionResult around(String name, PropertyExecutor property) {
        CURRENT.set(CheckSummary.EMPTY);
        try {
            PropertyExecutionResult result = property.execute();
            if (result.throwable().isEmpty() && CURRENT.get().runs().total() > 0) {
                print(name, CURRENT.get());
            }
            return result;
        } finally {
            CURRENT.remove();
        }
    }

    /** Executes a try without counting or printing its checks. */
    static <T> T ignoring(Supplier<T> attempt) {
        CheckSummary before = CURRENT.get();
        CURRENT.set(CheckSummary.EMPTY);
        try {
            return attempt.get();
        } finally {
            if (before == null) {
                CURRENT.remove();
            } else {
                CURRENT.set(before);
            }
        }
    }

    /** Counts a run. Outside a property, prints its checks at once if it neither passed nor failed. */
    static void add(RunResult result) {
        CheckSummary summary = CURRENT.get();
        if (summary != null) {
            CURRENT.set(summary.plus(result.checks()));
        } else if (result.held() && result.status() != CheckStatus.PASSED) {
            print(result.scenario() + ", seed " + result.seed(), CheckSummary.of(result.checks()));
        }
    }

    private static void print(String name, CheckSummary summary) {
        ConsoleText.standardOutput().println(name + ": " + CheckText.verdict(summary, "runs"));
        CheckText.lines(summary).forEach(ConsoleText.standardOutput()::println);
    }
}
