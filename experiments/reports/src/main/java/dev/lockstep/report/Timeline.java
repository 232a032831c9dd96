package dev.lockstep.report;

import dev.lockstep.control.Decision;
import dev.lockstep.data.DurationText;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RunResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Renders throughput over time as a sparkline, with the changes of controllers and the fault windows below it. */
final class Timeline {

    private static final int COLUMNS = 60;
    /** The maximum number of faults listed individually. */
    static final int MAX_FAULTS = 20;

    private final int seconds;
    private final int secondsPerColumn;
    private final int columns;
    private final ThroughputBars bars;
    private final List<Decision> decisions;

    Timeline(RunResult result) {
        this(ThroughputBars.of(result), result.decisions());
    }

    Timeline(ThroughputBars bars, List<Decision> decisions) {
        this.seconds = bars.seconds();
        this.secondsPerColumn = Math.max(1, (seconds + COLUMNS - 1) / COLUMNS);
        this.columns = (seconds + secondsPerColumn - 1) / secondsPerColumn;
        this.bars = bars;
        this.decisions = decisions;
    }

    /** Returns the lines of the timeline. */
    List<String> lines(List<FaultWindow> planned) {
        List<FaultWindow> faults = FaultRows.of(planned);
        List<String> lines = new ArrayList<>(bars.lines(secondsPerColumn));
        lines.add("  " + axis());
        lines.addAll(changes());
        for (FaultWindow fault : faults.subList(0, Math.min(MAX_FAULTS, faults.size()))) {
            lines.add("  " + window(List.of(fault)) + "  " + fault.fault());
        }
        if (faults.size() > MAX_FAULTS) {
            lines.add("  and " + ReportNumbers.integer(faults.size() - MAX_FAULTS) + " more faults");
        }
        return lines;
    }

    /** Returns the timeline for a small screen. Faults that do not get a row of their own share the last one. */
    List<String> within(List<FaultWindow> planned, int maxLines, int width) {
        List<FaultWindow> faults = FaultRows.of(planned);
        List<String> lines = lines(List.of());
        int room = maxLines - lines.size();
        int named = faults.size() <= room ? faults.size() : Math.max(0, room - 1);
        for (FaultWindow fault : faults.subList(0, named)) {
            lines.add(RunSummary.truncated("  " + window(List.of(fault)) + "  " + fault.fault(), width));
        }
        List<FaultWindow> rest = faults.subList(named, faults.size());
        if (!rest.isEmpty()) {
            lines.add("  " + window(rest) + "  "
                    + ReportNumbers.counted(rest.size(), named == 0 ? "fault" : "more fault"));
        }
        return lines;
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
        rows.forEach((name, row) -> lines.add("  " + new String(row) + "  " + RunSummary.truncated(name, 30)));
        return lines;
    }

    /** Returns the time axis, labelled with the start and end of the run. */
    private String axis() {
        String end = DurationText.format(Duration.ofSeconds(seconds));
        return "0s" + " ".repeat(Math.max(1, columns - 2 - end.length())) + end;
    }

    private String window(List<FaultWindow> faults) {
        char[] line = "·".repeat(columns).toCharArray();
        for (FaultWindow fault : faults) {
            int from = (int) (fault.fromSeconds() / secondsPerColumn);
            int until = Math.max(from + 1, (int) Math.ceil(fault.untilSeconds() / secondsPerColumn));
            Arrays.fill(line, Math.min(from, columns), Math.min(until, columns), '━');
        }
        return new String(line);
    }
}
