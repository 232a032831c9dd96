package dev.lockstep.report;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Page;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Section;
import dev.lockstep.page.TextWriter;
import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.DefaultWorkload;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.results.CheckText;
import dev.lockstep.store.CommandForm;
import dev.lockstep.sweep.FailedRun;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.UndecidedRun;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** The closing lines shared by all commands that run a sweep. */
public final class SweepLines {

    private static final int MAX_NOTES = 10;
    private static final int LEADING_FAILURES = 3;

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
            lines.add("note: " + (notes.size() - MAX_NOTES) + " more notes omitted");
        }
        return lines;
    }

    /**
     * Returns the lines with the cost and fingerprint of a sweep.
     *
     * @param task a one-word label, such as {@code compare}
     * @param workers the number of workers
     * @param wallSeconds the elapsed wall-clock time
     */
    public static List<String> cost(String task, SweepResult result, int workers, double wallSeconds) {
        return TextWriter.lines(costFacts(task, result, workers, wallSeconds, result.cpuSeconds()));
    }

    /** Like {@link #cost}, with the CPU time of the process instead of only that of the runs. */
    @Internal
    public static Facts costFacts(String task, SweepResult result, SweepExecution execution, double wallSeconds) {
        return costFacts(task, result, execution.workers(), wallSeconds, execution.totalCpuSeconds());
    }

    static Facts costFacts(String task, SweepResult result, int workers, double wallSeconds, double cpuSeconds) {
        String cost = String.format(
                Locale.ROOT,
                "%s in %.2f s wall-clock with %d %s%s",
                NumberFormats.countedOf(result.runs(), result.plan().runs(), "run"),
                wallSeconds,
                workers,
                workers == 1 ? "worker" : "workers",
                // runs on real threads report their CPU time as a resource instead
                result.cpuSeconds() > 0 ? String.format(Locale.ROOT, ", %.2f s of CPU", cpuSeconds) : "");
        return Facts.of(
                new Fact(task, cost),
                Origin.revision(result.plan().runtimeRevisions()),
                new Fact("fingerprint", result.fingerprint()));
    }

    /** Returns the verdict, the first failures and the undecided checks. */
    static Summary summary(SweepResult result) {
        return new Summary()
                .verdict(Verdicts.of(result))
                .findings(failures(result).stream()
                        .limit(Math.min(LEADING_FAILURES, result.failures().size()))
                        .toList())
                .findings(UndecidedText.first(undecided(result)))
                .checks(result.checks());
    }

    /** Prints the outcome of each check, the runs that failed or are undecided, and the verdict. */
    public static void printChecks(SweepResult result, PrintStream out) {
        printFindings(result, out);
        if (Verdicts.of(result).tone() == Tone.GOOD) {
            out.println(Verdicts.of(result).text());
        }
    }

    /**
     * Like {@link #printChecks}, but omits a passing verdict, which would appear to overrule the command's own verdict.
     */
    @Internal
    public static void printFindings(SweepResult result, PrintStream out) {
        CheckText.lines(result.checks()).forEach(out::println);
        failures(result).forEach(out::println);
        undecided(result).forEach(out::println);
        Verdict verdict = Verdicts.of(result);
        if (verdict.tone() != Tone.GOOD) {
            out.println(verdict.text());
        }
    }

    /**
     * Returns the path of a capsule, and the commands that explain and replay it.
     *
     * @param command turns arguments into a command
     */
    @Internal
    public static List<String> replay(Path capsule, Function<List<String>, String> command) {
        return List.of(
                "capsule  " + capsule,
                "explain  " + command.apply(CommandForm.explainArguments(capsule)),
                "replay   " + command.apply(List.of("replay", CommandForm.operand(capsule.toString()))));
    }

    /** Lists the failed runs that were retained, and counts the rest. */
    static List<String> failures(SweepResult result) {
        List<String> lines = new ArrayList<>();
        for (FailedRun run : result.failures()) {
            lines.add(run.cell().text() + ", seed " + run.seed() + ": "
                    + run.violation().text());
        }
        int more = result.failed() - result.failures().size();
        if (more > 0) {
            lines.add("and " + ReportNumbers.integer(more) + " more");
        }
        return lines;
    }

    /** Lists the undecided checks of the runs that were retained, and counts the rest. */
    private static List<String> undecided(SweepResult result) {
        return undecided(result.undecided(), result.undecidedRuns());
    }

    /**
     * Lists the undecided checks of any set of runs.
     *
     * @param count the number of runs with undecided checks
     * @param listed the first of those runs
     */
    static List<String> undecided(int count, List<UndecidedRun> listed) {
        UndecidedText.Summary summary = new UndecidedText.Summary();
        for (UndecidedRun run : listed) {
            summary.add(run.cell().text() + ", seed " + run.seed(), run.checks());
        }
        List<String> lines = summary.lines();
        int more = count - listed.size();
        if (more > 0) {
            lines.add("and undecided checks in " + ReportNumbers.integer(more) + " more runs");
        }
        return lines;
    }

    /**
     * Returns the page with a table of checks in its first section, followed by a section on undecided runs if there
     * are any.
     */
    @Internal
    public static Page withChecks(Page page, SweepResult result) {
        return withChecks(page, result.checks(), undecided(result));
    }

    static Page withChecks(Page page, CheckSummary checks, List<String> undecided) {
        List<Section> sections = new ArrayList<>(page.sections());
        List<Block> first = new ArrayList<>(sections.get(0).blocks());
        Verdict verdict = Verdicts.of(checks, "runs");
        if (verdict.tone() != Tone.GOOD && !first.contains(verdict)) {
            first.add(0, verdict);
        }
        first.add(Verdicts.table(checks));
        sections.set(0, new Section(sections.get(0).heading(), first));
        if (!undecided.isEmpty()) {
            sections.add(1, Section.of(Report.UNDECIDED, new Prose(String.join("\n", undecided))));
        }
        return new Page(page.title(), page.subtitle(), sections);
    }

    /** Adds the fields {@code checks}, {@code undecided} (a number of runs) and {@code undecidedRuns} (the first of them). */
    @Internal
    public static void putChecks(Map<String, ? super Object> json, SweepResult result) {
        putChecks(json, result.checks(), result.undecidedRuns());
    }

    static void putChecks(Map<String, ? super Object> json, CheckSummary checks, List<UndecidedRun> listed) {
        List<Map<String, Object>> runs = new ArrayList<>();
        for (UndecidedRun run : listed) {
            Map<String, Object> item = new LinkedHashMap<>();
            item.put("cell", run.cell().index());
            item.put("parameters", run.cell().parameters());
            item.put("seed", run.seed());
            item.put("checks", run.checks());
            runs.add(item);
        }
        json.put("checks", checks);
        json.put("undecided", checks.runs().undecided());
        json.put("undecidedRuns", runs);
    }
}
