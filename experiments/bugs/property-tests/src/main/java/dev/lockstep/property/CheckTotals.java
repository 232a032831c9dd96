package dev.lockstep.property;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.explore.hunt.ResultAccumulator;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.scenario.results.CheckText;
import dev.lockstep.store.ConsoleText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The checks of a property's runs, and their summary. */
final class CheckTotals {

    private final Set<String> required = new TreeSet<>();
    private CheckSummary summary = CheckSummary.EMPTY;

    private final OpenCount open = new OpenCount();

    /** The runs that are open even if their faults need not happen. */
    private final OpenCount openByChecks = new OpenCount();

    private @Nullable FaultPlan plan;
    private boolean faultsDiffer;

    private static final class OpenCount {
        private long count;
        private String first = "";

        void add(Verdict verdict) {
            if (verdict.isOpen() && count++ == 0) {
                first = verdict.causes().getFirst().text();
            }
        }
    }

    /** Counts a run, and the checks of the application that some run must decide. */
    synchronized void add(Scenario scenario, RunResult result, List<String> requiredChecks) {
        summary = summary.plus(ResultAccumulator.withImpliedPasses(result.checks(), scenario));
        required.addAll(requiredChecks);
        open.add(result.verdict());
        openByChecks.add(Judge.ofChecks(result.expectations(), result.checks()));
    }

    /** Records the faults that a run was given. If they differ between runs, the property generates them, and they need not happen. */
    synchronized void addFaults(FaultPlan faults) {
        faultsDiffer |= plan != null && !plan.equals(faults);
        plan = faults;
    }

    synchronized boolean isEmpty() {
        return summary.runs().total() == 0;
    }

    /** Returns the failure if no run has decided a required check, or if too many runs have no verdict. */
    synchronized Optional<AssertionError> undecided(String name) {
        Optional<AssertionError> never =
                CheckedRuns.undecided(name + ": ", summary, check -> required.contains(check.name()));
        return never.or(() -> tooMany(name, faultsDiffer ? openByChecks : open));
    }

    private Optional<AssertionError> tooMany(String name, OpenCount undecided) {
        long runs = summary.runs().total();
        if (Judge.tolerates(undecided.count, runs)) {
            return Optional.empty();
        }
        String extent = runs == 1
                ? ": "
                : " in " + NumberFormats.countedOf(undecided.count, runs, "run")
                        + ", and only one in twenty is tolerated. The first: ";
        return Optional.of(CheckedRuns.failure(name + ": UNDECIDED" + extent + undecided.first, summary));
    }

    synchronized void print(String name) {
        ConsoleText.standardOutput().println(name + ": " + CheckText.verdict(summary, "runs"));
        CheckText.briefLines(summary).forEach(ConsoleText.standardOutput()::println);
    }
}
