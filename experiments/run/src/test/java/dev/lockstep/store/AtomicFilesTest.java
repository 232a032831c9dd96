package dev.lockstep.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class AtomicFilesTest {

    @TempDir
    private Path folder;

    @Test
    void aWriterThatFailsHalfwayLeavesTheOldFileAndNothingElse() throws IOException {
        Path file = Files.writeString(folder.resolve("run.json"), "old");
        assertThatThrownBy(() -> AtomicFiles.write(file, AtomicFilesTest::writeHalfAndFail))
                .isInstanceOf(InvalidInputException.class)
                .hasMessage("file=" + file + " cannot be written: No space left on device");
        assertThat(file).hasContent("old");
        assertThat(names()).containsExactly("run.json");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aChainOfLinksAndTheModeOfItsTargetStay() throws IOException {
        Path target =
                Files.writeString(Files.createDirectory(folder.resolve("paper")).resolve("t.csv"), "old");
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rw-------"));
        Path inner = Files.createSymbolicLink(folder.resolve("paper/inner"), Path.of("t.csv"));
        Path outer = Files.createSymbolicLink(folder.resolve("outer"), Path.of("paper/inner"));

        AtomicFiles.write(outer, "new");

        assertThat(outer).isSymbolicLink();
        assertThat(inner).isSymbolicLink();
        assertThat(target).hasContent("new");
        assertThat(Files.getPosixFilePermissions(target)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aDanglingLinkGetsItsTargetAndALoopIsRejected() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("new/t.csv"));
        Path loop = Files.createSymbolicLink(folder.resolve("loop"), Path.of("loop"));

        AtomicFiles.write(link, "new");

        assertThat(link).isSymbolicLink();
        assertThat(folder.resolve("new/t.csv")).hasContent("new");
        assertThatThrownBy(() -> AtomicFiles.write(loop, "")).hasMessageContaining("form a loop");
    }

    @Test
    void aFileSystemWithoutModesIsNoError() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("a.zip"), Map.of("create", "true"))) {
            Path file = Files.writeString(zip.getPath("/run.json"), "old");

            AtomicFiles.write(file, "new");

            assertThat(Files.readString(file)).isEqualTo("new");
        }
    }

    @Test
    void whileItIsWrittenTheFileIsNotThere() throws IOException {
        Path file = folder.resolve("new").resolve("run.json");
        AtomicFiles.write(file, channel -> {
            channel.write(ByteBuffer.wrap(new byte[] {'h', 'a'}));
            // whoever kills the process here finds this
            assertThat(file).doesNotExist();
        });
        assertThat(file).hasContent("ha");
    }

    @Test
    void overlappingWritesOfOneFileDoNotShareATemporaryFile() throws IOException {
        Path file = folder.resolve("run.json");
        AtomicFiles.write(file, channel -> {
            channel.write(ByteBuffer.wrap(new byte[] {'a'}));
            AtomicFiles.write(file, "a longer text");
        });
        assertThat(file).hasContent("a");
        assertThat(names()).containsExactly("run.json");
    }

    @Test
    void aDirectoryThatCannotBeOpenedIsNotSyncedAndIsNoError() throws IOException {
        assertThat(AtomicFiles.syncDirectory(folder.resolve("absent"))).isFalse();
    }

    @Test
    void aRefusedReplacementIsTriedAgainUpToALimit() throws IOException {
        Path source = Files.writeString(folder.resolve("source"), "new");
        Path target = Files.createDirectory(folder.resolve("target"));

        assertThatThrownBy(() -> AtomicFiles.replace(source, target, 3, () -> {}))
                .isInstanceOf(IOException.class);
        AtomicFiles.replace(
                source, target, 2, () -> assertThat(target.toFile().delete()).isTrue());

        assertThat(target).hasContent("new");
    }

    @Test
    void aFolderIsNoFile() {
        assertThatThrownBy(() -> AtomicFiles.read(folder))
                .isInstanceOf(InvalidInputException.class)
                .hasMessage("file=" + folder + " must be a file, but is a directory");
    }

    private static void writeHalfAndFail(FileChannel channel) throws IOException {
        channel.write(ByteBuffer.wrap(new byte[] {'h', 'a'}));
        throw new IOException("No space left on device");
    }

    private Stream<String> names() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).toList().stream();
        }
    }
}
