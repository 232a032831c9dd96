package dev.lockstep.cli.failure;

import com.google.common.collect.Maps;
import dev.lockstep.data.DurationText;
import dev.lockstep.debug.Debugger;
import dev.lockstep.debug.RunState;
import dev.lockstep.state.StorageState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the state before and after the debugger's current event. */
final class EventChanges {

    private static final int MAX_LINES = 40;

    private EventChanges() {}

    /** A node between two events; a node that is down has no fields. */
    private record Snapshot(RunState.NodeState node, Map<String, String> fields, StorageState storage) {}

    /**
     * Describes the changes made by the current event. The debugger must be past the first event.
     *
     * @param node the node that handled the event, or -1 for an action such as a fault, which may change any node's
     *     storage and timers
     */
    static List<String> of(Debugger debugger, int node) {
        debugger.back();
        List<Snapshot> before = snapshots(debugger, node);
        debugger.step();
        List<Snapshot> after = snapshots(debugger, node);
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < after.size(); i++) {
            List<String> changes = changes(debugger, before.get(i), after.get(i));
            if (node >= 0) {
                changes.addAll(section(
                        "messages sent",
                        debugger.sent().stream()
                                .map(sent -> "to " + debugger.name(sent.to()) + "  " + debugger.text(sent.message()))));
            }
            if (!changes.isEmpty()) {
                lines.add(after.get(i).node().name());
                changes.forEach(change -> lines.add("  " + change));
            }
        }
        String nothing = node < 0
                ? "the event changed no storage or timer"
                : "the event changed no field, storage or timer, and sent nothing";
        return lines.isEmpty() ? List.of(nothing) : lines;
    }

    private static List<Snapshot> snapshots(Debugger debugger, int node) {
        List<RunState.NodeState> nodes = debugger.state().nodes();
        return (node < 0 ? IntStream.range(0, nodes.size()) : IntStream.of(node))
                .mapToObj(id -> new Snapshot(
                        nodes.get(id), node < 0 ? Collections.emptyMap() : fields(debugger, id), debugger.storage(id)))
                .toList();
    }

    private static Map<String, String> fields(Debugger debugger, int node) {
        return Maps.transformValues(debugger.fields(node).values(), slot -> String.valueOf(slot.text()));
    }

    private static List<String> changes(Debugger debugger, Snapshot before, Snapshot after) {
        List<String> lines = new ArrayList<>();
        if (before.node().isUp() != after.node().isUp()) {
            lines.add(after.node().isUp() ? "is up" : "is down");
        }
        lines.addAll(section(
                "fields",
                changed(before.fields(), after.fields())
                        .map(path -> path + ": "
                                + before.fields().getOrDefault(path, "(none)") + " → "
                                + after.fields().getOrDefault(path, "(none)"))));
        lines.addAll(section(
                "storage",
                changed(before.storage().written(), after.storage().written())
                        .map(name -> StorageText.line(debugger, after.storage(), name))));
        Map<String, Long> timers = after.node().timers();
        lines.addAll(section(
                "timers",
                changed(before.node().timers(), timers)
                        .map(name -> name
                                + (timers.containsKey(name)
                                        ? " expires at " + DurationText.formatNanos(timers.get(name))
                                        : " is no longer set"))));
        return lines;
    }

    private static Stream<String> changed(Map<String, ?> before, Map<String, ?> after) {
        Set<String> names = new LinkedHashSet<>(after.keySet());
        names.addAll(before.keySet());
        return names.stream().filter(name -> !Objects.equals(before.get(name), after.get(name)));
    }

    static List<String> section(String heading, Stream<String> items) {
        List<String> all = items.toList();
        List<String> lines = new ArrayList<>();
        if (!all.isEmpty()) {
            lines.add(heading + ":");
        }
        all.stream().limit(MAX_LINES).forEach(item -> lines.add("  " + item));
        if (all.size() > MAX_LINES) {
            lines.add("  and " + (all.size() - MAX_LINES) + " more");
        }
        return lines;
    }
}
