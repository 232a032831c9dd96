package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ConsoleProgressTest {

    private final List<String> lines = new ArrayList<>();
    private long seconds = 100;
    private final ConsoleProgress progress =
            new ConsoleProgress("search", lines::add, () -> TimeUnit.SECONDS.toNanos(seconds));

    @Test
    void aLineAppearsEveryTenSeconds() {
        for (int run = 1; run < 30; run++) {
            seconds++;
            progress.reached(run, 2_000, 0);
        }

        assertThat(lines)
                .containsExactly(
                        "lockstep: search, after 10 s: 10 of 2,000 runs",
                        "lockstep: search, after 20 s: 20 of 2,000 runs");
    }

    @Test
    void workThatNeverReportsStillShowsProgress() {
        CompletableFuture<String> line = new CompletableFuture<String>().orTimeout(1, TimeUnit.MINUTES);
        ConsoleProgress silent = new ConsoleProgress("search", line::complete, () -> TimeUnit.SECONDS.toNanos(seconds));
        seconds += 10;

        assertThat(silent.during(line::join)).isEqualTo("lockstep: search, after 10 s: still running");
    }

    @Test
    void aLongRunRepeatsTheLatestStateOnce() {
        progress.update("first probe");
        seconds += 35;
        progress.poll();
        progress.poll();

        assertThat(lines).containsExactly("lockstep: search, after 35 s: first probe");
    }
}
