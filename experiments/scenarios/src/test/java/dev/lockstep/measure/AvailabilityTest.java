package dev.lockstep.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Scripted histories of two clients; times are milliseconds. */
class AvailabilityTest {

    private static final long MILLI = 1_000_000;

    private Availability availability = measuredFrom(0);
    private int client = 1;
    private long nextId;

    @Test
    void withoutOperationsThereIsNoAvailability() {
        assertThat(report(10_000)).isEmpty();
    }

    @Test
    void operationsThatFailFastAreOneOutageWithoutTheIdleTimeAfterIt() {
        serve(0, 2_000);
        for (int at = 2_000; at <= 10_000; at += 100) {
            emit(at, new ClientEvent.Failed(invoke(at), "no quorum"));
        }
        assertThat(report(60_000)).containsEntry("downtimeSeconds", 8.0);
        serve(30_000, 31_000);
        assertThat(report(60_000)).containsEntry("downtimeSeconds", 8.0).containsEntry("outages", 1L);
        assertThat(availability.outages(60_000 * MILLI).get(0).resumedNanos()).isEqualTo(30_002 * MILLI);
    }

    @Test
    void aClosedLoopThatAbandonsItsOperationsSeesOneOutage() {
        serve(0, 2_000);
        for (int at = 2_000; at < 9_000; at += 1_000) {
            emit(at + 1_000, new ClientEvent.Abandoned(invoke(at), "timeout"));
        }
        succeed(10_000, invoke(9_000));
        assertThat(report(10_000)).containsEntry("longestDowntimeSeconds", 8.0);
    }

    @Test
    void oneLostOperationDoesNotTurnIdleTimeIntoDowntime() {
        invoke(0);
        serve(1, 5_000);
        assertThat(report(60_000)).containsEntry("availability", 1.0).containsEntry("downtimeSecondsP50", 0.0);
    }

    @Test
    void aWaitEndsWhenItsLastClientCrashes() {
        serve(0, 2_000);
        invoke(2_000);
        client = 2;
        invoke(2_500);
        emit(3_000, new NodeLifecycle.Crashed(DiskFate.KEEP));
        assertThat(report(10_000)).containsEntry("downtimeSeconds", 8.0);
        client = 1;
        emit(4_000, new NodeLifecycle.Crashed(DiskFate.KEEP));
        assertThat(report(10_000)).containsEntry("downtimeSeconds", 2.0);
    }

    @Test
    void anOutageDoesNotBecomeItsOwnThreshold() {
        succeed(8_000, invoke(0));
        assertThat(report(10_000)).containsEntry("downtimeSeconds", 8.0).containsEntry("availability", 0.0);
    }

    @Test
    void aLongRunOfSlowOperationsHasOnlyItsRealOutage() {
        succeed(20_000, invoke(0));
        for (int at = 20_000; at < 80_000_000; at += 2_000) {
            succeed(at + 1_500, invoke(at));
        }
        assertThat(report(80_000_000)).containsEntry("downtimeSeconds", 20.0);
    }

    @Test
    void theWarmUpIsExcluded() {
        availability = measuredFrom(3_000);
        invoke(0);
        assertThat(report(10_000)).containsEntry("downtimeSeconds", 7.0).containsEntry("availability", 0.0);
    }

    private static Availability measuredFrom(long millis) {
        return new Availability(new Cluster(1, 2), 1, node -> "", Duration.ofMillis(millis));
    }

    private void serve(long from, long until) {
        for (long at = from; at < until; at += 100) {
            succeed(at + 2, invoke(at));
        }
    }

    private long invoke(long at) {
        emit(at, new ClientEvent.Invoked(nextId, new KeyValueOperation.Get("k")));
        return nextId++;
    }

    private void succeed(long at, long id) {
        emit(at, new ClientEvent.Succeeded(id, Outcome.DONE));
    }

    private void emit(long at, ProtocolEvent event) {
        availability.observe(at * MILLI, client, event);
    }

    private Map<String, Number> report(long end) {
        Map<String, Number> metrics = new TreeMap<>();
        availability.report(end * MILLI, metrics::put);
        return metrics;
    }
}
