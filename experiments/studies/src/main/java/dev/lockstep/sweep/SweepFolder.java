package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.DirectoryLock;
import dev.lockstep.store.LockstepVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a sweep in a folder. All files but {@code timing.csv} have the same bytes whenever and with however many workers
 * the sweep is carried out:
 *
 * <ul>
 *   <li>{@code runs.csv}: a row for each run with its parameters, provenance and figures;
 *   <li>{@code runs.jsonl}: a JSON object for each run with its result, latency over time left out, and the faults that it had;
 *   <li>{@code cells.csv}: mean, standard deviation and 95 % interval of each figure in each cell, at the end;
 *   <li>{@code sweep.json}: the plan, and whether all of it has been carried out;
 *   <li>{@code timing.csv}: what each run cost, and which worker carried it out.
 * </ul>
 *
 * <p>Rows come in the order of the grid, and whole: whenever the process ends, the files have the first so many runs;
 * {@code runs.jsonl} is written first, and may have one more than the others. Runs that have ended before their turn wait in
 * {@code ahead.jsonl}, so that nobody has to repeat them.
 */
public final class SweepFolder implements SweepSink, AutoCloseable {

    static final String RUNS_CSV = "runs.csv";
    static final String RUNS_JSONL = "runs.jsonl";
    private static final String CELLS_CSV = "cells.csv";
    static final String TIMING_CSV = "timing.csv";
    /** The file that defines the sweep in a directory. */
    @Internal
    public static final String SWEEP_JSON = "sweep.json";

    private static final String CAPSULES = "capsules";

    private final Path folder;

    private final RunText text;

    /** The content of {@code sweep.json}. Resuming preserves its version and description, which explain the earlier rows. */
    private StoredSweep stored;

    private Function<SweepRun, String> versions = run -> LockstepVersion.current();
    private final KeptRows kept;
    private final RowFile objects;
    private final CsvFile runs;
    private final CsvFile timing;
    private final AheadFile ahead;
    /** How many runs have a row in each of these files. */
    private final int objectsKept;

    private final int runsKept;
    private final int timingKept;
    private int rows;

    /** Null if the caller holds the lock. */
    private @Nullable DirectoryLock ownLock;

    private SweepFolder(Path folder, SweepPlan plan) {
        this.folder = folder;

        this.text = new RunText(plan);
        stored = Files.exists(folder.resolve(SWEEP_JSON)) ? StoredSweep.read(folder) : StoredSweep.of(plan);
        writePlan(false);
        Path objectsFile = folder.resolve(RUNS_JSONL);
        objectsKept = WholeLines.keep(objectsFile, plan.runs());
        runsKept = rowsOf(folder.resolve(RUNS_CSV));
        timingKept = rowsOf(folder.resolve(TIMING_CSV));
        objects = Files.exists(objectsFile) ? RowFile.append(objectsFile) : RowFile.create(objectsFile);
        runs = csv(folder.resolve(RUNS_CSV), RunsCsvRow.columns(plan));
        timing = csv(folder.resolve(TIMING_CSV), List.of("cell", "seed", "worker", "wallSeconds", "cpuSeconds"));
        kept = new KeptRows(folder, plan, objectsKept);
        // runs that ended out of order do not record their version, so another version repeats them
        boolean isSameVersion = stored.lockstepVersion().equals(LockstepVersion.current());
        ahead = new AheadFile(folder, isSameVersion ? kept.ahead() : List.of(), objectsKept);
    }

    /** The rows of a file with a line of headers, cut off where {@code runs.jsonl} ends. */
    private int rowsOf(Path file) {
        return Math.max(0, WholeLines.keep(file, objectsKept + 1) - 1);
    }

    private static CsvFile csv(Path file, List<String> columns) {
        try {
            // one that was cut off within its headers begins anew
            if (Files.exists(file) && Files.size(file) == 0) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new InvalidInputException("file=" + file + " cannot be written: " + e.getMessage(), e);
        }
        return Files.exists(file) ? CsvFile.append(file) : CsvFile.create(file, columns);
    }

    /**
     * Begins a sweep in a directory, which stays locked until {@link #close}.
     *
     * @throws InvalidInputException if the folder has another sweep, is in use, or cannot be written to
     */
    public static SweepFolder create(Path folder, SweepPlan plan) {
        return lockAndOpen(folder, plan, false);
    }

    /**
     * Goes on with the sweep in a folder, whatever has ended it, or begins one if there is none.
     *
     * @throws InvalidInputException if the folder is in use, or has another sweep, with what has changed
     */
    public static SweepFolder resume(Path folder, SweepPlan plan) {
        return lockAndOpen(folder, plan, true);
    }

