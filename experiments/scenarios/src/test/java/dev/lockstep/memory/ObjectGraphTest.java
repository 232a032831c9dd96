package dev.lockstep.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Value;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
}
