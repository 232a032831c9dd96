package dev.lockstep.cli.failure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.cluster.TestCluster;
import dev.lockstep.debug.Debugger;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.report.RunReport;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Violation;
import dev.lockstep.shrink.ScenarioText;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With kinds, everything that a user reads calls a node by its name. */
final class NodeNamesTest {

    private static final String APPLICATION = """
            protocol: server
            options:
              mainClass: org.example.toyserver.ToyServer
              arguments: [/toy.cfg, "1"]
              files: {/toy.cfg: "server=localhost"}
              kinds:
                store: {nodes: 3}
                worker: {nodes: 2}
            duration: 3s
            """;
    private static final String AN_ID = "\\b(node|server|replica)s? \\[?\\d|\\[\\d+[],]";

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, UTF_8);

    private static Scenario scenario(String... assignments) {
        return ScenarioTree.parse(APPLICATION).with(List.of(assignments)).bind();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kill: {node: 4, at: 1s}",
                "partition: {groups: [[4], [0, 1]], at: 1s}",
                "oneWay: {from: [3, 4], to: [0], at: 1s}",
                "overload: {nodes: [3, 4], at: 1s}",
                "resetConnection: {node: 0, peers: [4], at: 1s}",
                "trigger: {when: RECEIVE, node: 3, inject: [kill: {node: 4}, kill: {node: self}]}"
            })
    void aFaultHasNamesInItsDescriptionsAndInYaml(String yaml) {
        Scenario scenario = scenario("faults=[" + yaml + "]");
        Fault fault = scenario.faults().faults().get(0);
        String written = ScenarioText.of(scenario);

        assertThat(List.of(
                        fault.text(scenario.cluster()),
                        FaultType.handler(fault).began(fault, scenario.cluster()),
                        written.substring(written.indexOf("faults:"))))
                .allSatisfy(text -> assertThat(text).contains("worker-1").doesNotContainPattern(AN_ID));
        assertThat(Scenario.fromYaml(written).faults()).isEqualTo(scenario.faults());
    }

    @Test
    void aReportHasNamesAndNoAdviceAboutClients() {
        RunResult result =
                Runner.run(scenario("faults=[pause: {node: 4, at: 1s, lasts: 1s}, restart: {node: 0, at: 1s}]"), 1);

        RunReport.printSummary(result, out);
        RunReport.print(result, out);

        assertThat(printed.toString(UTF_8))
                .contains("pause worker-1 at 1s", "\"restart store-0 at 1s\" had no effect", " worker-0 ")
                .contains(
                        "not enabled: convergence, final-reads, forbidden-log-lines, linearizability, progress, recovery")
                .doesNotContain("operations", "is not set")
                .doesNotContainPattern(AN_ID);
    }

    @Test
    void aViolationNamesTheNodeThatFailed() {
        RunResult result = Runner.run(scenario("options.kinds.worker.properties={bug: binds-twice}"), 1);

        assertThat(result.violations().get(0).detail()).containsPattern("^worker-[01], ");
    }

    @Test
    void theDebuggerAcceptsAndPrintsNames() {
        DebugConsole console = new DebugConsole(
                Debugger.of(scenario("faults=[kill: {node: 4, at: 1s}]"), 1),
                new Violation("none", "", 1, 0, -1),
                new CommandSession(new Terminal(out, out)));

        List.of("node worker-1", "faults", "state", "show wroker-1").forEach(console::execute);

        assertThat(printed.toString(UTF_8))
                .contains("worker-1 starts", "kill worker-1 at 1s", "store-0  up", "did you mean worker-1?")
                .doesNotContainPattern(AN_ID);
    }

    @Test
    void aStepTestFindsANodeByItsName() {
        try (TestCluster cluster = TestCluster.start(scenario(), 1)) {
            cluster.kill(cluster.idOf("worker-1"));

            assertThat(cluster.describe()).contains("down [worker-1]", "kill worker-1");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.idOf("wroker-1"))
                    .withMessageContaining("did you mean worker-1?");
        }
    }
}
