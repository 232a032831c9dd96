package dev.lockstep.cli.study;

import dev.lockstep.bench.BaselineRerun;
import dev.lockstep.bench.BenchSuite;
import dev.lockstep.bench.SavedBaseline;
import dev.lockstep.bench.SuiteOrigin;
import dev.lockstep.data.InputFiles;
import dev.lockstep.data.InvalidInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The suite that {@code baseline compare} runs.
 *
 * @param file its file; null if the baseline's stored copy runs
 * @param choice says which suite was chosen; null if the user named it
 * @param isSubset whether the user named it, and it has only cases of the baseline
 */
record ComparedSuite(
        BaselineRerun rerun,
        @Nullable String file,
        @Nullable String choice,
        boolean isSubset) {

    private static final String STORED = "the baseline's stored copy runs; for another, pass --suite";

    /** Selects the file of {@code --suite}. */
    static ComparedSuite named(SavedBaseline saved, String file) {
        BenchSuite suite = BenchSuite.read(file);
        BaselineRerun rerun = BaselineRerun.of(saved, "--suite", suite);
        // the added cases omit those that the baseline's filters reject, and a renamed case can be one of them
        boolean isSubset = rerun.baseline().cases().size() == suite.cases().size();
        return new ComparedSuite(rerun, file, null, isSubset);
    }

    /**
     * Selects the file from which the baseline was saved, or the stored copy if there is no such file.
     *
     * @param baselineFile null in the run database
     * @throws InvalidInputException if the file exists but is unusable, because the stored copy would hide that edit
     */
    static ComparedSuite original(SavedBaseline saved, @Nullable Path baselineFile) {
        SuiteOrigin origin = saved.suite();
        if (origin == null) {
            return stored(saved, "the baseline names no suite file, so ");
        }
        List<Path> places = origin.places(baselineFile);
        // a file whose existence is unknown, as in a directory without permission, must not count as gone
        List<Path> found =
                places.stream().filter(place -> !Files.notExists(place)).toList();
        if (found.isEmpty()) {
            String names = places.stream().map(SuiteOrigin::shown).collect(Collectors.joining(" or "));
            return stored(saved, "suite " + names + " was not found, so ");
        }
        Path place = found.get(0);
        String file = SuiteOrigin.shown(place);
        String others = found.stream()
                .filter(other -> !InputFiles.isSame(other, place))
                .map(other -> "; for " + SuiteOrigin.shown(other) + ", pass --suite")
                .collect(Collectors.joining());
        BenchSuite suite = origin.read(place);
        try {
            BaselineRerun rerun = BaselineRerun.of(saved, "the suite", suite);
            return new ComparedSuite(rerun, file, "suite " + file + " runs in its current version" + others, false);
        } catch (InvalidInputException e) {
            // the command line does not name the file
            throw new InvalidInputException(file + ": " + e.getMessage(), e);
        }
    }

    private static ComparedSuite stored(SavedBaseline saved, String cause) {
        return new ComparedSuite(BaselineRerun.of(saved.baseline()), null, cause + STORED, false);
    }
}
