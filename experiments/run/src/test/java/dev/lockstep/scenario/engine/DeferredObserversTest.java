package dev.lockstep.scenario.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.control.ControllerConfig;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The observers of a single cluster on a second thread. {@link ParallelRunTest} compares the results. */
class DeferredObserversTest {

    private static Scenario faulty(String bug, String fields) {
        return Scenario.fromYaml("{protocol: faulty, nodes: 6, clients: 3, duration: 5s, " + fields
                + " workload: {openLoop: {start: 0s, rate: 30}}, options: {at: 15, bug: " + bug + "}}");
    }

    private static Run eager(Supplier<WiredSimulation> factory, int threads) {
        SimulatedRun run = new SimulatedRun(factory);
        run.driver().longRunEvents(0);
        return new Run(run).threads(threads);
    }

    private static Run eager(Scenario scenario, AtomicInteger attempts) {
        return eager(
                () -> {
                    attempts.incrementAndGet();
                    return WiredSimulation.of(scenario.resolve(1), Duration.ZERO, List.of());
                },
                2);
    }

    /** Counts the events, immediately or deferred. */
    private static final class Counter implements Observer {
        private final boolean isDeferrable;
        private long events;

        Counter(boolean isDeferrable) {
            this.isDeferrable = isDeferrable;
        }

        @Override
        public boolean isDeferrable() {
            return isDeferrable;
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            events++;
        }
    }

    /** With one thread, nothing is delivered until the round ends, as if the second thread never got a core. */
    @Tag("ci")
    @Test
    void theBacklogOfSlowObserversIsBoundedAndEmptyWheneverTheListenerIsCalled() {
        Scenario burst = Scenario.fromYaml(
                "{protocol: faulty, nodes: 3, duration: 200s, workload: {openLoop: {start: 0s, stop: 1s, rate: 100000}}}");
        Counter immediate = new Counter(false);
        Counter deferred = new Counter(true);
        long[] maxBacklog = {0};
        Observer backlog =
                (timeNanos, node, event) -> maxBacklog[0] = Math.max(maxBacklog[0], immediate.events - deferred.events);
        Run run = eager(
                () -> WiredSimulation.of(burst.resolve(1), Duration.ZERO, List.of(immediate, deferred, backlog)), 1);

        run.execute(ProgressListener.polling(() -> assertThat(deferred.events).isEqualTo(immediate.events)));

        assertThat(deferred.events).isGreaterThan(150_000);
        assertThat(maxBacklog[0]).isBetween(1L, 40_000L);
    }

    @Test
    void aFailedRunIsRepeatedUnlessItIsLikelyToFail() {
        AtomicInteger usual = new AtomicInteger();
        AtomicInteger likely = new AtomicInteger();
        AtomicInteger searched = new AtomicInteger();
        Scenario scenario = faulty("CHECK", "");

        RunResult result = eager(scenario, usual).execute(ProgressListener.NONE);

        assertThat(eager(scenario, likely)
                        .likelyToFail()
                        .execute(ProgressListener.NONE)
                        .violations())
                .hasSize(1)
                .isEqualTo(result.violations());
        assertThat(eager(scenario, searched).findViolation(ProgressListener.NONE))
                .contains(result.violations().get(0));
        assertThat(List.of(usual.get(), likely.get(), searched.get())).containsExactly(2, 1, 1);
    }

    @Test
    void aRepetitionReportsNoProgressTwice() {
        Scenario scenario = faulty("REPLICA", "");
        List<Long> expected = new ArrayList<>();
        List<Long> reported = new ArrayList<>();

        Runner.prepare(scenario, 1).threads(1).execute((nowNanos, endNanos, events) -> expected.add(events));
        eager(scenario, new AtomicInteger()).execute((nowNanos, endNanos, events) -> reported.add(events));

        assertThat(reported).hasSizeGreaterThan(10).isEqualTo(expected);
    }

    @Tag("ci")
    @Test
    void aRepetitionSamplesTheMachinesAsTheFirstAttemptDid() {
        Scenario scenario = Scenario.fromYaml(
                "{protocol: raft, nodes: 3, machines: {count: 3}, duration: 20s,"
                        + " eventLimit: 1000000, faults: [crash: {node: leader, at: 12s, restartAfter: 1s}], checks: {recovery: 1ms}}");
        AtomicInteger attempts = new AtomicInteger();

        RunResult repeated = eager(scenario, attempts).execute(ProgressListener.NONE);

        assertThat(attempts).hasValue(2);
        assertThat(repeated.clusterOverTime())
                .isNotNull()
                .isEqualTo(Runner.prepare(scenario, 1)
                        .threads(1)
                        .execute(ProgressListener.NONE)
                        .clusterOverTime());
    }

    @Test
    void aCustomControllerIsNotCalledAgainAfterAFailure() {
        List<Duration> calls = new ArrayList<>();
        Scenario scenario = faulty("REPLICA", "").toBuilder()
                .controller(
                        ControllerConfig.custom(Duration.ofMillis(100), (window, controls) -> calls.add(window.end())))
                .build();

        RunResult result = eager(scenario, new AtomicInteger()).execute(ProgressListener.NONE);

        assertThat(result.violations()).hasSize(1);
        assertThat(calls).isNotEmpty().doesNotHaveDuplicates();
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"", "groups: 3,"})
    void aCheckThatNeverReturnsIsStoppedAndReportedAsOnOneThread(String groups) {
        // loads the classes outside the budget
        eager(faulty("CHECK", groups), new AtomicInteger()).execute(ProgressListener.NONE);
        System.setProperty(CallbackWatchdog.PROPERTY, "200ms");
        try {
            RunResult result =
                    eager(faulty("BUSY_CHECK", groups), new AtomicInteger()).execute(ProgressListener.NONE);

            assertThat(result.violations().get(0).detail())
                    .contains("receiving a message, does not return", "FaultyProtocol.spin");
        } finally {
            System.clearProperty(CallbackWatchdog.PROPERTY);
        }
        assertThat(Thread.interrupted()).isFalse();
    }
}
