package dev.lockstep.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dev.lockstep.report.setup.SetUpText;
import dev.lockstep.results.RunLogReport;
import dev.lockstep.results.Summary;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.views.SummaryText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstScreenTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "raft | network: {ordering: DATAGRAM} | round trip, 20 op/s, no faults,",
                "raft | network: {latency: 17ms} | , 34 ms round trip (17 ms each way),",
                "raft | network: {latency: 1ms}; network: {latency: 20ms}; network: {latency: 5ms} | , 2 to 40 ms round trip (1 to 20 ms each way),",
                "raft | network: {loss: 0.1} | trip, 10 % loss over TCP, 20",
                "pbft | network: {loss: 0.00001, ordering: DATAGRAM} | , 0.001 % loss over UDP,",
                "swim | network: {loss: 0.1} | , 10 % loss over UDP,",
                "raft | network: {loss: 0.1, retransmission: {attempts: 0}} | over TCP without retransmission,",
                "raft | network: {burstLoss: {meanGood: 9s, meanBad: 1s}, corruption: 0.01} | , 10 % burst loss and 1 % corruption over TCP,",
                "gossip | network: {loss: 0}; network: {loss: 0.3}; network: {loss: 0.1} | , 0 to 30 % loss over TCP,",
                "raft | network: {loss: 0.1}; network: {loss: 0.1, ordering: DATAGRAM} | , 10 % loss over TCP or UDP,",
                "raft | faults: [degrade: {at: 1s, from: [0], loss: 0.2}] | , 1 fault including 20 % loss over TCP,"
            })
    void theSetUpNamesLossAndItsTransport(String protocol, String cells, String expected) {
        String load = protocol.equals("swim") ? "" : "workload: {openLoop: {rate: 20}}, ";
        List<Scenario> scenarios = Splitter.on(';')
                .splitToStream(cells)
                .map(cell -> Scenario.fromYaml("{protocol: " + protocol + ", " + load + cell + "}"))
                .toList();

        assertThat(SetUpText.of("unnamed", scenarios, Seeds.range(1, 1))).contains(expected);
    }

    @Test
    void aDefaultLoadAndAnEqualOneAreNamedOnce() {
        Scenario usual = Scenario.fromYaml("{protocol: pbft, nodes: 13}");
        Scenario writes = usual.toBuilder()
                .set("workload.openLoop.operations.readShare", 0)
                .build();

        assertThat(SetUpText.of("unnamed", List.of(usual, writes), Seeds.range(1, 2)))
                .containsOnlyOnce("290 op/s");
    }

    @Test
    void aResultAloneNamesItsLossAndLeavesIdleChecksToTheDetails() {
        RunResult result = run("protocol: pbft, duration: 4s, network: {loss: 0.01}");

        assertThat(summary(result))
                .contains(" nodes, 1 % loss over TCP, ")
                .doesNotContain("patience-doubles", "not run");
        assertThat(Summary.linesOf(out -> RunReport.print(result, out)))
                .anyMatch(line -> line.contains("patience-doubles"));
    }

    @Test
    void aUsersIdleCheckAndOneThatDoesNotApplyAreNamed() {
        CheckSummary checks = CheckSummary.of(List.of(
                new CheckResult("agreement", CheckStatus.PASSED, 1L, "events", ""),
                new CheckResult("my-lock", CheckStatus.NOT_RUN, 0L, "events", "no events"),
                new CheckResult("requests-end", CheckStatus.NOT_RUN, 0L, "", "a replica is down")));
        Summary summary = new Summary();
        new RunLogReport(RunLog.of(checks)).addTo(summary, List.of());

        assertThat(new SummaryText(summary, Summary.Layout.ALONE).lines(""))
                .contains("not run      my-lock: no events", "not run      requests-end: a replica is down");
    }

    @Test
    void theLineOnAvailabilitySaysThatWritesAloneWereDown() {
        RunResult result = run(
                "protocol: raft, nodes: 3, duration: 14s, options: {reads: {mode: LOCAL_STALE}}, flowControl: false,"
                        + " faults: [crash: {nodes: [1, 2], at: 5s, lasts: 5s}]");

        assertThat(summary(result))
                .containsPattern("availability .* writes were down for ")
                .containsOnlyOnce("writes were down")
                .doesNotContain("no outage");
    }

    @Test
    void aStoreWhoseWritesMissSomeNodesShowsTheShareThatTheyReached() {
        assertThat(
                        summary(
                                run(
                                        "protocol: gossip, nodes: 4, duration: 20s, faults: [partition: {groups: [[0, 1], [2, 3]], at: 0s}]")))
                .containsPattern("reached .* 0\\.3");
    }

    private static RunResult run(String fields) {
        return Runner.run(Scenario.fromYaml("{workload: {openLoop: {rate: 20}}, " + fields + "}"), 1);
    }

    private static String summary(RunResult result) {
        return String.join("\n", Summary.linesOf(out -> RunReport.printSummary(result, out)));
    }
}
