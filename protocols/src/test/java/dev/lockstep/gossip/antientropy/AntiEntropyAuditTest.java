package dev.lockstep.gossip.antientropy;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.gossip.antientropy.AntiEntropyMessage.KeyVersion;
import dev.lockstep.gossip.antientropy.AntiEntropyMessage.Keys;
import dev.lockstep.gossip.antientropy.AntiEntropyOptions.Direction;
import dev.lockstep.gossip.antientropy.AntiEntropyOptions.Seeding;
import dev.lockstep.node.Node;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.testing.RecordingContext;
import java.util.List;
import org.junit.jupiter.api.Test;

class AntiEntropyAuditTest {
    @Test
    void aTransferInTheWrongDirectionIsFound() {
        Cluster cluster = new Cluster(2, 0);
        RecordingContext context = new RecordingContext(0);
        AntiEntropyOptions both = AntiEntropyOptions.DEFAULTS;
        Node node = new AntiEntropyAudit(
                new AntiEntropyNode(both, cluster, 0), both.with(Direction.PUSH, Seeding.EMPTY), cluster);
        node.start(context);
        Keys keys = new Keys(0, new int[] {0}, List.of(new KeyVersion("k", new Version(1, 1), 1, 7)));

        assertThatThrownBy(() -> node.receive(context, 1, keys)).hasMessageContaining("requests the entries");
    }
}
