package dev.lockstep.scenario.results;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.measure.Degradation.Tenths;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RoleTimeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.stream.Collectors;

/** Describes the leaders and faults by which the last tenth of a workload differs from the first. */
final class Confounders {

    private static final int MAX_NAMED_LEADERS = 3;

    private Confounders() {}

    static List<String> of(Tenths tenths, RoleTimeline roles, List<FaultWindow> faults) {
        long firstUntil = tenths.fromNanos() + tenths.lengthNanos();
        long lastFrom = tenths.untilNanos() - tenths.lengthNanos();
        List<String> clauses = new ArrayList<>();
        addLeaders(
                clauses, roles.leaders(tenths.fromNanos(), firstUntil), roles.leaders(lastFrom, tenths.untilNanos()));
        // a fault that lasts through both tenths is no difference between them
        List<FaultWindow> differing = FaultWindow.effective(faults).stream()
                .filter(fault -> fault.fromSeconds() > tenths.fromNanos() / NANOS_PER_SECOND
                        || fault.untilSeconds() < tenths.untilNanos() / NANOS_PER_SECOND)
                .toList();
        addFaults(clauses, "first", differing, tenths.fromNanos(), firstUntil);
        addFaults(clauses, "last", differing, lastFrom, tenths.untilNanos());
        return clauses;
    }

    private static void addLeaders(
            List<String> clauses, Map<Integer, SortedSet<Integer>> first, Map<Integer, SortedSet<Integer>> last) {
        List<Integer> groups = first.keySet().stream()
                .filter(group -> last.containsKey(group) && !last.get(group).equals(first.get(group)))
                .toList();
        if (groups.isEmpty()) {
            return;
        }
        clauses.add(
                last.size() == 1
                        ? nodes(last.values().iterator().next()) + " led, instead of "
                                + nodes(first.values().iterator().next())
                        : "other nodes led in " + groups.size() + " of " + last.size() + " groups");
    }

    private static String nodes(SortedSet<Integer> nodes) {
        return nodes.size() > MAX_NAMED_LEADERS
                ? nodes.size() + " nodes"
                : nodes.stream().map(node -> "node " + node).collect(Collectors.joining(" and "));
    }

    private static void addFaults(
            List<String> clauses, String tenth, List<FaultWindow> faults, long fromNanos, long untilNanos) {
        List<FaultWindow> during = faults.stream()
                .filter(fault -> fault.fromSeconds() < untilNanos / NANOS_PER_SECOND
                        && fault.untilSeconds() >= fromNanos / NANOS_PER_SECOND)
                .toList();
        if (!during.isEmpty()) {
            clauses.add("the " + tenth + " tenth had "
                    + (during.size() == 1 ? "a fault (" + during.get(0).fault() + ")" : during.size() + " faults"));
        }
    }
}
