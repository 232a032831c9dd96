package dev.lockstep.history;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.recording.HistoryFiles;
import dev.lockstep.recording.SpooledSession;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Imports spool files into the run database, one transaction per file. The database records how many bytes of each file
 * it has imported and resumes from that offset. An import therefore survives a crash at any point, and a running
 * session is imported incrementally. A file is deleted once its session has ended and it is fully imported.
 */
final class SpoolImporter {

    private final Database database;
    private final HistoryFiles files;
    private final Consumer<String> messages;

    /**
     * Creates an importer.
     *
     * @param messages receives a notice for each file that cannot be imported; such files are left in place
     */
    SpoolImporter(Database database, HistoryFiles files, Consumer<String> messages) {
        this.database = database;
        this.files = files;
        this.messages = messages;
    }

    /** Imports all spool files, and returns whether none was rejected. */
    boolean importSpool() {
        boolean isComplete = true;
        List<String> running = new ArrayList<>();
        for (Path file : SpooledSession.files(files)) {
            try {
                if (!importSpool(file)) {
                    running.add(SpooledSession.idOf(file));
                }
            } catch (InvalidInputException e) {
                messages.accept("not imported into the history: " + e.getMessage());
                isComplete = false;
            }
        }
        markOthersAborted(running);
        return isComplete;
    }

    /** Imports the new part of a file, and returns whether its session is over. */
    private boolean importSpool(Path file) {
        Optional<SpooledSession> found = SpooledSession.open(file);
        if (found.isEmpty()) {
            return false;
        }
        try (SpooledSession session = found.get()) {
            database.inTransaction(() -> {
                try (SessionRows rows = new SessionRows(database, SpooledSession.idOf(file))) {
                    long bytes = session.read(rows.importedBytes(), rows);
                    rows.finish(bytes, session.isLiving());
                }
            });
            if (!session.isLiving()) {
                session.delete();
            }
            return !session.isLiving();
        }
    }

    /** Marks sessions as aborted if they are recorded as running but have no spool file with a live writer. */
    private void markOthersAborted(List<String> running) {
        database
                .query(
                        row -> row.getString(1),
                        "SELECT session FROM stored.session WHERE state = ?",
                        SessionRows.RUNNING)
                .stream()
                .filter(session -> !running.contains(session))
                .forEach(session -> database.execute(
                        "UPDATE stored.session SET state = ? WHERE session = ?", SessionRows.BROKEN_OFF, session));
    }
}
