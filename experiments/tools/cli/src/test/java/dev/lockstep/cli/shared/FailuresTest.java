package dev.lockstep.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class FailuresTest {

    @Test
    void tooLittleMemoryIsNotCalledADefect() {
        Throwable failure = new IllegalStateException("cell 0, seed 1", new OutOfMemoryError("Java heap space"));
        assertThat(report(failure, ExitCode.BAD_INPUT))
                .startsWith("lockstep: out of memory")
                .contains("LOCKSTEP_JAVA_OPTS")
                .hasLineCount(1);
    }

    @Test
    void whatElseFailsIsADefect() {
        assertThat(report(new IllegalStateException("planted"), ExitCode.DEFECT))
                .startsWith("lockstep: internal error in Lockstep or the protocol: planted");
    }

    private static String report(Throwable failure, int exitCode) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(err, true, StandardCharsets.UTF_8);
        assertThat(Failures.defect(failure, new Terminal(stream, stream))).isEqualTo(exitCode);
        return err.toString(StandardCharsets.UTF_8);
    }
}
