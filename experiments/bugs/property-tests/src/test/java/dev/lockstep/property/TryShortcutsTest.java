package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.check.Invariant;
import dev.lockstep.cluster.TestCluster;
import dev.lockstep.cluster.TestDirectory;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A broken system fails and a correct one passes, wherever and however often a property runs its try. */
class TryShortcutsTest {

    /** Fails only with its deadline, which the property does not see. */
    private static final Scenario LATE = explored(Duration.ofNanos(1));

    private static final Scenario TIMELY = explored(Duration.ofSeconds(1));

    private static volatile Scenario generated = TIMELY;
    private static volatile Consumer<Scenario> body = scenario -> {};

    @TempDir
    private Path folder;

    private final ExecutorService pool = Executors.newSingleThreadExecutor();

    enum Way {
        OWN_THREAD,
        TIME_LIMIT,
        FUTURE,
        PARALLEL_STREAM,
        OLDER_POOL,
        TWICE
    }

    /** The thread of the pool is older than any property, and its class loader finds no protocol. */
    @BeforeEach
    void startPool() {
        inPool(() -> Thread.currentThread().setContextClassLoader(new URLClassLoader(new URL[0], null)));
    }

    @AfterEach
    void stopPool() {
        pool.shutdownNow();
    }

    private void inPool(Runnable task) {
        CompletableFuture.runAsync(task, pool).join();
    }

