package dev.lockstep.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.KeyValueOperation.Append;
import dev.lockstep.protocol.KeyValueOperation.Delete;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.KeyValueOperation.Put;
import dev.lockstep.protocol.Value;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A preloaded store, compared with one into which each record was put. */
class PreloadedStoreTest {

    @Test
    void bothGiveTheSameResultsAndPartitions() {
        for (int count : List.of(1, 2, 100, 5_000)) {
            InitialRecords records = InitialRecords.of(2 * count, 50).ofGroup(1, 2);
            KeyValueStore preloaded = new KeyValueStore(records);
            KeyValueStore written = written(records);
            SplittableRandom random = new SplittableRandom(count);
            for (int i = 0; i < 300; i++) {
                String key = "k" + random.nextInt(2 * count + 2);
                KeyValueOperation operation = List.<KeyValueOperation>of(
                                new Get(key), new Delete(key), new Append(key, Value.of(i + ";")))
                        .get(random.nextInt(3));
                assertThat(preloaded.apply(operation)).isEqualTo(written.apply(operation));
                assertThat(preloaded.stateHash()).isEqualTo(written.stateHash());
            }
            assertThat(preloaded.size()).isEqualTo(written.size());
            assertSamePartitions(preloaded.snapshot(), written.snapshot(), 0, 0);
            // the shared state is unchanged
            assertSamePartitions(
                    new KeyValueStore(records).snapshot(), written(records).snapshot(), 0, 0);
        }
    }

    @Test
    void onlyTheCanonicalSpellingOfAKeyHasARecord() {
        InitialRecords records = InitialRecords.of(10, 50);
        assertThat(List.of("k0", "k9")).allMatch(key -> records.valueOf(key) != null);
        assertThat(List.of("", "k", "k10", "k01", "k-1", "x1", "k1x", "k99999999999999999999"))
                .allMatch(key -> records.valueOf(key) == null);
    }

    private static KeyValueStore written(InitialRecords records) {
        KeyValueStore store = new KeyValueStore();
        records.numbers().forEach(number -> store.apply(new Put(records.key(number), records.value(number))));
        return store;
    }

    private static void assertSamePartitions(KeyValueState actual, KeyValueState expected, int level, long index) {
        KeyValuePart part = Objects.requireNonNull(actual.part(level, index));
        KeyValuePart other = Objects.requireNonNull(expected.part(level, index));
        assertThat(part.sizeBytes()).isEqualTo(other.sizeBytes());
        assertThat(part.childDigests()).isEqualTo(other.childDigests());
        assertThat(part.isDivisible()).isEqualTo(other.isDivisible());
        for (int child = 0; level < 3 && part.isDivisible() && child < KeyValuePart.CHILDREN; child += 3) {
            assertSamePartitions(actual, expected, level + 1, index * KeyValuePart.CHILDREN + child);
        }
    }
}
