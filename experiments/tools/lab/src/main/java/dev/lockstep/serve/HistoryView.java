package dev.lockstep.serve;

import com.google.common.collect.Lists;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.history.HistoryFilter;
import dev.lockstep.history.HistoryStore;
import dev.lockstep.history.RunRow;
import dev.lockstep.history.SessionList;
import dev.lockstep.history.SessionRow;
import dev.lockstep.history.SessionVerdict;
import dev.lockstep.history.StoredPage;
import dev.lockstep.history.StoredRunResult;
import dev.lockstep.history.report.HistoryReport;
import dev.lockstep.history.report.RunComparison;
import dev.lockstep.history.report.SessionReport;
import dev.lockstep.history.report.StoredRunPage;
import dev.lockstep.page.Page;
import dev.lockstep.recording.HistoryFiles;
import dev.lockstep.results.FrameText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The web UI's queries of the run database. The database is opened for each query, so that other processes can use it
 * in between.
 */
final class HistoryView {

    private static final int MAX_SESSIONS = 500;
    private static final int MAX_RUNS = 500;
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(3);
    private static final int UNAVAILABLE = 503;
    private static final int NOT_FOUND = 404;

    private final @Nullable HistoryFiles files;

    HistoryView(@Nullable HistoryFiles files) {
        this.files = files;
    }

    /**
     * The most recent sessions.
     *
     * @param table a row for each
     * @param reports the ids of those that have a stored page
     */
    record Sessions(
            List<SessionRow> sessions, Map<String, SessionVerdict> verdicts, JsonNode table, Set<String> reports) {

        static Sessions of(SessionList list, Map<String, Number> medians, Set<String> reports) {
            return new Sessions(
                    list.sessions(), list.verdicts(), StoredPage.of(HistoryReport.withMedians(list, medians)), reports);
        }
    }

    /**
     * Some runs of a session.
     *
     * @param runs their ids
     * @param table a row for each
     * @param next the number of the first run that did not fit, or null
     */
    record Runs(
            SessionRow session,
            SessionVerdict verdict,
            boolean hasReport,
            List<String> runs,
            JsonNode table,
            @Nullable Integer next) {}

    Sessions sessions() {
        if (files == null) {
            return Sessions.of(new SessionList(List.of()), Map.of(), Set.of());
        }
        return withStore(store -> {
            List<SessionRow> sessions = store.sessions(HistoryFilter.ALL, MAX_SESSIONS);
            return Sessions.of(store.list(sessions), store.medians(sessions), store.sessionsWithPages());
        });
    }

    /** Returns the runs of a session from the one with a number, optionally without those that passed. */
    Runs runs(String id, int from, boolean omitsPassed) {
        return withStore(store -> {
            SessionRow session = store.session(id);
            SessionVerdict verdict = verdictOf(session, store);
            List<RunRow> found = store.runs(session, from, omitsPassed, MAX_RUNS + 1);
            List<RunRow> runs = found.subList(0, Math.min(found.size(), MAX_RUNS));
            SessionReport report = new SessionReport(session, runs, verdict, store.thresholds(session, runs), null);
            return new Runs(
                    session,
                    verdict,
                    store.sessionsWithPages().contains(session.session()),
                    Lists.transform(runs, RunRow::run),
                    StoredPage.of(FrameText.table(report.table()).toTable()),
                    found.size() > MAX_RUNS ? numberOf(found.getLast().run()) : null);
        });
    }

    /** Returns the page that a session has stored. */
    Page sessionReport(String id) {
        return withStore(store -> storedPage(store.session(id), store))
                .orElseThrow(() -> new HttpStatusException(
                        NOT_FOUND,
                        "session=" + id + " has no report, because it has not finished or is of an earlier release."
                                + " Each of its runs has one"));
    }

    /** Returns the page of a simulated or real run. */
    Page runReport(String id) {
        return withStore(store -> {
            StoredRunResult stored = stored(id, store);
            SessionRow session = store.session(sessionOf(id));
            Optional<Page> ofSession = isOneRun(session) ? storedPage(session, store) : Optional.empty();
            try {
                return ofSession.orElseGet(() -> StoredRunPage.of(stored, session, verdictOf(session, store)));
            } catch (IllegalArgumentException e) {
                throw new HttpStatusException(
                        NOT_FOUND, "run=" + id + " cannot be shown by this version: " + e.getMessage());
            }
        });
    }

    /** Returns the page that compares two runs. */
    Page comparison(String first, String other) {
        return withStore(store -> new RunComparison(stored(first, store), stored(other, store)))
                .page();
    }

    /** Returns the id of the session in the id of a run. */
    static String sessionOf(String run) {
        return run.substring(0, Math.max(0, run.lastIndexOf('/')));
    }

    private static Integer numberOf(String run) {
        return Integer.valueOf(run.substring(run.lastIndexOf('/') + 1));
    }

    private static Optional<Page> storedPage(SessionRow session, HistoryStore store) {
        Optional<StoredRunResult> only = isOneRun(session) ? store.run(session.session() + "/0") : Optional.empty();
        return store.page(session)
                .map(page -> StoredRunPage.withEnd(page, session, verdictOf(session, store)))
                .map(page -> only.map(run -> StoredRunPage.repeating(page, run, session))
                        .orElse(page));
    }

    private static boolean isOneRun(SessionRow session) {
        return session.kind().equals("run") && session.runs() == 1 && Objects.equals(session.runsPlanned(), 1);
    }

    private static SessionVerdict verdictOf(SessionRow session, HistoryStore store) {
        return store.list(List.of(session)).verdictOf(session);
    }

    private static StoredRunResult stored(String id, HistoryStore store) {
        return store.run(id).orElseThrow(() -> new HttpStatusException(NOT_FOUND, "run=" + id + " is unknown"));
    }

    /** Opens the database and runs one query. Synchronized, because only one thread of one process may have it open. */
    private synchronized <T> T withStore(Function<HistoryStore, T> query) {
        if (files == null) {
            throw new HttpStatusException(NOT_FOUND, "the run database is disabled");
        }
        HistoryStore opened;
        try {
            opened = HistoryStore.open(files, LOCK_TIMEOUT, message -> {});
        } catch (InvalidInputException e) {
            throw new HttpStatusException(UNAVAILABLE, String.valueOf(e.getMessage()));
        }
        try (HistoryStore store = opened) {
            return query.apply(store);
        } catch (InvalidInputException e) {
            throw new HttpStatusException(NOT_FOUND, String.valueOf(e.getMessage()));
        }
    }
}
