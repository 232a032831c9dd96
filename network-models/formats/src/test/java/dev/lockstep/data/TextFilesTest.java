package dev.lockstep.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.GZIPOutputStream;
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
        assertRejected(new byte[] {0x28, (byte) 0xB5, 0x2F, (byte) 0xFD});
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

    @Test
    void aGzippedFileReadsLikeTheUnpackedOneWhateverItsName(@TempDir Path directory) throws IOException {
        Path file =
                Files.write(directory.resolve("edges.csv"), gzipped("\uFEFFa,b\n".getBytes(StandardCharsets.UTF_8)));
        Files.write(file, gzipped("c,d\n".getBytes(StandardCharsets.UTF_8)), StandardOpenOption.APPEND);

        assertThat(TextFiles.read("edgeList", file.toString())).isEqualTo("a,b\nc,d\n");
    }

    @Test
    void aGzipFileThatIsCutAnywhereOrCorruptedIsNamedAsSuch(@TempDir Path directory) throws IOException {
        byte[] whole = gzipped("source,target\n0,1\n".getBytes(StandardCharsets.UTF_8));
        Path file = directory.resolve("edges.csv.gz");
        for (int length = 2; length < whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> TextFiles.read("edgeList", file.toString()))
                    .isInstanceOf(InvalidInputException.class)
                    .hasMessageStartingWith("edgeList=" + file + " is a truncated gzip file");
        }
        whole[whole.length - Long.BYTES] ^= 1;
        Files.write(file, whole);
        assertThatThrownBy(() -> TextFiles.read("edgeList", file.toString()))
                .hasMessageStartingWith("edgeList=" + file + " is a corrupted gzip file");
    }

    @Test
    void aGzipFileIsRejectedAtItsLimitWithoutReadingTheRest() throws IOException {
        byte[] whole = gzipped(new byte[1_000_000]);
        byte[] withoutEnd = Arrays.copyOf(whole, whole.length - 20);

        assertThat(Gzip.open("csv=big", whole, 1_000_000).readAllBytes()).hasSize(1_000_000);
        assertThatThrownBy(() -> Gzip.open("csv=big", withoutEnd, 1_000))
                .hasMessage("csv=big must expand to at most 1000 bytes, but has more");
    }

    private static byte[] gzipped(byte[] bytes) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
            gzip.write(bytes);
        }
        return packed.toByteArray();
    }
}
