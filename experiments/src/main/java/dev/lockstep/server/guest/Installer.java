package dev.lockstep.server.guest;

import dev.lockstep.hosting.UnsupportedGuestException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** Writes a server's configuration files. If a crash interrupts it, the next start completes the work. */
final class Installer {
    /** Lists the hash of the text with which each file was installed. */
    private static final String MANIFEST = "/.installed";

    private Installer() {}

    /** Deletes the files whose text in the scenario has changed since they were installed. */
    static void removeOutdated(Map<String, String> files) throws IOException {
        Path manifest = Path.of(MANIFEST);
        String installed =
                Files.exists(manifest) ? new String(Files.readAllBytes(manifest), StandardCharsets.UTF_8) : "";
        StringBuilder wanted = new StringBuilder();
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = Path.of(file.getKey()).toAbsolutePath();
            String line = UUID.nameUUIDFromBytes(file.getValue().getBytes(StandardCharsets.UTF_8)) + " " + path + "\n";
            wanted.append(line);
            if (!installed.contains(line) && Files.deleteIfExists(path)) {
                sync(Objects.requireNonNull(path.getParent()));
            }
        }
        if (!installed.contentEquals(wanted)) {
            write(manifest, wanted.toString().getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Writes only the files that do not exist, because a server may have rewritten the others. */
    static void addMissing(Map<String, String> files) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = Path.of(file.getKey()).toAbsolutePath();
            if (!Files.exists(path)) {
                write(path, file.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /** Copies class path resources. A file that differs is replaced, so that an override can rotate a key. */
    static void copy(Map<String, String> resources) throws IOException {
        for (Map.Entry<String, String> resource : resources.entrySet()) {
            try (InputStream in = ClassLoader.getSystemClassLoader().getResourceAsStream(resource.getValue())) {
                if (in == null) {
                    throw new UnsupportedGuestException("options.resources." + resource.getKey() + "="
                            + resource.getValue() + " must name a file relative to a directory or jar of options.jars");
                }
                Path path = Path.of(resource.getKey()).toAbsolutePath();
                byte[] content = in.readAllBytes();
                if (!Files.exists(path) || !Arrays.equals(Files.readAllBytes(path), content)) {
                    write(path, content);
                }
            }
        }
    }

    /** Leaves the file durable and complete, as if it had been installed long before. */
    private static void write(Path file, byte[] content) throws IOException {
        Path directory = Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Path partial = directory.resolve(".installing");
        Files.write(partial, content);
        sync(partial);
        Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        for (Path parent = directory; parent != null; parent = parent.getParent()) {
            sync(parent);
        }
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
