package dev.lockstep.state;

import com.google.common.collect.Iterables;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeWrapper;
import dev.lockstep.protocol.Operation;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The object graph of a node as values with paths, such as {@code server.log.entries[3]}. Each update reports the
 * values that differ from the previous one. An immutable value is formatted once, and then compared by identity.
 *
 * <p>The traversal is breadth first, so an object has its shortest path, and a limit omits the deepest values.
 */
public final class FieldTree {

    private static final int MAX_DEPTH = 12;
    private static final int MAX_KEY_LENGTH = 60;
    private static final int MAX_INLINE_ELEMENTS = 16;
    private static final int MAX_IMMUTABLE_PARTS = 64;

    /** How many elements of a collection without random access are scanned for each one that is kept. */
    private static final int SCAN_FACTOR = 16;

    /**
     * Which part of a graph to read.
     *
     * @param values the maximum number of values
     * @param elements the maximum number of elements of one collection, counted from its end
     * @param indexes list indexes and map keys to read in addition
     * @param paths accepts the paths to read; the values below a rejected path are not visited
     */
    public record Limits(int values, int elements, List<Long> indexes, Predicate<String> paths) {

        /** Limits for reading one state rather than a whole history. */
        public static final Limits GENEROUS = new Limits(200_000, 50_000, List.of(), path -> true);

        /** Returns limits for reading only one value and its parts. */
        public static Limits along(String target) {
            return new Limits(
                    GENEROUS.values,
                    GENEROUS.elements,
                    List.of(),
                    path -> isWithin(path, target) || isWithin(target, path));
        }
    }

    /** Receives the differences between two states. */
    @FunctionalInterface
    public interface Listener {

        /**
         * Called for each value that was added, changed or removed.
         *
         * @param leaf the new value, or null if it was removed or its parts have their own paths
         * @param isCertain false if the value may only have moved into or out of the limits
         */
        void changed(Slot slot, @Nullable Object leaf, boolean isCertain);
    }

    /** A field or an element, with its value as of the last update. */
    public static final class Slot {

        private final @Nullable Slot parent;
        private final Object key;
        private final String path;
        private final String field;
        private final int depth;
        private final Map<Object, Slot> children = new LinkedHashMap<>(0);
        private @Nullable Object value;
        private @Nullable String text;
        private boolean isImmutable;
        private boolean isContainer;
        private boolean isKey;
        private boolean isTruncated;
        private boolean hasShrunk;
        private int duplicateKeys;
        private int size;
        private long update;

        /** The slot that followed this one in the last update. The order rarely changes, so this saves a lookup by key. */
        private @Nullable Slot successor;

        private Slot(@Nullable Slot parent, Object key, String path, String field) {
            this.parent = parent;
            this.key = key;
            this.path = path;
            this.field = field;
            this.depth = parent == null ? 0 : parent.depth + 1;
        }

        public String path() {
            return path;
        }

        /** Returns the value; for an object its class, and for a collection its size. Null if it was removed. */
        public @Nullable String text() {
            return text;
        }

        /** Returns the number of components of the path. */
        public int depth() {
            return depth;
        }

        /** Returns whether the text is the size of a collection. */
        public boolean isContainer() {
            return isContainer;
        }

        /** Returns whether the author marked this field, or an object that it is part of, as a key field. */
        public boolean isKey() {
            return isKey || (parent != null && parent.isKey());
        }

        /** Returns whether the text only names an object, whose parts have their own paths. */
        boolean isReference() {
            return value != null && !isImmutable && !isInline(value);
        }

        /** Returns whether the value is, or is part of, the element with this index or key. */
        public boolean isAt(long index) {
            return (key instanceof Number number && number.longValue() == index)
                    || (parent != null && parent.isAt(index));
        }

        private boolean isBelow(Predicate<Slot> condition) {
            return parent != null && (condition.test(parent) || parent.isBelow(condition));
        }
    }

