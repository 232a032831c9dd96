package dev.lockstep.sweep;

import com.google.common.base.Splitter;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.LockstepVersion;
import dev.lockstep.store.migration.FormerFileNames;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads stored runs sequentially from the directory of a sweep. */
final class StoredRowReader implements KeptRuns {

    private static final double[] UNKNOWN = {0, 0, 0};

    private final Path directory;
    private final SweepPlan plan;
    private final RunCodec codec;
    private final int count;
    private final StoredSweep stored;
    private final BufferedReader rows;
    /** The reader of {@code timing.csv}, which may be missing or shorter than the run file. */
    private final @Nullable BufferedReader timings;

    private int line;
    private String version = LockstepVersion.current();

    /**
     * Opens the stored runs.
     *
     * @param count the number of stored rows
     * @throws InvalidInputException if the directory cannot be read
     */
    StoredRowReader(Path directory, SweepPlan plan, int count) {
        this(directory, plan, count, hashesOf(StoredSweep.read(directory), count));
    }

    /** A finished sweep of another revision gets no new rows, so its runs need not repeat. */
    private static KnownHashes hashesOf(StoredSweep stored, int count) {
        return stored.isOfOtherRevision() && stored.isFinished(count)
                ? new KnownHashes(true)
                : KnownHashes.ofResumedSweep();
    }

    /** Opens one of several shards that share a cache of verified hashes. */
    StoredRowReader(Path directory, SweepPlan plan, int count, KnownHashes known) {
        this.directory = directory;
        this.plan = plan;
        this.stored = StoredSweep.read(directory);
        this.codec = new RunCodec(plan, JsonNodes.text(stored.scenario().path("description")), known);
        this.count = count;
        Path timing = directory.resolve(SweepFolder.TIMING_CSV);
        try {
            this.rows = Files.newBufferedReader(directory.resolve(SweepFolder.RUNS_JSONL));
            this.timings = Files.exists(timing) ? Files.newBufferedReader(timing) : null;
            line(timings);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public int count() {
        return count;
    }

    @Override
    public SweepRun next(int index) {
        line++;
        try {
            JsonNode row = LockstepMapper.json().readTree(String.valueOf(rows.readLine()));
            version = JsonNodes.text(row.path("lockstepVersion"));
            return codec.read(index, row, capsule(index), parseTiming(line(timings)));
        } catch (IOException e) {
            throw failed(e);
        } catch (InvalidInputException e) {
            throw new InvalidInputException(
                    "file=" + directory.resolve(SweepFolder.RUNS_JSONL) + " line " + line + ": " + e.getMessage(), e);
        }
    }

    @Override
    public String version() {
        return version;
    }

    @Override
    public StoredSweep sweep() {
        return stored;
    }

    /** Returns the reproduction file of a failed run, or null if no check failed or the file was deleted. */
    private @Nullable Capsule capsule(int index) {
        Cell cell = plan.cellOf(index);
        String name = cell.scenario().name();
        Path capsules = SweepFolder.capsules(directory);
        Path file = Capsule.file(capsules, name, "cell-" + cell.index(), plan.seedOf(index));
        if (!Files.exists(file)) {
            file = Capsule.file(capsules, FormerFileNames.stemOf(name), "cell-" + cell.index(), plan.seedOf(index));
        }
        return Files.exists(file) ? Capsule.read(file) : null;
    }

    private static double[] parseTiming(@Nullable String line) {
        List<String> cells = line == null ? List.of() : Splitter.on(',').splitToList(line);
        try {
            return cells.size() < 5
                    ? UNKNOWN
                    : new double[] {
                        Double.parseDouble(cells.get(3)),
                        Double.parseDouble(cells.get(4)),
                        Double.parseDouble(cells.get(2))
                    };
        } catch (NumberFormatException e) {
            return UNKNOWN;
        }
    }

    private static @Nullable String line(@Nullable BufferedReader reader) throws IOException {
        return reader == null ? null : reader.readLine();
    }

    @Override
    public List<SweepRun> ahead() {
        return OutOfOrderJournal.read(directory, codec).stream()
                .filter(run -> run.index() >= count)
                .toList();
    }

    @Override
    public void close() {
        try {
            rows.close();
            if (timings != null) {
                timings.close();
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private InvalidInputException failed(IOException e) {
        return new InvalidInputException("directory=" + directory + " cannot be read: " + e.getMessage(), e);
    }
}
