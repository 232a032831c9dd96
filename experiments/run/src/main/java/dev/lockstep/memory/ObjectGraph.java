package dev.lockstep.memory;

import dev.lockstep.node.Payloads;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.Value;
import java.io.ByteArrayOutputStream;
import java.io.StringWriter;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongPredicate;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One breadth-first traversal of references, which sums the sizes of objects by {@linkplain FieldSize path} and counts
 * each object once. It calls only methods of the JDK, so it cannot change a run. It omits {@link HeldPayloads}.
 */
final class ObjectGraph {

    /** Shorter arrays count as one item. */
    private static final int LONG_ARRAY = 256;

    private static final String BYTES = byte[].class.getName();
    private static final String OBJECTS = Object[].class.getName();

    private static final Object COMPARATOR_STEP = new Object();

    private final HeapLayout layout;
    private final Predicate<Object> isBoundary;
    private final FieldSize root = new FieldSize();
    private final ObjectWalk walk = new ObjectWalk();
    private final Deque<FieldSize> pendingPaths = new ArrayDeque<>();
    private final UnbuiltRecords unbuilt = new UnbuiltRecords();
    private Predicate<Object> isData = object -> false;
    private Set<Object> stored = Set.of();
    private ObjLongConsumer<String> byClass = (name, bytes) -> {};
    private boolean readsViews = true;
    private boolean readsClosedFields;
    private boolean holdsStored;
    private long work;

    /** Creates a traversal that enters neither the host nor the objects that match the predicate. */
    ObjectGraph(HeapLayout layout, Predicate<Object> isBoundary) {
        this.layout = layout;
        this.isBoundary = isBoundary;
    }

    /**
     * Sets what grows by design.
     *
     * @param data recognizes the objects that hold the workload's data
     * @param records the objects in the node's storage. A collection that holds one is the copy of a stored log
     */
    ObjectGraph withData(Predicate<Object> data, Set<Object> records) {
        isData = data;
        stored = records;
        return this;
    }

    /** Reports each size with the name that its class has in a class histogram. */
    ObjectGraph reportingTo(ObjLongConsumer<String> listener) {
        byClass = listener;
        return this;
    }

    /** Omits the content of JDK wrappers and views, whose methods may call a guest's code. */
    ObjectGraph withoutViews() {
        readsViews = false;
        return this;
    }

    /** Also reads {@link ClosedFields}. Otherwise, only the JDK's collections, holders and plain buffers have content. */
    ObjectGraph withClosedFields() {
        readsClosedFields = true;
        return this;
    }

    /** Omits these objects, and all that only they refer to, unless they are already counted. */
    void exclude(Set<Object> objects) {
        walk.exclude(objects);
    }

    /** Adds a root, even if it is a boundary. An empty name adds its fields directly. */
    void add(String name, Object object) {
        if (walk.add(object)) {
            FieldSize path = name.isEmpty() ? root : root.child(new Object(), name);
            path.refersTo(object.getClass());
            pendingPaths.add(path);
        }
    }

    /** Adds the value of a static field. */
    void addStatic(Field field) {
        String owner = field.getDeclaringClass().getName();
        String name = owner.substring(owner.lastIndexOf('.') + 1).replace('$', '.') + "." + field.getName();
        follow(read(field, null), root.child(field, name));
    }

    /**
     * Visits all that the roots reach, and returns the sizes.
     *
     * @param mayContinue receives the {@link #work} so far; the result is empty if it returns false
     */
    Optional<FieldSize> measure(LongPredicate mayContinue) {
        while (walk.hasNext()) {
            if (!mayContinue.test(work)) {
                return Optional.empty();
            }
            visit(walk.next(), pendingPaths.remove());
        }
        unbuilt.count(layout, walk.reached());
        return Optional.of(root);
    }

    /** Returns the cost of the traversal, in references followed. */
    long work() {
        return work;
    }

    /** Returns the objects that were reached, except for boxed numbers in a model. */
    Set<Object> objects() {
        return walk.reached();
    }

    private void follow(@Nullable Object object, FieldSize path) {
        if (object != null && enqueue(object, path)) {
            path.refersTo(object.getClass());
        }
    }

