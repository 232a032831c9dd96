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
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** Writes a node's configuration files and resources. If a crash interrupts it, the next start completes the work. */
final class Installer {
    /** Lists the hash of the content with which each file was installed. */
    private static final String MANIFEST = "/.installed";

    private final Map<String, byte[]> files = new LinkedHashMap<>();

    /** Takes the text of each file and the name of each class path resource, by path. */
    Installer(Map<String, String> texts, Map<String, String> resources) throws IOException {
        texts.forEach((path, text) -> files.put(path, text.getBytes(StandardCharsets.UTF_8)));
        for (Map.Entry<String, String> resource : resources.entrySet()) {
            files.put(resource.getKey(), readResource(resource.getKey(), resource.getValue()));
        }
    }

    /** Deletes the files whose content in the scenario has changed since they were installed. */
    void removeOutdated() throws IOException {
        Path manifest = Path.of(MANIFEST);
        String installed =
                Files.exists(manifest) ? new String(Files.readAllBytes(manifest), StandardCharsets.UTF_8) : "";
        StringBuilder wanted = new StringBuilder();
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Path path = Path.of(file.getKey()).toAbsolutePath();
            String line = UUID.nameUUIDFromBytes(file.getValue()) + " " + path + "\n";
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
    void addMissing() throws IOException {
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Path path = Path.of(file.getKey()).toAbsolutePath();
            if (!Files.exists(path)) {
                write(path, file.getValue());
            }
        }
    }

    private static byte[] readResource(String path, String name) throws IOException {
        try (InputStream in = ClassLoader.getSystemClassLoader().getResourceAsStream(name)) {
            if (in == null) {
                throw new UnsupportedGuestException("options.resources." + path + "=" + name
                        + " must name a file relative to a directory or jar of options.jars");
            }
            return in.readAllBytes();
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