    private void execute(Way way, Runnable task) {
        switch (way) {
            case OWN_THREAD -> task.run();
            case TIME_LIMIT -> assertTimeoutPreemptively(Duration.ofHours(1), task::run);
            case FUTURE -> CompletableFuture.runAsync(task).join();
            case PARALLEL_STREAM -> Stream.of(task, task).parallel().forEach(Runnable::run);
            case OLDER_POOL -> inPool(task);
            case TWICE -> List.of(task, task).forEach(Runnable::run);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMissedDeadlineFailsAndIsSaved(Way way) {
        PropertyRun run = run(Plain.class, LATE, scenario -> execute(way, () -> Simulations.check(scenario, 1)));

        assertThat(run.failure().orElseThrow()).isInstanceOf(ViolationError.class);
        assertThat(run.printed()).contains("capsule  " + folder.resolve("Plain.holds"));
    }

    @ParameterizedTest
    @EnumSource
    void aCorrectSystemHasTheSameSummary(Way way) {
        int runs = way == Way.TWICE || way == Way.PARALLEL_STREAM ? 2 : 1;
        PropertyRun direct = run(Plain.class, TIMELY, scenario -> {
            for (int i = 0; i < runs; i++) {
                Simulations.check(scenario, 1);
            }
        });

        PropertyRun run = run(Plain.class, TIMELY, scenario -> execute(way, () -> Simulations.check(scenario, 1)));

        assertThat(run.failure()).isEmpty();
        assertThat(run.printed())
                .contains("Plain.holds: ")
                .doesNotContain("left out")
                .isEqualTo(direct.printed());
    }

    @Tag("ci")
    @ParameterizedTest
    @EnumSource
    void aChangedScenarioGetsDeadlinesOfItsOwn(Way way) {
        PropertyRun run = run(Plain.class, LATE, scenario -> {
            Scenario changed =
                    scenario.toBuilder().set("nodes", 4).name("changed").build();
            execute(way, () -> Simulations.check(changed, 1));
        });

        assertThat(run.failure()).isEmpty();
        assertThat(run.printed())
                .containsPattern("Plain.holds: all checks held.*\\Rpassed .*recovery")
                .doesNotContain("left out");
    }

    @ParameterizedTest
    @EnumSource
    void aRenamedScenarioKeepsItsDeadlines(Way way) {
        PropertyRun run = run(Plain.class, LATE, scenario -> {
            Scenario renamed = scenario.toBuilder().name("mine").build();
            execute(way, () -> Simulations.check(renamed, 1));
        });

        assertThat(run.failure().orElseThrow())
                .isInstanceOf(ViolationError.class)
                .hasMessageContaining("recovery");
    }

    @Tag("ci")
    @ParameterizedTest
    @EnumSource
    void aChangedScenarioThatStallsFails(Way way) {
        Scenario stalling =
                Scenario.fromYaml("{description: generated, protocol: raft-stalling, nodes: 5, duration: 100s,"
                        + " checks: {watchdog: null}, workload: {closedLoop: {thinkTime: 500ms}}}");

        PropertyRun run = run(Plain.class, stalling, scenario -> {
            Scenario changed = scenario.toBuilder().nodes(3).build();
            execute(way, () -> Simulations.check(changed, 1));
        });

        assertThat(run.failure().orElseThrow()).isInstanceOf(ViolationError.class);
    }

    @Test
    void aScenarioThatBypassesTheCheckIsNoted() {
        assertThat(run(Plain.class, LATE, scenario -> Runner.run(scenario, 1)).printed())
                .contains("Plain.holds: note: left out: liveness bounds (a try did not pass its scenario");
    }

    @ParameterizedTest
    @ValueSource(classes = {RetriedProperty.class, RetriedTry.class})
    void aRetryRunsAgain(Class<?> property) {
        AtomicInteger calls = new AtomicInteger();
        Consumer<Scenario> check = scenario -> {
            calls.incrementAndGet();
            Simulations.check(scenario, 1);
        };

        assertThat(run(property, LATE, check).failure().orElseThrow()).isInstanceOf(ViolationError.class);
        assertThat(calls).hasValue(2);
        assertThat(run(property, TIMELY, check).failure()).isEmpty();
    }

    @Test
    void aRetryMayFailAnotherCheck() {
        AtomicInteger calls = new AtomicInteger();

        PropertyRun run = run(
                RetriedProperty.class,
                LATE,
                scenario -> Simulations.check(
                        calls.incrementAndGet() == 1
                                ? scenario.toBuilder().eventLimit(1).build()
                                : scenario,
                        1));

        assertThat(run.failure().orElseThrow()).isInstanceOf(ViolationError.class);
    }

    @Test
    void aRetryThatPassesCountsOnlyItsOwnRuns() {
        AtomicInteger calls = new AtomicInteger();
        String summary = run(Plain.class, TIMELY, scenario -> Simulations.check(scenario, 1))
                .printed();

        PropertyRun run = run(RetriedProperty.class, TIMELY, scenario -> {
            Simulations.check(scenario, 1);
            assertThat(calls.incrementAndGet()).isGreaterThan(1);
        });

        assertThat(run.failure()).isEmpty();
        assertThat(run.printed()).endsWith(summary.replace("Plain", "RetriedProperty"));
        assertThat(folder.resolve("RetriedProperty.holds")).isDirectoryNotContaining("glob:**.json");
    }

    @Test
    void theEqualRunOfAnotherTestIsNotCounted() {
        String alone = run(Plain.class, TIMELY, scenario -> Simulations.check(scenario, 1))
                .printed();
        Scenario equal = ExploredTry.withoutDeadlines(TIMELY);
        TestClassLoader loader = TestClassLoader.ofThisThread();

        PropertyRun run = run(Plain.class, TIMELY, scenario -> {
            assertThat(equal).isEqualTo(scenario);
            inPool(() -> loader.call(() -> Simulations.check(equal, 1)));
            Simulations.check(scenario, 1);
        });

        assertThat(run.printed()).endsWith(alone);
    }

    @Test
    void simultaneousTriesWithEqualScenariosKeepTheirOwnDeadlines() throws NoSuchMethodException {
        RunningProperty first = property();
        RunningProperty second = property();

        TryExecutionResult outer = new ExploredTry(first)
                .execute(
                        timely -> {
                            assertThatThrownBy(() -> new ExploredTry(second)
                                            .execute(
                                                    late -> {
                                                        assertThat(late).isEqualTo(timely);
                                                        inPool(() -> Simulations.check((Scenario) timely.get(0), 1));
                                                        inPool(() -> Simulations.check((Scenario) late.get(0), 2));
                                                        return TryExecutionResult.satisfied();
                                                    },
                                                    List.of(second.explored().add(LATE))))
                                    .cause()
                                    .isInstanceOfSatisfying(
                                            ViolationError.class,
                                            error -> assertThat(error.seed()).isEqualTo(2));
                            return TryExecutionResult.satisfied();
                        },
                        List.of(first.explored().add(TIMELY)));

        assertThat(outer.isSatisfied()).isTrue();
        assertThat(first.omissions().lines()).isEmpty();
    }

    private static RunningProperty property() throws NoSuchMethodException {
        Method holds = Plain.class.getDeclaredMethod("holds", Scenario.class);
        return new RunningProperty(new TestDirectory("holds", holds.toString()), holds, 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTryThatExceedsItsTimeLimitFailsAndItsRunEnds(boolean interrupts) throws Exception {
        PropertyRun run = run(Plain.class, TIMELY, scenario -> {
            Future<?> endless = startEndless(scenario);
            endless.cancel(interrupts);
            if (interrupts) {
                inPool(() -> {});
            }
            throw new AssertionError("timed out");
        });

        assertThat(run.failure().orElseThrow()).hasMessageContaining("timed out");
        assertThat(pool.submit(() -> "idle").get()).isEqualTo("idle");
    }

    @Test
    void aRunThatThePropertyAbandonsIsNotedAndEnds() throws Exception {
        AtomicReference<Future<?>> last = new AtomicReference<>();

        PropertyRun run = run(Plain.class, TIMELY, scenario -> {
            if (last.get() == null) {
                last.set(startEndless(scenario));
            }
        });

        assertThat(run.printed()).containsPattern("left out: .*runs that did not finish within their try");
        assertThatThrownBy(() -> last.get().get())
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(CancellationException.class);
    }

    @Test
    void aRunThatStartsAfterItsTryIsNoted() {
        AtomicReference<Scenario> first = new AtomicReference<>();

        PropertyRun run = run(Plain.class, TIMELY, scenario -> {
            Simulations.check(scenario, 1);
            if (!first.compareAndSet(null, scenario)) {
                inPool(() -> Simulations.check(first.get(), 1));
            }
        });

        assertThat(run.printed()).containsPattern("left out: .*runs that did not finish within their try");
    }

    @Test
    void anInterruptEndsARunOutsidePropertiesAndAStepTest() {
        Scenario endless = TIMELY.toBuilder().duration(Duration.ofDays(100)).build();
        TestCluster cluster = TestCluster.start(endless);
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> Simulations.check(endless, 1)).isInstanceOf(CancellationException.class);
            assertThatThrownBy(() -> cluster.runFor(Duration.ofDays(1))).isInstanceOf(CancellationException.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void aClusterInAnOlderPoolBelongsToTheTry() {
        TestClassLoader loader = TestClassLoader.ofThisThread();
        Scenario broken = Scenario.builder("echo")
                .nodes(3)
                .checks(Checks.defaults().withInvariant(FailsAtTheEnd.class))
                .build();

        PropertyRun run = run(
                Plain.class,
                TIMELY,
                scenario -> Futures.getUnchecked(pool.submit(() -> loader.call(() -> TestCluster.start(broken)))));

        assertThat(run.failure().orElseThrow()).hasMessageContaining("fails-at-the-end");
    }

    private Future<?> startEndless(Scenario scenario) {
        Scenario endless = scenario.toBuilder()
                .duration(Duration.ofDays(100))
                .eventLimit(Long.MAX_VALUE)
                .checks(Checks.defaults().withInvariant(Started.class))
                .build();
        Started.latch = new CountDownLatch(1);
        Future<?> run = pool.submit(() -> Simulations.check(endless, 1));
        Uninterruptibles.awaitUninterruptibly(Started.latch);
        return run;
    }

    private PropertyRun run(Class<?> property, Scenario scenario, Consumer<Scenario> test) {
        generated = scenario;
        body = test;
        return PropertyRun.of(property, folder);
    }

    private static Scenario explored(Duration recovery) {
        return Scenario.builder("echo")
                .description("generated")
                .nodes(3)
                .duration(Duration.ofSeconds(3))
                .checks(Checks.defaults().withRecovery(recovery))
                .build();
    }

    /** Signals that a run is in flight. */
    public static final class Started implements Invariant {

        private static volatile CountDownLatch latch = new CountDownLatch(0);

        @Override
        public String name() {
            return "started";
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            latch.countDown();
        }
    }

    /** Fails only if the run is ended. */
    public static final class FailsAtTheEnd implements Invariant {

        @Override
        public String name() {
            return "fails-at-the-end";
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {}

        @Override
        public void finish(long endNanos) {
            throw violation("the run has ended");
        }
    }

    static class Plain {

        @Property(seed = "1", tries = 2, shrinking = ShrinkingMode.OFF)
        void holds(@ForAll("scenarios") @Simulated Scenario scenario) {
            body.accept(scenario);
        }

        @Provide
        Arbitrary<Scenario> scenarios() {
            return Arbitraries.randomValue(random ->
                    Objects.requireNonNull(RunningProperty.current()).explored().add(generated));
        }
    }

    @AddLifecycleHook(value = RetryProperty.class, propagateTo = PropagationMode.ALL_DESCENDANTS)
    static class RetriedProperty extends Plain {}

    @AddLifecycleHook(value = RetryTry.class, propagateTo = PropagationMode.ALL_DESCENDANTS)
    static class RetriedTry extends Plain {}

    static class RetryProperty implements AroundPropertyHook {

        @Override
        public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
            PropertyExecutionResult first = property.execute();
            return first.status() == PropertyExecutionResult.Status.FAILED ? property.execute() : first;
        }
    }

    static class RetryTry implements AroundTryHook {

        @Override
        public int aroundTryProximity() {
            return -100;
        }

        @Override
        public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor attempt, List<Object> parameters) {
            TryExecutionResult first = attempt.execute(parameters);
            return first.isFalsified() ? attempt.execute(parameters) : first;
        }
    }
}
