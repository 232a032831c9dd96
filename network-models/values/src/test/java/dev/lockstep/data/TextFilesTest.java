package dev.lockstep.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFilesTest {

    private static final String TEXT = "from,to\nZ\u00FCrich,K\u00F8benhavn\n";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
    void aTextIsUtf8UnlessItsMarkNamesUtf16(String encoding, boolean isMarked) throws IOException {
        Path file = write((isMarked ? "\uFEFF" + TEXT : TEXT).getBytes(Charset.forName(encoding)));
        assertThat(TextFiles.read("csv", file.toString())).isEqualTo(TEXT);
        assertThat(TextFiles.linesOrFile("csv", file.toString(), "lines"))
                .isEqualTo(new NamedText(file.toString(), TEXT));
    }

    @Test
    void joinedFilesLoseAllTheirMarks() throws IOException {
        Path file = write(("\uFEFF" + TEXT).repeat(2).getBytes(StandardCharsets.UTF_8));
        assertThat(TextFiles.read("csv", file.toString())).isEqualTo(TEXT + TEXT);
    }

    @ParameterizedTest
    @CsvSource({"windows-1252", "windows-1250", "IBM850", "x-MacRoman", "GBK", "UTF-16LE", "UTF-16BE", "X-UTF-32LE-BOM"
    })
    void noEncodingIsGuessed(String encoding) throws IOException {
        assertRejected(TEXT.getBytes(Charset.forName(encoding)));
    }

    @Test
    void aMalformedCharacterIsNeverReplaced() throws IOException {
        HexFormat hex = HexFormat.of();
        assertRejected(hex.parseHex("efbbbf61fc62"));
        assertRejected(hex.parseHex("61c3"));
        assertRejected(hex.parseHex("fffe610000d86200"));
        assertRejected(hex.parseHex("fffe610062"));
    }

    @Test
    void whatIsNoTextIsRejected() throws IOException {
        assertRejected(new byte[] {'P', 'K', 3, 4, 0});
        assertRejected(new byte[] {0x1F, (byte) 0x8B, 8});
        assertRejected("from,to".getBytes(StandardCharsets.UTF_16LE));
        assertThatThrownBy(() -> TextFiles.read("csv", folder.toString())).hasMessageEndingWith(", but is a directory");
        assertThatThrownBy(() -> TextFiles.read("csv", "no-such.csv"))
                .hasMessageContaining("csv=no-such.csv must be a readable file, but was not found in the working");
    }

    private void assertRejected(byte[] bytes) throws IOException {
        Path file = write(bytes);
        assertThatThrownBy(() -> TextFiles.read("csv", file.toString()))
                .hasMessageStartingWith("csv=" + file + " must be UTF-8 text: save it as UTF-8");
    }

    private Path write(byte[] bytes) throws IOException {
        return Files.write(folder.resolve("t.csv"), bytes);
    }
}
