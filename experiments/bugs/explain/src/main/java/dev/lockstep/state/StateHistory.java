package dev.lockstep.state;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The changes of the nodes' state during some events of a run. A {@link StateRecorder} fills it, unless the nodes are whole servers. */
public final class StateHistory {

    /** The parts of a node's state. */
    public enum Section {
        /** Whether the node is up, and its roles. */
        STATUS,
        FIELD,
        /** The size of a collection. */
        SIZE,
        STORAGE,
        /** What is on disk instead of an item of storage that is not synced. */
        UNSYNCED,
        /** The time at which a timer expires. */
        TIMER
    }

    /** One value of one node, with its writes in chronological order. */
    public static final class Variable {

        private final int node;
        private final Section section;
        private final String path;
        private final List<Write> writes = new ArrayList<>(2);
        private boolean isReference;
        private boolean isKey;

        private Variable(int node, Section section, String path) {
            this.node = node;
            this.section = section;
            this.path = path;
        }

        public int node() {
            return node;
        }

        public Section section() {
            return section;
        }

        public String path() {
            return path;
        }

        /** Returns whether it has referred to an object whose parts are variables of their own. */
        public boolean isReference() {
            return isReference;
        }

        /** Returns whether the author marked it as a key field. */
        public boolean isKey() {
            return isKey;
        }

        public List<Write> writes() {
            return writes;
        }

        /** Returns the last write at or before an event, or null. */
        public @Nullable Write at(long event) {
            int found = Collections.binarySearch(
                    Lists.transform(writes, Write::event), event, (written, limit) -> written <= limit ? -1 : 1);
            return found == -1 ? null : writes.get(-found - 2);
        }

        /** Returns the value after an event, or null if there is none. */
        public @Nullable String textAt(long event) {
            Write write = at(event);
            return write == null ? null : write.text();
        }
    }

    /**
     * A change of a variable.
     *
     * @param text the new value, or null if it was removed
     * @param isExact whether this event made the change, rather than an earlier one that was not recorded
     * @param tags a bit for each traced value that the new value contains
     */
    public record Write(
            Variable variable, long event, @Nullable String text, boolean isExact, int tags) {}

    private record Key(int node, Section section, String path) {}

    /** The approximate size of a write in addition to its strings. */
    private static final int WRITE_SIZE = 12;

    private final List<Integer> nodes;
    private final Map<Key, Variable> variables = new LinkedHashMap<>();
    private final NavigableMap<Long, List<Write>> events = new TreeMap<>();
    private final Map<String, String> strings = new HashMap<>();
    private final Set<Long> blockingSyncs = new HashSet<>();
    private final Set<String> omissions = new LinkedHashSet<>();
    private long size;

    /** Creates an empty history of these nodes. */
    public StateHistory(List<Integer> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    public List<Integer> nodes() {
        return nodes;
    }

    /** Returns the events after which the state is known. */
    public NavigableSet<Long> events() {
        return events.navigableKeySet();
    }

    /** Returns the variables in the order of their first writes. */
    public Collection<Variable> variables() {
        return variables.values();
    }

    /** Returns a field of a node, or null if it never had a value. */
    public @Nullable Variable field(int node, String path) {
        return variables.get(new Key(node, Section.FIELD, path));
    }

    /** Returns the writes that an event is known to have made. */
    public List<Write> writesOf(long event) {
        return events.getOrDefault(event, List.of());
    }

    /** Returns whether an item of storage was not yet durable when the messages of an event departed. */
    public boolean isUnsynced(Variable item, long event) {
        Variable unsynced = variables.get(new Key(item.node, Section.UNSYNCED, item.path));
        return item.section == Section.STORAGE
                && unsynced != null
                && unsynced.textAt(event) != null
                && !blockingSyncs.contains(event);
    }

    /** Returns the events during which a node waited for a sync. */
    public Set<Long> blockingSyncs() {
        return blockingSyncs;
    }

    /** Describes what the history lacks. The caller may add to it. */
    public Set<String> omissions() {
        return omissions;
    }

    /** Returns the approximate size in characters. */
    long size() {
        return size;
    }

    /** Begins the writes of an event that follows all others. */
    public void addEvent(long event) {
        events.putIfAbsent(event, new ArrayList<>(0));
    }

    /** Adds a write to the last event, unless it changes nothing. */
    public void add(int node, Section section, String path, @Nullable String text, boolean isExact, int tags) {
        Key key = new Key(node, section, path);
        Variable variable = variables.get(key);
        if (Objects.equals(text, variable == null ? null : variable.textAt(Long.MAX_VALUE))) {
            return;
        } else if (variable == null) {
            variable = new Variable(node, section, interned(path));
            variables.put(key, variable);
        }
        Write write = new Write(variable, events.lastKey(), text == null ? null : interned(text), isExact, tags);
        variable.writes.add(write);
        size += WRITE_SIZE;
        if (isExact) {
            events.lastEntry().getValue().add(write);
        }
    }

    void markAsReference(int node, String path) {
        Objects.requireNonNull(field(node, path)).isReference = true;
    }

    void markAsKey(int node, Section section, String path) {
        Objects.requireNonNull(variables.get(new Key(node, section, path))).isKey = true;
    }

    private String interned(String text) {
        String known = strings.putIfAbsent(text, text);
        size += known == null ? text.length() : 0;
        return known == null ? text : known;
    }
}
