package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.fault.Faults;
import dev.lockstep.kernel.Arrival;
import dev.lockstep.network.LinkOrdering;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Faults that drop or delay the messages of one type. */
class MessageFaultsTest {

    private static final long MILLIS = 1_000_000;

    private record Arrived(long timeNanos, int from, int to, String type) {}

    private static Scenario raft(LinkOrdering ordering, String fault) {
        return Scenario.fromYaml("""
                protocol: raft
                clients: 1
                nodes: 3
                options: {initialState: {term: 1, leader: 0}}
                workload: {openLoop: {rate: 400, start: 0s}}
                duration: 500ms
                """ + "network: {ordering: " + ordering + "}\nfaults: [" + fault + "]");
    }

    private static List<Arrived> arrivals(Scenario scenario) {
        List<Arrived> arrivals = new ArrayList<>();
        Run run = Runner.prepare(scenario, 1);
        run.simulation().hooks().intercept((Arrival arrival) -> {
            arrivals.add(new Arrived(
                    run.simulation().nowNanos(),
                    arrival.from(),
                    arrival.to(),
                    arrival.message().kindName()));
            return false;
        });
        assertPassed(run.execute(ProgressListener.NONE));
        return arrivals;
    }

    private static List<Arrived> between(long fromMillis, long untilMillis, List<Arrived> arrivals) {
        return arrivals.stream()
                .filter(one -> one.timeNanos > fromMillis * MILLIS && one.timeNanos < untilMillis * MILLIS)
                .toList();
    }

    private static String whyNoEffect(String fault) {
        FaultWindow window =
                Runner.run(raft(LinkOrdering.IN_ORDER, fault), 1).faults().get(0);
        return Objects.requireNonNull(window.noEffect()).reason();
    }

    @ParameterizedTest
    @EnumSource(LinkOrdering.class)
    void onlyTheTypeIsDroppedAndOnlyOnItsLinks(LinkOrdering ordering) {
        List<Arrived> all = arrivals(raft(
                ordering,
                "dropMessages: {type: AppendEntries, to: 1, at: 100ms, lasts: 300ms}, "
                        + "dropMessages: {type: ReadRequest, at: 100ms, lasts: 300ms}"));

        assertThat(between(101, 400, all))
                .noneMatch(one -> one.to == 1 && one.type.equals("AppendEntries"))
                .anyMatch(one -> one.to == 2 && one.type.equals("AppendEntries"))
                .noneMatch(one -> one.type.equals("ReadRequest"));
        assertThat(between(200, 400, all)).anyMatch(one -> one.type.equals("ClientRequest"));
        assertThat(between(400, 500, all)).anyMatch(one -> one.to == 1 && one.type.equals("AppendEntries"));
    }

    @ParameterizedTest
    @EnumSource(LinkOrdering.class)
    void otherMessagesOvertakeADelayedOneOnlyOnDatagramLinks(LinkOrdering ordering) {
        List<Arrived> all = arrivals(raft(ordering, "delayMessages: {type: ReadRequest, at: 100ms, delay: 300ms}"));
        List<Arrived> fromClient =
                all.stream().filter(one -> one.from == 3 && one.to == 0).toList();

        assertThat(between(101, 400, fromClient)).noneMatch(one -> one.type.equals("ReadRequest"));
        assertThat(between(150, 400, fromClient).isEmpty()).isEqualTo(ordering == LinkOrdering.IN_ORDER);
        assertThat(between(400, 500, fromClient)).anyMatch(one -> one.type.equals("ReadRequest"));
    }

    @Test
    void aShareDropsThatFraction() {
        List<Arrived> all =
                arrivals(raft(LinkOrdering.DATAGRAM, "dropMessages: {type: Appended, from: 1, at: 0s, share: 0.25}"));
        double sent = all.stream()
                .filter(one -> one.to == 1 && one.type.equals("AppendEntries"))
                .count();
        long arrived = all.stream()
                .filter(one -> one.from == 1 && one.type.equals("Appended"))
                .count();

        assertThat(arrived / sent).isBetween(0.6, 0.9);
    }

    @Test
    void anOptionalTypeThatNeverOccursIsReportedWithTheNearestName() {
        assertThat(whyNoEffect("dropMessages: {type: optional AppendEntry, at: 0s}"))
                .contains("no AppendEntry occurred in this run, did you mean AppendEntries?");
        assertThat(whyNoEffect("delayMessages: {type: InstallSnapshot, at: 0s, delay: 1s}"))
                .isEqualTo("its links carried no message of that type");
    }

    @Test
    void theWatchdogDoesNotBlameTheProtocolForATypeThatNeverArrives() {
        Scenario scenario = raft(LinkOrdering.DATAGRAM, "dropMessages: {type: AppendEntries, at: 50ms}");
        RunResult result = Runner.run(
                scenario.toBuilder()
                        .checks(Checks.defaults().withWatchdog(Duration.ofMillis(100)))
                        .build(),
                1);

        assertPassed(result);
        assertThat(result.checks()).anyMatch(check -> check.reason().contains("service returned in the calm phase"));
    }

    @Test
    void clientsNamesAllClients() {
        assertThat(raft(LinkOrdering.DATAGRAM, "dropMessages: {type: Answer, to: clients, at: 0s}")
                        .faults()
                        .faults())
                .containsExactly(Faults.atStart().dropMessages("Answer").onlyTo(3));
        assertThatThrownBy(() -> Scenario.fromYaml(
                        "{protocol: raft, clients: 0, faults: [dropMessages: {type: Answer, to: clients, at: 0s}]}"))
                .hasMessageContaining("to=clients requires a client");
    }
}
