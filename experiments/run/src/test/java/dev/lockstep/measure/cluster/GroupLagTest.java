package dev.lockstep.measure.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.protocol.HealTimer;
import dev.lockstep.replication.ReplicaEvent;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupLagTest {

    private static final long SECOND = 1_000_000_000;

    private final GroupLag lag = new GroupLag(4, 0, new ReplicaLag.Sampling(100 * SECOND, false), false);

    @ParameterizedTest
    @ValueSource(strings = {"123", "132", "213", "231", "312", "321"})
    void aGroupConvergesWithItsLastReplicaInAnyOrderAndAfterEachHeal(String order) {
        for (int heal = 1; heal <= 2; heal++) {
            long nanos = 10 * heal * SECOND;
            lag.observe(nanos, 0, new ReplicaEvent.Applied(heal, 0, 0));
            lag.observe(nanos, 1, new NodeLifecycle.Crashed(DiskFate.KEEP));
            lag.observe(nanos, 1, new NodeLifecycle.Started(true));
            for (char replica : order.toCharArray()) {
                nanos += SECOND;
                lag.observe(nanos, replica - '0', new ReplicaEvent.Applied(heal, 0, 0));
            }

            Map<String, Number> metrics = new TreeMap<>();
            lag.report(nanos + SECOND, metrics::put);
            assertThat(metrics).containsEntry(HealTimer.METRIC.name(), 3.0);
        }
    }
}
