package dev.lockstep.gossip.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RecentWritesTest {

    @Test
    void theLatestWritesKeepTheirValuesAndOlderOnesAreForgotten() {
        Random random = new Random(1);
        List<Value> values = new ArrayList<>(List.of(Value.of("first")));
        RecentWrites recent = new RecentWrites(new Version(0, 0), values.get(0));
        for (int i = 1; i < 300; i++) {
            Value value = Arrays.asList(
                            null,
                            Value.of(""),
                            new Value("v" + i, 1000),
                            Value.of("a").append(new Value("b" + i, 50)),
                            Value.of("\u00e9" + i),
                            Value.of("x".repeat(60 + random.nextInt(10))))
                    .get(random.nextInt(6));
            values.add(value);
            recent.add(new Version(i, i % 3), value);
            for (int old = Math.max(0, i - 10); old <= i; old++) {
                assertThat(recent.valueOf(new Version(old, old % 3)))
                        .isEqualTo(i - old < RecentWrites.CAPACITY ? values.get(old) : null);
                assertThat(recent.valueOf(new Version(old, 3))).isNull();
            }
        }
    }
}
