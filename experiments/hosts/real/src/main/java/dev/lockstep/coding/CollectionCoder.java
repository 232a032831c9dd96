package dev.lockstep.coding;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import com.esotericsoftware.kryo.kryo5.serializers.CollectionSerializer;
import com.esotericsoftware.kryo.kryo5.serializers.MapSerializer;
import com.google.common.collect.BiMap;
import com.google.common.collect.Comparators;
import com.google.common.collect.HashBiMap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedMultiset;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Ordering;
import com.google.common.collect.SortedMultiset;
import com.google.common.collect.TreeMultiset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a view or an immutable collection or map. Kryo would add the elements to an empty instance of the written
 * class. This reads a plain list or map instead, and converts it to the closest public type.
 */
@SuppressWarnings({"rawtypes", "unchecked"}) // the types of the elements are unknown
final class CollectionCoder extends Serializer<Object> {

    private final boolean isMap;
    private final boolean isSorted;
    private final boolean hasComparator;
    private final Serializer plain;
    private final StoredComparators comparators;

    /** Replaces a comparator that contains a function. Its name is part of the storage format. */
    record UnstoredComparator() {}

    /** Creates a coder for one class. The earlier formats of files have no comparators. */
    CollectionCoder(Class<?> type, ObjectCoder.Format format) {
        super(true, true);
        isMap = is(type, Map.class);
        isSorted = is(type, SortedSet.class) || is(type, SortedMap.class) || is(type, SortedMultiset.class);
        hasComparator = isSorted && format.hasComparators();
        comparators = new StoredComparators(format);
        plain = isMap ? new MapSerializer<>() : new CollectionSerializer<>();
    }

    /** Returns whether this is the class of {@code List.of} and {@code Stream.toList}, or of a part of such a list. */
    static boolean isImmutableList(Class<?> type) {
        return type == List.of().getClass() || type == List.of().subList(0, 0).getClass();
    }

    @Override
    public void write(Kryo kryo, Output out, @Nullable Object value) {
        if (hasComparator) {
            Comparator order = CollectionSettings.comparatorOf(value);
            kryo.writeClassAndObject(out, order == null ? null : comparators.toStored(order));
        }
        if (value instanceof Map map
                && !(map instanceof ImmutableMap)
                && new HashSet(map.keySet()).size() != map.size()) {
            throw new KryoException("a copy of " + value.getClass().getName() + " would merge keys that are equal");
        }
        plain.write(kryo, out, value);
    }

    @Override
    public @Nullable Object read(Kryo kryo, Input in, Class<?> type) {
        Object stored = hasComparator ? kryo.readClassAndObject(in) : null;
        StoredComparators.requireStored(stored);
        Comparator order = (Comparator) stored;
        Object content = plain.read(kryo, in, isMap ? LinkedHashMap.class : ArrayList.class);
        if (content == null) {
            return null;
        } else if (isSorted && !hasComparator) {
            order = orderOf(isMap ? ((Map) content).keySet() : (Collection) content);
        }
        if (isMap) {
            return map(type, (Map) content, order);
        }
        Collection copy = collection(type, (List) content, order);
        if (copy.size() != ((List) content).size()) {
            throw new IllegalArgumentException("a copy of " + type.getName() + " would merge elements that are equal");
        }
        return copy;
    }

    private static Collection collection(Class<?> type, List elements, @Nullable Comparator order) {
        if (isImmutableList(type)) {
            return elements.contains(null) ? elements.stream().toList() : List.copyOf(elements);
        } else if (is(type, SortedSet.class)) {
            SortedSet sorted =
                    type == ConcurrentSkipListSet.class ? new ConcurrentSkipListSet(order) : new TreeSet(order);
            sorted.addAll(elements);
            return is(type, ImmutableSet.class) ? ImmutableSortedSet.copyOfSorted(sorted) : sorted;
        } else if (is(type, SortedMultiset.class)) {
            SortedMultiset sorted = TreeMultiset.create(order);
            sorted.addAll(elements);
            return is(type, ImmutableMultiset.class) ? ImmutableSortedMultiset.copyOfSorted(sorted) : sorted;
        } else if (is(type, Set.class)) {
            return is(type, ImmutableSet.class) ? ImmutableSet.copyOf(elements) : new LinkedHashSet(elements);
        } else if (is(type, ImmutableMultiset.class)) {
            return ImmutableMultiset.copyOf(elements);
        } else if (is(type, Multiset.class)) {
            return type == HashMultiset.class ? HashMultiset.create(elements) : LinkedHashMultiset.create(elements);
        }
        return is(type, ImmutableCollection.class) ? ImmutableList.copyOf(elements) : elements;
    }

    private static Map map(Class<?> type, Map entries, @Nullable Comparator order) {
        if (is(type, SortedMap.class)) {
            SortedMap sorted = new TreeMap(order);
            sorted.putAll(entries);
            return is(type, ImmutableMap.class) ? ImmutableSortedMap.copyOfSorted(sorted) : sorted;
        } else if (is(type, BiMap.class)) {
            return is(type, ImmutableMap.class) ? ImmutableBiMap.copyOf(entries) : HashBiMap.create(entries);
        } else if (type == EnumMap.class && !entries.isEmpty()) {
            return new EnumMap(entries);
        }
        return is(type, ImmutableMap.class) ? ImmutableMap.copyOf(entries) : entries;
    }

    /** Returns the natural order or its reverse if the keys are in it, and otherwise one that rejects any other key. */
    private static Comparator orderOf(Collection keys) {
        if (keys.stream().allMatch(Comparable.class::isInstance)) {
            for (Comparator order : List.<Comparator>of(Comparator.naturalOrder(), Collections.reverseOrder())) {
                if (Comparators.isInOrder(keys, order)) {
                    return order;
                }
            }
        }
        return Ordering.explicit(ImmutableSet.copyOf(keys).asList());
    }

    private static boolean is(Class<?> type, Class<?> supertype) {
        return supertype.isAssignableFrom(type);
    }
}