    private final Limits limits;
    private final @Nullable Digests digests;
    private final Listener listener;
    private final Slot root = new Slot(null, "", "", "");
    private final IdentityHashMap<Object, Slot> seen = new IdentityHashMap<>();
    private final Deque<Slot> pending = new ArrayDeque<>();
    private final Set<String> omissions = new LinkedHashSet<>();
    private List<Slot> slots = new ArrayList<>();
    private final String omittedElements;
    private final String omittedFields;
    private long update;
    private long work;

    public FieldTree(Limits limits, @Nullable Digests digests, Listener listener) {
        this.limits = limits;
        this.digests = digests;
        this.listener = listener;
        this.omittedElements = "all but " + limits.elements() + " elements of larger collections";
        this.omittedFields =
                "fields beyond " + limits.values() + " values per node or " + MAX_DEPTH + " levels of nesting";
    }

    /** Reads a node once. */
    public static FieldTree of(@Nullable Object node, @Nullable Digests digests) {
        FieldTree tree = new FieldTree(Limits.GENEROUS, digests, (slot, leaf, isCertain) -> {});
        tree.update(node);
        return tree;
    }

    /** Returns whether a path is another one, or that of one of its parts. */
    public static boolean isWithin(String path, String outer) {
        return path.startsWith(outer)
                && (path.length() == outer.length() || ".[".indexOf(path.charAt(outer.length())) >= 0);
    }

    /** Reads the node again. A node that is down is null, and has no values. */
    public void update(@Nullable Object node) {
        List<Slot> previous = slots;
        slots = new ArrayList<>(previous.size());
        update++;
        root.value = NodeWrapper.unwrap(node);
        root.isTruncated = false;
        if (root.value != null) {
            seen.put(root.value, root);
            pending.add(root);
        }
        while (!pending.isEmpty()) {
            expand(pending.remove());
        }
        seen.clear();
        for (Slot slot : previous) {
            if (slot.update != update) {
                Objects.requireNonNull(slot.parent).children.remove(slot.key);
                slot.text = null;
                listener.changed(
                        slot,
                        null,
                        !slot.isBelow(owner -> owner.isTruncated && (owner.update == update || owner.parent == null)));
            }
        }
    }

    /** Returns the current values by path, each object followed by its parts. */
    public Map<String, Slot> values() {
        Map<String, Slot> values = new LinkedHashMap<>();
        List<Slot> pending = new ArrayList<>(root.children.values());
        Collections.reverse(pending);
        while (!pending.isEmpty()) {
            Slot slot = pending.removeLast();
            values.put(slot.path, slot);
            pending.addAll(List.copyOf(slot.children.values()).reversed());
        }
        return values;
    }

    /** Describes the kinds of value that any update has left out. */
    public Set<String> omissions() {
        return omissions;
    }

    /** Returns the cost of all updates, in values visited. */
    long work() {
        return work;
    }

    private void expand(Slot slot) {
        Object value = Objects.requireNonNull(slot.value);
        if (!slot.isContainer) {
            ClassShape shape = ClassShape.of(value);
            for (int i = 0; i < shape.fields().size(); i++) {
                Field field = shape.fields().get(i);
                Object part = ClassShape.read(field, value);
                // a final reference to an object that is listed elsewhere only connects the node's components
                if (!Modifier.isFinal(field.getModifiers()) || ClassShape.isScalar(part) || !seen.containsKey(part)) {
                    visit(slot, field.getName(), part, i < shape.keyFields());
                }
            }
            return;
        }
        slot.duplicateKeys = 0;
        List<Map.Entry<Object, Object>> elements = new ArrayList<>();
        try {
            int size = select(value, elements);
            slot.hasShrunk = slot.isTruncated && size < slot.size;
            slot.isTruncated = size > limits.elements();
            slot.size = size;
            set(slot, size + (size == 1 ? " item" : " items") + (slot.isTruncated ? ", partly shown" : ""), null);
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError e) {
            set(slot, ClassShape.of(value).name() + " " + ContentText.UNREADABLE, null);
        }
        if (slot.isTruncated) {
            omissions.add(omittedElements);
        }
        elements.forEach(element -> visit(slot, element.getKey(), ClassShape.unboxed(element.getValue()), false));
    }