    /** Counts an object unless it is beyond the boundary, and returns whether it is within. */
    private boolean enqueue(Object object, FieldSize path) {
        work++;
        ClassLayout shape = ClassLayout.of(object.getClass());
        boolean isOutside = shape.isHost() || isBoundary.test(object);
        if (readsClosedFields
                ? (isOutside && !shape.isDecorator()) || shape.isOfJvm() || isConsole(object)
                : isOutside) {
            return false;
        }
        boolean isStored = !path.isData() && !shape.isBox() && stored.contains(object);
        holdsStored |= isStored;
        if (shape.isBox() && layout.isModel()) {
            path.add(layout.objectBytes(shape.primitiveBytes(), 0), 1);
        } else if (walk.add(object)) {
            pendingPaths.add(isData.test(object) ? path.data() : isStored ? path.records() : path);
        }
        return true;
    }

    @SuppressWarnings({"ReferenceEquality", "SystemOut"}) // nothing is printed
    private static boolean isConsole(Object object) {
        return object == System.out || object == System.err;
    }

    private void visit(Object object, FieldSize path) {
        Class<?> type = object.getClass();
        if (type.isArray()) {
            visitArray(object, path);
            return;
        }
        ClassLayout shape = ClassLayout.of(type);
        boolean isHolder = object instanceof Payloads.Holder && shape.hasByteArray();
        long bytes = layout.objectBytes(
                shape.primitiveBytes(), shape.references().size() - (isHolder && layout.isModel() ? 1 : 0));
        if (layout.isModel() && object instanceof Value value) {
            path.add(bytes + layout.arrayBytes(value.sizeBytes()), 1);
            return;
        }
        if (layout.isModel() && object instanceof InitialRecords.Unbuilt part) {
            unbuilt.add(part, path);
            return;
        }
        byClass.accept(type.getName(), bytes);
        for (Field field : shape.references()) {
            Object part = read(field, object);
            if (part != null && !(isHolder && part instanceof byte[])) {
                follow(part, path.child(field, field.getName()));
            }
        }
        if (readsClosedFields && !hasModeledContent(object, shape)) {
            path.add(bytes, 1);
            visitClosedFields(object, shape, path);
            return;
        }
        boolean isReadable = shape.hasJdkContent() && (readsViews || !shape.isJdkView());
        path.add(bytes, isReadable && visitContent(object, shape, path) ? 0 : 1);
        if (readsClosedFields) {
            comparatorGetter(object)
                    .map(Supplier::get)
                    .ifPresent(order -> follow(order, path.child(COMPARATOR_STEP, "comparator")));
        }
    }

    private static Optional<Supplier<@Nullable Object>> comparatorGetter(Object object) {
        if (object instanceof SortedMap<?, ?> map) {
            return Optional.of(map::comparator);
        } else if (object instanceof SortedSet<?> set) {
            return Optional.of(set::comparator);
        } else if (object instanceof PriorityQueue<?> queue) {
            return Optional.of(queue::comparator);
        }
        return object instanceof PriorityBlockingQueue<?> queue ? Optional.of(queue::comparator) : Optional.empty();
    }

    /** Returns whether the size of a JDK object follows from its elements, and is therefore the same on every JDK. */
    private static boolean hasModeledContent(Object object, ClassLayout shape) {
        if (!shape.hasJdkContent() || shape.isJdkView()) {
            return false;
        }
        if (object instanceof ByteBuffer buffer) {
            return buffer.isDirect(); // a slice on the heap retains its whole array
        } else if (!ClassLayout.isJdk(object.getClass())
                && comparatorGetter(object).isPresent()) {
            return false; // a subclass may override the getter
        }
        return (ClassLayout.isJdk(object.getClass()) && bufferBytes(object) >= 0)
                || object instanceof Map<?, ?>
                || object instanceof Collection<?>;
    }

    /** The fields add no step to the path, because their names mean nothing to the node's author. */
    private void visitClosedFields(Object object, ClassLayout shape, FieldSize path) {
        List<MethodHandle> getters = shape.closedReferences();
        if (getters == null) {
            path.cannotRead(object.getClass());
        } else if (!getters.isEmpty()) {
            ClosedFields.read(getters, object, part -> enqueue(part, path));
        }
    }

    private void visitArray(Object array, FieldSize path) {
        int length = Array.getLength(array);
        long bytes = layout.arrayBytes(
                (long) length * layout.slotBytes(array.getClass().getComponentType()));
        byClass.accept(array.getClass().getName(), bytes);
        if (array instanceof Object[] elements) {
            long count = followAll(Arrays.asList(elements), path);
            (holdsStored ? path.records() : path).add(bytes, count);
        } else {
            // the used part of a buffer shows growth between two doublings of its capacity
            path.add(bytes, length < LONG_ARRAY ? 1 : Math.max(1, usedElements(array)));
        }
    }

