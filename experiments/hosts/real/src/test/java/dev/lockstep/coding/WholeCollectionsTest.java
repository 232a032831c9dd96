package dev.lockstep.coding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.ForwardingMap;
import com.google.common.collect.Queues;
import com.google.common.collect.Sets;
import com.google.common.io.Resources;
import dev.lockstep.coding.ObjectCoder.Format;
import java.io.IOException;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A collection arrives with everything that it has in addition to its elements, or is rejected by name. */
@SuppressWarnings({"serial", "UnusedVariable", "DoubleBraceInitialization", "JdkObsolete", "IdentityHashMapUsage"})
class WholeCollectionsTest {

    private record Item(int id) {}

    private enum Order implements Comparator<Integer> {
        DESCENDING;

        @Override
        public int compare(Integer one, Integer other) {
            return other.compareTo(one);
        }
    }

    private static class Termed extends ArrayList<Item> {
        long term;
        Item last = new Item(0);
        final transient List<String> cache = new ArrayList<>();
    }

    private static final class Batch extends Termed {}

    private static final class Votes extends TreeMap<Integer, Item> {
        final int quorum;

        Votes(int quorum) {
            super(Order.DESCENDING);
            this.quorum = quorum;
        }
    }

    private static final class Recent extends LinkedHashMap<Integer, Integer> {
        Recent() {}

        Recent(boolean hasAccessOrder) {
            super(16, 0.75f, hasAccessOrder);
        }
    }

    private static final class Forwarded extends ForwardingMap<Integer, Integer> {
        private Map<Integer, Integer> entries = new TreeMap<>();
        long version;

        @Override
        protected Map<Integer, Integer> delegate() {
            return entries;
        }
    }

    private static final class Frozen extends AbstractList<Integer> {
        private int[] ids = {};

        @Override
        public Integer get(int index) {
            return ids[index];
        }

        @Override
        public int size() {
            return ids.length;
        }
    }

    private static final class WithFunction extends ArrayList<Integer> {
        IntUnaryOperator next = id -> id + 1;
    }

    private static final class Weak extends WeakHashMap<String, String> {
        long term;
    }

    private static final class Tagged<T> extends AbstractList<String> {
        final List<T> tags = new ArrayList<>();
        final List<String> names;

        Tagged(List<String> names) {
            this.names = names;
        }

        @Override
        public String get(int index) {
            return names.get(index);
        }

        @Override
        public int size() {
            return names.size();
        }
    }

    private static final class Counted extends ArrayList<String> {
        final List<Integer> counts = new ArrayList<>();
    }

    /** Kryo infers the class of elements from the declared type, which must not apply to a collection's other fields. */
    private static final class Declared {
        List<String> tagged;
        List<String> counted;
    }

    @ParameterizedTest
    @EnumSource(names = {"POSITIONAL", "SELF_DESCRIBING"})
    void theDeclaredTypeOfElementsDoesNotApplyToFields(Format format) {
        Tagged<Item> tagged = new Tagged<>(new ArrayList<>(List.of("a")));
        tagged.tags.add(new Item(1));
        Counted counted = new Counted();
        counted.counts.add(5);
        Declared declared = new Declared();
        declared.tagged = tagged;
        declared.counted = counted;

        Declared read = sent(format, declared);

        assertThat(read.tagged).containsExactly("a");
        assertThat(((Tagged<?>) read.tagged).tags).isEqualTo(tagged.tags);
        assertThat(((Counted) read.counted).counts).containsExactly(5);
    }

    private static final class Ring extends AbstractList<Integer> {
        private static final class Link {
            int id;
            Link next = this;
        }

        private final Link head = new Link();
        private int size;

        @Override
        public void add(int index, Integer id) {
            Link link = new Link();
            link.id = id;
            link.next = head.next;
            head.next = link;
            size++;
        }

        @Override
        public Integer get(int index) {
            Link link = head;
            for (int i = index; i < size; i++) {
                link = link.next;
            }
            return link.id;
        }

        @Override
        public int size() {
            return size;
        }
    }

    private static final class Owner {
        final Inner inner = new Inner();
        int term;

        final class Inner extends ArrayList<Integer> {
            int term() {
                return term;
            }
        }
    }

    private static final class Fields {
        Batch batch = new Batch();
        LinkedHashMap<String, Item> linked = new LinkedHashMap<>(Map.of("a", new Item(1)));
        LinkedHashMap<String, List<Item>> accessed = new LinkedHashMap<>(4, 1, true);
        Forwarded forwarded = new Forwarded();
        Votes absent;
        List<String> after = new ArrayList<>(List.of("z"));
    }

