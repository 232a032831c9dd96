package dev.lockstep.disk;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.store.AtomicFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The {@code owner.txt} file of a storage directory: one line that describes the cluster, then one line for each seed
 * that has used it.
 */
final class OwnerFile {

    private static final String FILE = "owner.txt";

    /** Each run advances the clocks of nodes, which must not overflow. */
    private static final int MAX_RUNS = 10_000;

    private final Path file;
    private final List<String> lines;
    private final String seed;

    /**
     * Reads and validates the file, if it exists.
     *
     * @throws IllegalArgumentException if the directory belongs to another cluster, or the seed was used before
     */
    OwnerFile(Path folder, String owner, long seed) throws IOException {
        this.file = folder.resolve(FILE);
        this.seed = "seed " + seed;
        this.lines =
                new ArrayList<>(Files.exists(file) ? Files.readAllLines(file, StandardCharsets.UTF_8) : List.of(owner));
        if (lines.isEmpty()) {
            throw new IllegalArgumentException(
                    file + " is corrupted: it is empty, but must begin with the line '" + owner + "'");
        }
        if (!lines.get(0).equals(owner)) {
            throw new IllegalArgumentException(
                    folder + " contains the storage of " + lines.get(0) + ", not of " + owner);
        }
        if (runs() >= MAX_RUNS) {
            throw new IllegalArgumentException(
                    folder + " has reached the limit of " + MAX_RUNS + " runs: use another directory");
        }
        if (lines.contains(this.seed)) {
            throw new IllegalArgumentException(folder + " was already used with seed " + seed
                    + ": use a different seed, or replicas would mistake new clients for those of the earlier run");
        }
    }

    /** Returns the number of runs that have written to the directory. */
    synchronized int runs() {
        return lines.size() - 1;
    }

    /** Records that this run has started writing. Idempotent. */
    synchronized void runBegins() {
        if (!lines.contains(seed)) {
            try {
                AtomicFiles.write(file, String.join("\n", lines) + "\n" + seed + "\n");
            } catch (InvalidInputException e) {
                throw new UncheckedIOException(e.getMessage(), new IOException(e));
            }
            lines.add(seed);
        }
    }
}
