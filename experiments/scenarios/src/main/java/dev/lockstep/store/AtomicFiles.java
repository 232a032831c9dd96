package dev.lockstep.store;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/** Writes files that appear whole or not at all, whenever the process or the machine dies. */
public final class AtomicFiles {

    /** Java reports EINVAL, ENOTSUP and ENOSYS only as text. */
    private static final Pattern UNSUPPORTED = Pattern.compile("Invalid argument|not supported|not implemented");

    private AtomicFiles() {}

    /**
     * Writes a text under a temporary name beside the file, makes it durable, and moves it to its place.
     *
     * @throws InvalidInputException if the file cannot be written
     */
    public static void write(Path file, String text) {
        write(file, channel -> writeFully(channel, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8))));
    }

    /**
     * Writes what a writer gives; if it fails on the way, everything is as before.
     *
     * @throws InvalidInputException if the file cannot be written
     */
    public static void write(Path file, Content content) {
        // unique among threads and among containers with the same process id, and short for any file name
        Path temporary = file.resolveSibling(
                ".lockstep-" + Long.toHexString(ThreadLocalRandom.current().nextLong()) + ".tmp");
        try {
            Path directory = Objects.requireNonNullElse(file.toAbsolutePath().getParent(), file);
            createDirectories(directory);
            try {
                writeDurably(temporary, content);
                Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            } finally {
                Files.deleteIfExists(temporary);
            }
            syncDirectory(directory);
        } catch (IOException e) {
            throw new InvalidInputException("file=" + file + " cannot be written: " + reason(e), e);
        }
    }

    /**
     * Makes the entries of a directory durable, so that a new or renamed file survives a power failure.
     *
     * @return false if the platform cannot do that: Windows cannot open a directory, and some file systems cannot sync one
     */
    @Internal
    public static boolean syncDirectory(Path directory) throws IOException {
        FileChannel channel;
        try {
            channel = FileChannel.open(directory, StandardOpenOption.READ);
        } catch (IOException | UnsupportedOperationException cannotBeOpened) {
            return false;
        }
        try (channel) {
            channel.force(true);
            return true;
        } catch (IOException e) {
            if (UNSUPPORTED.matcher(String.valueOf(e.getMessage())).find()) {
                return false;
            }
            throw e;
        }
    }

    /** Creates a directory and its missing parents durably. */
    static void createDirectories(Path directory) throws IOException {
        Path absolute = directory.toAbsolutePath();
        Path parent = absolute.getParent();
        if (parent != null && !Files.isDirectory(absolute)) {
            createDirectories(parent);
            Files.createDirectories(absolute);
            syncDirectory(parent);
        }
    }

    /**
     * Reads a text.
     *
     * @throws InvalidInputException if the file is not there or cannot be read
     */
    static String read(Path file) {
        try {
            if (Files.isDirectory(file)) {
                throw new InvalidInputException("file=" + file + " must be a file, but is a directory");
            }
            return Files.readString(file);
        } catch (IOException e) {
            throw new InvalidInputException("file=" + file + " cannot be read: " + reason(e), e);
        }
    }

    private static void writeDurably(Path file, Content content) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.WRITE, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING)) {
            content.writeTo(channel);
            channel.force(true);
        }
    }

    private static void writeFully(FileChannel channel, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    /** What a file is to contain. */
    @FunctionalInterface
    public interface Content {

        /** Writes all of it. */
        void writeTo(FileChannel channel) throws IOException;
    }

    static String reason(IOException e) {
        return switch (e.getClass().getSimpleName()) {
            case "NoSuchFileException" -> "there is no such file";
            case "AccessDeniedException" -> "access is denied";
            case "FileAlreadyExistsException" -> e.getMessage() + " is a file, but must be a directory";
            case "MalformedInputException" -> "it is not a text file";
            default -> String.valueOf(e.getMessage());
        };
    }
}
