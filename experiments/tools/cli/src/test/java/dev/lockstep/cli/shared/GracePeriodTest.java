package dev.lockstep.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GracePeriodTest {

    private final ByteArrayOutputStream messages = new ByteArrayOutputStream();
    private final PrintStream stream = new PrintStream(messages, true, StandardCharsets.UTF_8);
    private final CommandSession session = new CommandSession(new Terminal(stream, stream));
    private Duration wall = Duration.ofHours(1);
    private Duration cpu = Duration.ofMinutes(1);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"1500, 1500, true", "9000, 500, false", "500, 9000, false"})
    void endsOnceItHasPassedBothOnTheClockAndInCpuTime(long wallMillis, long cpuMillis, boolean isOver) {
        GracePeriod grace = new GracePeriod(() -> wall, () -> cpu);
        wall = wall.plusMillis(wallMillis);
        cpu = cpu.plusMillis(cpuMillis);
        assertThat(grace.isOver()).isEqualTo(isOver);
    }

    @Test
    void aSessionStopsWaitingForASimulationThatOutlastsIt() {
        assertThat(session.expendable(this::messagesOfASlowStop)).contains("interrupted: the command did not finish");
    }

    @Test
    void aSessionWaitsForTheOutputThatFollowsASimulation() {
        session.expendable(() -> "result");
        assertThat(messagesOfASlowStop()).isEmpty();
    }

    @Test
    void aSessionDoesNotWaitForADrawingEvenIfTheGracePeriodNeverPasses() {
        PlotRequest plot =
                new PlotOption.Parser().convert(directory.resolve("f.html").toString());

        session.reports().draw(plot, () -> {
            session.awaitClose(new GracePeriod(() -> wall, () -> cpu));
            return List.of();
        });

        assertThat(messages.toString(StandardCharsets.UTF_8)).contains("interrupted: the command did not finish");
    }

    /** Each reading of the clock takes a minute, and the command ends at the third. */
    private String messagesOfASlowStop() {
        Duration end = wall.plusMinutes(3);
        session.awaitClose(new GracePeriod(
                () -> {
                    wall = wall.plusMinutes(1);
                    if (wall.equals(end)) {
                        session.close();
                    }
                    return wall;
                },
                () -> wall));
        return messages.toString(StandardCharsets.UTF_8);
    }
}