    /** Visits the content of a JDK class, and returns whether it is a collection. */
    private boolean visitContent(Object object, ClassLayout shape, FieldSize path) {
        try {
            if (object instanceof Map<?, ?> map) {
                followEntries(map, path);
                return addOverhead(map, map.size(), path);
            } else if (object instanceof Collection<?> collection) {
                return addOverhead(collection, followAll(collection, path), path);
            }
        } catch (ConcurrentModificationException stale) {
            if (!shape.isJdkView()) {
                throw stale;
            }
        }
        if (object instanceof Optional<?> optional) {
            follow(optional.orElse(null), path);
        } else if (object instanceof AtomicReference<?> reference) {
            follow(reference.get(), path);
        } else if (object instanceof Map.Entry<?, ?> entry) {
            follow(entry.getKey(), path);
            follow(entry.getValue(), path);
        } else if (object instanceof AtomicReferenceArray<?> array) {
            Object[] elements = new Object[array.length()];
            Arrays.setAll(elements, array::get);
            visitArray(elements, path);
        } else if (ClassLayout.isJdk(object.getClass())) {
            addBuffer(bufferBytes(object), path);
        }
        return false;
    }

    private void addBuffer(long contentBytes, FieldSize path) {
        if (contentBytes >= 0) {
            path.add(layout.arrayBytes(contentBytes), 0);
            byClass.accept(BYTES, layout.arrayBytes(contentBytes));
        }
    }

    /** Returns the size of the content of a string or buffer, or -1 for any other object. */
    private static long bufferBytes(Object object) {
        if (object instanceof String || object instanceof StringBuilder || object instanceof StringBuffer) {
            return ((CharSequence) object).length();
        } else if (object instanceof BitSet bits) {
            return bits.length() / Byte.SIZE;
        } else if (object instanceof ByteBuffer buffer) {
            return buffer.capacity();
        } else if (object instanceof ByteArrayOutputStream stream) {
            return stream.size();
        } else if (object instanceof StringWriter writer) {
            return writer.getBuffer().length();
        }
        return object instanceof BigInteger number ? number.bitLength() / Byte.SIZE : -1;
    }

    private long followAll(Collection<?> elements, FieldSize path) {
        holdsStored = false;
        FieldSize inner = path.child(FieldSize.ELEMENTS, FieldSize.ELEMENTS);
        long count = 0;
        for (Object element : elements) {
            follow(element, inner);
            count += element == null ? 0 : 1;
        }
        return count;
    }

    private void followEntries(Map<?, ?> map, FieldSize path) {
        holdsStored = false;
        FieldSize values = path.child(FieldSize.ELEMENTS, FieldSize.ELEMENTS);
        FieldSize keys = path.child(FieldSize.KEYS, FieldSize.KEYS);
        map.forEach((key, value) -> {
            follow(value, values);
            follow(key, value != null && stored.contains(value) ? keys.records() : keys);
        });
    }

    private boolean addOverhead(Object container, long size, FieldSize path) {
        HeapLayout.Overhead overhead = layout.overhead(container, size);
        (holdsStored ? path.records() : path).add(overhead.entryBytes() + overhead.arrayBytes(), size);
        byClass.accept(overhead.entryClass(), overhead.entryBytes());
        byClass.accept(OBJECTS, overhead.arrayBytes());
        return true;
    }

    /** Returns the number of elements that are not zero, or the length for a type that buffers rarely have. */
    private long usedElements(Object array) {
        int length = Array.getLength(array);
        work += length / LONG_ARRAY;
        if (array instanceof byte[] bytes) {
            long used = 0;
            for (byte element : bytes) {
                used += element == 0 ? 0 : 1;
            }
            return used;
        } else if (array instanceof char[] text) {
            return CharBuffer.wrap(text)
                    .chars()
                    .filter(character -> character != 0)
                    .count();
        } else if (array instanceof int[] numbers) {
            return Arrays.stream(numbers).filter(number -> number != 0).count();
        } else if (array instanceof long[] numbers) {
            return Arrays.stream(numbers).filter(number -> number != 0).count();
        }
        return length;
    }

    private static @Nullable Object read(Field field, @Nullable Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " was made accessible", e);
        }
    }

    static boolean isLargeContainer(Object object) {
        boolean isReadable = ClassLayout.of(object.getClass()).hasJdkContent();
        return (object instanceof Object[] array && array.length > LONG_ARRAY)
                || (isReadable && object instanceof Collection<?> collection && collection.size() > LONG_ARRAY)
                || (isReadable && object instanceof Map<?, ?> map && map.size() > LONG_ARRAY);
    }
}
