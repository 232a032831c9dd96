package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testing.Effect;
import dev.lockstep.testing.RecordingContext;
import org.junit.jupiter.api.Test;

class BroadcastTest {

    private record Ping() implements RecordMessage {}

    private final Cluster cluster = new Cluster(3, 2);
    private final RecordingContext context = new RecordingContext(1);

    @Test
    void aBroadcastReachesEveryReplicaAndNoClient() {
        cluster.broadcast(context, new Ping());
        assertThat(context.sent()).extracting(Effect.Sent::to).containsExactly(0, 1, 2);
    }

    @Test
    void aBroadcastToOthersOmitsTheSender() {
        cluster.broadcastToOthers(context, new Ping());
        assertThat(context.sent()).extracting(Effect.Sent::to).containsExactly(0, 2);
    }
}