    /** Adds the elements of a map, array or collection that are within the limits, and returns its size. */
    private int select(Object container, List<Map.Entry<Object, Object>> selected) {
        int maxScanned = limits.elements() * SCAN_FACTOR;
        List<@Nullable Object> scanned = new ArrayList<>();
        IntFunction<Object> keyAt;
        int size;
        if (container instanceof Map<?, ?> map) {
            size = map.size();
            boolean isReversed = map instanceof NavigableMap && size > maxScanned;
            Map<?, ?> source = isReversed ? ((NavigableMap<?, ?>) map).descendingMap() : map;
            List<Object> keys = new ArrayList<>();
            for (Map.Entry<?, ?> entry : Iterables.limit(source.entrySet(), maxScanned)) {
                keys.add(Objects.requireNonNullElse((Object) entry.getKey(), "null"));
                scanned.add(entry.getValue());
            }
            if (isReversed) {
                Collections.reverse(keys);
                Collections.reverse(scanned);
            }
            keyAt = keys::get;
        } else {
            Iterable<?> elements = Objects.requireNonNull(ClassShape.elementsOf(container));
            size = elements instanceof Collection<?> collection ? collection.size() : Array.getLength(container);
            boolean growsAtEnd = container instanceof List && container instanceof RandomAccess;
            int first = growsAtEnd ? Math.max(0, size - maxScanned) : 0;
            Iterator<?> rest = (first == 0 ? elements : Iterables.skip(elements, first)).iterator();
            while (scanned.size() < maxScanned && rest.hasNext()) {
                scanned.add(rest.next());
            }
            keyAt = position -> first + position;
        }
        int present = keep(scanned, keyAt, selected);
        work += Math.min(size, maxScanned) / 4;
        return size > maxScanned ? size : present;
    }

    /** Adds the last elements that are not null, and those at the wanted indexes. Returns how many are not null. */
    private int keep(List<@Nullable Object> elements, IntFunction<Object> keyAt, List<Map.Entry<Object, Object>> kept) {
        int present = 0;
        for (int i = elements.size() - 1; i >= 0; i--) {
            Object element = elements.get(i);
            if (element != null && (++present <= limits.elements() || isWanted(keyAt, i))) {
                kept.add(Map.entry(keyAt.apply(i), element));
            }
        }
        Collections.reverse(kept);
        return present;
    }

    private boolean isWanted(IntFunction<Object> keyAt, int position) {
        return !limits.indexes().isEmpty()
                && keyAt.apply(position) instanceof Number key
                && limits.indexes().contains(key.longValue());
    }

    private void visit(Slot parent, Object key, @Nullable Object value, boolean isKey) {
        work++;
        if (value != null && !ClassShape.isScalar(value) && ClassShape.of(value).isInfrastructure()) {
            return;
        } else if (slots.size() >= limits.values() || parent.depth == MAX_DEPTH) {
            parent.isTruncated = true;
            omissions.add(omittedFields);
            return;
        }
        Slot slot = child(parent, ClassShape.isScalar(key) ? key : ContentText.of(key, MAX_KEY_LENGTH));
        if (slot == null) {
            return;
        }
        slot.update = update;
        slot.isKey = isKey;
        lastVisited().successor = slot;
        slots.add(slot);
        boolean isSame = slot.text != null && isSame(slot.value, value);
        if (isSame && slot.isImmutable) {
            return;
        }
        slot.value = value;
        slot.isImmutable = !isSame && ((value instanceof Record && slot.field.equals("options")) || isImmutable(value));
        slot.isContainer = false;
        if (value == null || slot.isImmutable || isInline(value)) {
            String text = ContentText.of(slot.field, value, ContentText.MAX_LENGTH, digests);
            work += text.length() / 4;
            set(slot, text, value);
        } else {
            enqueue(slot, value);
        }
    }

