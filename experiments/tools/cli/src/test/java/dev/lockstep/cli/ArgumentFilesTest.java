package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.shared.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArgumentFilesTest {

    private static final String TEXT = "# a comment\r\n--set \"name=Z\u00FCrich 2\"\r\n--seed 3\r\n";

    @TempDir
    private Path folder;

    @Test
    void aFileFromPowerShellGivesItsWords() throws IOException {
        Path file = Files.writeString(folder.resolve("arguments"), "\uFEFF" + TEXT, StandardCharsets.UTF_16LE);

        assertThat(ArgumentFiles.expand(new String[] {"run", "@" + file, "@missing"}))
                .containsExactly("run", "--set", "name=Z\u00FCrich 2", "--seed", "3", "@missing");
    }

    @Test
    void aFileInALegacyEncodingIsBadInput() throws IOException {
        Path file = Files.writeString(folder.resolve("arguments"), TEXT, StandardCharsets.ISO_8859_1);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(text, true, StandardCharsets.UTF_8);

        assertThat(Lockstep.execute(new String[] {"run", "raft", "@" + file}, stream, stream))
                .isEqualTo(ExitCode.BAD_INPUT);
        assertThat(text.toString(StandardCharsets.UTF_8)).contains(file.toString(), "save it as UTF-8");
    }
}
