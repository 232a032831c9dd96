package dev.lockstep.scenario.results;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.check.Undecided;
import dev.lockstep.data.DurationText;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.NodeOverride;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Finds the overrides that waited for a restart or a time which never came. Replicas may start on any thread. */
public final class UnappliedOverrides {

    /** The first word of the description of an override, which distinguishes it from a fault. */
    public static final String PREFIX = "override ";

    private static final String CHECK = "overrides";
    private static final int MAX_LISTED_NODES = 10;

    private final Cluster cluster;
    private final List<NodeOverride> overrides;
    private final Map<Integer, NavigableSet<Long>> startNanos = new ConcurrentHashMap<>();

    public UnappliedOverrides(Scenario scenario) {
        this.cluster = scenario.cluster();
        this.overrides = Objects.requireNonNullElse(scenario.overrides(), List.of());
    }

    /** Records that a replica started at this time on its own clock. */
    public void started(int node, long nanos) {
        startsOf(node).add(nanos);
    }

    private NavigableSet<Long> startsOf(int node) {
        return startNanos.computeIfAbsent(node, unseen -> new ConcurrentSkipListSet<>());
    }

    /** Returns an outcome for each override of options with which some of its replicas never started. */
    public List<Undecided> undecided() {
        List<Undecided> undecided = new ArrayList<>();
        for (int i = 0; i < overrides.size(); i++) {
            NodeOverride override = overrides.get(i);
            List<NodeOverride> later = overrides.subList(i + 1, overrides.size());
            SortedSet<Integer> missed = new TreeSet<>(override.nodes());
            boolean isUsed = missed.removeIf(node -> hasStartedWith(node, override, later));
            // an entry for the whole run may be a default from which later entries exempt some replicas
            boolean isDefault = isUsed && fromNanos(override) == 0;
            if (override.options() != null && !missed.isEmpty() && !isDefault) {
                undecided.add(new Undecided(
                        CHECK, "overrides[" + i + "]", 0, describe(missed) + " never started with these options"));
            }
        }
        return undecided;
    }

    private boolean hasStartedWith(int node, NodeOverride override, List<NodeOverride> later) {
        Long start = startsOf(node).ceiling(fromNanos(override));
        return start != null
                && later.stream()
                        .filter(other -> other.nodes().contains(node) && fromNanos(other) <= start)
                        .noneMatch(other -> replaces(other.options(), override.options()));
    }

    /** Returns whether one set of changes assigns every field that an earlier one does. */
    private static boolean replaces(@Nullable JsonNode later, @Nullable JsonNode earlier) {
        return later != null
                && earlier != null
                && earlier.properties().stream()
                        .allMatch(field -> replaces(later.get(field.getKey()), field.getValue()));
    }

    private static long fromNanos(NodeOverride override) {
        return Objects.requireNonNullElse(override.from(), Duration.ZERO).toNanos();
    }

    /** Returns a window without effect for each time from which some replicas kept their old options. */
    List<FaultWindow> windows(long endNanos) {
        SortedMap<Duration, SortedSet<Integer>> unchanged = new TreeMap<>();
        for (NodeOverride override : overrides) {
            Duration from = override.from();
            if (from != null && !from.isZero()) {
                override.nodes().stream()
                        .filter(node -> override.appliesLive()
                                ? from.toNanos() > endNanos
                                : startsOf(node).ceiling(from.toNanos()) == null)
                        .forEach(node -> unchanged
                                .computeIfAbsent(from, time -> new TreeSet<>())
                                .add(node));
            }
        }
        List<FaultWindow> windows = new ArrayList<>();
        unchanged.forEach((from, nodes) -> windows.add(window(from, nodes, endNanos)));
        return windows;
    }

    private FaultWindow window(Duration from, SortedSet<Integer> nodes, long endNanos) {
        String text = PREFIX + "from " + DurationText.format(from) + " on " + describe(nodes);
        String reason = from.toNanos() > endNanos
                ? "the run ended before that time"
                : "options change only at a restart, and none followed";
        double seconds = Math.min(from.toNanos(), endNanos) / NANOS_PER_SECOND;
        return new FaultWindow(text, seconds, seconds, new FaultWindow.NoEffect(reason, text, false));
    }

    private String describe(SortedSet<Integer> nodes) {
        if (nodes.size() == 1) {
            return cluster.nameOf(nodes.first(), "node");
        }
        int more = nodes.size() - MAX_LISTED_NODES;
        return "nodes " + cluster.namesOf(nodes.stream().limit(MAX_LISTED_NODES).toList())
                + (more > 0 ? " and " + more + " more" : "");
    }
}
