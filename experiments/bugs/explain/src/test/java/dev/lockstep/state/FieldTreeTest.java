package dev.lockstep.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.node.KeyField;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FieldTreeTest {

    private record Entry(long term, byte[] command) {}

    private record Proposal(Entry entry, BitSet votes) {}

    @SuppressWarnings("UnusedVariable") // read by reflection
    private static final class Replica {
        long term = 3;
        final TreeMap<Long, Object> log = new TreeMap<>();

        @Nullable
        Object other;
    }

    private final Replica replica = new Replica();
    private final List<String> changes = new ArrayList<>();
    private final FieldTree tree = new FieldTree(
            new FieldTree.Limits(50, 4, List.of(2L), path -> true),
            null,
            (slot, leaf, isCertain) -> changes.add(slot.path() + (isCertain ? " = " : " ~ ") + slot.text()));

    @Test
    void anUpdateReportsOnlyWhatChanged() {
        assertThat(update()).containsExactly("term = 3", "other = null", "log = 0 items");
        assertThat(update()).isEmpty();
        replica.term++;
        replica.log.put(7L, new Entry(4, new byte[] {'x'}));
        assertThat(update()).containsExactly("term = 4", "log = 1 item", "log[7] = Entry[term=4, command=\"x\"]");
        replica.log.clear();
        assertThat(update()).containsExactly("log = 0 items", "log[7] = null");
    }

    @Test
    void aChangeInsideARecordIsSeen() {
        Proposal proposal = new Proposal(new Entry(1, new byte[0]), new BitSet());
        replica.other = proposal;
        update();
        proposal.votes().set(2);
        assertThat(update()).containsExactly("other.votes = {2}");
    }

    @Test
    void aLongLogKeepsItsEndAndTheIndexOfInterest() {
        LongStream.range(0, 20).forEach(index -> replica.log.put(index, "a"));
        update();
        assertThat(tree.values().keySet())
                .containsExactly("term", "log", "log[2]", "log[16]", "log[17]", "log[18]", "log[19]", "other");
        assertThat(tree.omissions()).containsExactly("all but 4 elements of larger collections");
    }

    @Test
    void anElementThatOnlyCrossesTheLimitIsNoWrite() {
        LongStream.range(0, 20).forEach(index -> replica.log.put(index, "a"));
        update();
        replica.log.put(20L, "b");
        assertThat(update()).contains("log[20] = b", "log[16] ~ null");
        replica.log.remove(20L);
        assertThat(update()).contains("log[16] ~ a");
    }

    @Test
    void aCycleEndsAtTheFirstPath() {
        replica.other = replica;
        replica.log.put(0L, replica.log);
        assertThat(update()).contains("other = same as the node", "log[0] = same as log");
    }

    @Test
    void aDeepGraphIsCutAndReported() {
        for (int i = 0; i < 100_000; i++) {
            Replica next = new Replica();
            next.other = replica.other;
            replica.other = next;
        }
        assertThat(update()).hasSizeLessThanOrEqualTo(50);
        assertThat(tree.omissions()).singleElement().asString().contains("levels of nesting");
    }

    @Test
    void aValueThatThrowsDoesNotHideTheOthers() {
        replica.other = new AbstractList<String>() {
            @Override
            public String get(int index) {
                throw new IllegalStateException("closed");
            }

            @Override
            public int size() {
                return 1;
            }
        };
        assertThat(update()).contains("term = 3", "other = AbstractList (unreadable)");
        assertThat(tree.omissions()).singleElement().asString().contains("methods throw");
    }

    private List<String> update() {
        changes.clear();
        tree.update(replica);
        return changes;
    }

    @Test
    void aKeyFieldComesFirstAndIncludesItsParts() {
        record Replica(int retries, @KeyField List<Integer> lock) {}

        Map<String, FieldTree.Slot> values =
                FieldTree.of(new Replica(1, List.of(7)), null).values();

        assertThat(values.keySet()).containsExactly("lock", "lock[0]", "retries");
        assertThat(values.values()).extracting(FieldTree.Slot::isKey).containsExactly(true, true, false);
    }
}
