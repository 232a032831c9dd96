package dev.lockstep.gossip.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EntryTableTest {

    @ParameterizedTest
    @CsvSource({"1, 5", "1, 2000", "2, 40", "3, 700", "3, 4000"})
    void theTableAndTheTreeAgreeWithASortedMapAfterPutsAndRemovals(int depth, int keys) {
        Random random = new Random(keys);
        HashTree tree = new HashTree(depth);
        EntryTable table = new EntryTable(tree.leafBits());
        SortedMap<String, Entry> expected = new TreeMap<>();
        for (int step = 0; step < 10 * keys; step++) {
            String key = "k" + random.nextInt(keys);
            Entry entry = random.nextInt(3) == 0 ? null : new Entry(key, new Version(step, 0), Value.of("v"));
            Entry before = entry == null ? expected.remove(key) : expected.put(key, entry);
            assertThat(table.get(key)).isEqualTo(before);
            if (entry == null) {
                table.remove(key);
            } else {
                table.put(entry);
            }
            Stream.of(before, entry)
                    .filter(Objects::nonNull)
                    .forEach(changed -> tree.toggle(tree.leafOf(Entry.keyHash(key)), changed.contentHash()));
        }
        Map<Integer, List<Entry>> byLeaf = expected.values().stream()
                .collect(Collectors.groupingBy(entry -> tree.leafOf(Entry.keyHash(entry.key()))));
        for (int leaf = 0; leaf < 1 << tree.leafBits(); leaf++) {
            List<Entry> found = new ArrayList<>();
            table.collect(leaf, found);
            assertThat(found).isEqualTo(byLeaf.getOrDefault(leaf, List.of()));
            assertThat(tree.hash(depth, leaf))
                    .isEqualTo(found.stream().mapToLong(Entry::contentHash).reduce(0, (a, b) -> a ^ b));
        }
    }
}
