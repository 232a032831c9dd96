package dev.lockstep.cli.study;

import dev.lockstep.cli.shared.CommandEntryPoint;
import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.results.Outcome;
import dev.lockstep.runner.SavedSearch;
import dev.lockstep.runner.StudyTask;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Runs the search of {@code saturate}, {@code tune} or {@code diagnose}. */
final class SearchRun {

    static final String OUT_HELP = "Save the capsules and the table of the search (search.csv) in DIR.";

    private SearchRun() {}

    /** Claims the directory, if there is one, before anything is printed or recorded. */
    static Outcome run(StudyTask search, @Nullable Path out, CommandSession session) {
        if (out != null) {
            session.claimOutput(out);
            SavedSearch.requireFree("--out ", out);
        }
        return CommandEntryPoint.run(SavedSearch.of(search, out), session);
    }
}
