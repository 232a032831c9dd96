package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class CacheTrainingTest {

    /** The launcher discards its cache otherwise, and nobody would see why. */
    @Test
    void everyCommandOfTheTrainingRunPasses() {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);

        int exitCode = Lockstep.execute(new String[] {CacheTraining.OPTION}, stream, stream);

        assertThat(exitCode).as(() -> output.toString(StandardCharsets.UTF_8)).isEqualTo(ExitCode.HELD);
    }
}
