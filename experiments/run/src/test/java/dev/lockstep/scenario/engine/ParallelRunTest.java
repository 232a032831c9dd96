package dev.lockstep.scenario.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeFailures;
import dev.lockstep.host.Observer;
import dev.lockstep.measure.window.LoadWindow;
import dev.lockstep.measure.window.WindowListener;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.FaultyProtocol.Bug;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Capsule;
import dev.lockstep.trace.Dispatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A run has the same result in order and on any number of threads. */
class ParallelRunTest {
    private static final String FAULTS = """
            duration: 6s
            faults:
              - diskFull: {node: 1, at: 2s, lasts: 300ms}
              - stall: {node: 2, at: 3s, lasts: 300ms}
              - crash: {node: %d, at: 2500ms, restartAfter: 500ms}
            randomFaults: {from: 500ms, healAt: 5s, lasts: 400ms, maxDown: 1%s}
            """;

    private static final String REGIONS =
            "network: {ordering: DATAGRAM, topology: {regions: {names: [us-east-1, eu-west-1, ap-northeast-1]}}}\n";

    private enum Kind {
        RAFT_GROUPS("""
                protocol: raft
                nodes: 18
                clients: 12
                groups: 6
                workload: {openLoop: {rate: 200, start: 0s, operations: {keys: {count: 20}, writes: {append: 1, compareAndSet: 1}}}}
                checks: {linearizability: true}
                """ + FAULTS.formatted(18, "")),
        PBFT_GROUPS("""
                protocol: pbft
                nodes: 12
                clients: 3
                groups: 3
                network: {loss: 0.01, bandwidth: {rate: 100Mbps}}
                workload: {closedLoop: {start: 0s, thinkTime: 50ms}}
                """ + FAULTS.formatted(12, ", byzantine: {replicas: 1, faults: 2}")),
        SWIM_PROCESSES("""
                protocol: swim
                nodes: 60
                clients: 0
                logicalProcesses: 3
                """ + REGIONS + FAULTS.formatted(7, "")),
        RAFT_PROCESSES("""
                protocol: raft
                nodes: 5
                clients: 3
                logicalProcesses: 2
                workload: {openLoop: {rate: 50, start: 0s}}
                checks: {linearizability: true}
                """ + REGIONS + FAULTS.formatted(5, "")),
        GOSSIP_MESH("""
                protocol: anti-entropy
                nodes: 16
                clients: 2
                logicalProcesses: 4
                network: {ordering: DATAGRAM, topology: {mesh: {delay: 20ms}}}
                workload: {closedLoop: {start: 0s}}
                """ + FAULTS.formatted(16, "")),
        RAFT_OBSERVERS("""
                protocol: raft
                nodes: 3
                clients: 2
                workload: {openLoop: {rate: 200, start: 0s}}
                checks: {linearizability: true, synchronousHop: 20ms}
                """ + FAULTS.formatted(3, "")),
        PBFT_OBSERVERS("""
                protocol: pbft
                nodes: 4
                clients: 2
                workload: {closedLoop: {start: 0s, thinkTime: 20ms}}
                """ + FAULTS.formatted(4, ", byzantine: {replicas: 1, faults: 2}"));

        private final String yaml;

        Kind(String yaml) {
            this.yaml = yaml;
        }
    }

    /** A run that uses its threads from the first event on. */
    private static Run eager(Scenario scenario, long seed, int threads) {
        return eager(new SimulatedRun(scenario.resolve(seed), List.of(), Duration.ZERO))
                .threads(threads);
    }

    private static Run eager(SimulatedRun run) {
        run.driver().longRunEvents(0);
        return new Run(run);
    }

    @Tag("ci")
    @ParameterizedTest
    @EnumSource(names = {"RAFT_GROUPS", "RAFT_OBSERVERS", "PBFT_OBSERVERS"})
    void checksGiveTheSameResultWithSharedAndWithSeparateTablesOfOperations(Kind kind) {
        Scenario scenario = Scenario.fromYaml(kind.yaml);
        Observer mayPublish = (timeNanos, node, event) -> {};
        Run separate = new Run(new SimulatedRun(scenario.resolve(1), List.of(mayPublish), Duration.ZERO));

        assertThat(outcome(eager(scenario, 1, 2))).isEqualTo(outcome(separate));
    }

