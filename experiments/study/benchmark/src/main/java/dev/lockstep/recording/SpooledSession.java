package dev.lockstep.recording;

import com.google.common.io.ByteStreams;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A reader for the spool file of a session. An active session can be read up to its last complete line. If the session
 * has ended or its process has died, the reader owns the file until it is closed and may delete it.
 */
public final class SpooledSession implements AutoCloseable {

    private static final int BLOCK_BYTES = 1 << 16;

    private final Path file;
    private final FileChannel channel;
    private final boolean isLiving;

    private SpooledSession(Path file, FileChannel channel, boolean isLiving) {
        this.file = file;
        this.channel = channel;
        this.isLiving = isLiving;
    }

    /**
     * Returns the spool files of a run database, oldest session first.
     *
     * @throws InvalidInputException if the directory cannot be read
     */
    public static List<Path> files(HistoryFiles history) {
        if (!Files.isDirectory(history.spool())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(history.spool())) {
            return files.filter(file -> Spool.isRunning(nameOf(file)) || Spool.isEnded(nameOf(file)))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new InvalidInputException("directory=" + history.spool() + " cannot be read: " + IoErrors.of(e), e);
        }
    }

    /**
     * Opens a spool file. Returns empty if the file is missing, empty or being written by this process, where opening
     * and closing it would release the writer's lock.
     *
     * @throws InvalidInputException if the file cannot be read
     */
    public static Optional<SpooledSession> open(Path file) {
        if (Spool.isOwn(nameOf(file))) {
            return Optional.empty();
        }
        try {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
            try {
                if (channel.size() == 0) {
                    // The process that has just created the file is about to lock it.
                    channel.close();
                    return Optional.empty();
                }
                boolean isLiving = Spool.isRunning(nameOf(file)) && !isLocked(channel);
                return Optional.of(new SpooledSession(file, channel, isLiving));
            } catch (IOException e) {
                channel.close();
                throw e;
            }
        } catch (NoSuchFileException endedJustNow) {
            return Optional.empty();
        } catch (IOException e) {
            throw new InvalidInputException("file=" + file + " cannot be read: " + IoErrors.of(e), e);
        }
    }

    /** Returns the ID of the session that a spool file belongs to. */
    public static String idOf(Path file) {
        String name = nameOf(file);
        return name.substring(0, name.indexOf('.'));
    }

    /** Returns whether the session's process is still writing the file. */
    public boolean isLiving() {
        return isLiving;
    }

    /**
     * Reads all complete lines. A trailing partial line, either truncated by a crash or still being written, is
     * ignored.
     *
     * @param from the byte offset to start at: 0, or the result of an earlier call
     * @return the byte offset after the last complete line
     * @throws InvalidInputException if a line is not a spool record or the format is newer than this version supports
     */
    public long read(long from, Reader reader) {
        try {
            long end = endOfLastLine();
            channel.position(from);
            BufferedReader lines = new BufferedReader(new InputStreamReader(
                    ByteStreams.limit(Channels.newInputStream(channel), Math.max(0, end - from)),
                    StandardCharsets.UTF_8));
            int number = 1;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                dispatch(line, number, from, reader);
                number++;
            }
            return end;
        } catch (IOException e) {
            throw new InvalidInputException("file=" + file + " cannot be read: " + IoErrors.of(e), e);
        }
    }

    /**
     * Deletes the file.
     *
     * @throws InvalidInputException if deletion fails
     */
    public void delete() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new InvalidInputException("file=" + file + " cannot be deleted: " + IoErrors.of(e), e);
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new InvalidInputException("file=" + file + " cannot be closed: " + IoErrors.of(e), e);
        }
    }

    private void dispatch(String line, int number, long from, Reader reader) {
        try {
            JsonNode tree = LockstepMapper.json().readTree(line);
            if (number == 1 && from == 0) {
                Spool.FORMAT.requireKnown(file, tree.path(Spool.SESSION));
            }
            bind(tree, reader);
        } catch (InvalidInputException e) {
            throw new InvalidInputException(
                    "file=" + file + ", line " + number + (from == 0 ? "" : " from byte " + from) + ": "
                            + e.getMessage(),
                    e);
        }
    }

    private static void bind(JsonNode tree, Reader reader) {
        List<String> kinds = new ArrayList<>();
        tree.propertyNames().forEach(kinds::add);
        String kind = kinds.size() == 1 ? kinds.get(0) : "";
        LockstepMapper json = LockstepMapper.json();
        switch (kind) {
            case Spool.SESSION -> reader.session(json.bind(tree.path(kind), SessionLine.class));
            case Spool.SCENARIO -> reader.scenario(json.bind(tree.path(kind), ScenarioLine.class));
            case Spool.RUN -> bindRun(tree.path(kind), reader);
            case Spool.THRESHOLDS -> reader.thresholds(json.bind(tree.path(kind), ThresholdsLine.class));
            case Spool.VERDICT -> reader.verdict(json.bind(tree.path(kind), VerdictLine.class));
            case Spool.PAGE -> reader.page(tree.path(kind));
            case Spool.END -> reader.end(json.bind(tree.path(kind), EndLine.class));
            default ->
                throw new InvalidInputException(
                        "the line must be a session, scenario, run, thresholds, verdict, page or end record");
        }
    }

    private static void bindRun(JsonNode fields, Reader reader) {
        JsonNode origin = fields instanceof ObjectNode object ? object.remove(Spool.ORIGIN) : null;
        RunLine run = LockstepMapper.json().bind(fields, RunLine.class);
        reader.run(run);
        if (origin != null) {
            reader.origin(run.number(), LockstepMapper.json().bind(origin, RunOrigin.class));
        }
    }

    /** Returns the byte offset after the last complete line. */
    private long endOfLastLine() throws IOException {
        ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
        long end = channel.size();
        while (end > 0) {
            long start = Math.max(0, end - BLOCK_BYTES);
            block.clear().limit((int) (end - start));
            while (block.hasRemaining() && channel.read(block, start + block.position()) > 0) {
                // Keep reading until the block is full.
            }
            for (int i = block.position() - 1; i >= 0; i--) {
                if (block.get(i) == '\n') {
                    return start + i + 1;
                }
            }
            end = start;
        }
        return 0;
    }

    private static boolean isLocked(FileChannel channel) throws IOException {
        try {
            return channel.tryLock(Spool.LOCKED_BYTE, 1, false) != null;
        } catch (OverlappingFileLockException heldHere) {
            return false;
        }
    }

    private static String nameOf(Path file) {
        return String.valueOf(file.getFileName());
    }

    /** Receives the lines of a spool file in order. */
    public interface Reader {

        /** Receives the session header, which is the first line. */
        void session(SessionLine line);

        /** Receives a scenario that later runs refer to. */
        void scenario(ScenarioLine line);

        /** Receives a completed run. */
        void run(RunLine line);

        /** Receives the origin of the preceding run. */
        @Internal
        default void origin(int run, RunOrigin origin) {}

        /** Receives the thresholds of the preceding run. */
        @Internal
        default void thresholds(ThresholdsLine line) {}

        /** Receives the verdict of the session. */
        @Internal
        default void verdict(VerdictLine line) {}

        /** Receives the page of the session's outcome. */
        @Internal
        default void page(JsonNode page) {}

        /** Receives the end of the session. */
        void end(EndLine line);
    }
}
