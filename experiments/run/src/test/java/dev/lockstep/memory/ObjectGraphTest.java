package dev.lockstep.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Value;
import java.lang.ref.Cleaner;
import java.lang.ref.SoftReference;
import java.security.MessageDigest;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class ObjectGraphTest {

    private record Entry(long id, String key) {}

    private record Holder(Object content) {}

    private static final class Trap extends AbstractList<Object> {

        @Override
        public Object get(int index) {
            throw new AssertionError("the node's code was called");
        }

        @Override
        public int size() {
            throw new AssertionError("the node's code was called");
        }
    }

    private static long bytes(ObjectGraph graph, Object root) {
        graph.add("", root);
        return graph.measure(work -> true).orElseThrow().totalBytes();
    }

    private static ObjectGraph graph() {
        return new ObjectGraph(HeapLayout.MODEL, object -> false);
    }

    @Test
    void sizesAreThoseOfHotSpotWithCompressedReferences() {
        Entry entry = new Entry(1, "key");
        assertThat(bytes(graph(), entry)).isEqualTo(24 + 24 + 24);
        // the map, two entries, two keys, and the shared value once
        assertThat(bytes(graph(), new TreeMap<>(Map.of(1L, entry, 2L, entry)))).isEqualTo(40 + 2 * 40 + 2 * 24 + 72);
    }

    @Test
    void aValueHasItsModeledSize() {
        assertThat(bytes(graph(), new Value("v", 1 << 20))).isBetween(1L << 20, (1L << 20) + 100);
    }

    @Test
    void whatIsBeyondABoundaryIsNotCounted() {
        Holder nested = new Holder(new Holder(new byte[1 << 20]));

        assertThat(bytes(new ObjectGraph(HeapLayout.MODEL, Holder.class::isInstance), nested))
                .isEqualTo(16);
        assertThat(bytes(graph(), nested)).isGreaterThan(1 << 20);
    }

    @Test
    void aTraversalCanBeAbandoned() {
        ObjectGraph graph = graph();
        graph.add("", new Holder(new Holder(new Holder("end"))));

        assertThat(graph.measure(work -> work < 2)).isEmpty();
    }

    @Test
    void noCodeOfAGuestIsCalled() {
        List<Object> lists = new ArrayList<>(List.of(new Trap(), Collections.unmodifiableList(new Trap())));

        assertThat(bytes(graph().withoutViews(), lists)).isPositive();
    }

    @Test
    void wrappersAreReadWithoutCallingWhatTheyWrap() {
        Object wrappers = List.of(
                Collections.unmodifiableList(new Trap()),
                Collections.unmodifiableSet(new TreeMap<>(Map.of(1, new byte[1 << 20])).keySet()));

        assertThat(bytes(graph().withClosedFields(), wrappers)).isGreaterThan(1 << 20);
    }

    @Test
    void whatOnlyAComparatorRefersToIsCounted() {
        byte[] ranks = new byte[1 << 20];
        Comparator<Integer> order = Comparator.comparingInt(id -> ranks[id]);
        Object subclass = new TreeSet<>(order) {
            @Override
            public Comparator<Integer> comparator() {
                throw new AssertionError("the node's code was called");
            }
        };

        for (Object sorted : List.of(
                new TreeMap<>(order),
                new TreeSet<>(order),
                new PriorityQueue<>(order),
                new PriorityBlockingQueue<>(1, order),
                subclass)) {
            assertThat(bytes(graph().withClosedFields(), sorted)).isGreaterThan(1 << 20);
        }
    }

    @Test
    void aNodesOwnImplementationOfAJvmTypeIsCounted() {
        List<byte[]> buffers = new ArrayList<>(List.of(new byte[1 << 20]));
        Cleaner.Cleanable resource = buffers::clear;

        assertThat(bytes(graph().withClosedFields(), new Holder(resource))).isGreaterThan(1 << 20);
    }

    @Test
    void whatTheJvmSharesOrMayCollectIsNotCounted() throws Exception {
        byte[] weaklyHeld = new byte[1 << 20];
        Object state = List.of(
                System.out,
                Logger.getGlobal(),
                MessageDigest.getInstance("SHA-256"),
                new IllegalStateException(),
                new SoftReference<>(weaklyHeld),
                new ThreadLocal<>());

        assertThat(bytes(graph().withClosedFields(), state)).isLessThan(2000);
    }
}