    @Tag("ci")
    @Test
    void windowsAreTheSameOnAnyThreadsAndDoNotChangeTheRun() {
        Scenario scenario = Scenario.fromYaml(Kind.RAFT_GROUPS.yaml);
        Run inOrder = Runner.prepare(scenario, 1).threads(1);
        Run parallel = eager(scenario, 1, 4);
        List<LoadWindow> expected = windowsOf(inOrder);
        List<LoadWindow> windows = windowsOf(parallel);
        outcome(inOrder);

        assertThat(outcome(parallel)).isEqualTo(outcome(Runner.prepare(scenario, 1)));
        assertThat(parallel.whyOneThread()).isEmpty();
        assertThat(windows)
                .hasSizeGreaterThan(5)
                .as("the further percentiles are functions of the same latencies")
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("ofSuccesses", "withWaiting")
                .isEqualTo(expected);
    }

    private static List<LoadWindow> windowsOf(Run run) {
        List<LoadWindow> windows = new ArrayList<>();
        run.listenToWindows(new WindowListener() {
            @Override
            public long lengthNanos() {
                return 300_000_000;
            }

            @Override
            public boolean endsWithLoad() {
                return false;
            }

            @Override
            public void begin() {
                windows.clear();
            }

            @Override
            public void closed(LoadWindow window) {
                windows.add(window);
            }

            @Override
            public void end(long loadNanos) {}
        });
        return windows;
    }

    private static JsonNode outcome(Run run) {
        ObjectNode tree = (ObjectNode) LockstepMapper.json().toTree(run.execute(ProgressListener.NONE));
        tree.set("checkpoints", LockstepMapper.json().toTree(run.checkpoints()));
        tree.set("resolvedFaults", LockstepMapper.json().toTree(run.resolvedFaults()));
        return tree.without(List.of("wallSeconds", "cpuSeconds"));
    }

    private static JsonNode assertSameOnAnyThreads(Scenario scenario, long seed) {
        JsonNode inOrder = outcome(Runner.prepare(scenario, seed, List.of((timeNanos, node, event) -> {})));
        for (int threads : new int[] {1, 2, 8}) {
            Run run = eager(scenario, seed, threads);
            assertThat(outcome(run)).as("seed %d on %d threads", seed, threads).isEqualTo(inOrder);
            if (inOrder.path("violations").isEmpty()) {
                assertThat(run.whyOneThread()).isEmpty();
            }
        }
        return inOrder;
    }

    @Tag("ci")
    @ParameterizedTest
    @EnumSource
    void theResultDoesNotDependOnThreads(Kind kind) {
        for (long seed : SampleSize.seeds(3)) {
            assertThat(assertSameOnAnyThreads(Scenario.fromYaml(kind.yaml), seed)
                            .path("events")
                            .asLong(0))
                    .isGreaterThan(500);
        }
    }

    @Tag("full")
    @Test
    void checkpointsDoNotDependOnThreads() {
        Scenario scenario = Scenario.fromYaml(
                "{protocol: raft, nodes: 12, clients: 4, groups: 4, duration: 12s, workload: {openLoop: {rate: 3000}}}");

        assertThat(assertSameOnAnyThreads(scenario, 1).path("checkpoints").size())
                .isGreaterThan(1);
    }

    private static Scenario faulty(Bug bug, String division) {
        return Scenario.fromYaml("{protocol: faulty, nodes: 6, clients: 3, duration: 5s, " + division
                + ", network: {ordering: DATAGRAM, topology: {mesh: {delay: 10ms}}},"
                + " workload: {openLoop: {start: 0s, rate: 30}}, options: {at: 15, bug: " + bug + "}}");
    }

