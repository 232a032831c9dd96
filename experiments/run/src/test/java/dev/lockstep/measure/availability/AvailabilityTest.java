package dev.lockstep.measure.availability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.measure.ClientMeasure;
import dev.lockstep.measure.Deadline;
import dev.lockstep.measure.cluster.Quorum;
import dev.lockstep.measure.window.ObservedPeriod;
import dev.lockstep.measure.window.WindowBounds;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Roles;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.LoadPeriods;
import dev.lockstep.workload.Workload;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scripted histories of two clients; times are milliseconds. */
class AvailabilityTest {

    private static final long MILLI = 1_000_000;

    private Duration usualLatency = Duration.ofMillis(1);
    private WindowBounds.Allowances allowances = WindowBounds.Allowances.NONE;
    private ClientMeasure clients;
    private Disturbances disturbances;
    private int firstClient;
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
        assertThat(report(60_000)).containsEntry("downtimeSeconds", above(8.0));
        serve(30_000, 31_000);
        assertThat(report(60_000)).containsEntry("downtimeSeconds", 8.0).containsEntry("outages", 1L);
        assertThat(availability.interruptions(60_000 * MILLI).get(0).resumedNanos())
                .isEqualTo(30_002 * MILLI);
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
        serve(1, 6_100);
        assertThat(report(60_000))
                .containsEntry("availability", 50 / 51.0)
                .containsEntry("longestUnservedSeconds", 0.002)
                .containsEntry("downtimeSecondsP50", 0.0);
    }

    @Test
    void aWaitEndsWhenItsLastClientCrashes() {
        serve(0, 2_000);
        invoke(2_000);
        client = 2;
        invoke(2_500);
        emit(3_000, new NodeLifecycle.Crashed(DiskFate.KEEP));
        assertThat(report(10_000)).containsEntry("downtimeSeconds", above(8.0));
        client = 1;
        emit(4_000, new NodeLifecycle.Crashed(DiskFate.KEEP));
        assertThat(report(10_000)).containsEntry("downtimeSeconds", above(2.0));
    }

    @Test
    void aWaitWithinTheLimitIsNoInterruptionWithoutAFault() {
        serve(0, 2_000);
        succeed(3_000, invoke(2_000));
        assertThat(report(4_000)).containsEntry("downtimeSeconds", 0.0).containsEntry("longestUnservedSeconds", 1.0);
        succeed(5_001, invoke(4_000));
        assertThat(report(6_000)).containsEntry("downtimeSeconds", 1.001);
    }

    @Test
    void afterAFaultTheThresholdAppliesUntilANewRequestIsServed() {
        serve(0, 2_000);
        long earlier = invoke(2_000);
        fault(2_001);
        succeed(2_051, earlier);
        succeed(2_400, invoke(2_100));
        succeed(3_400, invoke(2_500));
        assertThat(report(4_000))
                .containsEntry("outageThresholdSeconds", 0.05)
                .containsEntry("interruptions", 2L)
                .containsEntry("downtimeSeconds", 0.351);
    }

    @Test
    void theLimitsFollowTheUsualLatency() {
        usualLatency = Duration.ofMillis(1_800);
        availability = measuredFrom(0);
        serve(0, 2_000);
        fault(2_000);
        succeed(3_800, invoke(2_000));
        succeed(7_600, invoke(4_000));
        assertThat(report(8_000))
                .containsEntry("outageThresholdSeconds", 1.8)
                .containsEntry("deadlineSeconds", 1.0)
                .containsEntry("downtimeSeconds", 0.0);
        succeed(11_601, invoke(8_000));
        assertThat(report(12_000)).containsEntry("downtimeSeconds", 3.601);
        fault(13_000);
        succeed(14_801, invoke(13_000));
        assertThat(report(15_000)).containsEntry("downtimeSeconds", 5.402);
    }

    @ParameterizedTest
    @CsvSource({"50, 150, 400", "200, 150, 300", "200, 2, 100", "200, 900, 400"})
    void loadLowersTheThresholdAndNeverRaisesIt(int requests, int longestWait, int threshold) {
        usualLatency = Duration.ofMillis(400);
        for (int excess = 0; excess <= 1; excess++) {
            availability = measuredFrom(0);
            serve(0, 100L * requests);
            succeed(21_000 + longestWait, invoke(21_000));
            fault(23_000);
            succeed(23_000 + threshold + excess, invoke(23_000));
            assertThat(report(24_000)).containsEntry("outages", (long) excess);
        }
    }

    @Test
    void aSlowStartUpMakesNoRequestLate() {
        usualLatency = Duration.ofSeconds(1);
        availability = measuredFrom(0);
        long first = invoke(0);
        long second = invoke(1_000);
        succeed(5_000, first);
        succeed(6_900, second);
        assertThat(report(7_000)).containsEntry("downtimeSeconds", 0.0);
    }

    @Test
    void successesThatAreAllLateAreOneInterruption() {
        serve(0, 2_000);
        long first = invoke(2_000);
        long second = invoke(2_500);
        long third = invoke(3_000);
        succeed(3_200, first);
        succeed(4_000, second);
        succeed(4_900, third);
        assertThat(report(9_000)).containsEntry("interruptions", 1L).containsEntry("longestDowntimeSeconds", 2.9);
        serve(9_000, 9_100);
        assertThat(report(9_100)).containsEntry("longestDowntimeSeconds", 2.9);
        assertThat(availability.interruptions(9_100 * MILLI).get(0).resumedNanos())
                .isEqualTo(4_900 * MILLI);
    }

    @Test
    void theWarmUpIsExcluded() {
        availability = measuredFrom(3_000);
        invoke(0);
        assertThat(report(10_000)).containsEntry("downtimeSeconds", above(7.0)).containsEntry("availability", 0.0);
    }

    @Test
    void lateFailedAndAbandonedRequestsAreNotServed() {
        serve(0, 1_500);
        succeed(2_500, invoke(1_500));
        succeed(4_001, invoke(3_000));
        emit(5_001, new ClientEvent.Failed(invoke(5_000), "no quorum"));
        emit(6_500, new ClientEvent.Abandoned(invoke(6_000), "timeout"));
        assertThat(report(7_000)).containsEntry("availability", 5 / 8.0);
    }

    @Test
    void aPendingRequestCountsOnceItIsOverdue() {
        serve(0, 300);
        invoke(1_000);
        assertThat(report(2_000)).containsEntry("availability", 1.0).containsEntry("operationsOverdue", 0L);
        assertThat(report(2_001)).containsEntry("availability", 0.75).containsEntry("operationsOverdue", 1L);
        assertThat(report(2_001)).containsEntry("availability", 0.75);
    }

    @Test
    void aRequestThatIsLostWithItsClientCountsOnlyIfItWasOverdue() {
        serve(0, 1_400);
        invoke(2_000);
        invoke(3_400);
        emit(3_500, new NodeLifecycle.Crashed(DiskFate.KEEP));
        assertThat(report(60_000)).containsEntry("availability", 0.75).containsEntry("longestUnservedSeconds", 1.5);
    }

    @Test
    void kindsAndClientsHaveTheirOwnAvailability() {
        serve(0, 1_400);
        client = 2;
        serve(1_400, 1_500);
        emit(2_000, new ClientEvent.Invoked(nextId++, new KeyValueOperation.Delete("k")));
        assertThat(report(10_000))
                .containsEntry("availability", 0.8)
                .containsEntry("readAvailability", 1.0)
                .containsEntry("getAvailability", 1.0)
                .containsEntry("writeAvailability", 0.0)
                .containsEntry("deleteAvailability", 0.0)
                .doesNotContainKey("putAvailability")
                .containsEntry("worstClientAvailability", 0.5)
                .containsEntry("longestUnservedSeconds", above(8.0));
    }

    @Test
    void startUpIsReportedSeparately() {
        emit(500, new ClientEvent.Failed(invoke(0), "no leader"));
        long first = invoke(1_000);
        long second = invoke(2_000);
        succeed(5_000, first);
        succeed(5_500, second);
        serve(6_000, 7_000);
        assertThat(report(7_000))
                .containsEntry("startupSeconds", 5.0)
                .containsEntry("availability", 1.0)
                .containsEntry("longestUnservedSeconds", 0.002)
                .containsEntry("outages", 0L);
    }

    @Test
    void aFaultDuringTheStartUpIsDowntimeFromItsBeginning() {
        long first = invoke(0);
        fault(200);
        succeed(5_000, first);
        serve(6_000, 6_300);
        assertThat(report(7_000))
                .containsEntry("startupSeconds", 5.0)
                .containsEntry("availability", 0.75)
                .containsEntry("downtimeSeconds", 4.8);
    }

    @ParameterizedTest
    @CsvSource({"1100, 1900, 0.8", "1100, 2300, 1.2", "0, 1900, 0", "0, 2300, 1.3"})
    void onlyAHarmlessFaultFromBeforeTheFirstRequestLeavesTheStartUpExcused(long faultAt, long servedAt, double down) {
        fault(faultAt);
        succeed(servedAt, invoke(1_000));
        serve(servedAt, 4_000);
        assertThat(report(4_000)).containsEntry("downtimeSeconds", down);
    }

    @Test
    void aClientThatIsNeverServedIsNotExcusedByTheStartUp() {
        invoke(0);
        client = 2;
        serve(998, 5_000);
        assertThat(report(5_000))
                .containsEntry("worstClientAvailability", 0.0)
                .containsEntry("longestUnservedSeconds", above(3.0));
    }

    /** The start-up ends at 2 ms, and the window opens at 1,002 ms. Another client's requests overtake the late one. */
    @ParameterizedTest
    @CsvSource({"500, 1600, 1", "1001, 2002, 1", "1001, 2003, 0.75", "1002, 2003, 0.75"})
    void anEarlierSuccessIsOmittedUntilOneOutageLimitAfterTheWindowOpens(int sent, int served, double expected) {
        serve(0, 300);
        client = 2;
        long late = invoke(sent);
        client = 1;
        serve(1_100, 1_400);
        client = 2;
        succeed(served, late);
        assertThat(report(9_000)).containsEntry("availability", expected);
    }

    @Test
    void timelySuccessesBeforeTheWindowDoNotRaiseAvailability() {
        serve(0, 1_000);
        long late = invoke(1_100);
        serve(1_200, 1_300);
        succeed(2_200, late);
        assertThat(report(9_000)).containsEntry("availability", 0.5);
    }

    @Test
    void withoutARequestInTheWindowTheEarlierOnesCount() {
        serve(0, 200);
        long late = invoke(200);
        serve(900, 1_000);
        succeed(1_400, late);
        assertThat(report(9_000)).containsEntry("availability", 0.75);
    }

    /** Slow start lasts for 10 s. The requests that succeed after a failure or a stall count, although they precede the window. */
    @ParameterizedTest
    @CsvSource({"late, 1", "abandoned, 1", "failed, 0.875", "stalled, 0.875", "fault, 0.875"})
    void slowStartExcusesNoOutage(String event, double expected) {
        allowances = new WindowBounds.Allowances(0, 0, 0, 10_000 * MILLI);
        availability = measuredFrom(0);
        serve(0, 2_000);
        long id = invoke(2_000);
        if (!event.equals("stalled")) {
            serve(2_900, 3_000);
        }
        switch (event) {
            case "abandoned" -> emit(3_500, new ClientEvent.Abandoned(id, "timeout"));
            case "failed" -> emit(3_500, new ClientEvent.Failed(id, "corrupted"));
            case "fault" -> {
                fault(3_400);
                succeed(3_500, id);
            }
            default -> succeed(3_500, id);
        }
        serve(5_000, 5_400);
        serve(11_000, 11_300);
        assertThat(report(12_000)).containsEntry("availability", expected);
    }

    @ParameterizedTest
    @CsvSource({"pending, 0", "pending, 500", "failed, 500", "abandoned, 500"})
    void aClientsStartUpExcusesNoLostRequest(String outcome, int sent) {
        client = 2;
        long lost = sent == 0 ? invoke(0) : -1;
        client = 1;
        serve(0, 200);
        client = 2;
        lost = sent == 0 ? lost : invoke(sent);
        if (!outcome.equals("pending")) {
            emit(
                    600,
                    outcome.equals("failed") ? new ClientEvent.Failed(lost, "") : new ClientEvent.Abandoned(lost, ""));
        }
        assertThat(report(9_000)).containsEntry("availability", 2 / 3.0).containsEntry("worstClientAvailability", 0.0);
        serve(700, 800);
        assertThat(report(9_000))
                .containsEntry("availability", 0.75)
                .containsEntry("operationsOverdue", outcome.equals("pending") ? 1L : 0L);
    }

    @Test
    void aFaultThatDoesNotOpenTheWindowStillEndsTheStartUpOfTheClients() {
        long first = invoke(0);
        fault(1);
        succeed(2, first);
        serve(100, 300);
        client = 2;
        succeed(1_600, invoke(500));
        assertThat(report(9_000)).containsEntry("availability", 0.75);
    }

    @Test
    void aGroupThatNeverServesHasNoStartUp() {
        availability = measure(2, 0, Workloads.openLoop(10));
        serve(0, 300);
        client = 2;
        emit(301, new ClientEvent.Failed(invoke(300), "no leader"));
        assertThat(report(400))
                .containsEntry("availability", 0.75)
                .containsEntry("worstClientAvailability", 0.0)
                .doesNotContainKey("startupSeconds");
    }

    @Test
    void aClosedLoopCountsTheRequestsThatAnOutageDisplaced() {
        availability = measure(1, 0, ClosedLoop.defaults());
        for (int at = 0; at < 31_010; at += 10) {
            succeed(at + 10, invoke(at));
        }
        succeed(41_010, invoke(31_010));
        assertThat(report(41_010)).containsEntry("availability", 0.75);
    }

    @Test
    void theGapsBetweenTheRequestsOfOthersAreNoOutageWhileOneClientWaits() {
        serve(0, 2_000);
        for (int at = 2_000; at < 30_000; at += 200) {
            client = 2;
            invoke(at);
            client = 1;
            succeed(at + 102, invoke(at + 100));
        }
        assertThat(report(30_000))
                .containsEntry("downtimeSeconds", 0.0)
                .containsEntry("longestUnservedSeconds", above(28.0));
    }

    @Test
    void anOvertakenClientCountsAgainWhenTheOtherCrashes() {
        serve(0, 2_000);
        client = 2;
        invoke(2_000);
        client = 1;
        succeed(2_003, invoke(2_001));
        assertThat(report(9_000)).containsEntry("downtimeSeconds", 0.0);
        emit(3_000, new NodeLifecycle.Crashed(DiskFate.KEEP));
        assertThat(report(9_000)).containsEntry("downtimeSeconds", above(6.0));
    }

    @Test
    void interruptionsLessThanASecondApartAreOneOutageAsLongAsTheLongest() {
        serve(0, 10_000);
        succeed(11_200, invoke(10_000));
        serve(11_300, 12_100);
        fault(12_100);
        succeed(12_200, invoke(12_100));
        assertThat(report(12_200))
                .containsEntry("interruptions", 2L)
                .containsEntry("outages", 1L)
                .containsEntry("downtimeSecondsP50", 1.2)
                .containsEntry("downtimeSeconds", 1.3);
        fault(13_200);
        succeed(13_400, invoke(13_200));
        assertThat(report(13_400)).containsEntry("outages", 2L).containsEntry("downtimeSecondsP50", 0.2);
    }

    @Test
    void writesAloneAreDownAfterAFaultEvenIfAShorterOutageOverlaps() {
        succeed(2, write(0));
        serve(100, 3_000);
        fault(3_000);
        long stalled = write(3_001);
        succeed(4_000, invoke(3_001));
        serve(4_000, 4_500);
        assertThat(availability.longestWriteOutage(4_500 * MILLI)).isEmpty();
        serve(4_500, 9_000);
        assertThat(availability.longestWriteOutage(9_001 * MILLI)).contains(above(6.0));
        succeed(9_001, stalled);
        assertThat(availability.longestWriteOutage(20_000 * MILLI)).contains(6.0);
    }

    @Test
    void withoutAFaultOneLostWriteIsNoOutageButTenAre() {
        succeed(2, write(0));
        for (int at = 3_000; at < 23_000; at += 2_000) {
            assertThat(availability.longestWriteOutage(at * MILLI)).isEmpty();
            write(at);
            serve(at, at + 2_000);
        }
        assertThat(availability.longestWriteOutage(23_000 * MILLI)).contains(above(20.0));
    }

    @Test
    void writesWaitWhileReadsSucceedButNotDuringTheirStartUpOrIdleTime() {
        long first = write(0);
        serve(0, 5_000);
        succeed(5_000, first);
        assertThat(report(5_000)).containsEntry("longestWithoutWriteSeconds", 0.0);
        long second = write(20_000);
        serve(20_000, 23_000);
        assertThat(report(23_000)).containsEntry("longestWithoutWriteSeconds", above(3.0));
        succeed(23_000, second);
        assertThat(report(60_000))
                .containsEntry("longestWithoutWriteSeconds", 3.0)
                .containsEntry("downtimeSeconds", 0.0);
    }

    @Test
    void aRequestInFlightIsOpenOnlyIfNoneHasSucceededSinceAFault() {
        serve(0, 2_000);
        invoke(2_000);
        assertThat(report(2_002)).containsEntry("longestDowntimeSeconds", 0.0);
        fault(2_001);
        assertThat(report(2_002)).containsEntry("longestDowntimeSeconds", above(0));
    }

    private static Number above(double seconds) {
        return LowerBound.when(true, seconds);
    }

    private long write(long at) {
        emit(at, new ClientEvent.Invoked(nextId, new KeyValueOperation.Delete("k")));
        return nextId++;
    }

    private Availability measuredFrom(long millis) {
        return measure(1, millis, Workloads.openLoop(10));
    }

    private Availability measure(int groups, long fromMillis, Workload workload) {
        Cluster cluster = new Cluster(groups, 2);
        Duration from = Duration.ofMillis(fromMillis);
        Deadline deadline = Deadline.of(Deadline.DEFAULT);
        WindowBounds bounds = new WindowBounds(LoadPeriods.since(from), groups, false, deadline, allowances);
        firstClient = groups;
        clients = new ClientMeasure(cluster, groups, from, Duration.ZERO, null, bounds);
        disturbances =
                new Disturbances(GroupIds.of(groups, cluster), Roles.NONE, () -> new Quorum(1, 1, null), clients);
        return new Availability(
                clients,
                disturbances,
                workload,
                WaitLimits.of(usualLatency, deadline),
                deadline,
                ObservedPeriod.WHOLE_RUN);
    }

    private void fault(long at) {
        Fault partition = new LinkFault.Partition(
                Duration.ofMillis(at),
                Duration.ofSeconds(1),
                List.of(List.of(NodeTarget.node(0)), List.of(NodeTarget.node(1))));
        disturbances.observe(at * MILLI, -1, new FaultEvent.Began(0, partition));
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
        clients.observe(at * MILLI, firstClient + client - 1, event);
    }

    private Map<String, Number> report(long end) {
        Map<String, Number> metrics = new TreeMap<>();
        availability.report(end * MILLI, metrics::put);
        return metrics;
    }
}
