package dev.lockstep.scenario.progress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.ConsoleProgress.Unit;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleProgressTest {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(bytes, false, UTF_8);
    private long seconds;

    /** The CPU time of the process after a number of seconds. */
    private LongUnaryOperator cpuNanos = time -> Long.MAX_VALUE;

    private ConsoleProgress progress(Unit unit, boolean isTerminal) {
        return new ConsoleProgress(
                "sweep",
                unit,
                out,
                isTerminal,
                () -> SECONDS.toNanos(seconds + 1_000),
                () -> cpuNanos.applyAsLong(seconds));
    }

    private List<String> lines() {
        return bytes.toString(UTF_8).lines().toList();
    }

    /** Reports the number of finished runs every second, and returns the lines. */
    private List<String> linesOf(long length, long total, LongUnaryOperator runsAfter) {
        ConsoleProgress progress = progress(Unit.RUNS, false);
        for (seconds = 1; seconds <= length; seconds++) {
            progress.reached(runsAfter.applyAsLong(seconds), total, 0);
        }
        return lines();
    }

    @Test
    void steadyWorkGetsARemainingTimeInItsFirstLine() {
        assertThat(linesOf(20, 1_500, time -> time))
                .containsExactly(
                        "lockstep: sweep, after 10 s: 10 of 1,500 runs, about 25 min left",
                        "lockstep: sweep, after 20 s: 20 of 1,500 runs, about 25 min left");
    }

    @ParameterizedTest
    @CsvSource({
        "0, '10 runs, time limit in 50 s'",
        "1000, '10 of 1,000 runs, time limit in 50 s'",
        "30, '10 of 30 runs, about 20 s left'"
    })
    void aTimeLimitIsShownUnlessTheWorkEndsBeforeIt(long total, String expected) {
        ConsoleProgress progress = progress(Unit.RUNS, false);
        progress.limitedTo(Duration.ofMinutes(1));
        for (seconds = 1; seconds <= 10; seconds++) {
            progress.reached(seconds, total, 0);
        }

        assertThat(lines()).containsExactly("lockstep: sweep, after 10 s: " + expected);
    }

    @Test
    void aRevisedTotalKeepsThePace() {
        ConsoleProgress progress = progress(Unit.RUNS, false);
        for (seconds = 1; seconds <= 10; seconds++) {
            progress.reached(seconds, seconds < 8 ? 12 : 50, 0);
        }

        assertThat(lines()).containsExactly("lockstep: sweep, after 10 s: 10 of 50 runs, about 40 s left");
    }

    @Test
    void aReplayEndsAtItsFailureUnlessItGetsPastIt() {
        ConsoleProgress progress = progress(Unit.VIRTUAL_TIME, false).expectingEndAt(SECONDS.toNanos(150));
        for (seconds = 1; seconds <= 20; seconds++) {
            progress.pollAt(SECONDS.toNanos(10 * seconds), SECONDS.toNanos(1_000), 0);
        }

        assertThat(lines())
                .containsExactly(
                        "lockstep: sweep, after 10 s: 100 of 150 s of virtual time, about 5 s left",
                        "lockstep: sweep, after 20 s: 200 of 1,000 s of virtual time, about 80 s left");
    }

    @ParameterizedTest
    @CsvSource({
        "200, 'after 10 s: 55 of 3,000 runs, about 5 min left'",
        "50, 'after 30 s: 120 of 3,000 runs, about 5 min left'",
        "20, 'after 79 s: 340 of 3,000 runs, about 4 min left'"
    })
    void theWarmUpOfTheJvmGivesNoRemainingTimeAndIsNotPartOfAnyPace(long cpuPercent, String first) {
        cpuNanos = time -> SECONDS.toNanos(time) * cpuPercent / 100;
        long warmSeconds = 1_000 / cpuPercent;

        // one run per second at first, and then ten
        assertThat(linesOf(80, 3_000, time -> time + 9 * Math.max(0, time - warmSeconds)))
                .filteredOn(line -> line.endsWith("left"))
                .startsWith("lockstep: sweep, " + first);
    }

    @Test
    void aRunThatStallsAfterACheapStartHasNoRemainingTime() {
        cpuNanos = SECONDS::toNanos;
        ConsoleProgress progress = progress(Unit.VIRTUAL_TIME, false);
        for (seconds = 1; seconds <= 30; seconds++) {
            progress.pollAt(SECONDS.toNanos(Math.min(5, seconds)), SECONDS.toNanos(60), 0);
        }

        assertThat(lines()).hasSize(3).allMatch(line -> line.endsWith("5.0 of 60.0 s of virtual time"));
    }

    @Test
    void workThatMostlyWaitsGetsARemainingTimeToo() {
        cpuNanos = time -> 0;

        assertThat(linesOf(100, 1_500, time -> time)).last().asString().endsWith("about 23 min left");
    }

    @Test
    void wallClockTimeNeedsNoWarmUp() {
        cpuNanos = time -> 0;
        ConsoleProgress progress = progress(Unit.TIME, false);
        for (seconds = 1; seconds <= 10; seconds++) {
            progress.reached(SECONDS.toNanos(seconds), SECONDS.toNanos(60), 0);
        }

        assertThat(lines()).containsExactly("lockstep: sweep, after 10 s: 10.0 of 60.0 s, about 50 s left");
    }

    @Test
    void runsThatGetSlowerGiveARange() {
        assertThat(linesOf(10, 600, time -> time <= 5 ? 4 * time : 15 + time))
                .containsExactly("lockstep: sweep, after 10 s: 25 of 600 runs, 4 min to 10 min left");
    }

    @Test
    void parallelRunsOfDifferentCostGiveARemainingTimeBeforeAnyHasEnded() {
        ConsoleProgress progress = progress(Unit.RUNS, false);
        progress.work().plan(1 + 1 + 10 + 50);
        progress.work().skip(50);
        List<ProgressListener> running = List.of(
                progress.work().begin(1).listener(), progress.work().begin(1).listener());
        for (seconds = 1; seconds <= 10; seconds++) {
            running.forEach(run -> run.pollAt(SECONDS.toNanos(seconds), SECONDS.toNanos(100), 0));
            progress.reached(0, 3, 0);
        }

        // two runs of 100 s at once, so that 12 units take 600 s
        assertThat(lines()).containsExactly("lockstep: sweep, after 10 s: 0 of 3 runs, about 10 min left");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "protocol: raft, duration: 1h | 1 | duration (now 1h)",
                "protocol: raft, nodes: 1000 | 20 | nodes (now 1000)",
                "protocol: raft | 500 | the number of runs (now 500)",
                "protocol: raft | 1 | duration (now 1m)",
                "protocol: raft, workload: {openLoop: {rate: 50000}} | 1 | workload.openLoop.rate (now 50000; default at this size: 1000)",
                "protocol: pbft, nodes: 100, duration: 10m | 1 | nodes (now 100) or duration (now 10m)",
                "protocol: raft, clients: 64, workload: {closedLoop: {}}, duration: 20s | 1 | duration (now 20s)"
            })
    void longWorkNamesWhatDrivesItsCostOnce(String fields, long runs, String drivers) {
        ConsoleProgress progress =
                progress(Unit.VIRTUAL_TIME, false).simulating(List.of(Scenario.fromYaml("{" + fields + "}")), runs);
        for (seconds = 1; seconds <= 30; seconds++) {
            progress.pollAt(SECONDS.toNanos(seconds), SECONDS.toNanos(1_000), 0);
        }

        assertThat(lines())
                .filteredOn(line -> !line.endsWith("left"))
                .containsExactly("lockstep: sweep: to finish sooner, reduce " + drivers);
    }

    @Test
    void aShortDurationIsNotNamedAsTheCause() {
        assertThat(RunCost.drivers(List.of(Scenario.fromYaml("{protocol: raft, duration: 6s}")), 2))
                .isEmpty();
    }

    @Test
    void workThatEndsWithinAMinuteNamesNoCost() {
        ConsoleProgress progress = progress(Unit.VIRTUAL_TIME, false)
                .simulating(List.of(Scenario.builder("raft").build()), 1);
        for (seconds = 1; seconds < 40; seconds++) {
            progress.pollAt(SECONDS.toNanos(seconds), SECONDS.toNanos(40), 0);
        }

        assertThat(lines()).hasSize(3).allMatch(line -> line.endsWith("left"));
    }

    @Test
    void anUnknownTotalIsLeftOutAndLinesComeAtMostAMinuteApart() {
        assertThat(linesOf(3_600, 0, time -> time))
                .startsWith("lockstep: sweep, after 10 s: 10 runs")
                .hasSizeBetween(60, 75)
                .allMatch(line -> line.endsWith(" runs") && !line.contains(" of "));
    }

    @Test
    void aSimulationShowsItsVirtualTimeAndALowerBoundInABurst() {
        ConsoleProgress progress = progress(Unit.VIRTUAL_TIME, false);
        for (seconds = 1; seconds <= 20; seconds++) {
            progress.pollAt(SECONDS.toNanos(20 * Math.min(10, seconds)), SECONDS.toNanos(600), 0);
        }

        assertThat(lines())
                .containsExactly(
                        "lockstep: sweep, after 10 s: 200 of 600 s of virtual time, about 20 s left",
                        "lockstep: sweep, after 20 s: 200 of 600 s of virtual time, 42 s or more left");
    }

    @Test
    void theOnlyRunOfAStudyGivesItsRemainingTime() {
        ConsoleProgress progress = progress(Unit.RUNS, false);
        progress.reached(0, 1, 0);
        for (seconds = 1; seconds <= 10; seconds++) {
            progress.pollAt(SECONDS.toNanos(seconds), SECONDS.toNanos(40), 0);
        }

        assertThat(lines())
                .containsExactly(
                        "lockstep: sweep, after 10 s: 0 of 1 run, about 30 s left, a run is at 10.0 of 40.0 s");
    }

    @Test
    void aTerminalRedrawsOneLineAndErasesItForOtherOutputAndAtTheEnd() {
        try (ConsoleProgress progress = progress(Unit.RUNS, true)) {
            progress.reached(1, 0, 0);
            seconds = 1;
            progress.reached(2, 0, 0);
            progress.printAbove(() -> out.print("found\n"));
            seconds = 2;
            progress.update("x".repeat(200));
        }

        assertThat(bytes.toString(UTF_8).split("\r\033\\[K", -1))
                .containsExactly(
                        "", "sweep, after 1 s: 2 runs", "found\n", "sweep, after 2 s: " + "x".repeat(58) + "...", "");
    }

    @Test
    void shortWorkPrintsNothing() {
        try (ConsoleProgress progress = progress(Unit.RUNS, true)) {
            progress.reached(1, 2, 0);
        }

        assertThat(bytes.size()).isZero();
    }

    @Test
    void workThatStopsReportingStillShowsProgress() {
        CompletableFuture<String> first = new CompletableFuture<String>().orTimeout(60, SECONDS);
        PrintStream waiting = new PrintStream(bytes) {
            @Override
            public void println(String line) {
                first.complete(line);
            }
        };
        ConsoleProgress silent =
                new ConsoleProgress("tune", Unit.RUNS, waiting, false, () -> SECONDS.toNanos(seconds), () -> 0);
        silent.reached(0, 0, 0);
        seconds = 10;

        assertThat(silent.during(first::join)).isEqualTo("lockstep: tune, after 10 s: 0 runs");
    }
}
