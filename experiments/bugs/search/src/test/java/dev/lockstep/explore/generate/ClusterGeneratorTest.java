package dev.lockstep.explore.generate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.explore.Pins;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ClusterGeneratorTest {

    @Test
    void swimGetsBothKindsOfLinkAlthoughItDefaultsToDatagrams() {
        ClusterGenerator generator =
                new ClusterGenerator(Scenario.builder("swim").build(), Pins.NONE);

        assertThat(LongStream.range(0, 20).mapToObj(seed -> generator.any(new KeyedDraw(seed, "test", "cluster", 0))))
                .extracting(cluster -> cluster.scenario().network().ordering())
                .contains(LinkOrdering.values());
    }

    @Tag("ci")
    @Test
    void theSnapshotOfALargePreloadedStateHasFewChunks() {
        ClusterGenerator generator =
                new ClusterGenerator(Scenario.builder("raft").build(), Pins.NONE);

        List<Scenario> large = LongStream.range(0, 1_000)
                .mapToObj(seed ->
                        generator.any(new KeyedDraw(seed, "test", "cluster", 0)).scenario())
                .filter(scenario ->
                        scenario.deployment().cluster().initialRecords().count() > 1_000)
                .toList();

        assertThat(large).isNotEmpty().allSatisfy(scenario -> {
            InitialRecords records = scenario.deployment().cluster().initialRecords();
            int chunkBytes = ((RaftOptions) scenario.options()).snapshots().chunkBytes();
            assertThat(records.count() * records.valueBytes() / chunkBytes).isLessThanOrEqualTo(40);
        });
    }
}
