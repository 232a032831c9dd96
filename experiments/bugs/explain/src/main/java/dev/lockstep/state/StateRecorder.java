package dev.lockstep.state;

import com.google.common.collect.Sets;
import dev.lockstep.data.DurationText;
import dev.lockstep.fault.GroupedRoles;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.machine.SimulatedStorage;
import dev.lockstep.node.Node;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Roles;
import dev.lockstep.scenario.Run;
import dev.lockstep.state.StateHistory.Section;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Reads the state of some nodes between the events of a run, and adds the differences to a history. */
public final class StateRecorder {

    private static final int MAX_VALUES = 4_000;
    private static final int MAX_ELEMENTS = 64;

    /** The budget of a history in values visited, which corresponds to a few CPU seconds. */
    private static final long MAX_WORK = 15_000_000;

    /** The budget of a history in characters. */
    private static final long MAX_SIZE = 12_000_000;

    /** Marks the values that a violation involves. */
    public interface Tagger {

        /** Returns the log indexes of interest. */
        List<Long> indexes();

        /**
         * Returns a bit for each traced value that this value contains.
         *
         * @param isAtIndex whether the value is stored under one of the {@link #indexes}
         */
        int tags(String path, Object value, boolean isAtIndex);
    }

    private final Run run;
    private final Simulation simulation;
    private final Digests digests;
    private final Tagger tagger;
    private final StateHistory history;
    private final List<NodeReader> readers = new ArrayList<>();
    private boolean isExact;
    private long work;

    public StateRecorder(Run run, List<Integer> nodes, Digests digests, Tagger tagger) {
        this.run = run;
        this.simulation = run.simulation();
        this.digests = digests;
        this.tagger = tagger;
        this.history = new StateHistory(nodes);
        nodes.forEach(node -> readers.add(new NodeReader(node)));
    }

    /** Returns the roles that a node has now. */
    public static List<String> rolesOf(Run run, int node) {
        Roles roles = run.roles();
        return roles.names().stream()
                .filter(role -> GroupedRoles.nodeIn(roles, role, GroupedRoles.groupOf(roles, node)) == node)
                .toList();
    }

    /**
     * Records the state after an event. Changes are attributed to it only if the previous event was also recorded.
     *
     * @param next the event that is about to be dispatched, or null at the end of the run
     */
    public void record(Dispatch event, @Nullable Dispatch next) {
        isExact = event.event() == 1 || history.events().contains(event.event() - 1);
        history.addEvent(event.event());
        for (NodeReader reader : readers) {
            reader.read(event, next);
        }
    }

    /** Returns the fraction of its budget of time or memory that the history has used, whichever is larger. */
    public double usage() {
        long total = work
                + readers.stream().mapToLong(reader -> reader.fields.work()).sum();
        return Math.max((double) total / MAX_WORK, (double) history.size() / MAX_SIZE);
    }

    public StateHistory history() {
        readers.forEach(reader -> history.omissions().addAll(reader.fields.omissions()));
        return history;
    }

    private final class NodeReader {

        private final int node;
        private final FieldTree fields;
        private @Nullable Node incarnation;
        private Map<String, Object> stored = Collections.emptyMap();
        private Map<String, Object> unsynced = Collections.emptyMap();
        private Map<String, Object> timers = Collections.emptyMap();
        private long firstPosition;

        NodeReader(int node) {
            this.node = node;
            this.fields = new FieldTree(
                    new FieldTree.Limits(MAX_VALUES, MAX_ELEMENTS, tagger.indexes(), path -> true),
                    digests,
                    this::changed);
        }

