package dev.lockstep.story;

import dev.lockstep.fault.FaultEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ReplicaProgress;
import dev.lockstep.state.Digests;
import dev.lockstep.state.Parts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the protocol events that cover a log index, although they may not name it. An event covers an index if it has a
 * field with that value, a range of entries that includes it, or a position such as a commit index that has just passed
 * it.
 */
final class IndexEvents {

    private record Position(int node, Class<?> type, String field) {}

    private final List<Long> indexes;
    private final ViolationScope scope;
    private final boolean isWholeRun;
    private final Map<Position, Long> positions = new HashMap<>();
    private final Map<Long, ObservedEvent> covering = new LinkedHashMap<>();
    private final Map<Long, Object> entries = new LinkedHashMap<>();

    /** Scans the retained events of the replicas in the group that failed. */
    IndexEvents(Recording recording, List<Long> indexes) {
        List<ObservedEvent> events = recording.graph().observed();
        Cluster cluster = recording.cluster();
        this.indexes = indexes;
        this.scope = recording.scope();
        this.isWholeRun = !events.isEmpty() && events.get(0).number() == 1;
        if (!indexes.isEmpty()) {
            events.stream()
                    .filter(event -> cluster.isReplica(event.node()) && recording.isInFailedGroup(event.node()))
                    .filter(event -> !(event.payload() instanceof FaultEvent) && scope.countsLike(event.payload()))
                    .forEach(this::scan);
        }
    }

    /** Returns the covering events in chronological order. */
    Collection<ObservedEvent> all() {
        return covering.values();
    }

    boolean contains(ObservedEvent event) {
        return covering.containsKey(event.number());
    }

    /** Returns the events in which the nodes of the violation decide its index. */
    List<ObservedEvent> decisions() {
        return all().stream().filter(this::isDecision).toList();
    }

    /** Returns whether a node of the violation applies its index, passes it, or reports a digest for it. */
    boolean isDecision(ObservedEvent event) {
        return scope.names(event.node())
                && contains(event)
                && (event.payload() instanceof ReplicaProgress
                        || !digestsOf(event).isEmpty());
    }

    /** Returns the digests in the entry of an event. */
    List<Long> digestsOf(ObservedEvent event) {
        List<Long> digests = new ArrayList<>();
        Parts.visit(entryOf(event), (field, part) -> !Digests.isDigest(field, part) || digests.add((Long) part));
        return digests;
    }

    /** Returns the part of an event that describes the entry at the index, or null if it has none. */
    @Nullable
    Object entryOf(ObservedEvent event) {
        return entries.get(event.number());
    }

    private void scan(ObservedEvent event) {
        Parts.fields(event.payload(), (field, value) -> {
            if (ViolationScope.isIndex(field, value)) {
                long position = ((Number) value).longValue();
                if (field.startsWith("first")) {
                    Parts.fields(event.payload(), (_, range) -> scanRange(event, position, Parts.sequence(range)));
                } else {
                    scanPosition(event, field, position);
                }
            }
        });
    }

    private void scanRange(ObservedEvent event, long first, List<?> range) {
        for (long index : indexes) {
            if (index >= first && index - first < range.size()) {
                covering.put(event.number(), event);
                entries.putIfAbsent(event.number(), range.get((int) (index - first)));
            }
        }
    }

    private void scanPosition(ObservedEvent event, String field, long position) {
        Long known = positions.put(new Position(event.node(), event.payload().getClass(), field), position);
        long previous = known != null ? known : isWholeRun ? -1 : position;
        if (indexes.contains(position) && ViolationScope.namesEntry(field, position)) {
            covering.put(event.number(), event);
            entries.put(event.number(), event.payload());
        } else if (indexes.stream().anyMatch(index -> previous < index && index <= position)) {
            covering.put(event.number(), event);
        }
    }
}
