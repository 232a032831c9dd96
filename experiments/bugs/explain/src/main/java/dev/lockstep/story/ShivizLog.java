package dev.lockstep.story;

import dev.lockstep.state.ContentText;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Exports a run as a log with vector clocks for ShiViz. The first line is the regular expression that parses the log;
 * the second is the empty execution delimiter.
 */
final class ShivizLog {

    private static final String EXPRESSION = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)";

    private ShivizLog() {}

    static String text(Recording recording, List<Dispatch> dispatches) {
        EventFormatter formatter = recording.formatter();
        List<Map<String, Integer>> clocks = new ArrayList<>();
        for (int node = 0; node < recording.cluster().size(); node++) {
            clocks.add(new TreeMap<>());
        }
        // an event's clock is needed while messages that it sent are in flight
        Map<Long, Map<String, Integer>> sent = new TreeMap<>();
        long first = dispatches.isEmpty() ? 0 : dispatches.get(0).event();
        Set<Long> senders = dispatches.stream()
                .filter(dispatch -> isBetweenNodes(dispatch) && dispatch.cause() >= first)
                .map(Dispatch::cause)
                .collect(Collectors.toCollection(TreeSet::new));
        StringBuilder log = new StringBuilder(EXPRESSION).append("\n\n");
        for (Dispatch dispatch : dispatches) {
            if (dispatch.node() < 0) {
                continue;
            }
            Map<String, Integer> clock = clocks.get(dispatch.node());
            String host = host(formatter, dispatch.node());
            if (isBetweenNodes(dispatch)) {
                sent.getOrDefault(dispatch.cause(), new TreeMap<>())
                        .forEach((other, time) -> clock.merge(other, time, Math::max));
            }
            clock.merge(host, 1, Integer::sum);
            if (senders.contains(dispatch.event())) {
                sent.put(dispatch.event(), new TreeMap<>(clock));
            }
            log.append(host)
                    .append(clock.entrySet().stream()
                            .map(entry -> "\"" + entry.getKey() + "\":" + entry.getValue())
                            .collect(Collectors.joining(", ", " {", "}\n")))
                    .append(line(dispatch))
                    .append('\n');
        }
        return log.toString();
    }

    private static boolean isBetweenNodes(Dispatch dispatch) {
        return dispatch.kind() == Dispatch.Kind.MESSAGE && dispatch.from() >= 0 && dispatch.from() != dispatch.node();
    }

    /** Returns a node's name without spaces, as ShiViz requires. */
    private static String host(EventFormatter formatter, int node) {
        return formatter.name(node).replace(' ', '-');
    }

    private static String line(Dispatch dispatch) {
        return ContentText.of(dispatch.content(), ContentText.MAX_EXPORTED_LENGTH)
                .replaceAll("\\R", " ");
    }
}