    private void enqueue(Slot slot, Object value) {
        // unrelated fields often refer to the same empty list
        Slot first = isSame(value, List.of()) ? null : seen.putIfAbsent(value, slot);
        if (first != null) {
            set(slot, "same as " + (first.path.isEmpty() ? "the node" : first.path), null);
            return;
        }
        slot.isContainer = ClassShape.isContainer(value);
        if (!slot.isContainer) {
            set(slot, ClassShape.of(value).name(), null);
        }
        pending.add(slot);
    }

    private Slot lastVisited() {
        return slots.isEmpty() ? root : slots.getLast();
    }

    /** Returns the slot for a field or element, or null if the limits exclude it. */
    private @Nullable Slot child(Slot parent, Object key) {
        Slot slot = lastVisited().successor;
        if (slot != null && slot.update == update - 1 && parent.equals(slot.parent) && slot.key.equals(key)) {
            return slot;
        }
        slot = parent.children.get(key);
        if (slot != null) {
            // distinct keys can have the same text
            return slot.update == update ? child(parent, key + " #" + ++parent.duplicateKeys) : slot;
        }
        String name = ContentText.of(parent.field, key, MAX_KEY_LENGTH, digests);
        slot = parent.isContainer
                ? new Slot(parent, key, parent.path + "[" + name + "]", parent.field)
                : new Slot(
                        parent, key, (parent.path.isEmpty() ? "" : parent.path + ".") + name.replace("val$", ""), name);
        if (!limits.paths().test(slot.path)) {
            return null;
        }
        parent.children.put(key, slot);
        return slot;
    }

    private void set(Slot slot, String text, @Nullable Object leaf) {
        if (!text.equals(slot.text)) {
            boolean mayHaveExisted =
                    slot.text == null && slot.isBelow(owner -> owner.isContainer ? owner.hasShrunk : owner.isTruncated);
            slot.text = text;
            if (text.endsWith(ContentText.UNREADABLE)) {
                omissions.add("values whose methods throw, marked " + ContentText.UNREADABLE);
            }
            listener.changed(slot, leaf, !mayHaveExisted);
        }
    }

    @SuppressWarnings("ReferenceEquality") // a protocol's equals may be slow, or ignore fields
    private static boolean isSame(@Nullable Object one, @Nullable Object other) {
        return one == other || (ClassShape.isScalar(one) && Objects.equals(one, other));
    }

    /** Returns whether a mutable value is shown as one string. */
    private static boolean isInline(Object value) {
        Class<?> component = value.getClass().getComponentType();
        if (component != null) {
            return component == byte.class
                    || (component.isPrimitive() && Array.getLength(value) <= MAX_INLINE_ELEMENTS);
        }
        ClassShape shape = ClassShape.of(value);
        return ClassShape.isContainer(value) ? value instanceof Set : shape.isJdk() || shape.isValue();
    }

    /** Messages and operations are immutable by contract. Nested byte arrays and the value objects of guests are assumed to be. */
    private static boolean isImmutable(@Nullable Object value) {
        if (value == null
                || ClassShape.isScalar(value)
                || (ClassShape.of(value).isGuest()
                        && isInline(value)
                        && !(value instanceof Collection || value instanceof Map))) {
            return true;
        }
        int[] budget = {value instanceof byte[] ? -1 : MAX_IMMUTABLE_PARTS};
        Parts.visit(value, (field, part) -> {
            if (ClassShape.isScalar(part)
                    || part instanceof Message
                    || part instanceof Operation
                    || part instanceof byte[]) {
                return false;
            }
            ClassShape shape = ClassShape.of(part);
            boolean isMutable = shape.isJdk() || !shape.isFinal() || ClassShape.isContainer(part);
            budget[0] = isMutable ? -1 : budget[0] - 1;
            return budget[0] >= 0;
        });
        return budget[0] >= 0;
    }
}
