package dev.lockstep.story;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.node.LookupOnly;
import dev.lockstep.protocol.Telling.Weight;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the membership changes that determine the quorums of a violation. Each change follows the one that its node
 * used before, so the changes form a tree. Nodes on different branches may have disjoint quorums.
 */
@LookupOnly("voters are found by the event that sets them")
final class VoterChanges {

    /** Leaves most of the trace to other events, however many nodes the violation names. */
    private static final int MAX_CHANGES = 4;

    /** A membership change, with the event of the first node that used it. */
    record Change(ObservedEvent origin, String clause) {}

    /** A set of voters. The initial ones have no change and no predecessor. */
    private record Voters(
            Set<Integer> ids,
            @Nullable Change change,
            @Nullable Voters previous) {

        /** Returns the changes that led to these voters, latest first. */
        Set<Change> branch() {
            Set<Change> branch = new LinkedHashSet<>();
            for (Voters voters = this; voters != null && voters.change != null; voters = voters.previous) {
                branch.add(voters.change);
            }
            return branch;
        }
    }

    private final Recording recording;
    private final EventFormatter formatter;
    private final Map<List<Object>, Voters> byGroupAndEvent = new HashMap<>();
    /** The voters of each node, keyed by the number of the event from which it uses them. */
    private final Map<Integer, NavigableMap<Long, Voters>> byNode = new TreeMap<>();

    VoterChanges(Recording recording) {
        this.recording = recording;
        this.formatter = recording.formatter();
        Map<ObservedEvent, Set<Integer>> events = new TreeMap<>(Comparator.comparingLong(ObservedEvent::number));
        for (ObservedEvent observed : Iterables.concat(
                recording.recorder().notables().inOrder(), recording.graph().observed())) {
            Set<Integer> ids = formatter.voters(observed);
            if (ids != null) {
                events.put(observed, ids);
            }
        }
        events.forEach(this::use);
    }

    /**
     * Returns the changes that are in effect at the given events on their nodes, then the changes with which their
     * branches diverged.
     */
    List<Change> behind(Collection<ObservedEvent> events) {
        List<Set<Change>> branches = new ArrayList<>();
        for (ObservedEvent event : events) {
            Voters voters = votersAt(event);
            if (voters != null) {
                branches.add(voters.branch());
            }
        }
        Set<Change> common = branches.stream().reduce(Sets::intersection).orElse(Set.of());
        Set<Change> changes = new LinkedHashSet<>();
        branches.forEach(branch -> branch.stream().findFirst().ifPresent(changes::add));
        branches.forEach(branch ->
                Streams.findLast(Sets.difference(branch, common).stream()).ifPresent(changes::add));
        return changes.stream().limit(MAX_CHANGES).toList();
    }

    private @Nullable Voters votersAt(ObservedEvent event) {
        NavigableMap<Long, Voters> history = byNode.get(event.node());
        Map.Entry<Long, Voters> latest = history == null ? null : history.floorEntry(event.number());
        return latest == null ? null : latest.getValue();
    }

    private void use(ObservedEvent observed, Set<Integer> ids) {
        Voters voters = byGroupAndEvent.computeIfAbsent(
                List.of(recording.groups().groupOf(observed.node()), observed.payload()),
                first -> introduced(observed, ids));
        byNode.computeIfAbsent(observed.node(), first -> new TreeMap<>()).put(observed.number(), voters);
    }

    private Voters introduced(ObservedEvent observed, Set<Integer> ids) {
        Voters previous = votersAt(observed);
        if (previous != null && previous.ids.equals(ids)) {
            return previous;
        }
        EventFormatter.Description description = formatter.describe(observed);
        if (previous == null || description.weight() == Weight.DETAIL) {
            return new Voters(ids, null, null);
        }
        List<String> parts = new ArrayList<>();
        if (!previous.ids.containsAll(ids)) {
            parts.add("adds " + names(observed, Sets.difference(ids, previous.ids)) + " to the voters");
        }
        if (!ids.containsAll(previous.ids)) {
            parts.add("removes " + names(observed, Sets.difference(previous.ids, ids)) + " from the voters");
        }
        String clause = String.join(", ", parts) + " and " + description.clause();
        return new Voters(ids, new Change(observed, clause), previous);
    }

    private String names(ObservedEvent observed, Set<Integer> ids) {
        GroupIds groups = recording.groups();
        return formatter.names(ids.stream()
                .sorted()
                .map(id -> groups.inRun(groups.groupOf(observed.node()), id))
                .toList());
    }
}