        @SuppressWarnings("ReferenceEquality") // each start creates a new object
        void read(Dispatch event, @Nullable Dispatch next) {
            Node current = simulation.node(node);
            boolean mayHaveChanged = !isExact || event.node() == node || current != incarnation;
            incarnation = current;
            String roles = String.join(", ", rolesOf(run, node));
            history.add(
                    node,
                    Section.STATUS,
                    "role",
                    current == null ? "down" : roles.isEmpty() ? "up" : roles,
                    isExact,
                    0);
            if (mayHaveChanged) {
                fields.update(current);
                readTimers(next);
            }
            // faults change storage from outside, and a sync can complete without an event
            if (mayHaveChanged || event.node() < 0 || !unsynced.isEmpty()) {
                readStorage(event.timeNanos());
            }
        }

        private void changed(FieldTree.Slot slot, @Nullable Object leaf, boolean isCertain) {
            int tags = leaf == null
                    ? 0
                    : tagger.tags(slot.path(), leaf, tagger.indexes().stream().anyMatch(slot::isAt));
            boolean isSize = slot.isContainer();
            history.add(node, Section.FIELD, slot.path(), isSize ? null : slot.text(), isExact && isCertain, tags);
            history.add(node, Section.SIZE, slot.path(), isSize ? slot.text() : null, isExact && isCertain, 0);
            if (!isSize && slot.text() != null && slot.isReference()) {
                history.markAsReference(node, slot.path());
            } else if (slot.text() != null && slot.isKey()) {
                history.markAsKey(node, isSize ? Section.SIZE : Section.FIELD, slot.path());
            }
        }

        private void readTimers(@Nullable Dispatch next) {
            Map<String, Object> armed = new TreeMap<>();
            simulation.timers(node).forEach((timer, nanos) -> armed.put(timer.name(), DurationText.formatNanos(nanos)));
            if (next != null && next.node() == node && next.content() instanceof Timer expiring) {
                // the kernel has already removed it
                armed.put(expiring.name(), DurationText.formatNanos(next.timeNanos()));
            }
            compare(Section.TIMER, timers, armed, Collections.emptySet());
            timers = armed;
        }

        private void readStorage(long nowNanos) {
            SimulatedStorage storage = (SimulatedStorage) simulation.hooks().storage(node);
            long from = Math.max(0, storage.endPosition() - MAX_ELEMENTS);
            if (from > storage.firstPosition()) {
                history.omissions().add("all but the last " + MAX_ELEMENTS + " records of longer logs in storage");
            }
            StorageState state = StorageState.of(storage, nowNanos, from);
            Map<String, Object> onDisk = new LinkedHashMap<>();
            if (storage.mayHaveUnsyncedWrites(nowNanos)) {
                state.names().stream()
                        .filter(name -> !state.isSynced(name))
                        .forEach(name -> onDisk.put(name, state.synced().getOrDefault(name, "nothing")));
                work += (storage.endPosition() - storage.firstPosition()) / 16;
            }
            long lower = Math.min(from, firstPosition);
            Set<String> scrolled = LongStream.range(
                            lower, Math.min(Math.max(from, firstPosition), lower + MAX_ELEMENTS))
                    .mapToObj(StorageState::recordName)
                    .collect(Collectors.toSet());
            compare(Section.STORAGE, stored, state.written(), scrolled);
            compare(Section.UNSYNCED, unsynced, onDisk, scrolled);
            stored = state.written();
            unsynced = onDisk;
            firstPosition = from;
            work += stored.size();
        }

        /** Adds the differences. Those of {@code scrolled} items, which entered or left the recorded range, are no writes. */
        @SuppressWarnings("ReferenceEquality") // stored values are immutable
        private void compare(
                Section section, Map<String, Object> before, Map<String, Object> after, Set<String> scrolled) {
            for (String name : Sets.union(after.keySet(), before.keySet())) {
                Object value = after.get(name);
                if (value != before.get(name)) {
                    history.add(
                            node,
                            section,
                            name,
                            value == null
                                    ? null
                                    : StorageState.indexOf(name, value)
                                            + ContentText.of(name, value, ContentText.MAX_LENGTH, digests),
                            isExact && !scrolled.contains(name),
                            value == null || section != Section.STORAGE ? 0 : tagger.tags(name, value, false));
                }
            }
        }
    }
}
