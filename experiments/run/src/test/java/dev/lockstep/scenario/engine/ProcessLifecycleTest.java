package dev.lockstep.scenario.engine;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.hosting.DelegatedCpu;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.kernel.DivergenceFinder;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.realtime.RealTimeHost;
import dev.lockstep.scenario.FaultyProtocol.Bug;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.testing.RecordingContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the process of a node ends, and what is freed then. */
class ProcessLifecycleTest {
    private static final String CRASHES = "checks: {nodeFailures: CRASH, restartFailedAfter: 10ms}";

    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger exited = new AtomicInteger();
    private final List<NodeLifecycle> ofNodeZero = new ArrayList<>();

    private static Scenario scenario(Bug bug, String more) {
        return Scenario.fromYaml("{protocol: faulty, nodes: 3, clients: 2, duration: 500ms,"
                + " workload: {openLoop: {start: 0s, rate: 1000}}, options: {retries: true, bug: " + bug + "}, " + more
                + "}");
    }

    private Run prepare(Bug bug, String more) {
        return Runner.prepare(
                scenario(bug, more),
                5,
                List.of((timeNanos, node, event) -> {
                    if (node == 0 && event instanceof NodeLifecycle lifecycle) {
                        ofNodeZero.add(lifecycle);
                    }
                }),
                Counted::new);
    }

    @ParameterizedTest
    @CsvSource({"NONE", "REPLICA", "DEADLOCK", "CHECK_AT_END"})
    void everyIncarnationExitsOnceHoweverTheRunEnds(Bug bug) {
        prepare(bug, "faults: [{crash: {node: 1, at: 1ms, restartAfter: 1ms}}]").execute(ProgressListener.NONE);

        assertThat(started).hasValue(6);
        assertThat(exited).hasValue(6);
    }

    @Test
    void aCrashEndsOnlyTheProcessOfItsNode() {
        prepare(Bug.NONE, "faults: [{crash: {node: 1, at: 1ms}}]").simulation().runUntil(2_000_000);

        assertThat(exited).hasValue(1);
    }

    @Test
    void aCancelledRunEndsItsProcesses() {
        Run run = prepare(Bug.NONE, "name: cancelled");

        assertThatThrownBy(() -> run.execute(ProgressListener.cancellingWhen(() -> started.get() > 0)))
                .isInstanceOf(CancellationException.class);
        assertThat(exited).hasValue(5);
    }

    @Test
    void runsThatDivergeEndTheirProcesses() {
        DivergenceFinder finder = new DivergenceFinder(
                prepare(Bug.NONE, "name: healthy").simulation(),
                prepare(Bug.NONE, "faults: [{crash: {node: 1, at: 9ms}}]").simulation());

        assertThat(finder.find()).isPresent();
        assertThat(exited).hasValue(10);
    }

    @Test
    void realThreadsEndEveryIncarnation() {
        RealTimeHost host = RealTimeHost.builder().build();
        host.addClient(context -> new Counted(new Idle(() -> {
            if (started.get() == 2) {
                host.stop();
            }
        })));
        host.schedule(0, at -> {
            at.crash(0, DiskFate.KEEP);
            at.restart(0);
        });

        host.run(Duration.ofMinutes(1));

        assertThat(exited).hasValue(2);
    }

    @Test
    void anActionThatThrowsDoesNotKeepOthersFromRunning() {
        RecordingContext context = new RecordingContext(0);
        context.hostServices().onExit(exited::incrementAndGet);
        context.hostServices().onExit(() -> {
            throw new IllegalStateException("planted");
        });

        assertThatThrownBy(context::exit).hasMessage("planted");
        context.exit();

        assertThat(exited).hasValue(1);
    }

