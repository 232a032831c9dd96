package dev.lockstep.cli.run;

import dev.lockstep.cli.CommandSession;
import dev.lockstep.page.Block;
import dev.lockstep.report.RunReport;
import dev.lockstep.report.Summary;
import dev.lockstep.scenario.Scenario;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Orders the text output of an experiment. Its last result and the text after its last run are held back, so that the
 * verdict can be printed first.
 */
final class ExperimentOutput {

    private static final int SUMMARY_LINES = 35;
    private static final int MIN_SUMMARY_LINES = 20;
    private static final int SUMMARY_COLUMNS = 100;
    private static final int HEADING_NOTES = 2;
    private static final int RESULT_NOTES = 4;
    private static final int LINES_PER_NOTE = 3;

    /**
     * A result as text.
     *
     * @param summary lays out the summary within a number of lines
     * @param lead the summary that precedes the tables
     * @param conditions the lines on the window and the leaders, which follow either summary
     * @param notes the notes that follow those
     */
    record Result(
            IntFunction<Summary> summary,
            Supplier<Summary> lead,
            List<String> conditions,
            List<String> notes,
            Consumer<PrintStream> tables) {}

    private final CommandSession session;
    private final OutputCapture capture;
    private @Nullable Result held;
    private boolean hasRun;

    /** Whether the experiment prints between its runs. The verdict then follows its text instead of splitting it. */
    private boolean printsBetweenRuns;

    private boolean isSummary;

    /** Screen lines taken by the heading and by what the command prints after the experiment. */
    private int reservedLines;

    ExperimentOutput(CommandSession session) {
        this.session = session;
        this.capture = new OutputCapture(this::forward);
    }

    /** Prints results as a summary that fits one screen, leaving room for {@code trailingLines}. */
    void summarize(int trailingLines) {
        isSummary = true;
        reservedLines = trailingLines;
    }

    /** Returns the stream for the experiment's own text. */
    PrintStream out() {
        return capture.out();
    }

    /** Returns the experiment's own text as blocks of a page. */
    List<Block> blocks() {
        return capture.blocks();
    }

    void printHeading(String line) {
        session.status(line);
        reservedLines += screenLines(line.lines().toList());
    }

    void printNotes(Scenario scenario) {

        if (isSummary) {
            abridged(scenario.notes().stream().map(note -> "note: " + note).toList(), HEADING_NOTES)
                    .forEach(this::printHeading);
        } else if (!session.isJson()) {
            session.notes(List.of(scenario));
        }
    }

    void beforeRun() {
        printsBetweenRuns |= capture.hasUntaken();
        release();
    }

    void afterRun() {
        hasRun = true;
    }

    /** Holds a result back until the experiment ends or reports more. */
    void hold(Result result) {
        held = result;
    }

    boolean holdsResult() {
        return held != null;
    }

    /** Prints what the experiment has reported so far. */
    void release() {
        releaseWith(new Summary());
    }

    /** Prints what the experiment has reported so far, with additions to the summary of the held result. */
    void releaseWith(Summary additions) {
        printHeld(additions, session.out());
        session.out().flush();
    }

    /** Returns the lines that {@link #release} would print, instead of printing them. */
    List<String> take() {
        return Summary.linesOf(out -> printHeld(new Summary(), out));
    }

    /** Prints a summary, followed by the details unless only a summary was requested. */
    void print(Summary summary, Consumer<PrintStream> details) {
        if (isSummary) {
            summary.print(session.out());
        } else {
            summary.printBefore(details, session.out());
        }
    }

    /** Prints the experiment's own text at once, unless a verdict may yet precede it. */
    private void forward() {
        if (held == null && (printsBetweenRuns || !hasRun)) {
            session.out().print(capture.take());
            session.out().flush();
        }
    }

    private void printHeld(Summary additions, PrintStream out) {
        String text = capture.take();
        Result result = held;
        held = null;
        if (result == null) {
            out.print(text);
            return;
        }
        additions
                .results(result.conditions.stream()
                        .flatMap(line -> isSummary ? RunReport.fit(line, 2).stream() : Stream.of(line))
                        .toList())
                .results(isSummary ? abridged(result.notes, RESULT_NOTES) : result.notes)
                .results(text.lines().toList());
        if (isSummary) {
            // thresholds, replay commands and the experiment's own output are never truncated
            int room = SUMMARY_LINES - reservedLines - screenLines(additions.lines());
            result.summary
                    .apply(Math.max(MIN_SUMMARY_LINES, room))
                    .with(additions)
                    .print(out);
        } else {
            result.lead.get().with(additions).printBefore(result.tables, out);
        }
    }

    /** Returns the lines of the first notes, and one that counts the rest. */
    private static List<String> abridged(List<String> notes, int limit) {
        List<String> lines = new ArrayList<>();
        notes.stream().limit(limit).forEach(note -> lines.addAll(RunReport.fit(note, LINES_PER_NOTE)));
        if (notes.size() > limit) {
            lines.add("note: " + (notes.size() - limit) + " more, shown by --verbose");
        }
        return lines;
    }

    private static int screenLines(List<String> lines) {
        return lines.stream()
                .mapToInt(line -> 1 + (line.length() - 1) / SUMMARY_COLUMNS)
                .sum();
    }
}
