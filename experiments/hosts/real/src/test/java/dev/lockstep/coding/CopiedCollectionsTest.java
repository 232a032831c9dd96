package dev.lockstep.coding;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ForwardingCollection;
import com.google.common.collect.Iterables;
import com.google.common.collect.MinMaxPriorityQueue;
import dev.lockstep.coding.ObjectCoder.Format;
import java.io.Serializable;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A collection whose elements arrived in release 9 is not rejected because the rest of it cannot be encoded. */
@SuppressWarnings({"serial", "UnusedVariable", "DoubleBraceInitialization"})
class CopiedCollectionsTest {

    private record Message(Object content) {}

    private static final class Computed extends AbstractList<Integer> {
        private final int size;
        private final IntUnaryOperator element;

        Computed(int size, IntUnaryOperator element) {
            this.size = size;
            this.element = element;
        }

        @Override
        public Integer get(int index) {
            return element.applyAsInt(index);
        }

        @Override
        public int size() {
            return size;
        }
    }

    private static final class Best extends ForwardingCollection<Integer> {
        private final Queue<Integer> queue;

        Best(Queue<Integer> queue) {
            this.queue = queue;
        }

        @Override
        protected Collection<Integer> delegate() {
            return queue;
        }
    }

    private static final class Unsaved extends ForwardingCollection<Integer> implements Serializable {
        private final transient List<Integer> ids;

        Unsaved(List<Integer> ids) {
            this.ids = ids;
        }

        @Override
        protected Collection<Integer> delegate() {
            return ids;
        }
    }

    /** Its fields have a cycle, and depend on the order of insertion. */
    private static final class Indexed extends ForwardingCollection<Integer> {
        private final Object[] cycle = new Object[1];
        private final Collection<Integer> sorted = new ConcurrentSkipListSet<>();
        private int latest;

        Indexed() {
            cycle[0] = cycle;
        }

        @Override
        public boolean add(Integer id) {
            latest = id;
            return sorted.add(id);
        }

        @Override
        protected Collection<Integer> delegate() {
            return sorted;
        }
    }

    private static final class Equipped extends ArrayList<Integer> {
        final Thread worker = new Thread("unstarted");
        final ReentrantLock lock = new ReentrantLock();
        final Runnable reset = this::clear;
    }

    private static final class Descending extends ConcurrentSkipListSet<Integer> {
        Descending() {
            super(Comparator.comparing(id -> -id));
        }
    }

    private static final class Counting extends ArrayList<Integer> {
        final AtomicLong term = new AtomicLong();
    }

    private static final class Sender {
        final byte[] state = new byte[10_000];
        int limit = 2;

        Map<Integer, Integer> recent() {
            return new LinkedHashMap<>(Map.of(1, 2)) {
                @Override
                protected boolean removeEldestEntry(Map.Entry<Integer, Integer> eldest) {
                    return size() > limit;
                }
            };
        }
    }

    private static Collection<Integer> filled(Collection<Integer> empty) {
        Collections.addAll(empty, 3, 1, 2);
        return empty;
    }

    /** Sends all objects twice on one stream, which a failed trial must not disturb. */
    private static List<Object> sent(Format format, List<?> values) {
        ObjectCoder writer = new ObjectCoder(format);
        ObjectCoder reader = new ObjectCoder(format);
        List<Object> read = new ArrayList<>();
        for (Object value : Iterables.concat(values, values)) {
            read.add(((Message) reader.read(writer.write(new Message(value)))).content);
        }
        return read.subList(values.size(), read.size());
    }

    @ParameterizedTest
    @EnumSource(names = {"POSITIONAL", "SELF_DESCRIBING"})
    void whatCannotArriveWholeArrivesAsItsElements(Format format) {
        List<Collection<Integer>> values = List.of(
                new Computed(3, index -> 2 * index),
                filled(MinMaxPriorityQueue.maximumSize(2).<Integer>create()),
                filled(new Best(MinMaxPriorityQueue.<Integer>create())),
                filled(new Best(new ArrayDeque<>())),
                new Unsaved(List.of(1)),
                new ArrayDeque<>() {
                    {
                        add(1);
                    }
                },
                filled(Collections.newSetFromMap(new TreeMap<>((one, other) -> other - one))));

        List<Object> read = sent(format, values);

        assertThat(read).hasToString(values.toString());
        assertThat(read.get(3)).isInstanceOf(Best.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSITIONAL", "SELF_DESCRIBING"})
    void whatAConstructorCreatesNeedsNoEncoding(Format format) {
        List<Collection<Integer>> values =
                List.of(filled(new Equipped()), filled(new Descending()), filled(new Indexed()));

        assertThat(sent(format, values))
                .hasToString(values.toString())
                .hasExactlyElementsOfTypes(Equipped.class, Descending.class, Indexed.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSITIONAL", "SELF_DESCRIBING"})
    void aChangedFieldWithoutEqualsStillArrives(Format format) {
        Counting counting = new Counting();
        counting.term.set(7);

        assertThat(((Counting) sent(format, List.of(counting)).get(0)).term).hasValue(7);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSITIONAL", "SELF_DESCRIBING"})
    void theEnclosingObjectIsNotSent(Format format) {
        Map<Integer, Integer> recent = new Sender().recent();

        assertThat(sent(format, List.of(recent))).containsExactly(recent);
        assertThat(new ObjectCoder(format).write(recent)).hasSizeLessThan(200);
    }
}
