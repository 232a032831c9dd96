package dev.lockstep.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import dev.lockstep.data.LockstepMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** A directory of the results that releases gave. They never change, so each file has a checksum, in the format of {@code sha256sum}. */
record Recordings(Path directory) {

    static final Recordings COMMITTED = new Recordings(Path.of("src/test/resources/released/recordings"));
    static final Recordings NEW = new Recordings(Path.of("target/recordings"));

    /** Returns the names of the files that have a checksum. */
    List<String> names() throws IOException {
        return checksums().stream()
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .toList();
    }

    /** Returns a file, and fails if it is missing or altered. */
    Path verified(String name) throws IOException {
        Path file = directory.resolve(name);
        assertThat(file).as("the recording").exists();
        assertThat(checksums())
                .withFailMessage(
                        "%s does not match SHA256SUMS: restore it, because the results of a release never change", file)
                .contains(Hashing.sha256().hashBytes(Files.readAllBytes(file)) + "  " + name);
        return file;
    }

    List<ReleasedRun> read(String name) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(verified(name)))) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .map(line -> LockstepMapper.json().read(line, ReleasedRun.class))
                    .toList();
        }
    }

    /** Writes compressed JSON lines, because each run repeats hundreds of field names. */
    void write(String name, List<ReleasedRun> runs) throws IOException {
        Files.createDirectories(directory);
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(directory.resolve(name)))) {
            for (ReleasedRun run : runs) {
                out.write((LockstepMapper.json().write(run) + "\n").getBytes(UTF_8));
            }
        }
    }

    private List<String> checksums() throws IOException {
        return Files.readAllLines(directory.resolve("SHA256SUMS"));
    }
}
