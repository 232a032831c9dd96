package dev.lockstep.pbft.measures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.Quorums;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.LowerBound;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DowntimeMeasureTest {

    private static final long SECOND = 1_000_000_000L;

    private static final int CLIENT = 4;
    private static final ClientEvent INVOKED = new ClientEvent.Invoked(1, new KeyValueOperation.Get("k"));
    private static final NodeLifecycle CRASHED = new NodeLifecycle.Crashed(DiskFate.LOSE_UNSYNCED);

    private final DowntimeMeasure measure = new DowntimeMeasure(Quorums.of(4));

    private void at(int second, int node, ProtocolEvent event) {
        measure.observe(second * SECOND, node, event);
    }

    private static PbftEvent committed(long view, long sequence) {
        return new PbftEvent.Committed(view, sequence, sequence);
    }

    private Map<String, Number> report(int endSecond) {
        Map<String, Number> figures = new TreeMap<>();
        measure.report(endSecond * SECOND, figures::put);
        return figures;
    }

    @Test
    void itLastsFromTheCrashOfThePrimaryUntilABatchOfTheNextViewIsCommitted() {
        at(1, 1, committed(0, 1));
        at(2, 0, new NodeLifecycle.Crashed(DiskFate.LOSE_UNSYNCED));
        // on its way before
        at(3, 1, committed(0, 2));
        at(4, 1, new PbftEvent.ViewChangeStarted(1));
        at(5, 2, new PbftEvent.ViewChangeStarted(1));
        at(7, 1, committed(1, 3));
        assertThat(report(20)).containsEntry("leaderlessSeconds", 5.0).containsEntry("longestLeaderlessSeconds", 5.0);
    }

    @Test
    void aPrimaryThatIsGivenUpIsDownFromThereOn() {
        at(1, 1, new PbftEvent.ViewChangeStarted(1));
        at(4, 2, new PbftEvent.ViewChangeStarted(1));
        at(5, 1, committed(1, 1));
        assertThat(report(20)).containsEntry("leaderlessSeconds", 1.0);
    }

    @Test
    void thePrimaryMayComeBack() {
        at(1, CLIENT, INVOKED);
        at(2, 0, new NodeLifecycle.Crashed(DiskFate.LOSE_UNSYNCED));
        at(4, 0, new NodeLifecycle.Started(true));
        at(5, 0, committed(0, 1));
        assertThat(report(20)).containsEntry("leaderlessSeconds", 3.0);
    }

    @Test
    void idleTimeAfterThePrimaryAndAQuorumHaveReturnedDoesNotCount() {
        at(2, 0, CRASHED);
        at(2, 1, CRASHED);
        at(2, 2, CRASHED);
        at(3, 0, new NodeLifecycle.Started(true));
        at(4, 1, new NodeLifecycle.Started(true));
        at(15, CLIENT, INVOKED);
        at(16, 0, committed(0, 1));
        assertThat(report(20)).containsEntry("leaderlessSeconds", 2.0);
    }

    @Test
    void idleTimeInANewViewDoesNotCount() {
        at(1, CLIENT, INVOKED);
        at(2, 0, CRASHED);
        at(5, 1, new PbftEvent.ViewEntered(1, 0, List.of()));
        at(6, CLIENT, new ClientEvent.Abandoned(1, "timeout"));
        at(6, CLIENT, INVOKED);
        at(7, CLIENT, CRASHED);
        assertThat(report(20)).containsEntry("leaderlessSeconds", 5.0);
    }

    @Test
    void whoIsNoPrimaryMayCrashAndOneReplicaMayWantAnotherView() {
        at(1, 3, new NodeLifecycle.Crashed(DiskFate.LOSE_UNSYNCED));
        at(2, 2, new PbftEvent.ViewChangeStarted(1));
        assertThat(report(20)).containsEntry("leaderlessSeconds", 0.0);
    }

    @Test
    void whatDoesNotEndCountsToTheEndOfTheRun() {
        at(1, 1, committed(0, 1));
        at(2, 0, new NodeLifecycle.Crashed(DiskFate.LOSE_UNSYNCED));
        assertThat(report(20)).containsEntry("leaderlessSeconds", LowerBound.when(true, 18.0));
    }
}
