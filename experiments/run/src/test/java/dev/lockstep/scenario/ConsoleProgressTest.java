package dev.lockstep.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.ConsoleProgress.Unit;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class ConsoleProgressTest {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(bytes, false, UTF_8);
    private long seconds;

    private ConsoleProgress progress(Unit unit, boolean isTerminal) {
        return new ConsoleProgress("sweep", unit, out, isTerminal, () -> SECONDS.toNanos(seconds + 1_000));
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
    void steadyWorkGetsARemainingTimeOnceATenthIsDone() {
        assertThat(linesOf(30, 150, time -> time))
                .containsExactly(
                        "lockstep: sweep, after 10 s: 10 of 150 runs",
                        "lockstep: sweep, after 20 s: 20 of 150 runs, about 2 min left",
                        "lockstep: sweep, after 30 s: 30 of 150 runs, about 2 min left");
    }

    @Test
    void runsThatGetSlowerHaveNoRemainingTime() {
        assertThat(linesOf(3_000, 600, time -> (long) (10 * Math.sqrt((double) time))))
                .isNotEmpty()
                .noneMatch(line -> line.contains("left"));
    }

    @Test
    void aFewLongRunsHaveNoRemainingTime() {
        assertThat(linesOf(400, 4, time -> time / 100)).isNotEmpty().noneMatch(line -> line.contains("left"));
    }

    @Test
    void anUnknownTotalIsLeftOutAndLinesComeAtMostAMinuteApart() {
        assertThat(linesOf(3_600, 0, time -> time))
                .startsWith("lockstep: sweep, after 10 s: 10 runs")
                .hasSizeBetween(60, 75)
                .allMatch(line -> line.endsWith(" runs") && !line.contains(" of "));
    }

    @Test
    void aSimulationShowsItsVirtualTimeAndLosesItsRemainingTimeInABurst() {
        ConsoleProgress progress = progress(Unit.VIRTUAL_TIME, false);
        for (seconds = 1; seconds <= 20; seconds++) {
            progress.pollAt(SECONDS.toNanos(20 * Math.min(10, seconds)), SECONDS.toNanos(600), 0);
        }

        assertThat(lines())
                .containsExactly(
                        "lockstep: sweep, after 10 s: 200 of 600 s of virtual time, about 20 s left",
                        "lockstep: sweep, after 20 s: 200 of 600 s of virtual time");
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
        ConsoleProgress silent = new ConsoleProgress("tune", Unit.RUNS, waiting, false, () -> SECONDS.toNanos(seconds));
        silent.reached(0, 0, 0);
        seconds = 10;

        assertThat(silent.during(first::join)).isEqualTo("lockstep: tune, after 10 s: 0 runs");
    }
}
