package dev.lockstep.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Value;
import dev.lockstep.testing.RecordingStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StateSizeTest {

    @SuppressWarnings("UnusedVariable") // read by reflection
    private static final class Replica implements Node {
        final Map<String, Value> store = new TreeMap<>();
        final List<Object> log = new ArrayList<>();
        final int[] votes = new int[3];
        final RecordingStorage disk = new RecordingStorage();
        long term;

        @Override
        public void start(NodeContext context) {}

        @Override
        public void receive(NodeContext context, int from, Message message) {}

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }

    @Test
    void countsEachObjectOnceAtItsModeledSizeAndNothingOnDisk() {
        Replica replica = new Replica();
        Value value = new Value("v", 1_000);
        replica.store.put("key", value);
        replica.log.addAll(List.of(value, replica, 1L, 1L));
        replica.disk.put("cell", new Value("w", 5_000), 5_000);

        assertThat(StateSize.of(replica)).isEqualTo(3 + 1_000 + 2 * Long.BYTES + 3 * Integer.BYTES + Long.BYTES);
    }
}
