package org.example.guests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.FileReader;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A guest neither sees nor changes a file that exists on the real disk. {@link FilesTest} covers new files. */
class RealFilesTest {
    static final class UsesAnExistingName extends Script {
        private final String name;

        UsesAnExistingName(String name) {
            this.name = name;
        }

        @Override
        void run() throws Exception {
            File file = new File(name);
            Path path = Path.of(name);
            say(List.of(
                    file.exists(),
                    Files.exists(path),
                    file.length() > 0,
                    file.getParentFile().list() != null));
            say(List.of(file.delete(), file.renameTo(new File(name + "2")), Files.deleteIfExists(path)));
            List<Body> accesses = List.of(
                    () -> new FileInputStream(name).close(),
                    () -> new FileReader(file, UTF_8).close(),
                    () -> new RandomAccessFile(name, "r").close(),
                    () -> new FileOutputStream(file, true).close(),
                    () -> FileChannel.open(path, StandardOpenOption.WRITE).close(),
                    () -> file.toURI().toURL().openStream().close(),
                    () -> Files.readString(file.toPath()),
                    () -> Files.size(path),
                    () -> Files.getLastModifiedTime(path.getParent()),
                    () -> Files.copy(path, Path.of("copy")),
                    () -> Files.move(path, Path.of("moved")));
            for (Body access : accesses) {
                try {
                    access.run();
                    say("reached by access " + accesses.indexOf(access));
                } catch (IOException notFound) {
                    // the node's own disk has no such file
                }
            }
            Files.createDirectories(path.getParent());
            say(Files.readString(Files.writeString(path, "simulated")));
        }
    }

    @Test
    void aRealFileIsInvisibleAndStaysUnchanged(@TempDir Path directory) throws IOException {
        Path real = Files.writeString(directory.resolve("data"), "real");

        assertThat(Stage.run(UsesAnExistingName.class, real.toString().replace(File.separatorChar, '/')).said)
                .containsExactly("[false, false, false, false]", "[false, false, false]", "simulated");
        assertThat(real).hasContent("real");
        assertThat(directory.toFile().list()).containsExactly("data");
    }
}
