package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.store.AtomicFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A journal of runs that completed out of order, so that a resumed sweep does not repeat them. The file is stored next
 * to the sweep's rows and is deleted when the sweep completes.
 */
final class OutOfOrderJournal implements AutoCloseable {

    static final String NAME = "ahead.jsonl";

    /** The line count above which the file is compacted by dropping runs that have been reported. */
    private static final int MAX_LINES = 1_000;

    private final Path file;
    private final Map<Integer, String> waiting = new TreeMap<>();
    private RowFile lines;
    private int written;
    private int reported;

    /** Recreates the file with the previously journaled runs. */
    OutOfOrderJournal(Path directory, List<SweepRun> before, int reported) {
        this.file = directory.resolve(NAME);
        this.reported = reported;
        before.forEach(run -> waiting.put(run.index(), RunCodec.write(run)));
        this.lines = rewrite();
    }

    /**
     * Reads the journal in a directory, if there is one. A truncated last line is discarded.
     *
     * @throws InvalidInputException if the file cannot be read or belongs to another sweep
     */
    static List<SweepRun> read(Path directory, RunCodec text) {
        Path file = directory.resolve(NAME);
        List<SweepRun> runs = new ArrayList<>();
        if (!Files.exists(file)) {
            return runs;
        }
        LineFiles.truncate(file, Integer.MAX_VALUE);
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                runs.add(text.read(line));
            }
        } catch (IOException e) {
            throw new InvalidInputException("file=" + file + " cannot be read: " + e.getMessage(), e);
        }
        return runs;
    }

    /**
     * Journals a run unless it is next in order. If the disk is full, the run is dropped and a resumed sweep repeats
     * it.
     */
    void add(SweepRun run) {
        if (isOutOfOrder(run)) {
            // Serialization is the slow part, so it happens outside the lock.
            append(run, RunCodec.write(run));
        }
    }

    private synchronized boolean isOutOfOrder(SweepRun run) {
        return run.index() > reported && !waiting.containsKey(run.index());
    }

    private synchronized void append(SweepRun run, String line) {
        try {
            if (written > MAX_LINES && waiting.size() < written / 2) {
                lines.close();
                lines = rewrite();
            }
            lines.add(line);
            written++;
            waiting.put(run.index(), line);
        } catch (InvalidInputException writeFailed) {
            waiting.remove(run.index());
        }
    }

    /** Records that the row of a run has been written. */
    synchronized void reported(int index) {
        reported = index + 1;
        waiting.remove(index);
    }

    /** Deletes the file if the sweep is complete. */
    synchronized void finish(boolean isComplete) {
        if (isComplete) {
            lines.close();
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                throw new InvalidInputException("file=" + file + " cannot be deleted: " + e.getMessage(), e);
            }
        }
    }

    private RowFile rewrite() {
        AtomicFiles.write(file, channel -> {
            for (String line : waiting.values()) {
                RowFile.writeFully(channel, line);
            }
        });
        written = waiting.size();
        return RowFile.append(file);
    }

    @Override
    public synchronized void close() {
        lines.close();
    }
}
