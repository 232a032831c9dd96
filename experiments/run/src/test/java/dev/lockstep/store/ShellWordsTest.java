package dev.lockstep.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class ShellWordsTest {

    private static final List<String> WORDS = List.of(
            "a b", "it's", "\"", "$HOME", "`pwd`", "!!", "a!b", "*", "{a,b}", "~", "#", "a\\", "", "a\n'!b\t1", "日本");

    @Test
    void bashReadsTheSameWordsFromOneLine() throws Exception {
        String single = ShellWords.join(WORDS);
        String doubled = WORDS.stream().map(ShellWords::doubleQuoted).collect(Collectors.joining(" "));
        for (String words : List.of(single, doubled)) {
            Process bash = new ProcessBuilder("bash").start();
            try (OutputStream input = bash.getOutputStream()) {
                input.write(("HISTFILE=\nset -o history -H\nprintf '%s|' " + words + "\n")
                        .getBytes(StandardCharsets.UTF_8));
            }
            assertThat(words).hasLineCount(1);
            assertThat(new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .isEqualTo(String.join("|", WORDS) + "|");
        }
    }

    @Test
    void aPathIsNeverTakenForAnOptionOrAnAssignment() {
        assertThat(CommandForm.explainArguments(Path.of("-x/c.json")))
                .containsExactly("explain", "./-x/c.json", "--picture", "./-x/c.html");
        assertThat(ShellWords.join(List.of("a=b/lockstep", "c=d"))).isEqualTo("'a=b/lockstep' c=d");
    }
}
