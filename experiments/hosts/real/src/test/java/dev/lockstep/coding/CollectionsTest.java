package dev.lockstep.coding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.HashBiMap;
import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedMultiset;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.ImmutableTable;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Range;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultiset;
import dev.lockstep.coding.ObjectCoder.Format;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The collections of the JDK and Guava keep their content, order, comparator and public type. */
class CollectionsTest {

    private record Holder(Object content) {}

    /** Not serializable, like most of what protocols send. */
    private record Item(int id) {}

    private enum Color {
        RED,
        GREEN
    }

    private enum ById implements Comparator<Item> {
        DESCENDING;

        @Override
        public int compare(Item one, Item other) {
            return Integer.compare(other.id, one.id);
        }
    }

    private static final class Ids extends AbstractList<Integer> {
        private final int[] ids;

        Ids(int... ids) {
            this.ids = ids;
        }

        @Override
        public Integer get(int index) {
            return ids[index];
        }

        @Override
        public int size() {
            return ids.length;
        }
    }

    /** Kryo omits the classes that the types of a plain class's fields determine. */
    private static final class Fields {
        ImmutableList<String> list = ImmutableList.of("b", "a");
        ImmutableSortedMap<String, Item> sorted = ImmutableSortedMap.<String, Item>reverseOrder()
                .put("a", A)
                .put("b", B)
                .buildOrThrow();
        ImmutableListMultimap<String, List<Item>> multimap = ImmutableListMultimap.of("a", List.of(A));
        List<String> withNull = Stream.of("a", null, "b").toList();
    }

    private static final Item A = new Item(1);
    private static final Item B = new Item(2);

    private static Stream<Object> samples() {
        List<Item> items = new ArrayList<>(List.of(B, A, B));
        TreeMap<Item, String> sorted = new TreeMap<>(ById.DESCENDING);
        sorted.putAll(Map.of(A, "a", B, "b", new Item(3), "c"));
        return Stream.of(
                Collections.unmodifiableList(items),
                Collections.unmodifiableList(List.of()),
                Collections.unmodifiableSet(new LinkedHashSet<>(items)),
                Collections.unmodifiableMap(new LinkedHashMap<>(sorted)),
                Collections.unmodifiableSortedMap(sorted),
                Collections.synchronizedList(items),
                Collections.emptySortedSet(),
                Collections.nCopies(3, A),
                items.subList(1, 3),
                List.of(A, B, A).subList(1, 3),
                Stream.of(A, null, B).toList(),
                sorted.headMap(A),
                sorted.descendingMap(),
                sorted.keySet(),
                sorted.entrySet(),
                new TreeSet<>(List.of(1, 2)).descendingSet(),
                new EnumMap<>(Map.of(Color.GREEN, A)),
                new EnumMap<Color, Item>(Color.class),
                Map.entry(A, B),
                new Ids(4, 2),
                Lists.transform(items, Item::id),
                Sets.union(Set.of(A), Set.of(B)),
                Maps.filterKeys(sorted, A::equals),
                ImmutableList.of(),
                ImmutableList.copyOf(items).reverse(),
                ImmutableSet.copyOf(items),
                Sets.immutableEnumSet(Color.GREEN, Color.RED),
                ImmutableMap.of(A, ImmutableList.of(ImmutableSet.of(B))),
                ImmutableMap.of(A, 1, B, 2).entrySet(),
                ImmutableBiMap.of(A, 1, B, 2),
                HashBiMap.create(Map.of(A, B)),
                ImmutableSortedSet.copyOf(ById.DESCENDING, items),
                ImmutableSortedSet.of("b", "a"),
                ImmutableSortedSet.orderedBy(String.CASE_INSENSITIVE_ORDER)
                        .add("B", "a")
                        .build(),
                ImmutableSortedMap.copyOfSorted(sorted),
                ImmutableMultiset.copyOf(items),
                ImmutableSortedMultiset.copyOf(ById.DESCENDING, items),
                LinkedHashMultiset.create(items),
                TreeMultiset.create(List.of(2, 1, 2)),
                ImmutableListMultimap.of(A, B, A, B),
                ImmutableSetMultimap.of(A, B, B, A),
                ArrayListMultimap.create(ImmutableListMultimap.of(A, B)),
                MultimapBuilder.treeKeys(ById.DESCENDING).arrayListValues().build(ImmutableListMultimap.of(A, 1, B, 2)),
                ImmutableTable.of(A, B, "cell"),
                HashBasedTable.create(ImmutableTable.of(A, B, "cell")),
                ImmutableRangeSet.of(Range.atLeast(3)),
                new UUID(1, -2),
                ByteBuffer.wrap(new byte[] {1, 2, 3}).position(1).asReadOnlyBuffer(),
                ByteBuffer.allocateDirect(4).order(ByteOrder.LITTLE_ENDIAN).putInt(0, 7));
    }

