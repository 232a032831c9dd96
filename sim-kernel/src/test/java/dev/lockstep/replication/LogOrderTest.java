package dev.lockstep.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExecutionOrder;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Value;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogOrderTest {

    private static final int CLIENT = 4;
    private static final Operation PUT = new KeyValueOperation.Put("k", Value.of("v"));

    private final LogOrder order = new LogOrder(new Cluster(4, 1));

    private List<Operation> reportedWithByzantine(int node) {
        order.observe(0, node, new NodeLifecycle.Compromised("any"));
        order.observe(0, CLIENT, new ClientEvent.Invoked(1, PUT));
        order.observe(0, 0, new ReplicaEvent.Applied(0, 0, 1));
        List<Operation> reported = new ArrayList<>();
        order.tell(new ExecutionOrder.Listener() {
            @Override
            public void answered(long operationId) {
                throw new AssertionError("no operation was answered");
            }

            @Override
            public void unanswered(int client, Operation operation) {
                reported.add(operation);
            }
        });
        return reported;
    }

    @Test
    void aWriteIsReportedDespiteAByzantineReplica() {
        assertThat(reportedWithByzantine(1)).containsExactly(PUT);
    }

    @Test
    void itDoesNotClaimToKnowWhatAByzantineClientWrote() {
        assertThat(reportedWithByzantine(CLIENT)).isEmpty();
    }
}
