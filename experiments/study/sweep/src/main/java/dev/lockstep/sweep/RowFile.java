package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * An append-only file of lines. Each line is passed to the operating system in one unbuffered write, so killing the
 * process leaves no partial line.
 */
final class RowFile implements AutoCloseable {

    private final Path file;
    private final FileChannel channel;

    private RowFile(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /**
     * Creates a file.
     *
     * @throws InvalidInputException if the file exists or cannot be written
     */
    static RowFile create(Path file) {
        return open(file, StandardOpenOption.CREATE_NEW);
    }

    /** Opens an existing file for appending. */
    static RowFile append(Path file) {
        return open(file, StandardOpenOption.APPEND);
    }

    /**
     * Appends a line.
     *
     * @throws InvalidInputException if the write fails, for example on a full disk
     */
    void add(String line) {
        try {
            writeFully(channel, line);
        } catch (IOException e) {
            throw failed(file, e);
        }
    }

    /** Flushes the contents of a file to stable storage. */
    static void sync(Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(false);
        } catch (IOException e) {
            throw failed(file, e);
        }
    }

    /** Writes a line and its terminator. */
    static void writeFully(FileChannel channel, String line) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8));
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw failed(file, e);
        }
    }

    private static RowFile open(Path file, StandardOpenOption how) {
        try {
            return new RowFile(file, FileChannel.open(file, StandardOpenOption.WRITE, how));
        } catch (IOException e) {
            throw failed(file, e);
        }
    }

    private static InvalidInputException failed(Path file, IOException e) {
        return new InvalidInputException("file=" + file + " cannot be written: " + e.getMessage(), e);
    }
}
