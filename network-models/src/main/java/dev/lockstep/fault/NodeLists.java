package dev.lockstep.fault;

import dev.lockstep.data.IdRange;
import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Shortens lists of nodes for output. */
@Internal
public final class NodeLists {

    /** Fewer consecutive ids are easier to read as a list. */
    public static final int MIN_RANGE = 5;

    private static final int MAX_ITEMS = 16;
    private static final int EXAMPLES = 3;

    private NodeLists() {}

    /** Returns an equivalent list in which ranges replace consecutive ids. */
    public static List<NodeTarget> withRanges(List<NodeTarget> nodes) {
        List<NodeTarget> items = new ArrayList<>();
        int from = 0;
        while (from < nodes.size()) {
            int first = nodes.get(from).id();
            int to = from + 1;
            while (first >= 0 && to < nodes.size() && nodes.get(to).id() == first + to - from) {
                to++;
            }
            items.addAll(
                    to - from < MIN_RANGE
                            ? nodes.subList(from, to)
                            : List.of(NodeTarget.role(
                                    new IdRange(first, nodes.get(to - 1).id()).toString())));
            from = to;
        }
        return items;
    }

    /** Formats a list as {@code [0..499]}, or as {@code [1, 4, 5, ... 500 in all]} if it has too many ranges. */
    public static String text(List<NodeTarget> nodes) {
        return "[" + abridged(withRanges(nodes), nodes.size(), NodeTarget::toString) + "]";
    }

    static String abridged(List<NodeTarget> items, int nodes, Function<NodeTarget, String> name) {
        boolean isLong = items.size() > MAX_ITEMS
                && (items.size() < nodes || items.stream().noneMatch(NodeSet::isNumeric));
        return items.stream()
                .limit(isLong ? EXAMPLES : items.size())
                .map(name)
                .collect(Collectors.joining(", ", "", isLong ? ", ... " + nodes + " in all" : ""));
    }
}
