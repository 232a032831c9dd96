package dev.lockstep.cluster;

import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** All events of a cluster. Conditions query it after every event, so each query reads only the events since its last call. */
final class EventLog implements Observer {

    private static final int ANY_NODE = -2;

    private final List<Entry> entries = new ArrayList<>();
    private final Map<Query, Matches> queries = new LinkedHashMap<>();

    private record Entry(int node, ProtocolEvent event) {}

    private record Query(int node, Class<?> type) {}

    private static final class Matches {
        private final List<ProtocolEvent> events = new ArrayList<>();
        private List<ProtocolEvent> snapshot = List.of();
        private int read;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        entries.add(new Entry(node, event));
    }

    <E extends ProtocolEvent> List<E> of(Class<E> type) {
        return of(ANY_NODE, type);
    }

    @SuppressWarnings("unchecked") // each element was tested against the type
    <E extends ProtocolEvent> List<E> of(int node, Class<E> type) {
        Matches matches = queries.computeIfAbsent(new Query(node, type), query -> new Matches());
        while (matches.read < entries.size()) {
            Entry entry = entries.get(matches.read++);
            if ((node == ANY_NODE || node == entry.node) && type.isInstance(entry.event)) {
                matches.events.add(entry.event);
            }
        }
        if (matches.snapshot.size() < matches.events.size()) {
            matches.snapshot = List.copyOf(matches.events);
        }
        return (List<E>) matches.snapshot;
    }
}
