package dev.lockstep.explore.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.Shard;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SeedScheduleTest {

    @Test
    void aShardHasEveryNthSeed() {
        SeedSchedule schedule = new SeedSchedule(Seeds.parse("11..15,21..25"), new Shard(2, 3), List.of());

        assertThat(IntStream.range(0, 3).mapToLong(schedule::seed)).containsExactly(12L, 15L, 23L);
    }

    @Test
    void afterShardsOfUnequalLengthTheGapsComeFirst() {
        // they have run 1, 4, 7, 10; then 2; then 3, 6
        SeedSchedule schedule = new SeedSchedule(Seeds.range(1, 12), Shard.WHOLE, List.of(4, 1, 2));

        assertThat(IntStream.range(7, 12).mapToLong(schedule::seed)).containsExactly(5L, 8L, 9L, 11L, 12L);
        assertThat(schedule.indexes(8)).containsExactlyInAnyOrder(0, 1, 2, 3, 4, 5, 6, 9);
        assertThat(schedule.mergedAmongFirst(10)).isEqualTo(7);
    }
}
