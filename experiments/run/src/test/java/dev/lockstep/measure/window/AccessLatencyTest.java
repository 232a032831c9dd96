package dev.lockstep.measure.window;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.measure.ClientMeasure;
import dev.lockstep.measure.Deadline;
import dev.lockstep.measure.latency.LatencyStatistic;
import dev.lockstep.measure.recording.ReportedMetrics;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyValueOperation.Delete;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AccessLatencyTest {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final int CLIENT = 1;

    private final ClientMeasure clients = new ClientMeasure(new Cluster(1, 1), Duration.ZERO);
    private final AccessLatency latency =
            new AccessLatency(new WindowMeasure(clients, Deadline.of(Deadline.DEFAULT), false, null), List.of());

    @Test
    void anUnservedWriteMakesNoLowerBoundOfReads() {
        clients.observe(0, CLIENT, new ClientEvent.Invoked(0, new Delete("k")));
        clients.observe(0, CLIENT, new ClientEvent.Invoked(1, new Get("k")));
        clients.observe(NANOS_PER_MILLI, CLIENT, new ClientEvent.Failed(0, "rejected"));
        clients.observe(2 * NANOS_PER_MILLI, CLIENT, new ClientEvent.Succeeded(1, Outcome.DONE));

        Map<String, Number> values =
                ReportedMetrics.of(List.of(latency), 500 * NANOS_PER_MILLI).values();

        assertThat(values.get("readLatencyMaxMillis").doubleValue()).isCloseTo(2, withinPercentage(1));
        assertThat(LowerBound.namesIn(values, List.of()))
                .hasSize(LatencyStatistic.values().length)
                .allMatch(name -> name.startsWith("write"));
    }
}
