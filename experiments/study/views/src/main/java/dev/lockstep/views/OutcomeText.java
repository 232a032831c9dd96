package dev.lockstep.views;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Table;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameText;
import dev.lockstep.results.NamedTable;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.RunLogReport;
import dev.lockstep.results.Summary.Layout;
import dev.lockstep.results.TextTable;
import dev.lockstep.results.Wrapping;
import dev.lockstep.scenario.CheckStatus;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Shows an {@link Outcome} as text. */
@Internal
public final class OutcomeText {

    private OutcomeText() {}

    /** Prints the summary without its set-up, and the details. */
    public static void print(Outcome outcome, PrintStream out) {
        print(outcome, out, Layout.LEADING, "");
    }

    /**
     * Prints the summary without its set-up, and with {@link Layout#LEADING} also the details.
     *
     * @param more what shows the details, such as {@code --verbose}
     */
    public static void print(Outcome outcome, PrintStream out, Layout layout, String more) {
        print(outcome, out, layout, more, Banner::text);
    }

    /** Like {@link #print(Outcome, PrintStream, Layout, String)}, with a function that colours a verdict. */
    public static void print(
            Outcome outcome, PrintStream out, Layout layout, String more, Function<Banner, String> colors) {
        SummaryText summary = new SummaryText(outcome.summary(), layout);
        List<String> lines = new ArrayList<>(summary.lines(more, colors));
        if (layout == Layout.LEADING) {
            for (List<String> part : List.of(
                    summary.rest(),
                    tables(outcome, lines),
                    outcome.details().lines(),
                    new RunLogReport(outcome.log()).details())) {
                lines.add("");
                lines.addAll(part);
            }
            outcome.lastVerdict().map(colors).ifPresent(lines::add);
        }
        SummaryText.withSingleGaps(lines).forEach(out::println);
        out.flush();
    }

    /** Returns the message of a failed assertion: the findings, with the answer if nothing else explains them. */
    public static String explanation(Outcome outcome) {
        List<String> lines = new ArrayList<>(outcome.findings());
        if (outcome.log().checks().status() != CheckStatus.FAILED) {
            lines.addAll(new SummaryText(outcome.summary(), Layout.LEADING).answer());
        }
        return String.join("\n", SummaryText.withSingleGaps(lines));
    }

    /** Returns a table within the width of a screen. */
    public static List<String> lines(TextTable table) {
        Table padded = table.toPaddedTable();
        return padded.columns().isEmpty() ? List.of() : NarrowTable.lines(padded, table.keyColumns(), Wrapping.WIDTH);
    }

    /** Returns the tables of the details. A line of a legend is not repeated. */
    private static List<String> tables(Outcome outcome, List<String> printed) {
        Set<String> explained = new HashSet<>(printed);
        List<String> lines = new ArrayList<>();
        for (NamedTable table : outcome.tables()) {
            Frame rows = table.details();
            if (!rows.rows().isEmpty()) {
                lines.addAll(List.of("", table.heading()));
                lines.addAll(lines(FrameText.table(rows)));
                FrameText.legend(rows).stream().filter(explained::add).forEach(line -> lines.addAll(Wrapping.of(line)));
            }
        }
        return lines;
    }
}
