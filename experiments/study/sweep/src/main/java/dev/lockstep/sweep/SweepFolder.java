package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.StoredMetric;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.DirectoryLock;
import dev.lockstep.store.EarlierResults;
import dev.lockstep.store.LockstepVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Stores a sweep in a directory. Except for {@code timing.csv}, the files are byte-for-byte reproducible, regardless of
 * the number of workers:
 *
 * <ul>
 *   <li>{@code runs.csv}: one row per run, with its parameters, provenance and metrics;
 *   <li>{@code runs.jsonl}: one JSON object per run, with its faults and its result except for latency over time;
 *   <li>{@code cells.csv}: the mean, standard deviation and 95% confidence interval of each metric in each cell,
 *       written at the end;
 *   <li>{@code sweep.json}: the plan, and whether it has completed;
 *   <li>{@code timing.csv}: the wall-clock time, CPU time and worker of each run.
 * </ul>
 *
 * <p>Rows are written whole and in grid order, so the files hold a prefix of the runs whenever the process exits.
 * {@code runs.jsonl} is written first and may have one more row than the others. Runs that complete out of order are
 * journaled in {@code ahead.jsonl}, so that a resumed sweep does not repeat them.
 */
public final class SweepFolder implements SweepSink, AutoCloseable {

    static final String RUNS_CSV = "runs.csv";
    static final String RUNS_JSONL = "runs.jsonl";
    static final String CELLS_CSV = "cells.csv";
    static final String TIMING_CSV = "timing.csv";
    /** The file that defines the sweep in a directory. */
    @Internal
    public static final String SWEEP_JSON = "sweep.json";

    private static final String CAPSULES = "capsules";

    /** An empty file that marks the trials of {@code run}, which may be repeated in the same directory, as a single run may. */
    private static final String TRIALS = ".trials";

    private final Path directory;

    private final RunCodec codec;

    /** The content of {@code sweep.json}. Resuming preserves its version and description, which explain the earlier rows. */
    private StoredSweep stored;

    private Function<SweepRun, String> versions = run -> LockstepVersion.current();
    private final StoredRowReader kept;
    private final RowFile objects;
    private final CsvFile runs;
    private final CsvFile timing;
    private final OutOfOrderJournal journal;
    /** The number of rows in each file when the directory was opened. */
    private final int storedObjects;

    private final int storedRuns;
    private final int storedTimings;
    private int rows;

    private SweepFolder(Path directory, SweepPlan plan) {
        this.directory = directory;

        this.codec = new RunCodec(plan);
        boolean isResumed = Files.exists(directory.resolve(SWEEP_JSON));
        stored = isResumed ? StoredSweep.read(directory) : StoredSweep.of(plan);
        if (!isResumed) {
            writePlan(false);
        }
        Path objectsFile = directory.resolve(RUNS_JSONL);
        storedObjects = LineFiles.truncate(objectsFile, plan.runs());
        if (stored.complete() && storedObjects < plan.runs()) {
            writePlan(false);
        }
        storedRuns = rowsOf(directory.resolve(RUNS_CSV));
        storedTimings = rowsOf(directory.resolve(TIMING_CSV));
        objects = Files.exists(objectsFile) ? RowFile.append(objectsFile) : RowFile.create(objectsFile);
        runs = csv(directory.resolve(RUNS_CSV), RunsCsvRow.columns(plan));
        timing = csv(directory.resolve(TIMING_CSV), List.of("cell", "seed", "worker", "wallSeconds", "cpuSeconds"));
        kept = new StoredRowReader(directory, plan, storedObjects);
        // Journaled runs do not record their version, so a different version repeats them.
        boolean isSameVersion = stored.lockstepVersion().equals(LockstepVersion.current());
        journal = new OutOfOrderJournal(directory, isSameVersion ? kept.ahead() : List.of(), storedObjects);
    }

    /** Truncates a CSV file to at most as many rows as {@code runs.jsonl} has, and returns its number of data rows. */
    private int rowsOf(Path file) {
        return Math.max(0, LineFiles.truncate(file, storedObjects + 1) - 1);
    }

    private static CsvFile csv(Path file, List<String> columns) {
        try {
            // Recreate a file that was truncated within its header.
            if (Files.exists(file) && Files.size(file) == 0) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new InvalidInputException("file=" + file + " cannot be written: " + e.getMessage(), e);
        }
        return Files.exists(file) ? CsvFile.append(file) : CsvFile.create(file, columns);
    }

    /**
     * Starts a sweep in a directory that the caller has locked and will release.
     *
     * @throws InvalidInputException if the directory already contains a sweep, or is not writable
     */
    static SweepFolder create(DirectoryLock lock, SweepPlan plan) {
        return new SweepFolder(requireFree(lock.directory()), plan);
    }

