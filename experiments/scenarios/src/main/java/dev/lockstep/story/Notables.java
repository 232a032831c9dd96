package dev.lockstep.story;

import dev.lockstep.node.LookupOnly;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What may matter for the story, out of all that happened in a run: what is rare, and what speaks of the same as the
 * violation does. Of each kind only the latest are kept.
 */
@LookupOnly("kinds are found by the class of an event")
final class Notables {

    private static final int KEPT_OF_A_KIND = 400;

    private final Mentions mentions;
    private final Map<Class<?>, Kind> kinds = new HashMap<>();

    private static final class Kind {

        private long count;
        private final LatestItems<Happening> latest = new LatestItems<>(KEPT_OF_A_KIND);
        /** By how much they have in common with the violation. */
        private final Map<Integer, LatestItems<Happening>> mentioned = new TreeMap<>();
    }

    Notables(Mentions mentions) {
        this.mentions = mentions;
    }

    void add(Happening happening) {
        Kind kind = kinds.computeIfAbsent(happening.what().getClass(), first -> new Kind());
        kind.count++;
        kind.latest.add(happening);
        int shared = mentions.sharedWith(happening.what());
        if (shared > 0) {
            kind.mentioned
                    .computeIfAbsent(shared, first -> new LatestItems<>(KEPT_OF_A_KIND))
                    .add(happening);
        }
    }

    /** Whether happenings that are related to these mentions may have been dropped. */
    boolean mayLack(Mentions wanted) {
        return !mentions.selectsLike(wanted) && kinds.values().stream().anyMatch(kind -> kind.count > KEPT_OF_A_KIND);
    }

    /** How many happenings of this kind there were. */
    long countOf(Happening happening) {
        Kind kind = kinds.get(happening.what().getClass());
        return kind == null ? 0 : kind.count;
    }

    /** All that are kept, in the order in which they happened. */
    List<Happening> inOrder() {
        Map<Long, Happening> all = new TreeMap<>();
        List<LatestItems<Happening>> parts = new ArrayList<>();
        for (Kind kind : kinds.values()) {
            parts.add(kind.latest);
            parts.addAll(kind.mentioned.values());
        }
        parts.forEach(part -> part.inOrder().forEach(happening -> all.put(happening.number(), happening)));
        return List.copyOf(all.values());
    }
}
