package dev.lockstep.report.setup;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.defaults.DefaultWorkload;
import dev.lockstep.store.Arguments;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** The closing lines shared by all commands that run a sweep. */
public final class SweepLines {

    private static final int MAX_NOTES = 10;

    private SweepLines() {}

    /** Returns the notes on unintended differences between scenarios. */
    @Internal
    public static List<String> differences(List<Scenario> scenarios) {
        return DefaultWorkload.differenceAmong(scenarios).map(note -> "note: " + note).stream()
                .toList();
    }

    /** Returns the distinct {@link Scenario#notes} of these scenarios, one per line. */
    @Internal
    public static List<String> notes(List<Scenario> scenarios) {
        List<String> notes = scenarios.stream()
                .flatMap(scenario -> scenario.notes().stream())
                .distinct()
                .toList();
        List<String> lines = new ArrayList<>(differences(scenarios));
        notes.stream().limit(MAX_NOTES).forEach(note -> lines.add("note: " + note));
        if (notes.size() > MAX_NOTES) {
            lines.add("note: " + NumberFormats.counted(notes.size() - MAX_NOTES, "more note") + " omitted");
        }
        return lines;
    }

    /** Returns the cost of a sweep, with the CPU time of the process instead of only that of the runs. */
    @Internal
    public static Facts costFacts(String task, SweepResult result, SweepExecution execution, double wallSeconds) {
        return costFacts(task, result, execution.workers(), wallSeconds, execution.totalCpuSeconds());
    }

    static Facts costFacts(String task, SweepResult result, int workers, double wallSeconds, double cpuSeconds) {
        return costFacts(task, result, 0, workers, wallSeconds, cpuSeconds);
    }

    /** Returns the cost of a sweep and of the other runs of its study. */
    @Internal
    public static Facts costFacts(
            String task, SweepResult result, long otherRuns, int workers, double wallSeconds, double cpuSeconds) {
        String cost = String.format(
                Locale.ROOT,
                "%s in %.2f s wall-clock with %d %s%s",
                NumberFormats.countedOf(result.runs() + otherRuns, result.plan().runs() + otherRuns, "run"),
                wallSeconds,
                workers,
                workers == 1 ? "worker" : "workers",
                // runs on real threads report their CPU time as a resource instead
                result.cpuSeconds() > 0 ? String.format(Locale.ROOT, ", %.2f s of CPU", cpuSeconds) : "");
        return Facts.of(new Fact(task, cost), Origin.revision(List.of(result.runtimeRevision())));
    }

    /**
     * Returns the path of a capsule, and the commands that explain and replay it.
     *
     * @param command turns arguments into a command
     */
    @Internal
    public static List<String> replay(Path capsule, Function<Arguments, String> command) {
        return List.of(
                "capsule  " + capsule,
                "explain  " + command.apply(Arguments.explain(capsule)),
                "replay   " + command.apply(Arguments.of("replay", capsule)));
    }
}
