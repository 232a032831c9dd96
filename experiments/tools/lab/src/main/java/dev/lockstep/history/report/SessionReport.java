package dev.lockstep.history.report;

import com.google.common.base.Strings;
import dev.lockstep.history.RunRow;
import dev.lockstep.history.RunThresholds;
import dev.lockstep.history.SessionRow;
import dev.lockstep.history.SessionVerdict;
import dev.lockstep.history.StoredRunResult;
import dev.lockstep.metric.ResourceNoise;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Tone;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameText;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.results.UndecidedText;
import dev.lockstep.results.Verdicts;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.sweep.RunFigures;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The report on one session in the run database: all metrics if it has a single run, otherwise one row per run. */
public final class SessionReport {

    private final SessionRow session;
    private final List<RunRow> runs;
    private final SessionVerdict verdict;
    private final Map<String, RunThresholds> thresholds;
    private final @Nullable StoredRunCommand repeat;

    /**
     * Creates a report with all that the database has.
     *
     * @param thresholds those of each run, by its id
     * @param only the session's run if it has exactly one, or else null
     */
    public SessionReport(
            SessionRow session,
            List<RunRow> runs,
            SessionVerdict verdict,
            Map<String, RunThresholds> thresholds,
            @Nullable StoredRunResult only) {
        this.session = session;
        this.runs = runs;
        this.verdict = verdict;
        this.thresholds = thresholds;
        this.repeat = only == null ? null : StoredRunCommand.of(only);
    }

    /** Prints the session's metadata and its runs. */
    public void print(PrintStream out) {
        out.println("session      " + session.session() + "   " + verdict.text());
        out.println("command      " + session.command());
        out.println("started      " + session.startedAt()
                + (session.endedAt() == null ? "" : "   ended " + session.endedAt()));
        out.println("lockstep     " + session.lockstepVersion());
        out.println("machine      " + session.host() + ", " + session.system() + ", "
                + ReportNumbers.counted(session.processors(), "processor") + ", Java " + session.jvm());
        if (session.fingerprint() != null) {
            out.println("fingerprint  " + session.fingerprint());
        }
        if (repeat != null) {
            Stream.of(repeat.command(), repeat.note())
                    .filter(line -> line != null && !line.isEmpty())
                    .forEach(line -> out.println("repeat       " + line));
        }
        out.println();
        if (session.runs() != 1 && !verdict.findings().isEmpty()) {
            verdict.findings().forEach(out::println);
            out.println();
        }
        if (runs.size() == 1) {
            printOnly(runs.get(0), out);
        } else {
            out.println(FrameText.table(table()));
        }
        if (runs.size() < session.runs()) {
            out.println("the first " + runs.size() + " of " + ReportNumbers.integer(session.runs()) + " runs");
        }
    }

    private void printOnly(RunRow run, PrintStream out) {
        out.println("scenario " + run.scenario() + "   " + parameters(run.parameters()) + "   seed " + run.seed());
        if (run.violation() != null) {
            out.println("A CHECK FAILED: " + run.violation());
        }
        if (ResourceNoise.showsInterference(run.figures())) {
            out.println("INVALID TIMINGS: other processes were busy");
        }
        if (run.status() == CheckStatus.UNDECIDED) {
            (run.undecided().isEmpty() ? run.causes() : UndecidedText.lines(run.undecided()))
                    .forEach(line -> out.println("UNDECIDED: " + line));
        }
        if (thresholdsOf(run).equals(RunThresholds.UNKNOWN)) {
            out.println("thresholds   unknown: none were recorded");
        }
        thresholdsOf(run)
                .outcomes()
                .forEach(one -> out.println("threshold    " + one.threshold() + "  " + one.outcome()));
        out.println(FrameText.table(Frame.rowsOf(run.figures().keySet())
                .label("metric", name -> name)
                .number("value", "value", name -> StoredMetrics.of(run, name))
                .build()));
    }

    /** Returns a row for each run. */
    @Internal
    public Frame table() {
        return Frame.rowsOf(runs)
                .label("run", run -> run.run().substring(run.run().indexOf('/') + 1))
                .label("scenario", RunRow::scenario)
                .label("parameters", run -> parameters(run.parameters()))
                .label("clock", RunRow::clock)
                .label(Frame.SEED, RunRow::seed)
                .text(
                        "outcome",
                        "outcome",
                        run -> outcome(run)
                                + (ResourceNoise.showsInterference(run.figures()) ? ", invalid timings" : ""),
                        this::tone)
                .number("throughput", "op/s", run -> StoredMetrics.of(run, RunFigures.OPERATIONS_PER_SECOND))
                .number("p50", "p50 (ms)", run -> StoredMetrics.of(run, RunFigures.LATENCY_P50))
                .number("p99", "p99 (ms)", run -> StoredMetrics.of(run, RunFigures.LATENCY_P99))
                .number("cpu", "CPU (s)", RunRow::cpuSeconds)
                .text("fingerprint", "fingerprint", run -> Strings.nullToEmpty(run.fingerprint()))
                .build();
    }

    private RunThresholds thresholdsOf(RunRow run) {
        return thresholds.getOrDefault(run.run(), RunThresholds.UNKNOWN);
    }

    private String outcome(RunRow run) {
        RunThresholds bounds = thresholdsOf(run);
        String checks = checks(run);
        if (!run.held() || bounds.text().isEmpty() || bounds.tone() == Tone.GOOD) {
            return checks;
        }
        return (checks.equals("passed") ? "checks passed" : checks)
                + (bounds.tone() == Tone.BAD ? ", " : ", thresholds ")
                + bounds.text();
    }

    private Tone tone(RunRow run) {
        Tone ofChecks = Verdicts.tone(run.status());
        Tone ofThresholds = thresholdsOf(run).tone();
        if (ofChecks == Tone.BAD || ofThresholds == Tone.BAD) {
            return Tone.BAD;
        }
        return ofThresholds == Tone.WARNING || ResourceNoise.showsInterference(run.figures()) ? Tone.WARNING : ofChecks;
    }

    private static String checks(RunRow run) {
        return switch (run.status()) {
            case FAILED, PASSED -> run.status().text();
            case NOT_RUN -> "not checked";
            case UNDECIDED -> "undecided: " + String.join(", ", run.causes());
        };
    }

    /** Formats scenario parameters on one line. */
    static String parameters(Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .map(parameter -> parameter.getKey() + "=" + parameter.getValue())
                .collect(Collectors.joining(" "));
    }
}
