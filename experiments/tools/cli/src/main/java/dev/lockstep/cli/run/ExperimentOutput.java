package dev.lockstep.cli.run;

import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.page.Block;
import dev.lockstep.page.Preformatted;
import dev.lockstep.page.Prose;
import dev.lockstep.report.ShownResult;
import dev.lockstep.results.Outcome;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.views.OutcomeText;
import java.io.PrintStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Orders the text output of an experiment. Its last result and the text after its last run are held back, so that the
 * verdict can be printed first.
 */
final class ExperimentOutput {

    private final CommandSession session;
    private final OutputCapture capture;
    private @Nullable ShownResult held;
    private boolean hasRun;

    /** Whether the experiment prints between its runs. The verdict then follows its text instead of splitting it. */
    private boolean printsBetweenRuns;

    ExperimentOutput(CommandSession session) {
        this.session = session;
        this.capture = new OutputCapture(this::forward);
    }

    /** Returns the stream for the experiment's own text. */
    PrintStream out() {
        return capture.out();
    }

    /** Returns the experiment's own text as blocks of a page. */
    List<Block> blocks() {
        return capture.blocks();
    }

    void beforeRun() {
        printsBetweenRuns |= capture.hasUntaken();
        release();
    }

    void afterRun() {
        hasRun = true;
    }

    /** Holds a result back until the experiment ends or reports more. */
    void hold(ShownResult result) {
        held = result;
    }

    @Nullable
    ShownResult held() {
        return held;
    }

    /** Prints what the experiment has reported so far. */
    void release() {
        if (held != null) {
            print(held.alone(Thresholds.none()));
        }
        session.out().print(capture.take());
        session.out().flush();
    }

    /** Prints an outcome instead of the held result, with the held text at the end of its answer. */
    void print(Outcome outcome) {
        held = null;
        for (String line : capture.take().lines().toList()) {
            boolean isSentence = !line.isBlank() && !line.contains("  ") && !line.startsWith("─");
            outcome.summary().textOnly(isSentence ? new Prose(line) : new Preformatted("", line + "\n"));
        }
        OutcomeText.print(outcome, session.out(), session.layout(), "--verbose", session::colored);
    }

    /** Prints the experiment's own text at once, unless a verdict may yet precede it. */
    private void forward() {
        if (held == null && (printsBetweenRuns || !hasRun)) {
            release();
        }
    }
}