    @ParameterizedTest
    @EnumSource(names = {"POSITIONAL", "SELF_DESCRIBING"})
    void eachIsReadAsItWasWritten(Format format) {
        ObjectCoder writer = new ObjectCoder(format);
        ObjectCoder reader = new ObjectCoder(format);
        samples().forEach(sent -> {
            Object read = ((Holder) reader.read(writer.write(new Holder(sent)))).content;

            assertThat(read.equals(sent)).as("%s of %s", read, sent.getClass()).isTrue();
            assertThat(read).isInstanceOf(publicType(sent));
            if (sent instanceof ByteBuffer buffer) {
                assertThat(((ByteBuffer) read).order()).isEqualTo(buffer.order());
            } else {
                assertThat(read.toString()).isEqualTo(sent.toString());
            }
            assertThat(comparatorOf(read)).isEqualTo(comparatorOf(sent));
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"POSITIONAL", "SELF_DESCRIBING"})
    void theyCanBeFieldsOfAPlainClassAndHaveACapacity(Format format) {
        ObjectCoder writer = new ObjectCoder(format);
        ObjectCoder reader = new ObjectCoder(format);
        Fields sent = new Fields();

        Fields read = (Fields) reader.read(writer.write(sent));

        assertThat(List.of(read.list, read.sorted.keySet().asList(), read.multimap, read.withNull))
                .isEqualTo(List.of(sent.list, sent.sorted.keySet().asList(), sent.multimap, sent.withNull));
        Object queue = reader.read(writer.write(new ArrayBlockingQueue<>(3, false, List.of(A))));
        assertThat(((ArrayBlockingQueue<?>) queue).remainingCapacity()).isEqualTo(2);
    }

    /** Returns the most specific type with which a component for this object is likely to be declared. */
    private static Class<?> publicType(Object object) {
        Class<?> type = object.getClass();
        while (!Modifier.isPublic(type.getModifiers())
                || type.isMemberClass()
                || type.getSimpleName().matches("(Abstract|Forwarding|Mapped).*")) {
            type = type.getSuperclass();
        }
        return type;
    }

    private static Object comparatorOf(Object sorted) {
        if (sorted instanceof SortedSet<?> set) {
            return Optional.ofNullable(set.comparator());
        }
        return sorted instanceof SortedMap<?, ?> map ? Optional.ofNullable(map.comparator()) : "unsorted";
    }

    @Test
    void aFileAcceptsAComparatorWithAFunctionButCannotRestoreIt() {
        Object sorted =
                ImmutableSortedSet.copyOf(Comparator.comparing(String::length).reversed(), List.of("a", "bb"));
        byte[] bytes = new ObjectCoder(ObjectCoder.Format.SELF_DESCRIBING).write(sorted);

        assertThatThrownBy(() -> new ObjectCoder(ObjectCoder.Format.SELF_DESCRIBING).read(bytes))
                .hasMessageContaining("comparator of a sorted collection contained a function");
        assertThatThrownBy(() -> new ObjectCoder().write(sorted)).hasMessageContaining("contains a function");
    }
}