    @Tag("ci")
    @ParameterizedTest
    @EnumSource(names = {"SWALLOWED", "WRAPPED", "REPLICA", "CLIENT", "CHECK", "CHECK_AT_END", "MEASURE"})
    void aFailureIsReportedAtTheSameEventAndReplays(Bug bug) {
        for (String division : List.of("groups: 3", "groups: 1", "logicalProcesses: 3")) {
            Scenario scenario = faulty(bug, division);
            Run run = eager(scenario, 1, 2);
            Capsule capsule = Capsule.of(run, run.execute(ProgressListener.NONE));

            assertThat(assertSameOnAnyThreads(scenario, 1).path("violations")).hasSize(1);
            assertThat(capsule.replay(ProgressListener.NONE).differences()).isEmpty();
        }
    }

    @Test
    void nodesThatCrashByThrowingDoSoOnAnyThread() {
        Checks restarting = Checks.defaults().withNodeFailures(NodeFailures.CRASH, Duration.ofMillis(10));
        Scenario scenario =
                faulty(Bug.REPLICA, "groups: 3").toBuilder().checks(restarting).build();

        assertThat(assertSameOnAnyThreads(scenario, 1)
                        .at("/measures/nodeFailures")
                        .asLong(0))
                .isPositive();
    }

    @ParameterizedTest
    @ValueSource(strings = {"groups: 3", "groups: 1", "logicalProcesses: 3"})
    void theEventLimitIsExact(String division) {
        JsonNode result = assertSameOnAnyThreads(faulty(Bug.NONE, division + ", eventLimit: 333"), 1);

        assertThat(result.at("/violations/0/invariant").asString("")).isEqualTo("event-limit");
    }

