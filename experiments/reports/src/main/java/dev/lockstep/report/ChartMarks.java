package dev.lockstep.report;

import dev.lockstep.page.Block;
import dev.lockstep.page.Prose;
import dev.lockstep.sweep.Estimate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Names the points of charts that are lower bounds or have unreliable intervals. */
final class ChartMarks {
    private static final int MAX_NAMED = 4;

    private final Map<String, List<String>> pointsByStatement = new LinkedHashMap<>();

    /** Returns the label of a bar with its mark. */
    static String label(String name, Estimate estimate) {
        return name + (estimate.isLowerBound() ? " (lower bound)" : estimate.intervalMark());
    }

    void add(String metric, String point, Estimate estimate) {
        if (estimate.isLowerBound() || estimate.unreliable() != null) {
            String statement =
                    estimate.isLowerBound() ? " is only a lower bound for " : " has an unreliable interval for ";
            pointsByStatement
                    .computeIfAbsent(metric + statement, unseen -> new ArrayList<>())
                    .add(point);
        }
    }

    /** Returns a paragraph for each metric and mark. */
    List<Block> notes() {
        List<Block> notes = new ArrayList<>();
        pointsByStatement.forEach((statement, points) -> notes.add(new Prose(statement
                + (points.size() > MAX_NAMED ? points.size() + " points; see the table" : String.join("; ", points))
                + ".")));
        return notes;
    }
}
