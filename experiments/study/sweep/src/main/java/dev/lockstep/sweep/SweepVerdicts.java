package dev.lockstep.sweep;

import com.google.common.collect.Iterators;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Cause;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Expectations;
import dev.lockstep.scenario.FaultWindow.NoEffect;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.store.migration.StoredVerdicts;
import java.nio.file.Path;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** The verdicts of the runs in a sweep's directory. */
@Internal
public final class SweepVerdicts {

    private SweepVerdicts() {}

    /** Returns the words of the column {@code undecided} of {@code runs.csv}. */
    public static List<String> names(Verdict verdict) {
        return verdict.countsAsUndecided()
                ? verdict.causes().stream()
                        .map(cause -> name(cause.unwaived()))
                        .distinct()
                        .toList()
                : List.of();
    }

    private static String name(Cause cause) {
        return switch (cause) {
            case Cause.CheckUndecided undecided -> undecided.check();
            case Cause.KnownFailureOccurred _ -> "known-failure";
            case Cause.NothingExamined _ -> "nothing-checked";
            case Cause.FaultNeverHappened fault ->
                fault.kind() == NoEffect.Kind.ROLE_VACANT ? "fault-without-role" : "trigger-never-fired";
            default -> throw new IllegalStateException("no undecided run has the cause " + cause);
        };
    }

    /**
     * Returns the verdict of each run, from its result in {@code runs.jsonl}. The row of {@code runs.csv} decides only if that
     * has no outcomes of checks.
     *
     * @param runs all runs of the directory, in their stored order
     * @param scenario gives the scenario of a run. It may be slow, and is called only for runs that neither passed nor failed
     */
    public static Function<StoredRun, Verdict> read(
            Path directory, List<StoredRun> runs, Function<StoredRun, JsonNode> scenario) {
        IdentityHashMap<StoredRun, Verdict> verdicts = new IdentityHashMap<>();
        Iterator<StoredRun> remaining = runs.iterator();
        StoredNotes.forEachRow(directory, row -> {
            StoredRun run = Iterators.getNext(remaining, null);
            if (run != null && run.held()) {
                ofResult(row.path("result"), run, scenario).ifPresent(verdict -> verdicts.put(run, verdict));
            }
        });
        return run -> verdicts.computeIfAbsent(run, _ -> ofRow(run, scenario));
    }

    private static Optional<Verdict> ofResult(JsonNode result, StoredRun run, Function<StoredRun, JsonNode> scenario) {
        return StoredVerdicts.verdict(result, Expectations.DEFAULT)
                .flatMap(verdict -> verdict.status() == CheckStatus.PASSED
                        ? Optional.of(verdict)
                        : StoredVerdicts.verdict(result, StoredVerdicts.expectations(scenario.apply(run))));
    }

    private static Verdict ofRow(StoredRun run, Function<StoredRun, JsonNode> scenario) {
        Expectations expected =
                run.undecided().isEmpty() ? Expectations.DEFAULT : StoredVerdicts.expectations(scenario.apply(run));
        return Judge.ofStored(expected, !run.held(), run.undecided(), true);
    }
}
