package dev.lockstep.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFilesTest {

    private static final String TEXT = "from,to\nZ\u00FCrich,K\u00F8benhavn\n";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "UTF-8,        false, ''",
        "UTF-8,        true,  ''",
        "UTF-16LE,     true,  ' (UTF-16LE)'",
        "UTF-16BE,     true,  ' (UTF-16BE)'",
        "UTF-16LE,     false, ' (UTF-16LE)'",
        "UTF-16BE,     false, ' (UTF-16BE)'",
        "UTF-32LE,     true,  ' (UTF-32LE)'",
        "windows-1252, false, ' (windows-1252)'"
    })
    void aTextIsReadInTheEncodingThatItHas(String encoding, boolean isMarked, String named) throws IOException {
        Path file = write((isMarked ? "\uFEFF" + TEXT : TEXT).getBytes(Charset.forName(encoding)));
        assertThat(TextFiles.read("csv", file.toString())).isEqualTo(TEXT);
        assertThat(TextFiles.linesOrFile("csv", file.toString(), "lines")).isEqualTo(new NamedText(file + named, TEXT));
    }

    @ParameterizedTest
    @CsvSource({"IBM850", "x-MacRoman", "GBK"})
    void otherCodePagesAreNotTakenForWindows(String encoding) throws IOException {
        Path file = write("from,to\n\u4E2D\u00FC,b\u00FCb\n".getBytes(Charset.forName(encoding)));
        assertThatThrownBy(() -> TextFiles.read("csv", file.toString()))
                .hasMessage("csv=" + file + " must be UTF-8 text, but has bytes of another encoding, first in line 2");
    }

    @Test
    void whatIsNoTextIsToldForWhatItIs() throws IOException {
        assertRefused(new byte[] {'P', 'K', 3, 4, 0}, "but is a spreadsheet or an archive: save its table as CSV");
        assertRefused(new byte[] {0x1F, (byte) 0x8B, 8}, "but is compressed: unpack it first");
        assertRefused(new byte[] {'a', 0, 'b', 'c'}, "but contains NUL bytes");
        assertThatThrownBy(() -> TextFiles.read("csv", folder.toString())).hasMessageEndingWith(", but is a directory");
        assertThatThrownBy(() -> TextFiles.read("csv", "no-such.csv"))
                .hasMessageContaining("csv=no-such.csv must be a readable file, but was not found in the working");
    }

    private void assertRefused(byte[] bytes, String reason) throws IOException {
        Path file = write(bytes);
        assertThatThrownBy(() -> TextFiles.read("csv", file.toString()))
                .hasMessage("csv=" + file + " must be UTF-8 text, " + reason);
    }

    private Path write(byte[] bytes) throws IOException {
        return Files.write(folder.resolve("t.csv"), bytes);
    }
}
