package dev.lockstep.shrink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.scenario.EchoProtocol;
import dev.lockstep.scenario.MeasurementWindow;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Replay;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ShrinkerTest {

    private static final long SEED = 7;

    /** Breaks whatever happens, from the tenth answer on. */
    private static final Scenario BROKEN = Scenario.builder("echo")
            .name("broken")
            .options(new EchoProtocol.Options(10, 0))
            .faults(FaultPlan.fromYaml("""
                - pause: {node: 1, at: 1s, lasts: 1s}
                - crash: {node: 4, at: 1100ms}
                - isolate: {node: 2, at: 3s}
                - heal: {at: 40s}
                """))
            .duration(Duration.ofMinutes(1))
            .build();

    @Tag("ci")
    @Test
    void whatTheFailureDoesNotNeedIsLeftOut() {
        Shrunk shrunk = shrunk(2, 1_000);

        assertThat(shrunk.stepsBefore()).isEqualTo(4);
        assertThat(shrunk.steps()).isZero();
        assertThat(shrunk.isCutShort()).isFalse();
        assertThat(shrunk.capsule().resolvedScenario().faults()).isEqualTo(FaultPlan.NONE);
        Replay replay = shrunk.capsule().replay(ProgressListener.NONE);
        assertThat(replay.differences()).isEmpty();
    }

    @Tag("ci")
    @Test
    void aWindowDoesNotKeepARunLong() {
        Scenario measured = BROKEN.toBuilder()
                .window(new MeasurementWindow(Duration.ofSeconds(50), null))
                .build();

        assertThat(new Shrinker(limits(1, 1_000)).shrink(measured, SEED, violation(), ShrinkListener.NONE))
                .isEqualTo(shrunk(1, 1_000));
    }

    @Tag("ci")
    @Test
    void theResultDoesNotDependOnTheNumberOfWorkers() {
        assertThat(shrunk(1, 1_000)).isEqualTo(shrunk(3, 1_000));
        assertThat(shrunk(1, 2)).isEqualTo(shrunk(3, 2));
    }

    @Test
    void theLimitOnEventsEndsTheSearchAtTheSameRunWithAnyNumberOfWorkers() {
        Shrunk whole = shrunk(1, 30);
        long events = whole.events() / 2;

        assertThat(IntStream.of(1, 3)
                        .mapToObj(workers -> new Shrinker(new ShrinkLimits(30, events, workers))
                                .shrink(BROKEN, SEED, violation(), ShrinkListener.NONE))
                        .distinct())
                .singleElement()
                .satisfies(shrunk -> {
                    assertThat(shrunk.isCutShort()).isTrue();
                    assertThat(shrunk.events()).isGreaterThanOrEqualTo(events);
                    assertThat(shrunk.runs()).isLessThan(whole.runs());
                });
    }

    @Test
    void aSlowMachineArrivesAtTheSameCapsule() {
        Shrunk fast = shrunk(1, 30);

        assertThat(takingAnHourPerRun(null)).isEqualTo(fast);
        assertThat(takingAnHourPerRun(Duration.ofHours(fast.runs()))).isEqualTo(fast);
    }

    @Test
    void aTimeLimitOnlyStopsTheSearch() {
        Shrinker interrupted = new Shrinker(limits(1, 30));
        Shrunk afterTwoRuns = interrupted.shrink(BROKEN, SEED, violation(), (runs, _) -> {
            if (runs == 2) {
                interrupted.stop();
            }
        });

        assertThat(takingAnHourPerRun(Duration.ofMinutes(90))).isEqualTo(afterTwoRuns);
    }

    private static Shrunk takingAnHourPerRun(@Nullable Duration limit) {
        AtomicLong hours = new AtomicLong();
        Ticker clock = new Ticker() {
            @Override
            public long read() {
                return TimeUnit.HOURS.toNanos(hours.get());
            }
        };
        return new Shrinker(limits(1, 30), clock)
                .stoppingAfter(limit)
                .shrink(BROKEN, SEED, violation(), (runs, _) -> hours.set(runs));
    }

    @Test
    void aFailureWithinTheRunDoesNotMoveIntoTheCalmPhase() {
        // without its last second, the run ends in a wait, and the calm phase gets the answer
        Scenario paused = Scenario.fromYaml("""
                protocol: echo
                options: {breakAfter: 1}
                nodes: 1
                clients: 1
                workload: {script: [{at: 1s, client: 0, kind: GET, key: k0}]}
                faults: [pause: {node: 0, at: 900ms, lasts: 2500ms}]
                duration: 4s
                """);
        Scenario shorter = paused.toBuilder().duration(Duration.ofSeconds(3)).build();
        assertThat(Runner.run(shorter, SEED).held()).isFalse();

        Shrunk shrunk = new Shrinker(limits(1, 100))
                .constrainedBy(
                        new ScenarioSimplifier(Frame.of(paused)),
                        candidate -> candidate.faults().equals(paused.faults())
                                && candidate.workload().equals(paused.workload()))
                .shrink(paused, SEED, violation(), ShrinkListener.NONE);

        assertThat(shrunk.capsule().resolvedScenario().duration()).isEqualTo(paused.duration());
    }

    @Test
    void whoIsStoppedGivesWhatThereIs() {
        Shrinker shrinker = new Shrinker(limits(1, 1_000));
        shrinker.stop();

        Shrunk shrunk = shrinker.shrink(BROKEN, SEED, violation(), ShrinkListener.NONE);

        assertThat(shrunk.isCutShort()).isTrue();
        assertThat(shrunk.steps()).isEqualTo(4);
        assertThat(shrunk.capsule().violation()).isEqualTo(violation());
    }

    @Tag("ci")
    @Test
    void whatDoesNotFailCannotBeShrunk() {
        Scenario sound =
                BROKEN.toBuilder().options(new EchoProtocol.Options(0, 0)).build();

        assertThatThrownBy(() -> new Shrinker(limits(1, 10)).shrink(sound, SEED, violation(), ShrinkListener.NONE))
                .isInstanceOf(NotReproducedException.class);
    }

    @Test
    void wholeKindsOfFaultAreRemovedFirst() {
        String faults = IntStream.range(0, 20)
                .mapToObj(i -> "- pause: {node: 1, at: TIME, lasts: 1ms}\n- isolate: {node: 2, at: TIME, lasts: 1ms}\n"
                        .replace("TIME", 10 * i + "ms"))
                .collect(Collectors.joining());
        Scenario noisy = BROKEN.toBuilder().faults(FaultPlan.fromYaml(faults)).build();

        assertThat(new Shrinker(limits(1, 4))
                        .shrink(noisy, SEED, violation(), ShrinkListener.NONE)
                        .steps())
                .isZero();
    }

    @Test
    void aStepThatOnlyOneSeedNeedsIsRemovedWithAnother() {
        // the only request is lost or not, depending on the seed and on the time at which it is sent
        Scenario delayed = Scenario.fromYaml("""
                protocol: echo
                options: {breakAfter: 1}
                nodes: 1
                clients: 1
                network: {ordering: DATAGRAM, loss: 0.3}
                workload: {script: [{at: 1s, client: 0, kind: GET, key: k0}]}
                faults: [{pause: {node: 1, at: 900ms, lasts: 200ms}}]
                checks: {watchdog: null}
                duration: 2s
                """);
        Scenario plain = delayed.toBuilder().faults(FaultPlan.NONE).build();
        long seed = LongStream.range(0, 100)
                .filter(s -> !Runner.run(delayed, s).held()
                        && Runner.run(plain, s).held()
                        && !Runner.run(plain, s + 1).held())
                .findFirst()
                .orElseThrow();

        Shrunk shrunk = new Shrinker(limits(3, 100))
                .constrainedBy(new ScenarioSimplifier(Frame.of(delayed)), plain::equals)
                .shrink(delayed, seed, violation(), ShrinkListener.NONE);

        assertThat(shrunk.steps()).isZero();
        assertThat(shrunk.capsule().seed()).isEqualTo(seed + 1);
        assertThat(shrunk.capsule().replay(ProgressListener.NONE).differences()).isEmpty();
    }

    private static Shrunk shrunk(int workers, int runs) {
        return new Shrinker(limits(workers, runs)).shrink(BROKEN, SEED, violation(), ShrinkListener.NONE);
    }

    private static ShrinkLimits limits(int workers, int runs) {
        return new ShrinkLimits(runs, Long.MAX_VALUE, workers);
    }

    private static Violation violation() {
        RunResult result = Runner.run(BROKEN, SEED);
        return result.violations().get(0);
    }
}
