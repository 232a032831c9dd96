package dev.lockstep.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ConsoleTextTest {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintStream console =
            ConsoleText.withAsciiSigns(new PrintStream(bytes, true, StandardCharsets.UTF_8));

    @Test
    void signsBecomeAsciiOfTheSameWidthAndOtherTextIsUnchanged() {
        console.print("1.0 ± 0.2 ·─●│ ▁█ 日本" + "─".repeat(10_000));
        assertThat(bytes.toString(StandardCharsets.UTF_8)).isEqualTo("1.0+/-0.2 .-o| _# 日本" + "-".repeat(10_000));
    }

    @Test
    void dataKeepsItsSigns() {
        ConsoleText.verbatim(console).print("1 ± 2");
        assertThat(bytes.toString(StandardCharsets.UTF_8)).isEqualTo("1 ± 2");
    }
}
