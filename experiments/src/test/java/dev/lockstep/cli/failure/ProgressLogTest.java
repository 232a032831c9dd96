package dev.lockstep.cli.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProgressLogTest {

    @Test
    void itKeepsPrintingDuringALongRun() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ProgressLog log = new ProgressLog(new PrintStream(bytes, false, StandardCharsets.UTF_8));

        log.secondPassed();
        log.reached(3, 3, "5 runs");
        IntStream.range(0, 25).forEach(second -> log.secondPassed());

        assertThat(bytes.toString(StandardCharsets.UTF_8).lines())
                .containsExactly(
                        "after 13 s: waiting 10 s for a run or its checks",
                        "after 23 s: waiting 20 s for a run or its checks");
    }

    @Test
    void itPrintsEveryTenSecondsAtFirstAndEveryMinuteLater() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ProgressLog log = new ProgressLog(new PrintStream(bytes, false, StandardCharsets.UTF_8));

        IntStream.of(9, 10, 19, 20, 600, 659, 660).forEach(seconds -> log.reached(seconds, 2 * seconds, "5 runs"));

        assertThat(bytes.toString(StandardCharsets.UTF_8).lines())
                .containsExactly(
                        "after 10 s: 5 runs, 20 CPU s",
                        "after 20 s: 5 runs, 40 CPU s",
                        "after 600 s: 5 runs, 1,200 CPU s",
                        "after 660 s: 5 runs, 1,320 CPU s");
    }
}
