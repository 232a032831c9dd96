package dev.lockstep.report;

import com.google.common.base.Strings;
import dev.lockstep.control.Decision;
import dev.lockstep.data.DurationText;
import dev.lockstep.results.NoteText;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.scenario.FaultImpact;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RunResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Renders throughput over time as a sparkline, with the changes of controllers and the fault windows below it. */
public final class Timeline {

    private static final int COLUMNS = 60;
    /** The maximum number of faults listed individually. */
    public static final int MAX_FAULTS = 20;

    /** An outage that lasts to the end of the run counts as the longest. */
    static final Comparator<FaultImpact> LONGEST_OUTAGE_FIRST = Comparator.comparing(FaultImpact::outageOpen)
            .thenComparingDouble(FaultImpact::outageSeconds)
            .reversed();

    /** What marks the start of a fault below the sparkline, and its row. */
    private static final String MARKS = "123456789abcdefghijk";

    /** The outages are aligned, unless a fault has a longer description. */
    private static final int MAX_FAULT_WIDTH = 70;

    private final int seconds;
    private final int secondsPerColumn;
    private final int columns;
    private final ThroughputBars bars;
    private final List<Decision> decisions;
    private final Map<String, FaultImpact> impacts = new LinkedHashMap<>();
    private final boolean wereWritesDown;

    public Timeline(RunResult result) {
        this(
                ThroughputBars.of(result),
                result.decisions(),
                result.operations().invoked() == 0 ? List.of() : FaultRows.ofImpacts(result.faultImpacts()),
                result.caveats().stream().anyMatch(NoteText::isWriteOutage));
    }

    public Timeline(ThroughputBars bars, List<Decision> decisions, List<FaultImpact> impacts) {
        this(bars, decisions, impacts, false);
    }

    private Timeline(ThroughputBars bars, List<Decision> decisions, List<FaultImpact> impacts, boolean wereWritesDown) {
        this.wereWritesDown = wereWritesDown;
        this.seconds = bars.seconds();
        this.secondsPerColumn = Math.max(1, Math.ceilDiv(seconds, COLUMNS));
        this.columns = Math.ceilDiv(seconds, secondsPerColumn);
        this.bars = bars;
        this.decisions = decisions;
        impacts.forEach(impact -> this.impacts.putIfAbsent(impact.fault(), impact));
    }

    /** Returns the {@link #chart} and the {@link #faults}. */
    public List<String> lines(List<FaultWindow> planned) {
        return Stream.concat(chart(planned).stream(), faults(planned, MAX_FAULTS).stream())
                .toList();
    }

    private static List<FaultWindow> inOrder(List<FaultWindow> planned) {
        return FaultRows.of(planned).stream()
                .sorted(Comparator.comparingDouble(FaultWindow::fromSeconds))
                .toList();
    }

    /** Returns the sparkline, its axis, the windows of the faults and the changes of controllers. */
    List<String> chart(List<FaultWindow> planned) {
        List<FaultWindow> faults = inOrder(planned);
        List<String> lines = new ArrayList<>(bars.lines(secondsPerColumn));
        lines.add("  " + axis());
        if (!faults.isEmpty() && columns > 0) {
            lines.add("  " + windows(faults) + "  faults");
        }
        lines.addAll(changes());
        return lines;
    }

    /**
     * Returns a row for each of the {@link #worst} faults, with the longest outage until the next one if that was measured, and a
     * line that counts the others.
     */
    List<String> faults(List<FaultWindow> planned, int maxRows) {
        List<FaultWindow> faults = inOrder(planned);
        List<FaultWindow> listed = worst(faults, maxRows);
        int width =
                listed.stream().mapToInt(fault -> fault.fault().length()).max().orElse(0);
        Map<Integer, Character> marks = marks(faults);
        List<String> rows = new ArrayList<>();
        for (FaultWindow fault : listed) {
            String text = Strings.padEnd(fault.fault(), Math.min(width, MAX_FAULT_WIDTH), ' ');
            rows.add(("  " + marks.get(column(fault)) + "  " + text + "  " + outage(fault)).stripTrailing());
        }
        if (listed.size() < faults.size()) {
            rows.add("  and "
                    + ReportNumbers.counted(faults.size() - listed.size(), listed.isEmpty() ? "fault" : "more fault"));
        }
        return rows;
    }

    /** Returns the faults with the longest outages, and of equal ones the earliest, in the order in which they began. */
    private List<FaultWindow> worst(List<FaultWindow> faults, int count) {
        return IntStream.range(0, faults.size())
                .boxed()
                .sorted(Comparator.comparing(
                        index -> impacts.get(faults.get(index).fault()), Comparator.nullsLast(LONGEST_OUTAGE_FIRST)))
                .limit(count)
                .sorted()
                .map(faults::get)
                .toList();
    }

    private String outage(FaultWindow fault) {
        FaultImpact impact = impacts.get(fault.fault());
        if (impact == null) {
            return "";
        }
        return impact.outageSeconds() == 0 && !impact.outageOpen()
                ? (wereWritesDown ? "no full outage" : "no outage")
                : "down " + RunReport.outage(impact) + " s";
    }

    /** Returns the marks of the listed faults by column. Faults that begin in the same column share one. */
    private Map<Integer, Character> marks(List<FaultWindow> faults) {
        Map<Integer, Character> marks = new LinkedHashMap<>();
        worst(faults, MAX_FAULTS).forEach(fault -> marks.putIfAbsent(column(fault), MARKS.charAt(marks.size())));
        return marks;
    }

    private int column(FaultWindow fault) {
        return Math.min(columns - 1, (int) (fault.fromSeconds() / secondsPerColumn));
    }

    private List<String> changes() {
        Map<String, char[]> rows = new LinkedHashMap<>();
        for (Decision decision : decisions) {
            if (decision.isChange() && columns > 0) {
                char[] row = rows.computeIfAbsent(
                        decision.controller(), name -> "·".repeat(columns).toCharArray());
                row[(int) Math.min(columns - 1, decision.at().toSeconds() / secondsPerColumn)] = '▲';
            }
        }
        List<String> lines = new ArrayList<>();
        rows.forEach((name, row) -> lines.add("  " + new String(row) + "  " + name));
        return lines;
    }

    /** Returns the time axis, labelled with the start and end of the run. */
    private String axis() {
        String end = DurationText.format(Duration.ofSeconds(seconds));
        return "0s" + " ".repeat(Math.max(1, columns - 2 - end.length())) + end;
    }

    private String windows(List<FaultWindow> faults) {
        char[] line = "·".repeat(columns).toCharArray();
        for (FaultWindow fault : faults) {
            int until = Math.max(column(fault) + 1, (int) Math.ceil(fault.untilSeconds() / secondsPerColumn));
            Arrays.fill(line, column(fault), Math.min(until, columns), '━');
        }
        marks(faults).forEach((column, mark) -> line[column] = mark);
        return new String(line);
    }
}
