package dev.lockstep.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StreamTableTest {

    @Test
    void findsTheStreamsOfANodeInTheOrderOfAFullScan() {
        SplittableRandom random = new SplittableRandom(1);
        StreamTable<Integer> table = new StreamTable<>();
        Map<Integer, Integer> model = new TreeMap<>();
        for (int step = 0; step < 500; step++) {
            int from = random.nextInt(4);
            int to = random.nextInt(4);
            int pair = 10 * from + to;
            assertThat(table.get(from, to)).isEqualTo(model.get(pair));
            if (random.nextBoolean()) {
                table.put(from, to, pair);
                model.put(pair, pair);
            } else {
                assertThat(table.remove(from, to)).isEqualTo(model.remove(pair));
            }
            assertThat(table.involving(to))
                    .isEqualTo(model.values().stream()
                            .filter(other -> other / 10 == to || other % 10 == to)
                            .toList());
        }
    }
}