    /**
     * Resumes the sweep in a directory that the caller has locked and will release, or starts it if there is none. Stored runs of
     * another runtime revision, or of other definitions of the metrics, are first repeated. A finished sweep keeps its rows, unless a
     * threshold needs a metric that they lack.
     *
     * @param meetsNewRuns whether its runs will be reported together with those of another sweep that are measured now
     * @throws InvalidInputException if the directory contains a different sweep, or if a stored run does not repeat; the
     *     directory is then unchanged
     */
    static SweepFolder resume(
            DirectoryLock lock, SweepExecution execution, boolean meetsNewRuns, Consumer<String> status) {
        Path directory = requireSame(lock.directory(), execution.plan());
        if (Files.exists(directory.resolve(SWEEP_JSON))) {
            updateMetrics(directory, execution, meetsNewRuns, status);
        }
        return new SweepFolder(directory, execution.plan());
    }

    /** Repeats the stored runs if they were measured differently than new ones will be. */
    private static void updateMetrics(
            Path directory, SweepExecution execution, boolean meetsNewRuns, Consumer<String> status) {
        StoredSweep stored = StoredSweep.read(directory);
        SweepPlan plan = execution.plan();
        for (StoredMetric metric : stored.added()) {
            if (plan.addedMetrics().stream().noneMatch(other -> other.name().equals(metric.name()))) {
                if (!stored.lacksMetricOf(plan)) {
                    throw metric.missing("the sweep in " + directory);
                }
                status.accept("removing     the metric " + metric.name() + ", which is no longer measured");
            }
        }
        if (stored.lacksMetricOf(plan)
                || stored.lacksAnyOf(execution.gated(), plan, directory)
                || (stored.isOutdated(plan) && (meetsNewRuns || !isFinished(directory)))) {
            RepeatedRuns.inPlace(directory, execution, status);
        } else if (!stored.isOfOtherRevision()) {
            // the runs of another revision may differ without any edit
            CodeEdits.requireSameRuns(directory, execution);
            CodeEdits.requireSameMetrics(directory, execution, plan.cells().size());
        }
    }

    /** Returns whether a directory has all rows of a sweep. */
    static boolean isFinished(Path directory) {
        if (!Files.exists(directory.resolve(SWEEP_JSON))) {
            return false;
        }
        StoredSweep stored = StoredSweep.read(directory);
        return stored.isFinished(LineFiles.count(directory.resolve(RUNS_JSONL), stored.runs()));
    }

    /**
     * Checks that a directory contains either this sweep or no sweep, and returns the directory.
     *
     * @throws InvalidInputException listing the differences, if it contains another sweep
     */
    public static Path requireSame(Path directory, SweepPlan plan) {
        if (!Files.exists(directory.resolve(SWEEP_JSON))) {
            return requireFree(directory);
        }
        StoredSweep stored = StoredSweep.read(directory);
        List<String> changes = stored.changesTo(plan, isFinished(directory));
        if (!changes.isEmpty()) {
            throw new InvalidInputException("--resume requires the same sweep as in " + directory
                    + (stored.isOfOtherRevision() ? ", which is of " + RuntimeRevision.text(stored.revisions()) : "")
                    + ", but " + String.join("; ", changes));
        }
        return directory;
    }

    /**
     * Returns the sink for an execution that saves its runs here. Each run goes to {@code first} before its row is written, so that
     * a saved run has its capsule even if the process dies.
     *
     * @param isResumed whether the execution continues from the stored runs, whose number {@code status} then receives
     */
    @Internal
    public SweepSink saving(SweepExecution execution, boolean isResumed, Consumer<String> status, SweepSink first) {
        if (isResumed) {
            execution.goingOnFrom(kept);
            status.accept(
                    "resumed      after " + NumberFormats.counted(kept.count(), "run") + " saved in " + directory);
        } else {
            execution.storedSweep().ifPresent(shard -> {
                stored = stored.measuredAs(shard);
                writePlan(false);
            });
        }
        versions = execution::versionOf;
        return new Both(first, this);
    }

    private record Both(SweepSink first, SweepSink second) implements SweepSink {

        @Override
        public void ended(SweepRun run) {
            first.ended(run);
            second.ended(run);
        }

        @Override
        public void completed(SweepRun run) {
            first.completed(run);
            second.completed(run);
        }
    }

    /**
     * Returns the runs that were already stored when the directory was opened. They must be reported before any new
     * run.
     */
    @Internal
    public KeptRuns kept() {
        return kept;
    }

