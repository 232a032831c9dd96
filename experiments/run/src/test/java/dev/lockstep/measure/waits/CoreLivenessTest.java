package dev.lockstep.measure.waits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.measure.cluster.Quorum;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Core;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.LivenessRule;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.PermanentFault;
import java.time.Duration;
import java.util.EnumSet;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CoreLivenessTest {

    private static final Cluster CLUSTER = new Cluster(3, 2);
    private static final long SECOND = 1_000_000_000;
    private static final int SERVED = 3;
    private static final int OTHER = 4;

    private final long[] positions = new long[CLUSTER.replicas()];

    private final LivenessRule rule = new LivenessRule() {
        @Override
        public void follow(long timeNanos, int node, ProtocolEvent event) {}

        @Override
        public @Nullable String obstacle(Core core) {
            return null;
        }

        @Override
        public long position(int replica, Core core) {
            return positions[replica];
        }
    };

    private final CoreLiveness check = new CoreLiveness(
            CLUSTER,
            IntUnaryOperator.identity(),
            new LivenessGuarantees(new Quorum(3, 2, null), 0, true, false, EnumSet.of(PermanentFault.CRASH), rule),
            new CoreLiveness.Demand(Duration.ZERO, Duration.ZERO, Duration.ofSeconds(10), false, Backlog.Order.NONE),
            new Excuses(null));

    private void invoke(int second, int client, long id) {
        check.observe(second * SECOND, client, new ClientEvent.Invoked(id, new KeyValueOperation.Get("k")));
    }

    /** One client is served every second. */
    private void run(int seconds, IntConsumer eachSecond) {
        for (int second = 1; second <= seconds; second++) {
            invoke(second, SERVED, second);
            check.observe(second * SECOND, SERVED, new ClientEvent.Succeeded(second, Outcome.DONE));
            eachSecond.accept(second);
        }
        check.finish(seconds * SECOND);
    }

    @Test
    void oneWaitingClientIsAViolationAlthoughAnotherIsServed() {
        invoke(0, OTHER, 100);

        assertThatThrownBy(() -> run(12, second -> {})).hasMessageContaining("client 4 has waited for operation 100");
    }

    @Test
    void soIsOneWhoseOperationsAllFail() {
        assertThatThrownBy(() -> run(14, second -> {
                    invoke(second, OTHER, 100 + second);
                    check.observe(second * SECOND, OTHER, new ClientEvent.Abandoned(100 + second, "timeout"));
                }))
                .hasMessageContaining("client 4 has had 12 operations fail");
    }

    @Test
    void soIsAReplicaThatStaysBehind() {
        assertThatThrownBy(() -> run(14, second -> positions[0] = positions[1] = second))
                .hasMessageContaining("the position of replica 2 has stayed at 0");
    }

    @Test
    void aReplicaThatIsBehindButAdvancesPasses() {
        run(14, second -> {
            positions[0] = positions[1] = 2L * second;
            positions[2] = second;
        });

        assertThat(check.undecided()).isEmpty();
    }

    @Test
    void aRunThatEndsBeforeTheDeadlineOfAWaitingClientIsUndecided() {
        invoke(0, OTHER, 100);
        run(3, second -> {});

        assertThat(check.undecided().toString()).contains("client 4");
    }
}
