package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.junit.jupiter.api.Test;

class OperationTableTest {

    private static final long[] STRIDES = {1, 7, 17, 1_000, 1_024, -1, Long.MIN_VALUE + 1};

    private static final class Row extends OperationTable.Row {
        Row(long id) {
            super(id);
        }
    }

    @Tag("ci")
    @Property(seed = "1", tries = 50)
    void behavesLikeAMapWhileItGrowsAndShrinks(@ForAll long seed) {
        Random random = new Random(seed);
        long stride = STRIDES[random.nextInt(STRIDES.length)];
        OperationTable<Row> table = new OperationTable<>();
        Map<Long, Row> oracle = new HashMap<>();
        for (int percentAdded : new int[] {90, 1, 50}) {
            for (int step = 0; step < 2_000; step++) {
                long id = seed + stride * random.nextInt(400);
                assertThat(table.get(id)).isSameAs(oracle.get(id));
                if (random.nextInt(100) < percentAdded) {
                    Row row = new Row(id);
                    assertThat(table.put(row)).isSameAs(oracle.put(id, row));
                } else {
                    assertThat(table.remove(id)).isSameAs(oracle.remove(id));
                }
            }
            assertThat(table.rows()).hasSize(table.size()).containsExactlyInAnyOrderElementsOf(oracle.values());
        }
    }

    @Test
    void anOperationThatNeverEndsDoesNotMakeItGrow() {
        OperationTable<Row> table = new OperationTable<>();
        Row stuck = new Row(0);
        table.put(stuck);
        for (long id = 1; id < 100_000; id++) {
            table.put(new Row(id));
            table.remove(id);
        }

        assertThat(table.capacity()).isLessThan(10);
        assertThat(table.get(0)).isSameAs(stuck);
    }

    @Test
    void itShrinksAfterABacklog() {
        OperationTable<Row> table = new OperationTable<>();
        for (long id = 0; id < 100_000; id++) {
            table.put(new Row(id));
        }
        for (long id = 1; id < 99_999; id++) {
            table.remove(id);
        }

        assertThat(table.capacity()).isLessThan(1_000);
        assertThat(table.rows()).extracting(Row::id).containsExactlyInAnyOrder(0L, 99_999L);
    }
}
