package dev.lockstep.story;

import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.node.LookupOnly;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Retains candidates for the causal trace from the whole run: rare events, and events related to the violation. Only
 * the most recent events of each class are retained.
 */
@LookupOnly("kinds are found by key")
final class NotableEvents {

    private static final int MAX_PER_KIND = 400;

    private final ViolationScope scope;
    private final Map<Object, Kind> kinds = new HashMap<>();

    private static final class Kind {

        private long count;
        private final RingBuffer<ObservedEvent> latest = new RingBuffer<>(MAX_PER_KIND);
        /** Related events, keyed by the number of values that they have in common with the violation. */
        private final Map<Integer, RingBuffer<ObservedEvent>> related = new TreeMap<>();
    }

    NotableEvents(ViolationScope scope) {
        this.scope = scope;
    }

    void add(ObservedEvent observed) {
        Kind kind = kinds.computeIfAbsent(kindOf(observed), first -> new Kind());
        kind.count++;
        kind.latest.add(observed);
        int shared = scope.sharedWith(observed.payload());
        if (shared > 0) {
            kind.related
                    .computeIfAbsent(shared, first -> new RingBuffer<>(MAX_PER_KIND))
                    .add(observed);
        }
    }

    /** Returns the class of an event, or the name and node of an application's, so that busy nodes do not displace a stalled one. */
    static Object kindOf(ObservedEvent observed) {
        return observed.payload() instanceof ApplicationEvent event
                ? List.of(event.name(), observed.node())
                : observed.payload().getClass();
    }

    /** Returns whether events related to {@code wanted} may have been dropped. */
    boolean mayLack(ViolationScope wanted) {
        return !scope.selectsLike(wanted) && kinds.values().stream().anyMatch(kind -> kind.count > MAX_PER_KIND);
    }

    /** Returns how many events of the same class occurred in the run. */
    long countOf(ObservedEvent observed) {
        Kind kind = kinds.get(kindOf(observed));
        return kind == null ? 0 : kind.count;
    }

    /** Returns the retained events in chronological order. */
    List<ObservedEvent> inOrder() {
        Map<Long, ObservedEvent> all = new TreeMap<>();
        List<RingBuffer<ObservedEvent>> parts = new ArrayList<>();
        for (Kind kind : kinds.values()) {
            parts.add(kind.latest);
            parts.addAll(kind.related.values());
        }
        parts.forEach(part -> part.inOrder().forEach(observed -> all.put(observed.number(), observed)));
        return List.copyOf(all.values());
    }
}
