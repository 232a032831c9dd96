package dev.lockstep.report;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.fault.NodeLists;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.scenario.FaultImpact;
import dev.lockstep.scenario.FaultWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Gives the same fault on many nodes one row of a report. A stored result has only the text of each fault. */
public final class FaultRows {

    private static final Pattern NODE = Pattern.compile("\\bnode (\\d{1,9})\\b");

    private FaultRows() {}

    /** Returns the rows of the faults that had an effect. */
    public static List<FaultWindow> of(List<FaultWindow> planned) {
        return merged(
                FaultWindow.effective(planned),
                FaultWindow::fault,
                (window, text) -> RecordCopy.with(window, "fault", text));
    }

    static List<FaultImpact> ofImpacts(List<FaultImpact> impacts) {
        return merged(impacts, FaultImpact::fault, (impact, text) -> RecordCopy.with(impact, "fault", text));
    }

    /** Merges adjacent items that differ only in their node. */
    private static <T> List<T> merged(List<T> faults, Function<T, String> text, BiFunction<T, String, T> withText) {
        BiFunction<T, String, T> naming = (fault, nodes) ->
                withText.apply(fault, NODE.matcher(text.apply(fault)).replaceFirst(nodes));
        List<T> rows = new ArrayList<>();
        int from = 0;
        while (from < faults.size()) {
            T common = naming.apply(faults.get(from), "");
            int to = from + 1;
            while (to < faults.size() && naming.apply(faults.get(to), "").equals(common)) {
                to++;
            }
            List<T> alike = faults.subList(from, to);
            List<NodeTarget> nodes = alike.stream()
                    .flatMap(fault -> NODE.matcher(text.apply(fault)).results().limit(1))
                    .map(id -> NodeTarget.of(id.group(1)))
                    .distinct()
                    .toList();
            rows.addAll(
                    nodes.size() < Math.max(NodeLists.MIN_RANGE, alike.size())
                            ? alike
                            : List.of(naming.apply(alike.get(0), NodeLists.text(nodes))));
            from = to;
        }
        return rows;
    }
}
