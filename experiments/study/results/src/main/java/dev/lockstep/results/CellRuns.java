package dev.lockstep.results;

import java.util.List;
import java.util.stream.Collectors;

/** The runs of a cell to which a note applies. The label of the cell is empty if there is only one. */
record CellRuns(String cell, long runs, long ofRuns) {
    private static final int MAX_CELLS = 3;

    /** Returns a phrase such as {@code " in 2 of 5 runs of raft"}. */
    static String text(List<CellRuns> cells) {
        String named = cells.stream()
                .limit(MAX_CELLS)
                .map(count ->
                        ReportNumbers.integer(count.runs()) + " of " + ReportNumbers.counted(count.ofRuns(), "run")
                                + (count.cell().isEmpty() ? "" : " of " + count.cell()))
                .collect(Collectors.joining(", ", " in ", ""));
        List<CellRuns> rest = cells.subList(Math.min(MAX_CELLS, cells.size()), cells.size());
        return rest.isEmpty()
                ? named
                : named + " and "
                        + ReportNumbers.counted(
                                rest.stream().mapToLong(CellRuns::runs).sum(), "run") + " of "
                        + ReportNumbers.counted(rest.size(), "more cell");
    }
}
