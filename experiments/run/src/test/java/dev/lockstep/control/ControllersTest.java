package dev.lockstep.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.fault.Faults;
import dev.lockstep.raft.RaftAction;
import dev.lockstep.realtime.Threads;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioBuilder;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.RunFile;
import dev.lockstep.workload.Arrivals;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.Workloads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ControllersTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final String BATCH = "replication.maxBatchEntries";

    @TempDir
    Path directory;

    /** Sets the batch size in every window in which it differs. */
    record FixedBatch(int entries) implements Controller {

        @Override
        public void control(Window window, Controls controls) {
            if (!window.option(BATCH).equals(String.valueOf(entries))) {
                controls.setOption(BATCH, String.valueOf(entries));
            }
        }
    }

    @Test
    void aNoteIsOneLineOfPrintableText() {
        DecisionBuilder controls = new DecisionBuilder();
        controls.note("a\n b\tc \033[31m\0 " + (char) 0xd83d + " \uD83D\uDE00");

        assertThat(controls.build(SECOND, "test").orElseThrow().note())
                .isEqualTo("a b c \uFFFD[31m\uFFFD \uFFFD \uD83D\uDE00");
    }

    private static ScenarioBuilder raft() {
        return Scenario.builder("raft")
                .nodes(3)
                .clients(2)
                .workload(Workloads.openLoop(50))
                .duration(Duration.ofSeconds(6));
    }

    private static Scenario controlledBy(Controller controller) {
        return raft().controller(ControllerConfig.custom(SECOND, controller)).build();
    }

    private static String yaml(String controllers) {
        return "{protocol: raft, nodes: 3, duration: 4s, workload: {openLoop: {rate: 20}}, controllers: [" + controllers
                + "]}";
    }

    @Test
    void windowsCoverTheRunWithoutOverlap() {
        List<Duration> bounds = new ArrayList<>();
        List<Long> succeeded = new ArrayList<>();

        RunResult result = Runner.run(
                controlledBy((window, controls) -> {
                    bounds.addAll(List.of(window.start(), window.end()));
                    succeeded.add(window.succeeded());
                }),
                1);

        assertThat(bounds).extracting(Duration::toSeconds).containsExactly(0L, 1L, 1L, 2L, 2L, 3L, 3L, 4L, 4L, 5L);
        assertThat(succeeded).isEqualTo(result.succeededPerSecond().subList(0, 5));
        assertThat(result.decisions()).isEmpty();
    }

    @Test
    void aRecordGetsItsSettingsFromTheScenarioAndSeesItsOwnChange() {
        Scenario scenario =
                Scenario.fromYaml(yaml("{custom: {type: " + FixedBatch.class.getName() + ", settings: {entries: 7}}}"));

        RunResult result = Runner.run(scenario, 1);

        assertThat(result.decisions()).extracting(Decision::changes).containsExactly(BATCH + "=7");
        assertThat(result.measures()).containsEntry(DecisionLog.OPTION_CHANGES, 1L);
        assertThat(Scenario.fromYaml(scenario.toYaml())).isEqualTo(scenario);
    }

    @Test
    void theOperationsOfACrashedClientDoNotStayOverdue() {
        List<Double> ratios = new ArrayList<>();
        Scenario scenario = raft().fault(Faults.at(SECOND).node(3).isolate())
                .fault(Faults.at(Duration.ofMillis(2_500)).node(3).crash())
                .controller(ControllerConfig.custom(
                        SECOND, (window, controls) -> window.successRatio().ifPresent(ratios::add)))
                .build();

        Runner.run(scenario, 1);

        assertThat(ratios.get(1)).isLessThan(0.7);
        assertThat(ratios).endsWith(1.0, 1.0);
    }

    @Test
    void aTransferMovesTheLeader() {
        List<Integer> leaders = new ArrayList<>();

        Runner.run(
                controlledBy((window, controls) -> window.leaderOf(0).ifPresent(leader -> {
                    leaders.add(leader);
                    controls.transferLeadership((leader + 1) % 3);
                })),
                1);

        assertThat(leaders).hasSizeGreaterThan(3);
        for (int i = 1; i < leaders.size(); i++) {
            assertThat(leaders.get(i)).isEqualTo((leaders.get(i - 1) + 1) % 3);
        }
    }

    @ParameterizedTest
    @EnumSource(Arrivals.class)
    void theLoadFactorMultipliesTheRate(Arrivals arrivals) {
        Scenario scenario = raft().workload(new OpenLoop(arrivals, 100, SECOND, null, OperationMix.defaults()))
                .controller(ControllerConfig.custom(Duration.ofSeconds(3), (window, load) -> load.setLoadFactor(4)))
                .build();

        RunResult result = Runner.run(scenario, 1);

        assertThat(result.succeededPerSecond().get(2)).isBetween(70L, 130L);
        assertThat(result.succeededPerSecond().get(4)).isBetween(340L, 460L);
        assertThat(result.degradation()).isNull();
    }

    @Test
    void aLambdaSurvivesAssignmentsToTheScenario() {
        Scenario scenario = controlledBy((window, controls) -> controls.note("called"));

        Scenario changed =
                ScenarioTree.of(scenario).with(List.of("duration=3s")).bind();

        assertThat(Runner.run(changed, 1).decisions()).hasSize(2);
        assertThatThrownBy(() -> Scenario.fromYaml(changed.toYaml())).hasMessageContaining("only in the program");
    }

    @Test
    void aStoredRunRepeatsWithoutItsController() {
        Run run = Runner.prepare(
                controlledBy((window, controls) -> {
                    controls.setOption(BATCH, String.valueOf(1 + window.succeeded()));
                    controls.administer(0, new RaftAction.TransferLeadership((int) (window.succeeded() % 3)));
                    controls.setLoadFactor(1 + window.end().toSeconds() / 3.0);
                }),
                1);
        RunResult result = run.execute(ProgressListener.NONE);

        Scenario stored = RunFile.read(RunFile.of(run, result).write(directory)).resolvedScenario();

        RunResult repeated = Runner.run(stored, 1);
        assertThat(repeated.fingerprint()).isEqualTo(result.fingerprint());
        assertThat(repeated.decisions()).hasSize(5).isEqualTo(result.decisions());
    }

    @Tag("ci")
    @Test
    void onRealThreadsAChangeIsAppliedAndAFailureEndsTheRun() {
        Controller changesThenThrows = (window, controls) -> {
            if (window.option(BATCH).equals("7")) {
                throw new IllegalStateException("utilization: " + window.cpuUtilization(0));
            }
            controls.setOption(BATCH, "7");
        };
        Scenario scenario = raft().duration(Duration.ofMinutes(1))
                .controller(ControllerConfig.custom(Duration.ofMillis(20), changesThenThrows))
                .build();

        RealResult result =
                new RealRun(scenario, 1, Threads.perReplica(), Duration.ZERO).execute(ProgressListener.NONE);

        assertThat(result.decisions()).extracting(Decision::changes).containsExactly(BATCH + "=7", "failed");
        assertThat(result.violations().get(0).text()).contains(DecisionLog.FAILED, "OptionalDouble.empty");
    }

    static Stream<Arguments> brokenControllers() {
        return Stream.of(
                broken("threw java.lang.ArithmeticException", (window, c) -> c.note("" + 1 / window.invokedIn(0))),
                broken("group=1 must be from 0 to 0", (window, controls) -> window.leaderOf(1)),
                broken("latency.p99", (window, controls) -> window.metric("latency.p98")),
                broken("needs a restart", (window, controls) -> controls.setOption("heartbeatInterval", "10ms")),
                broken("maxBatchEntries=0", (window, controls) -> controls.setOption(BATCH, "0")),
                broken("maxBatchEntries", (window, controls) -> controls.setOption("replication.maxBatchEntry", "2")),
                broken("replica=3 must be", (window, controls) -> controls.transferLeadership(3)),
                broken("loadFactor=NaN", (window, controls) -> controls.setLoadFactor(Double.NaN)));
    }

    private static Arguments broken(String message, Controller controller) {
        return Arguments.of(message, controller);
    }

    @ParameterizedTest
    @MethodSource("brokenControllers")
    void aBrokenControllerFailsTheRunWithACapsuleThatReproduces(String message, Controller controller) {
        Run run = Runner.prepare(controlledBy(controller), 1);

        RunResult result = run.execute(ProgressListener.NONE);

        assertThat(result.status()).isEqualTo(CheckStatus.FAILED);
        assertThat(result.violations().get(0).text()).contains(DecisionLog.FAILED, "ControllersTest", message);
        Capsule capsule = Capsule.read(Capsule.of(run, result).write(directory));
        assertThat(capsule.replay(ProgressListener.NONE).differences()).isEmpty();
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aControllerThatBlocksFailsTheRunOnBothHosts(boolean returnsWhenInterrupted) {
        Controller blocks = (window, controls) -> {
            while (!Thread.interrupted()) {
                LockSupport.park();
            }
            if (!returnsWhenInterrupted) {
                throw new IllegalStateException("interrupted");
            }
        };
        Scenario scenario = raft().controller(ControllerConfig.custom(Duration.ofMillis(20), blocks))
                .build();
        System.setProperty("lockstep.callbackBudget", "1s");
        try {
            aBrokenControllerFailsTheRunWithACapsuleThatReproduces("does not return", blocks);
            RealResult real =
                    new RealRun(scenario, 1, Threads.perReplica(), Duration.ZERO).execute(ProgressListener.NONE);
            assertThat(real.violations().get(0).text()).contains("does not return", "ControllersTest");
        } finally {
            System.clearProperty("lockstep.callbackBudget");
        }
    }

    @Test
    void theCapsuleOfAFailedClassNamesThatClass() {
        String type = FixedBatch.class.getName();
        Run run = Runner.prepare(Scenario.fromYaml(yaml("{custom: {type: " + type + ", settings: {entries: 0}}}")), 1);

        Capsule capsule = Capsule.of(run, run.execute(ProgressListener.NONE));

        assertThat(capsule.scenario().toString()).contains(type);
        assertThat(capsule.replay(ProgressListener.NONE).differences()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    {custom: {type: org.example.Missing}}    | add its jar or directory with --with
                    {custom: {type: java.lang.String}}       | must implement dev.lockstep.control.Controller
                    {custom: {type: 7}}                      | must be the name of a class
                    {leaderBalancing: {}}                    | requires machines and groups
                    {adaptiveLoad: {every: 4s}}              | must be shorter than the run
                    {adaptiveLoad: {every: 0s}}              | must be at least 1ms
                    {adaptiveLoad: {}}, {adaptiveLoad: {}}   | controllers[1].adaptiveLoad must be listed once
                    {adaptivLoad: {}}                        | adaptiveLoad
                    """)
    void aControllerThatCannotActIsRejected(String controllers, String message) {
        assertThatThrownBy(() -> Scenario.fromYaml(yaml(controllers)))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining(message);
    }

    @Tag("full")
    @Test
    void adaptiveLoadFindsTheCapacityFromBelowAndFromAbove() {
        for (int rate : List.of(40, 600)) {
            // the server completes 200 operations per second
            RunResult result = Runner.run(
                    Scenario.fromYaml(
                            "{protocol: queue, nodes: 1, clients: 2, duration: 3m, options: {serviceTime: 5ms},"
                                    + " workload: {openLoop: {rate: " + rate
                                    + "}}, controllers: [{adaptiveLoad: {}}]}"),
                    1);

            double lateThroughput = result.succeededPerSecond().subList(90, 180).stream()
                    .mapToLong(Long::longValue)
                    .average()
                    .orElseThrow();
            assertThat(lateThroughput).isBetween(165.0, 200.0);
            assertThat(result.operations().pending()).isLessThan(400);
        }
    }
}