    /**
     * Checks that a directory contains no sweep files, and returns it. The directory need not exist.
     *
     * @throws InvalidInputException naming the first sweep file found
     */
    public static Path requireFree(Path directory) {
        for (String name : List.of(
                SWEEP_JSON,
                RUNS_CSV,
                RUNS_JSONL,
                CELLS_CSV,
                TIMING_CSV,
                CAPSULES,
                OutOfOrderJournal.NAME,
                StoredThresholds.FILE)) {
            if (Files.exists(directory.resolve(name))) {
                throw new InvalidInputException("--out " + directory + " must not contain another sweep, but has "
                        + name + ": choose a new directory, or continue that sweep with --resume");
            }
        }
        return directory;
    }

    /** Returns whether a directory has trials, which other trials may supersede. */
    @Internal
    public static boolean hasTrials(Path directory) {
        return Files.exists(directory.resolve(TRIALS));
    }

    /** Prepares a locked directory for a sweep, or for trials, which move {@linkplain #hasTrials earlier ones} to a subdirectory. */
    @Internal
    public static void prepare(DirectoryLock lock, boolean areTrials, boolean isResumed, Consumer<String> status) {
        Path directory = lock.directory();
        try {
            if (!areTrials) {
                Files.deleteIfExists(directory.resolve(TRIALS));
            } else if (!isResumed) {
                List<String> earlier = hasTrials(directory)
                        ? List.of(
                                RUNS_CSV,
                                RUNS_JSONL,
                                CELLS_CSV,
                                TIMING_CSV,
                                OutOfOrderJournal.NAME,
                                StoredThresholds.FILE,
                                SWEEP_JSON)
                        : List.of();
                EarlierResults.copy(directory, earlier, status);
                for (String name : earlier) {
                    Files.deleteIfExists(directory.resolve(name));
                }
                AtomicFiles.write(requireFree(directory).resolve(TRIALS), "");
            }
        } catch (IOException e) {
            throw new InvalidInputException("directory=" + directory + " cannot be written: " + e.getMessage(), e);
        }
    }

    /** Returns the path of {@code runs.csv} in a sweep directory. */
    @Internal
    public static Path runs(Path directory) {
        return directory.resolve(RUNS_CSV);
    }

    /** Returns the subdirectory for the reproduction files (capsules) of a sweep. */
    public static Path capsules(Path directory) {
        return directory.resolve(CAPSULES);
    }

    @Override
    public void ended(SweepRun run) {
        journal.add(run);
    }

    @Override
    public void completed(SweepRun run) {
        int row = rows++;
        String version = row < storedObjects ? kept.version() : versions.apply(run);
        if (row == 0) {
            stored = stored.with(version, stored.complete());
        }
        if (row >= storedObjects) {
            objects.add(LockstepMapper.json().write(codec.row(run, version)));
        }
        if (row >= storedRuns) {
            runs.add(RunsCsvRow.of(run, version));
        }
        if (row >= storedTimings) {
            addTiming(run);
        }
        journal.reported(run.index());
    }

    private void addTiming(SweepRun run) {
        RunResult result = run.result();
        Map<String, Object> cost = new LinkedHashMap<>();
        cost.put("cell", run.cell().index());
        cost.put("seed", result.seed());
        cost.put("worker", run.worker());
        cost.put("wallSeconds", result.wallSeconds());
        cost.put("cpuSeconds", result.cpuSeconds());
        timing.add(cost);
    }

    /** Writes {@code cells.csv} and records whether the sweep is complete. */
    public void finish(SweepResult result) {
        finish(result, CellColumns.NONE);
    }

    /** Like {@link #finish(SweepResult)}, with additional columns in {@code cells.csv}. */
    @Internal
    public void finish(SweepResult result, CellColumns more) {
        List<String> lines = CellRows.of(result, more);
        AtomicFiles.write(directory.resolve(CELLS_CSV), String.join("\n", lines) + "\n");
        // after a power failure, a sweep that is marked complete must have all its rows
        List.of(RUNS_JSONL, RUNS_CSV, TIMING_CSV).forEach(name -> RowFile.sync(directory.resolve(name)));
        journal.finish(result.isComplete());
        // a finished sweep stays readable for the release that wrote it
        if (!stored.complete()) {
            writePlan(result.isComplete());
        }
    }

    @Override
    public void close() {
        objects.close();
        runs.close();
        timing.close();
        journal.close();
        kept.close();
    }

    private void writePlan(boolean isComplete) {
        stored = stored.with(stored.lockstepVersion(), isComplete);
        stored.write(directory);
    }
}