    @Tag("ci")
    @Test
    void aCallbackThatNeverReturnsIsStoppedOnAnyThread() {
        // loads the classes outside the budget
        eager(faulty(Bug.NONE, "groups: 3"), 1, 3).execute(ProgressListener.NONE);
        System.setProperty(CallbackWatchdog.PROPERTY, "200ms");
        try {
            RunResult result = eager(faulty(Bug.BUSY, "groups: 3"), 1, 3).execute(ProgressListener.NONE);

            assertThat(result.violations().get(0).detail()).contains("does not return", "FaultyProtocol.spin");
        } finally {
            System.clearProperty(CallbackWatchdog.PROPERTY);
        }
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void aFailureThatDoesNotRecurLeavesTheRunUndecided() {
        Iterator<Bug> attempts = List.of(Bug.REPLICA, Bug.NONE).iterator();
        Run run = eager(new SimulatedRun(
                () -> WiredSimulation.of(faulty(attempts.next(), "groups: 3").resolve(1), Duration.ZERO, List.of())));

        assertThat(run.execute(ProgressListener.NONE).undecided())
                .singleElement()
                .satisfies(undecided -> {
                    assertThat(undecided.check()).isEqualTo("repeatable");
                    assertThat(undecided.reason()).contains("did not recur", "no answer to");
                });
    }

    /** A run with an observer that crashes node 0 after the tenth operation, and wrongly declares itself deferrable. */
    private static SimulatedRun withActingObserver() {
        return new SimulatedRun(() -> {
            List<WiredSimulation> built = new ArrayList<>();
            int[] completed = {0};
            Observer observer = new Observer() {
                @Override
                public boolean isDeferrable() {
                    return true;
                }

                @Override
                public void observe(long timeNanos, int node, ProtocolEvent event) {
                    if (event instanceof ClientEvent.Succeeded && ++completed[0] == 10) {
                        built.get(0)
                                .simulation()
                                .schedule(timeNanos + 1, host -> host.crash(0, DiskFate.LOSE_UNSYNCED));
                    }
                }
            };
            RunComponents assembly =
                    new RunComponents(faulty(Bug.NONE, "groups: 3").resolve(1), Duration.ZERO);
            built.add(WiredSimulation.of(assembly, List.of(observer), node -> node, (node, factory) -> factory));
            return built.get(0);
        });
    }

    @Test
    void anObserverThatActsOnTheRunMakesItContinueInOrder() {
        Run ahead = eager(withActingObserver()).threads(2);

        assertThat(outcome(ahead)).isEqualTo(outcome(new Run(withActingObserver())));
        assertThat(ahead.whyOneThread()).contains("an observer scheduled an action");
        assertThat(ahead.simulation().isUp(0)).isFalse();
    }

    @Test
    void aCapsuleWithAnotherFingerprintNamesItsRelease() {
        Run run = Runner.prepare(faulty(Bug.REPLICA, "groups: 3"), 1);
        Capsule now = Capsule.of(run, run.execute(ProgressListener.NONE));
        Capsule old = new Capsule(
                now.format(),
                now.formatVersion(),
                "0.0.1",
                now.scenario(),
                now.seed(),
                now.faults(),
                now.administration(),
                now.violation(),
                "0123456789abcdef",
                now.checkpoints(),
                null,
                null,
                null,
                null,
                null);

        assertThat(old.replay(ProgressListener.NONE).differences())
                .last()
                .asString()
                .startsWith("the capsule was written by lockstep 0.0.1");
    }

    @Test
    void stoppingARunDoesNotHideAFailureThatItsObserversHaveNotSeenYet() {
        Scenario scenario = faulty(Bug.CHECK, "groups: 1");
        Violation expected = Runner.run(scenario, 1).violations().get(0);
        Run run = eager(scenario, 1, 2);

        RunResult result = run.execute((nowNanos, endNanos, events) -> {
            if (nowNanos >= expected.timeNanos()) {
                run.simulation().stop();
            }
        });

        assertThat(result.violations()).containsExactly(expected);
    }

    @Test
    void aListenerSeesTheEventsOfAllGroupsInOrder() {
        Run run = eager(faulty(Bug.NONE, "groups: 3"), 1, 2);
        List<Dispatch> events = new ArrayList<>();
        run.simulation().listen(events::add);

        RunResult result = run.execute(ProgressListener.NONE);

        assertThat(events)
                .hasSize((int) result.events())
                .extracting(Dispatch::timeNanos)
                .isSorted();
        assertThat(run.whyOneThread()).contains("the caller has access to its simulation");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "groups: 3, shuffleTies: true | shuffleTies",
                "groups: 3, checks: {synchronousHop: 10ms} | synchronousHop",
                "groups: 3, process: {cores: 2, wakesLate: 0s, replicaWakeUp: 0s, clients: {wakeUp: 0s, callback: 0s},"
                        + " observers: {wakeUp: 0s, callback: 0s}} | share cores",
                "logicalProcesses: 2 | ordering=DATAGRAM",
                "logicalProcesses: 2, network: {topology: {mesh: {delay: {exponential: {mean: 1ms}}}}} | a minimum above zero",
                "logicalProcesses: 2, network: {topology: {regions: {names: [us-east-1]}}} | two regions",
                "logicalProcesses: 2, workload: {closedLoop: {}}, network: {ordering: DATAGRAM,"
                        + " topology: {regions: {names: [us-east-1, eu-west-1]}}} | closed loop"
            })
    void aScenarioThatCannotBePartitionedSaysWhy(String fields, String reason) {
        Scenario scenario = Scenario.fromYaml("{protocol: raft, nodes: 9, clients: 3, duration: 6s, " + fields + "}");

        assertThat(Runner.prepare(scenario, 1).whyOneThread()).get().asString().contains(reason);
    }

    @Test
    void invalidCountsAreRejected() {
        assertThatThrownBy(() -> faulty(Bug.NONE, "logicalProcesses: 1")).hasMessageContaining("between 2 and 256");
        assertThatThrownBy(() -> faulty(Bug.NONE, "logicalProcesses: 2, groups: 3"))
                .hasMessageContaining("must not be set with groups=3");
        assertThatThrownBy(() -> eager(faulty(Bug.NONE, "groups: 1"), 1, 0)).hasMessage("threads=0 must be at least 1");
    }
}
