package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Repairs a line-oriented file after an interrupted write, such as on a full disk. */
final class LineFiles {

    private LineFiles() {}

    private record Prefix(int lines, long bytes) {}

    /** Returns the number of complete lines up to a maximum, or 0 if the file does not exist. */
    static int count(Path file, int maxLines) {
        return prefix(file, maxLines).lines();
    }

    /**
     * Truncates a file to at most the given number of complete lines. Returns the number of lines left, or 0 if the
     * file does not exist.
     *
     * @throws InvalidInputException if the file cannot be read or written
     */
    static int truncate(Path file, int maxLines) {
        Prefix kept = prefix(file, maxLines);
        try {
            if (Files.exists(file) && kept.bytes() < Files.size(file)) {
                try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                    channel.truncate(kept.bytes());
                }
            }
        } catch (IOException e) {
            throw failed(file, e);
        }
        return kept.lines();
    }

    private static Prefix prefix(Path file, int maxLines) {
        if (!Files.exists(file)) {
            return new Prefix(0, 0);
        }
        int lines = 0;
        long end = 0;
        try (InputStream bytes = new BufferedInputStream(Files.newInputStream(file))) {
            long offset = 0;
            for (int next = bytes.read(); next >= 0 && lines < maxLines; next = bytes.read()) {
                offset++;
                if (next == '\n') {
                    lines++;
                    end = offset;
                }
            }
        } catch (IOException e) {
            throw failed(file, e);
        }
        return new Prefix(lines, end);
    }

    private static InvalidInputException failed(Path file, IOException e) {
        return new InvalidInputException("file=" + file + " cannot be resumed: " + e.getMessage(), e);
    }
}
