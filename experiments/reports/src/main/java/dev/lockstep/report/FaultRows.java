package dev.lockstep.report;

import dev.lockstep.fault.NodeLists;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.scenario.FaultWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Gives the same fault on many nodes one row of a timeline. A stored result has only the text of each fault. */
final class FaultRows {

    private static final Pattern NODE = Pattern.compile("\\bnode (\\d{1,9})\\b");

    private FaultRows() {}

    /** Returns the windows that had an effect, with those merged that are adjacent and differ only in their node. */
    static List<FaultWindow> of(List<FaultWindow> planned) {
        List<FaultWindow> faults = FaultWindow.effective(planned);
        List<FaultWindow> rows = new ArrayList<>();
        int from = 0;
        while (from < faults.size()) {
            FaultWindow common = naming("", faults.get(from));
            int to = from + 1;
            while (to < faults.size() && naming("", faults.get(to)).equals(common)) {
                to++;
            }
            List<FaultWindow> alike = faults.subList(from, to);
            List<NodeTarget> nodes = alike.stream()
                    .flatMap(fault -> NODE.matcher(fault.fault()).results().limit(1))
                    .map(id -> NodeTarget.of(id.group(1)))
                    .distinct()
                    .toList();
            rows.addAll(
                    nodes.size() < Math.max(NodeLists.MIN_RANGE, alike.size())
                            ? alike
                            : List.of(naming(NodeLists.text(nodes), alike.get(0))));
            from = to;
        }
        return rows;
    }

    private static FaultWindow naming(String nodes, FaultWindow window) {
        return new FaultWindow(
                NODE.matcher(window.fault()).replaceFirst(nodes), window.fromSeconds(), window.untilSeconds());
    }
}
