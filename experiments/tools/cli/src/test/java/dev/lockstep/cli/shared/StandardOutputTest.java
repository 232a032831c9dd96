package dev.lockstep.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class StandardOutputTest {

    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    @Test
    void aFullDiskIsAnError() {
        assertThat(finishAfter("No space left on device", ExitCode.HELD)).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(errors.toString(StandardCharsets.UTF_8).lines())
                .containsExactly("lockstep: standard output cannot be written: No space left on device");
    }

    @Test
    void aClosedPipeKeepsTheVerdictAndIsNotReported() {
        assertThat(finishAfter("Broken pipe", ExitCode.FAILED)).isEqualTo(ExitCode.FAILED);
        assertThat(errors.size()).isZero();
    }

    private int finishAfter(String failure, int exitCode) {
        StandardOutput stdout = new StandardOutput(new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                throw new IOException(failure);
            }
        });
        Terminal terminal = new Terminal(
                new PrintStream(stdout, false, StandardCharsets.UTF_8),
                new PrintStream(errors, true, StandardCharsets.UTF_8));
        terminal.out().println("result");
        return StandardOutput.finish(exitCode, terminal, stdout::failure);
    }
}
