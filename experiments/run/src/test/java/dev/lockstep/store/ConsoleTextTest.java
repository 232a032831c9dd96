package dev.lockstep.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleTextTest {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintStream console =
            ConsoleText.withAsciiSigns(new PrintStream(bytes, true, StandardCharsets.UTF_8), StandardCharsets.UTF_8);

    @Test
    void signsBecomeAsciiOfTheSameWidthAndOtherTextIsUnchanged() {
        console.print("1.0 ± 0.2 ·─●│ ▁█ 日本" + "─".repeat(10_000));
        assertThat(bytes.toString(StandardCharsets.UTF_8)).isEqualTo("1.0+/-0.2 .-o| _# 日本" + "-".repeat(10_000));
    }

    @Test
    void lettersAreEncodedInTheCodePageOfTheConsole() {
        Charset codePage = Charset.forName("cp437");
        ConsoleText.withAsciiSigns(ConsoleText.verbatim(console), codePage).print("José ── 10⁻⁹; ± is   ±");
        assertThat(bytes.toString(codePage)).isEqualTo("José -- 10^-9; +/- is  +-");
    }

    @ParameterizedTest
    @CsvSource({
        "stdout.encoding, cp437, false, IBM437",
        "stderr.encoding, cp437, false, UTF-8",
        "stdout.encoding, cp65001, true, UTF-8",
        "stdout.encoding, ANSI_X3.4-1968, true, UTF-8",
        "stdout.encoding, cp850, false, IBM850",
        "stdout.encoding, Cp1252, false, UTF-8",
        "stdout.encoding, Cp1252, true, windows-1252"
    })
    void onlyAConsoleGetsAnotherEncodingThanUtf8(
            String property, String value, boolean isInteractive, Charset expected) {
        Properties system = new Properties();
        system.setProperty("native.encoding", "Cp1252");
        system.setProperty(property, value);
        assertThat(ConsoleText.consoleCharset(system, "stdout", isInteractive)).isEqualTo(expected);
    }

    @Test
    void dataKeepsItsSigns() {
        ConsoleText.verbatim(console).print("1 ± 2");
        assertThat(bytes.toString(StandardCharsets.UTF_8)).isEqualTo("1 ± 2");
    }
}
