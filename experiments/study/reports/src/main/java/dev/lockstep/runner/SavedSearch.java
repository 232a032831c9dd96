package dev.lockstep.runner;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.store.Arguments;
import dev.lockstep.sweep.SweepFolder;
import dev.lockstep.views.FrameFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A capacity search, tuning or diagnosis that saves its capsules and its table in a directory. */
public final class SavedSearch implements StudyTask {

    private static final String TABLE = "search.csv";

    private final StudyTask search;
    private final Path directory;

    private SavedSearch(StudyTask search, Path directory) {
        this.search = search;
        this.directory = directory;
    }

    /** Returns the search itself if there is no directory. */
    public static StudyTask of(StudyTask search, @Nullable Path directory) {
        return directory == null ? search : new SavedSearch(search, directory);
    }

    /**
     * Rejects a directory that has the results of a search or a sweep.
     *
     * @param source what precedes the directory in the message, such as {@code saveTo=}
     */
    public static void requireFree(String source, Path directory) {
        for (Path file : List.of(
                directory.resolve(TABLE), directory.resolve(SweepFolder.SWEEP_JSON), SweepFolder.capsules(directory))) {
            if (Files.exists(file)) {
                throw new InvalidInputException(source + directory + " must not contain other results, but has "
                        + file.getFileName() + ": choose a new directory");
            }
        }
    }

    @Override
    public Plan plan() {
        return search.plan();
    }

    @Override
    public Optional<Frame> tableColumns(List<String> metrics) {
        return search.tableColumns(metrics);
    }

    @Override
    public Optional<Duration> timeLimit() {
        return search.timeLimit();
    }

    @Override
    public Outcome run(RunLog log, EntryPoint entry) {
        return entry.locking(directory, lock -> {
            requireFree(entry.hint("--out ", "saveTo="), directory);
            Outcome outcome = search.run(log.savingTo(SweepFolder.capsules(directory)), entry);
            Path table = directory.resolve(TABLE);
            FrameFiles.write(outcome.savedTable(), table, false);
            outcome.summary().footer("table", table.toString());
            return outcome;
        });
    }

    @Override
    public Optional<Arguments> repeat(long seed) {
        return search.repeat(seed);
    }

    @Override
    public boolean isRealTime() {
        return search.isRealTime();
    }

    @Override
    public void stop() {
        search.stop();
    }
}
