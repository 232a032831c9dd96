package dev.lockstep.report;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.store.Capsule;
import dev.lockstep.tuning.Setting;
import dev.lockstep.tuning.Tuner;
import dev.lockstep.tuning.Tuning;
import dev.lockstep.tuning.TuningPlan;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The output of a finished tuning search, on the command line and in Java. */
@Internal
public final class TuningOutput {

    private final Tuning tuning;
    private final boolean isCommandLine;
    private final TuningReport report;
    private final UndecidedRuns undecided;
    private final long runs;
    private final List<String> failures;

    /**
     * Creates the output, and writes the capsules of failed settings to a directory.
     *
     * @param undecided the sink of the tuner
     * @param replay returns the lines that replay a capsule
     * @param isCommandLine whether messages name options instead of Java methods
     */
    public TuningOutput(
            Tuning tuning,
            Tuner tuner,
            UndecidedRuns undecided,
            Path capsules,
            Function<Path, List<String>> replay,
            boolean isCommandLine) {
        this.tuning = tuning;
        this.isCommandLine = isCommandLine;
        this.report = new TuningReport(tuning, tuner.effects(), isCommandLine);
        this.undecided = undecided;
        this.runs = tuner.runs();
        this.failures = failureLines(tuning, tuner.failedSettings(), capsules, replay);
    }

    /** Returns the line that announces a search. */
    public static String heading(TuningPlan plan) {
        return "tune   scenario " + plan.scenario().name() + "   seeds "
                + plan.seeds().text();
    }

    /** Rejects a budget that was too short for any result. */
    public void requireStarted() {
        if (tuning.ending() == Tuning.Ending.BUDGET && tuning.start() == null) {
            TuningPlan plan = tuning.plan();
            throw new InvalidInputException(
                    (isCommandLine ? "--budget " : "budget ") + DurationText.format(plan.budget())
                            + " ended before the unchanged scenario was evaluated, so nothing was tuned");
        }
    }

    /** Returns the verdicts, the failures with their capsules, and the best setting. */
    public Summary summary() {
        return undecided.summary(report.summary().findings(failures));
    }

    /** Prints the steps and the checks. */
    public void print(PrintStream out) {
        report.print(out);
        out.println("runs in total, including any probes, sample and validation: " + runs);
        undecided.print(out);
        printFailedVerdict(out);
    }

    /** Prints only the failures and their verdict. */
    public void printFailures(PrintStream out) {
        failures.forEach(out::println);
        printFailedVerdict(out);
    }

    /** Returns the fields of a JSON object. */
    public Map<String, Object> toJson() {
        Map<String, Object> json = new LinkedHashMap<>(report.toJson());
        json.put("runs", runs);
        undecided.putInto(json);
        return json;
    }

    /** Returns the result as a page; {@code command} reproduces it. */
    public Page page(String command) {
        return undecided.on(TuningPage.of(tuning.plan(), report, failures, command));
    }

    private void printFailedVerdict(PrintStream out) {
        if (!tuning.held()) {
            out.println("A CHECK FAILED in "
                    + NumberFormats.counted(tuning.failures().size(), "run"));
        }
        report.rejectedFailures().ifPresent(verdict -> out.println(verdict.text()));
    }

    /** Describes the failures of the scenario and the result, and the first of each other setting. Writes one capsule per setting. */
    private static List<String> failureLines(
            Tuning tuning, List<Setting> settings, Path capsules, Function<Path, List<String>> replay) {
        List<String> lines = new ArrayList<>();
        List<String> infeasible = new ArrayList<>();
        Set<Setting> seen = new HashSet<>();
        for (int i = 0; i < settings.size(); i++) {
            Setting setting = settings.get(i);
            Capsule capsule = tuning.failures().get(i);
            String failure =
                    "seed " + capsule.seed() + ": " + capsule.violation().text();
            String changes = String.join(" ", setting.assignments());
            boolean isFirst = seen.add(setting);
            if (changes.isEmpty() || setting.equals(tuning.setting())) {
                lines.addAll(changes.isEmpty() ? List.of(failure) : List.of(failure, "  with " + changes));
                if (isFirst) {
                    lines.addAll(replay.apply(
                            changes.isEmpty() ? capsule.write(capsules) : capsule.write(capsules, "result")));
                }
            } else if (isFirst) {
                Path file = capsule.write(capsules, "setting-" + seen.size());
                boolean leads = infeasible.isEmpty() && tuning.held();
                infeasible.addAll(List.of("infeasible   " + changes, "  " + failure));
                infeasible.addAll(leads ? replay.apply(file) : List.of("  capsule " + file));
            }
        }
        lines.addAll(infeasible);
        return lines;
    }
}