    /** Sends the object twice, because a stream describes a class only once. */
    @SuppressWarnings("unchecked")
    private static <T> T sent(Format format, T value) {
        ObjectCoder writer = new ObjectCoder(format);
        ObjectCoder reader = new ObjectCoder(format);
        reader.read(writer.write(value));
        return (T) reader.read(writer.write(value));
    }

    @ParameterizedTest
    @EnumSource(names = {"POSITIONAL", "SELF_DESCRIBING"})
    void subclassesKeepTheirFields(Format format) {
        Fields fields = new Fields();
        fields.batch.add(new Item(1));
        fields.batch.term = 7;
        fields.batch.last = new Item(2);
        fields.accessed.put("b", List.of(new Item(3)));
        fields.forwarded.entries = new TreeMap<>(Order.DESCENDING);
        fields.forwarded.version = 3;
        Fields read = sent(format, fields);
        assertThat(List.of(read.batch, read.batch.term, read.batch.last, read.batch.cache, read.forwarded.version))
                .containsExactly(fields.batch, 7L, new Item(2), List.of(), 3L);
        assertThat(List.of(read.linked, read.accessed, read.after))
                .containsExactly(fields.linked, fields.accessed, fields.after);
        assertThat(read.absent).isNull();

        fields.forwarded.version = 0;
        assertThat(((TreeMap<?, ?>) sent(format, fields.forwarded).entries).comparator())
                .isEqualTo(Order.DESCENDING);

        Votes votes = new Votes(2);
        votes.putAll(Map.of(1, new Item(1), 2, new Item(2)));
        assertThat(sent(format, votes).quorum).isEqualTo(2);
        assertThat(sent(format, votes).keySet()).containsExactly(2, 1);

        Frozen frozen = new Frozen();
        frozen.ids = new int[] {4, 2};
        assertThat(sent(format, frozen).ids).containsExactly(4, 2);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSITIONAL", "SELF_DESCRIBING"})
    void sortedCollectionsKeepTheirComparators(Format format) {
        for (Collection<Integer> empty : List.<Collection<Integer>>of(
                new TreeSet<>(Order.DESCENDING),
                new TreeSet<>(Order.DESCENDING) {},
                new ConcurrentSkipListSet<>(Order.DESCENDING),
                new PriorityQueue<>(Order.DESCENDING),
                new PriorityBlockingQueue<>(1, Order.DESCENDING),
                Queues.synchronizedQueue(new PriorityQueue<>(Order.DESCENDING)),
                Collections.asLifoQueue(new ArrayDeque<>()),
                Collections.newSetFromMap(new ConcurrentSkipListMap<>(Order.DESCENDING)))) {
            empty.add(1);
            Collection<Integer> read = sent(format, empty);
            read.add(2);
            assertThat(read).as("%s", empty.getClass()).containsExactly(2, 1);
            assertThat(empty.getClass().isAnonymousClass() || read.getClass() == empty.getClass())
                    .isTrue();
        }
        assertThat(sent(format, new ConcurrentSkipListMap<>(Order.DESCENDING)).comparator())
                .isEqualTo(Order.DESCENDING);
    }

    private static Map<Integer, Integer> twoMostRecent() {
        return new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<Integer, Integer> eldest) {
                return size() > 2;
            }
        };
    }

    @ParameterizedTest
    @EnumSource(names = {"POSITIONAL", "SELF_DESCRIBING"})
    void mapsKeepTheirAccessOrderAndDefaults(Format format) {
        for (Map<Integer, Integer> map : List.of(
                new LinkedHashMap<Integer, Integer>(),
                new LinkedHashMap<Integer, Integer>(4, 1, true),
                new Recent(),
                new Recent(true),
                Collections.synchronizedMap(twoMostRecent()),
                twoMostRecent())) {
            map.put(1, 1);
            map.put(2, 2);
            Map<Integer, Integer> read = sent(format, map);
            assertThat(map.keySet()).containsExactly(1, 2);
            for (Map<Integer, Integer> each : List.of(map, read)) {
                each.put(1, 1);
                each.put(3, 3);
            }
            assertThat(read.keySet()).containsExactlyElementsOf(map.keySet());
        }
        Properties defaults = new Properties();
        defaults.setProperty("a", "b");
        assertThat(sent(format, new Properties(defaults)).getProperty("a")).isEqualTo("b");
    }

    @ParameterizedTest
    @EnumSource(names = {"POSITIONAL", "SELF_DESCRIBING"})
    void queuesKeepTheirCapacityAndIdentitySetsTheirElements(Format format) {
        assertThat(sent(format, new LinkedBlockingQueue<>(3)).remainingCapacity())
                .isEqualTo(3);
        assertThat(sent(format, new LinkedBlockingDeque<>(3)).remainingCapacity())
                .isEqualTo(3);
        assertThat(sent(format, EvictingQueue.create(3)).remainingCapacity()).isEqualTo(3);
        Set<Item> twins = Sets.newIdentityHashSet();
        twins.addAll(List.of(new Item(1), new Item(1)));
        assertThat(sent(format, twins)).hasSize(2);
        assertThatThrownBy(() -> sent(format, Collections.unmodifiableSet(twins)))
                .hasMessageContaining("would merge elements");
    }

    @ParameterizedTest
    @EnumSource(names = {"POSITIONAL", "SELF_DESCRIBING"})
    void whatItsElementsRestoreNeedsNoOtherEncoding(Format format) {
        Ring ring = new Ring();
        ring.addAll(List.of(300, 400, 500));
        assertThat(sent(format, ring)).containsExactly(300, 400, 500);
        WithFunction unchanged = new WithFunction();
        unchanged.add(1);
        assertThat(sent(format, unchanged).next.applyAsInt(1)).isEqualTo(2);
        List<Integer> initialized = new ArrayList<>() {
            {
                add(format.name().length());
            }
        };
        assertThat(sent(format, initialized)).isEqualTo(initialized).isExactlyInstanceOf(ArrayList.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSITIONAL", "SELF_DESCRIBING"})
    void whatCannotArriveWholeIsRejectedByName(Format format) {
        WithFunction changed = new WithFunction();
        changed.next = id -> id + 2;
        Weak weak = new Weak();
        weak.term = 1;
        Owner.Inner cyclic = new Owner().inner;
        cyclic.add(cyclic.term());
        for (Object value : List.of(changed, weak, cyclic)) {
            assertThatThrownBy(() -> new ObjectCoder(format).write(List.of(value)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(value.getClass().getName());
        }
    }

    @Test
    void aFileAcceptsTheFunctionOfAQueueButCannotRestoreIt() {
        Object queue = new PriorityBlockingQueue<Integer>(1, (one, other) -> other % 7 - one % 7);
        byte[] bytes = new ObjectCoder(Format.SELF_DESCRIBING).write(queue);

        assertThatThrownBy(() -> new ObjectCoder(Format.SELF_DESCRIBING).read(bytes))
                .hasMessageContaining("contained a function");
        assertThatThrownBy(() -> new ObjectCoder().write(queue)).hasMessageContaining("contains a function");
    }

    @Test
    void aPublicKeyArrivesAndOtherHiddenStateIsRejected() throws NoSuchAlgorithmException {
        for (String algorithm : List.of("Ed25519", "EC")) {
            PublicKey key =
                    KeyPairGenerator.getInstance(algorithm).generateKeyPair().getPublic();
            assertThat(sent(Format.POSITIONAL, key)).isEqualTo(key);
        }
        assertThatThrownBy(() -> sent(Format.POSITIONAL, MessageDigest.getInstance("SHA-256")))
                .hasMessageContaining("the JDK hides the fields of java.security.MessageDigest")
                .hasMessageNotContaining("opens");
    }

    private static byte[] stored(String name) throws IOException {
        return Resources.toByteArray(Resources.getResource(WholeCollectionsTest.class, name));
    }

    /** What the format 3 of an earlier version encoded. */
    private static List<Object> ofFormat3() {
        Batch batch = new Batch();
        batch.add(new Item(1));
        Recent recent = new Recent();
        recent.put(1, 2);
        Properties properties = new Properties();
        properties.setProperty("a", "b");
        return List.of(
                batch,
                recent,
                properties,
                new LinkedHashMap<>(Map.of(1, 2)),
                new ConcurrentSkipListSet<>(List.of(1)),
                new LinkedBlockingQueue<>(List.of(1)),
                new ArrayBlockingQueue<>(2, false, List.of(new Item(2))),
                Collections.unmodifiableSortedSet(new TreeSet<>(Order.DESCENDING)));
    }

    @Test
    void format3IsStillRead() throws IOException {
        Object read = new ObjectCoder(Format.STORAGE_3).read(stored("collections-format-3.bin"));
        assertThat(read).hasToString(ofFormat3().toString());
    }

    @Test
    void aCollectionThatFormat3CannotRebuildIsNotBlamedOnAChangedClass() throws IOException {
        byte[] frozen = stored("frozen-format-3.bin");
        assertThatThrownBy(() -> new ObjectCoder(Format.STORAGE_3).read(frozen))
                .hasMessageContaining("Frozen cannot be deserialized: it cannot be rebuilt");
    }
}