    @Test
    void anExitAtADiskErrorLastsUntilTheDiskWorksAgain() {
        RunResult result = prepare(Bug.EXIT_AT_FAULT, "faults: [{diskErrors: {node: 0, at: 100ms, lasts: 100ms}}]")
                .execute(ProgressListener.NONE);

        assertPassed(result);
        assertThat(ofNodeZero)
                .containsExactly(
                        new NodeLifecycle.Started(false),
                        new NodeLifecycle.Failed("its disk has rejected a write, and it exits with status 1"),
                        new NodeLifecycle.Crashed(DiskFate.KEEP),
                        new NodeLifecycle.Started(true));
    }

    @Test
    void anExitAfterARequestToStopIsGraceful() {
        RunResult result = prepare(Bug.EXIT_AT_FAULT, "faults: [{stop: {node: 0, at: 100ms, timeout: 1h}}]")
                .execute(ProgressListener.NONE);

        assertPassed(result);
        assertThat(ofNodeZero)
                .containsExactly(new NodeLifecycle.Started(false), new NodeLifecycle.Crashed(DiskFate.KEEP));
    }

    @ParameterizedTest
    @CsvSource({"stop", "diskErrors"})
    void noFaultExcusesAFailedAssertion(String fault) {
        RunResult result =
                Runner.run(scenario(Bug.ABORT_AT_FAULT, "faults: [{" + fault + ": {node: 0, at: 100ms}}]"), 5);

        assertThat(result.violations().get(0).detail()).contains("threw java.lang.AssertionError: planted");
    }

    @Test
    void anExitBeforeTheDiskFaultIsAViolation() {
        RunResult result = Runner.run(scenario(Bug.EXIT, "faults: [{diskErrors: {node: 0, at: 400ms}}]"), 5);

        assertThat(result.violations().get(0).facts().rule()).isEqualTo("process-exit");
    }

    @Test
    void aSupervisorRestartsAProcessThatExitsButNotOneThatDeadlocks() {
        assertPassed(prepare(Bug.EXIT, CRASHES).execute(ProgressListener.NONE));
        assertThat(ofNodeZero).contains(new NodeLifecycle.Started(true));

        Violation deadlock =
                Runner.run(scenario(Bug.DEADLOCK, CRASHES), 5).violations().get(0);
        assertThat(deadlock.text()).contains("violation of deadlock").endsWith("2 threads wait for each other");
        assertThat(deadlock.stacks()).hasSize(2);
    }

    @Test
    void whatCannotBeSimulatedIsThrownAsItIs() {
        assertThatThrownBy(() -> prepare(Bug.UNSUPPORTED, CRASHES).execute(ProgressListener.NONE))
                .isInstanceOf(UnsupportedGuestException.class);
        assertThat(exited).hasValue(5);

        SteppedRun stepped = new SteppedRun(scenario(Bug.UNSUPPORTED, CRASHES).resolve(5), List.of());
        assertThatThrownBy(() -> stepped.runUntil(() -> false, 500_000_000))
                .isInstanceOf(UnsupportedGuestException.class);
        assertThatThrownBy(stepped::finish).isInstanceOf(UnsupportedGuestException.class);
    }

    @Test
    void cpuTimeThatANodeReportsAtItsExitCountsForTheRun() {
        Run run = Runner.prepare(scenario(Bug.NONE, "name: delegating"), 5, List.of(), node -> new Counted(node) {
            @Override
            public void start(NodeContext context) {
                context.hostServices()
                        .onExit(() -> DelegatedCpu.add(Duration.ofHours(1).toNanos()));
            }
        });

        assertThat(run.execute(ProgressListener.NONE).cpuSeconds()).isGreaterThan(5 * 3600);
    }

    private class Counted implements Node {
        private final Node node;

        Counted(Node node) {
            this.node = node;
        }

        @Override
        public void start(NodeContext context) {
            started.incrementAndGet();
            context.hostServices().onExit(exited::incrementAndGet);
            node.start(context);
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            node.receive(context, from, message);
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {
            node.timeout(context, timer);
        }
    }

    private record Idle(Runnable atStart) implements Node {
        @Override
        public void start(NodeContext context) {
            atStart.run();
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {}

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }
}
