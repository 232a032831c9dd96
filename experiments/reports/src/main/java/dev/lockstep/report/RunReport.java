package dev.lockstep.report;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.CheckText;
import dev.lockstep.scenario.RunResult;
import java.io.PrintStream;
import java.util.List;

/** The result of one run, for people at a terminal. */
public final class RunReport {

    private static final int SLOWEST = 3;

    private final RunResult result;
    private final PrintStream out;

    private RunReport(RunResult result, PrintStream out) {
        this.result = result;
        this.out = out;
    }

    /** Prints a result. */
    public static void print(RunResult result, PrintStream out) {
        RunReport report = new RunReport(result, out);
        if (result.operations().invoked() > 0) {
            report.printOperations();
        }
        if (!result.administration().isEmpty()) {
            report.table(AdministrationTable.of(result.administration()));
        }
        report.table(NodeUseTable.of(result.nodes()));
        if (!result.measures().isEmpty()) {
            report.table(RunTables.measures(result));
        }
        report.table(RunTables.traffic(result));
        report.line("");
        FaultNotes.of(result.faults()).forEach(report::line);
        CheckText.lines(CheckSummary.of(result.checks())).forEach(report::line);
        RunSentences.cost(result).forEach(report::line);
        report.line("fingerprint  " + result.fingerprint());
        if (result.held()) {
            report.line(RunSentences.safety(result));
        }
        result.violations().forEach(violation -> report.line(violation.text()));
        if (result.held()) {
            result.undecided().forEach(check -> report.line(UndecidedText.of(check)));
        }
        report.line(Verdicts.of(result).text());
    }

    /**
     * Prints the verdict and the main metrics in lines of at most 100 columns.
     *
     * @param maxLines the line limit; below 16 it may be exceeded, because no check outcome is omitted
     */
    @Internal
    public static void printSummary(RunResult result, PrintStream out, int maxLines) {
        RunSummary.lines(result, maxLines).forEach(out::println);
    }

    /** Wraps a line to the width of the summary, and truncates it after {@code maxLines}. */
    @Internal
    public static List<String> fit(String line, int maxLines) {
        return RunSummary.fit(line, maxLines);
    }

    private void printOperations() {
        table(RunTables.latency(result));
        RunSentences.operations(result).forEach(this::line);
        RunSentences.availability(result).ifPresent(text -> line("availability " + text));
        if (!result.phases().isEmpty()) {
            table(RunTables.phases(result));
        }
        if (!result.loadSteps().isEmpty()) {
            table(RunTables.loadSteps(result));
        }
        if (!result.operationsByKind().isEmpty()) {
            table(RunTables.kinds(result));
        }
        if (!result.slowestOperations().isEmpty()) {
            table(RunTables.slowest(result, SLOWEST));
        }
        line("");
        new Timeline(result.succeededPerSecond()).lines(result.faults()).forEach(this::line);
        if (!result.faultImpacts().isEmpty()) {
            table(RunTables.faultImpacts(result));
        }
    }

    private void table(TextTable table) {
        line("");
        line(table.toString());
    }

    private void line(String text) {
        out.println(text);
    }
}
