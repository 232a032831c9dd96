package dev.lockstep.explore.corpus;

import dev.lockstep.data.InvalidInputException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The writes that only let an exploration resume. After one has failed, as on a full disk, the others are omitted, and the search
 * continues to its verdict.
 */
public final class ProgressWrites {

    private @Nullable InvalidInputException failure;

    /** Executes a write, unless an earlier one has failed. */
    public synchronized void attempt(Runnable write) {
        if (failure == null) {
            try {
                write.run();
            } catch (InvalidInputException unwritten) {
                failure = unwritten;
            }
        }
    }

    /** Returns why the progress is not saved, if it is not. */
    public synchronized Optional<String> failure() {
        return Optional.ofNullable(failure).map(Throwable::getMessage);
    }
}
