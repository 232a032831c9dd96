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
 * Keeps runs that have ended while others before them have not, so that they need not be repeated if the process ends: a file
 * beside the rows of a sweep, which is gone when the sweep is complete.
 */
final class AheadFile implements AutoCloseable {

    static final String NAME = "ahead.jsonl";

    /** After so many lines those whose turn has come are dropped. */
    private static final int MOST_LINES = 1_000;

    private final Path file;
    private final Map<Integer, String> waiting = new TreeMap<>();
    private RowFile lines;
    private int written;
    private int told;

    /** Begins the file anew with runs that were kept before. */
    AheadFile(Path folder, List<SweepRun> before, int told) {
        this.file = folder.resolve(NAME);
        this.told = told;
        before.forEach(run -> waiting.put(run.index(), RunText.write(run)));
        this.lines = rewrite();
    }

    /**
     * The runs in the file of a folder, if it has one. The last line may be cut off.
     *
     * @throws InvalidInputException if it cannot be read, or has runs of another sweep
     */
    static List<SweepRun> read(Path folder, RunText text) {
        Path file = folder.resolve(NAME);
        List<SweepRun> runs = new ArrayList<>();
        if (!Files.exists(file)) {
            return runs;
        }
        WholeLines.keep(file, Integer.MAX_VALUE);
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                runs.add(text.read(line));
            }
        } catch (IOException e) {
            throw new InvalidInputException("file=" + file + " cannot be read: " + e.getMessage(), e);
        }
        return runs;
    }

    /** Keeps a run, unless its turn has come. On a full disk it is left out: it would have to be repeated. */
    void add(SweepRun run) {
        if (isAhead(run)) {
            // the text takes longest, and no other worker is to wait for it
            keep(run, RunText.write(run));
        }
    }

    private synchronized boolean isAhead(SweepRun run) {
        return run.index() > told && !waiting.containsKey(run.index());
    }

    private synchronized void keep(SweepRun run, String line) {
        try {
            if (written > MOST_LINES && waiting.size() < written / 2) {
                lines.close();
                lines = rewrite();
            }
            lines.add(line);
            written++;
            waiting.put(run.index(), line);
        } catch (InvalidInputException notKept) {
            waiting.remove(run.index());
        }
    }

    /** A run has its row now. */
    synchronized void told(int index) {
        told = index + 1;
        waiting.remove(index);
    }

    /** Takes the file away if nothing in it is needed any more. */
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