    private static SweepFolder lockAndOpen(Path folder, SweepPlan plan, boolean isResumed) {
        DirectoryLock lock = DirectoryLock.acquire(folder);
        try {
            SweepFolder files = open(lock, plan, isResumed);
            files.ownLock = lock;
            return files;
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Begins or resumes a sweep in a directory that the caller has locked and will release. */
    @Internal
    public static SweepFolder open(DirectoryLock lock, SweepPlan plan, boolean isResumed) {
        Path folder = lock.directory();
        return new SweepFolder(isResumed ? requireSame(folder, plan) : requireFree(folder), plan);
    }

    /**
     * Checks that a folder has this sweep, or none. Returns it.
     *
     * @throws InvalidInputException naming what has changed
     */
    public static Path requireSame(Path folder, SweepPlan plan) {
        if (!Files.exists(folder.resolve(SWEEP_JSON))) {
            return requireFree(folder);
        }
        StoredSweep stored = StoredSweep.read(folder);
        StoredSweep wanted = StoredSweep.of(plan);
        List<String> changes = PlanChanges.between(stored.identityAgainst(wanted), wanted.identityAgainst(stored));
        if (!changes.isEmpty()) {
            throw new InvalidInputException(
                    "--resume requires the same sweep as in " + folder + ", but " + String.join("; ", changes));
        }
        return folder;
    }

    /** Labels each row with the version that executed its run, which for merged shards may not be this one. */
    @Internal
    public void useVersionsOf(SweepExecution execution) {
        versions = execution::versionOf;
    }

    /** The runs that the folder had from the beginning: to be told again before others. */
    @Internal
    public KeptRuns kept() {
        return kept;
    }

    /**
     * Checks that a folder has nothing of a sweep; it need not be there. Returns it.
     *
     * @throws InvalidInputException naming the file that it has
     */
    public static Path requireFree(Path folder) {
        for (String name : List.of(SWEEP_JSON, RUNS_CSV, RUNS_JSONL, CELLS_CSV, TIMING_CSV, CAPSULES, AheadFile.NAME)) {
            if (Files.exists(folder.resolve(name))) {
                throw new InvalidInputException("--out " + folder + " must not contain another sweep, but has " + name
                        + ": choose a new directory, or continue that sweep with --resume");
            }
        }
        return folder;
    }

    /** The table of runs of a sweep in this folder. */
    @Internal
    public static Path runs(Path folder) {
        return folder.resolve(RUNS_CSV);
    }

    /** Where capsules of a sweep in this folder go. */
    public static Path capsules(Path folder) {
        return folder.resolve(CAPSULES);
    }

    @Override
    public void ended(SweepRun run) {
        ahead.add(run);
    }

    @Override
    public void completed(SweepRun run) {
        int row = rows++;
        String version = row < objectsKept ? kept.version() : versions.apply(run);
        if (row == 0) {
            stored = stored.with(version, false);
        }
        if (row >= objectsKept) {
            objects.add(LockstepMapper.json().write(text.row(run, version)));
        }
        if (row >= runsKept) {
            runs.add(RunsCsvRow.of(run, version));
        }
        if (row >= timingKept) {
            addCost(run);
        }
        ahead.told(run.index());
    }

    private void addCost(SweepRun run) {
        RunResult result = run.result();
        Map<String, Object> cost = new LinkedHashMap<>();
        cost.put("cell", run.cell().index());
        cost.put("seed", result.seed());
        cost.put("worker", run.worker());
        cost.put("wallSeconds", result.wallSeconds());
        cost.put("cpuSeconds", result.cpuSeconds());
        timing.add(cost);
    }

    /** Writes what is known at the end: the cells, and whether the sweep is complete. */
    public void finish(SweepResult result) {
        finish(result, CellColumns.NONE);
    }

    /** The same with more columns for the cells. */
    @Internal
    public void finish(SweepResult result, CellColumns more) {
        List<String> lines = CellRows.of(result, more);
        AtomicFiles.write(folder.resolve(CELLS_CSV), String.join("\n", lines) + "\n");
        // after a power failure, a sweep that is marked complete must have all its rows
        List.of(RUNS_JSONL, RUNS_CSV, TIMING_CSV).forEach(name -> RowFile.sync(folder.resolve(name)));
        ahead.finish(result.isComplete());
        writePlan(result.isComplete());
    }

    @Override
    public void close() {
        try {
            objects.close();
            runs.close();
            timing.close();
            ahead.close();
            kept.close();
        } finally {
            if (ownLock != null) {
                ownLock.close();
            }
        }
    }

    private void writePlan(boolean isComplete) {
        AtomicFiles.write(
                folder.resolve(SWEEP_JSON),
                LockstepMapper.json().write(stored.with(stored.lockstepVersion(), isComplete)) + "\n");
    }
}
