package dev.lockstep.sweep;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.DirectoryLock;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Executes the stored runs of a sweep again, so that they are measured like new ones. The new rows go to a scratch directory, and
 * are used only after every run has given its stored fingerprint.
 */
final class RepeatedRuns implements AutoCloseable {

    private record Key(int cell, long seed) {}

    private final Path source;
    private final Path scratch;
    private @Nullable String mismatch;
    private final Map<Key, String> fingerprints = new HashMap<>();

    /** Prepares to repeat the runs in {@code source}, with a scratch directory in one that the caller has locked. */
    RepeatedRuns(Path source, Path locked, Shard shard) {
        this.source = source;
        this.scratch = locked.resolve(".repeated-" + shard.number());
    }

    /** Replaces the rows in a locked directory. If that throws an exception, the directory is unchanged. */
    static void inPlace(Path directory, SweepExecution execution, Consumer<String> status) {
        try (RepeatedRuns repeated =
                new RepeatedRuns(directory, directory, execution.plan().shard())) {
            repeated.run(execution, status);
            repeated.replaceSource();
        }
    }

    /**
     * Repeats the runs, and returns the directory with their rows.
     *
     * @throws InvalidInputException naming the first run that has another fingerprint
     * @throws CancellationException if the execution is stopped
     */
    Path run(SweepExecution execution, Consumer<String> status) {
        SweepPlan plan = execution.plan();
        readFingerprints();
        if (!fingerprints.isEmpty()) {
            status.accept("repeating    " + NumberFormats.counted(fingerprints.size(), "run") + " saved in " + source
                    + ", to measure all runs with the current definitions of the metrics");
        }
        // a process that was killed may have left one
        close();
        try (DirectoryLock lock = DirectoryLock.acquire(scratch);
                SweepFolder files = SweepFolder.create(lock, plan)) {
            execution.runFirst(end(plan), run -> {
                requireSame(run);
                Capsule capsule = run.capsule();
                if (capsule != null) {
                    capsule.write(
                            SweepFolder.capsules(scratch), "cell-" + run.cell().index());
                }
                files.completed(run);
            });
        }
        return scratch;
    }

    /** Replaces the error message for a run that does not repeat, if the caller knows the cause. */
    void explainMismatchWith(String message) {
        mismatch = message;
    }

    private void readFingerprints() {
        Path file = source.resolve(SweepFolder.RUNS_JSONL);
        int rows = LineFiles.count(file, Integer.MAX_VALUE);
        if (rows == 0) {
            return;
        }
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            for (int line = 0; line < rows; line++) {
                JsonNode row = LockstepMapper.json().readTree(String.valueOf(lines.readLine()));
                fingerprints.put(
                        new Key(row.path("cell").asInt(-1), row.path("seed").asLong(0)),
                        JsonNodes.text(row.at("/result/fingerprint")));
            }
        } catch (IOException | InvalidInputException e) {
            throw new InvalidInputException(
                    "file=" + file + " line " + (fingerprints.size() + 1) + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Returns the index after the last stored run. It exceeds their number if a stopping rule has skipped seeds. */
    private int end(SweepPlan plan) {
        int end = 0;
        for (int left = fingerprints.size(); left > 0; end++) {
            if (end == plan.runs()) {
                throw new InvalidInputException("directory=" + source + " must contain only runs of its sweep");
            } else if (fingerprints.containsKey(new Key(plan.cellOf(end).index(), plan.seedOf(end)))) {
                left--;
            }
        }
        return end;
    }

    private void requireSame(SweepRun run) {
        Cell cell = run.cell();
        String stored = fingerprints.get(new Key(cell.index(), run.result().seed()));
        if (stored != null && !stored.equals(run.result().fingerprint())) {
            throw new InvalidInputException(mismatch != null ? mismatch : notRepeated(run, stored));
        }
    }

    private String notRepeated(SweepRun run, String storedFingerprint) {
        StoredSweep stored = StoredSweep.read(source);
        String difference = run.cell().text() + " with seed " + run.result().seed() + " has the fingerprint "
                + run.result().fingerprint() + ", not " + storedFingerprint;
        return stored.isOfOtherRevision()
                ? "the runs in " + source + " are of " + RuntimeRevision.text(stored.revisions())
                        + ", and must repeat in revision " + RuntimeRevision.LATEST + ", but " + difference
                        + ": use that commit, or start the sweep in a new directory"
                : "the runs in " + source + " must repeat, but " + difference
                        + ": use the release that began the sweep, or start a new one";
    }

    /** Moves the plan last, so that a process that is killed before then leaves a sweep which is repeated again. */
    private void replaceSource() {
        StoredSweep stored = StoredSweep.read(source);
        stored.with(stored.lockstepVersion(), false).write(source);
        try {
            for (String derived : List.of(OutOfOrderJournal.NAME, SweepFolder.CELLS_CSV, "runs.parquet")) {
                Files.deleteIfExists(source.resolve(derived));
            }
            for (String rows : List.of(SweepFolder.RUNS_JSONL, SweepFolder.RUNS_CSV, SweepFolder.TIMING_CSV)) {
                RowFile.sync(scratch.resolve(rows));
                AtomicFiles.replace(scratch.resolve(rows), source.resolve(rows));
            }
            if (Files.exists(SweepFolder.capsules(scratch))) {
                // written again and not moved, because their class paths are relative
                try (Stream<Path> capsules = Files.list(SweepFolder.capsules(scratch))) {
                    capsules.forEach(file -> Capsule.read(file).writeTo(source.resolve(scratch.relativize(file))));
                }
            }
        } catch (IOException e) {
            throw new InvalidInputException("directory=" + source + " cannot be written: " + e.getMessage(), e);
        }
        StoredSweep.read(scratch).write(source);
    }

    /** Deletes the scratch directory. */
    @Override
    public void close() {
        try {
            if (Files.exists(scratch)) {
                MoreFiles.deleteRecursively(scratch, RecursiveDeleteOption.ALLOW_INSECURE);
            }
        } catch (IOException e) {
            throw new InvalidInputException("directory=" + scratch + " cannot be deleted: " + e.getMessage(), e);
        }
    }
}
