package dev.lockstep.history;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.NameOrder;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.recording.HistoryFiles;
import dev.lockstep.store.LockstepVersion;
import java.io.PrintStream;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * The run database, opened exclusively by this process. It contains everything recorded before it was opened, including
 * the completed runs of sessions that are still in progress.
 */
public final class HistoryStore implements AutoCloseable {

    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(30);

    private final StoreLock lock;
    private final Database database;
    private final boolean isComplete;

    private HistoryStore(StoreLock lock, Database database, boolean isComplete) {
        this.isComplete = isComplete;
        this.lock = lock;
        this.database = database;
    }

    /** Like {@link #open(HistoryFiles, Consumer)}, but discards messages. */
    public static HistoryStore open(Path file) {
        return open(new HistoryFiles(file), message -> {});
    }

    /**
     * Imports pending sessions as {@link #open(HistoryFiles, Consumer)} does, then reopens the database read-only.
     * Queries cannot modify it or access any other file.
     */
    public static HistoryStore openReadOnly(HistoryFiles files, Consumer<String> messages) {
        HistoryStore imported = open(files, messages);
        imported.close();
        StoreLock lock = StoreLock.acquire(files, LOCK_TIMEOUT, messages);
        try {
            return new HistoryStore(lock, Database.openReadOnly(files.store()), imported.isComplete);
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /**
     * Opens the database, creating it if necessary, and imports pending spool files.
     *
     * @param messages receives a notice when waiting for the lock, and for each spool file that cannot be imported
     * @throws InvalidInputException if another process holds the lock for too long, or the file is not a run database,
     *     is from a newer version, or cannot be read or written
     */
    public static HistoryStore open(HistoryFiles files, Consumer<String> messages) {
        return open(files, LOCK_TIMEOUT, messages);
    }

    /** Like {@link #open(HistoryFiles, Consumer)}, with a custom timeout for the lock. */
    @Internal
    public static HistoryStore open(HistoryFiles files, Duration timeout, Consumer<String> messages) {
        StoreLock lock = StoreLock.acquire(files, timeout, messages);
        try {
            StoreFormat.createIfMissing(files.store());
            Database database = Database.open(files.store());
            try {
                StoreFormat.requireKnown(database, files.store());
                return new HistoryStore(lock, database, new SpoolImporter(database, files, messages).importSpool());
            } catch (RuntimeException e) {
                database.close();
                throw e;
            }
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Returns up to {@code limit} matching sessions, newest first. */
    public List<SessionRow> sessions(HistoryFilter filter, int limit) {
        return new SessionQueries(database).newest(filter, limit);
    }

    /** Looks up the verdicts and marks of the sessions. */
    @Internal
    public SessionList list(List<SessionRow> sessions) {
        return new SessionQueries(database).list(sessions);
    }

    /** Returns the mean of the runs' median latencies, by the id of each session that has a p99 latency. It may be a lower bound. */
    @Internal
    public Map<String, Number> medians(List<SessionRow> sessions) {
        return new SessionQueries(database).medians(sessions);
    }

    /**
     * Returns the session with the given id, id prefix or id suffix.
     *
     * @throws InvalidInputException unless exactly one session matches
     */
    public SessionRow session(String id) {
        return new SessionQueries(database).named(id);
    }

    /** Returns the sessions that started before a UTC time and are no longer running, newest first. */
    public List<SessionRow> before(LocalDateTime time) {
        return new SessionQueries(database).before(time);
    }

    /** Atomically deletes sessions, their runs, and any scenarios that are no longer referenced. */
    public void remove(List<SessionRow> sessions) {
        database.inTransaction(() -> {
            for (SessionRow session : sessions) {
                for (String table : List.of("figure", "threshold", "origin")) {
                    database.execute(
                            "DELETE FROM stored." + table
                                    + " WHERE run IN (SELECT run FROM stored.run WHERE session = ?)",
                            session.session());
                }
                for (String table : List.of("verdict", "page", "run", "session")) {
                    database.execute("DELETE FROM stored." + table + " WHERE session = ?", session.session());
                }
            }
            database.execute(
                    "DELETE FROM stored.scenario WHERE scenario_hash NOT IN (SELECT scenario_hash FROM stored.run)");
        });
        database.execute("CHECKPOINT");
    }

    /** Returns the first {@code limit} runs of a session. */
    public List<RunRow> runs(SessionRow session, int limit) {
        return new RunQueries(database).ofSession(session.session(), limit);
    }

    /**
     * Returns up to {@code limit} runs of a session, from the one with the number {@code from}.
     *
     * @param omitsPassed whether to leave out those that passed their checks and crossed no threshold
     */
    @Internal
    public List<RunRow> runs(SessionRow session, int from, boolean omitsPassed, int limit) {
        return new RunQueries(database).ofSession(session.session(), from, omitsPassed, limit);
    }

    /**
     * Returns the page of a session's outcome. It has none if it did not get that far, or is of an earlier release.
     *
     * @throws InvalidInputException if a later release has stored what this one cannot show
     */
    @Internal
    public Optional<Page> page(SessionRow session) {
        return database
                .query(row -> row.getString(1), "SELECT content FROM stored.page WHERE session = ?", session.session())
                .stream()
                .findFirst()
                .map(StoredPage::read);
    }

    /** Returns the ids of the sessions that have a {@link #page}. */
    @Internal
    public Set<String> sessionsWithPages() {
        return Set.copyOf(database.query(row -> row.getString(1), "SELECT session FROM stored.page"));
    }

    /** Returns the thresholds of some runs of a session, by their ids. */
    @Internal
    public Map<String, RunThresholds> thresholds(SessionRow session, List<RunRow> runs) {
        return new RunQueries(database).thresholds(session.session(), runs);
    }

    /** Returns whether every spool file could be imported. */
    @Internal
    public boolean isComplete() {
        return isComplete;
    }

    /**
     * Returns a run with its scenario and full result.
     *
     * @param run the run's id, as in {@link RunRow}
     */
    @Internal
    public Optional<StoredRunResult> run(String run) {
        return new RunQueries(database).whole(run);
    }

    /**
     * Returns the mean of a metric for each distinct scenario with the given name. Only virtual-time runs that failed
     * no check are included.
     *
     * @param figure the name or alias of one of the {@link #metrics}
     */
    @Internal
    public List<ScenarioMean> means(String scenario, String figure) {
        return new RunQueries(database)
                .means(scenario, metrics().require(figure).name());
    }

    /**
     * Returns the metrics that queries accept: those registered for the stored scenarios, and those that some run has
     * reported.
     */
    public MetricRegistry metrics() {
        return new StoredScenarios(database).metrics();
    }

    /**
     * Returns metrics over time, grouped by scenario, parameters and clock.
     *
     * @param measures the metrics to include, from those that {@link #metrics} lists
     * @throws InvalidInputException if a metric is unknown
     */
    public List<Trend> trends(HistoryFilter filter, Period period, List<String> measures) {
        return new TrendQueries(database).trends(filter, period, measures);
    }

    /**
     * Prints the matching runs, oldest first.
     *
     * @param format any format except {@link ExportFormat#PARQUET}
     */
    public void export(HistoryFilter filter, ExportFormat format, PrintStream out) {
        new Export(database, filter).print(format, out);
    }

    /**
     * Atomically writes the matching runs to a file, oldest first.
     *
     * @throws InvalidInputException if the file cannot be written
     */
    public void export(HistoryFilter filter, ExportFormat format, Path file) {
        new Export(database, filter).write(format, file);
    }

    /**
     * Runs an SQL query and streams the result to {@code rows}.
     *
     * @throws InvalidInputException if the query is invalid or not permitted
     */
    public void query(String sql, Rows rows) {
        database.rows(rows, sql);
    }

    /**
     * Saves a document, replacing any with the same kind and name. It is committed when this method returns.
     *
     * @param kind the type of document, such as {@code baseline}
     */
    public void save(String kind, String name, JsonNode content) {
        database.inTransaction(() -> {
            database.execute("DELETE FROM stored.document WHERE kind = ? AND name = ?", kind, name);
            database.execute(
                    "INSERT INTO stored.document VALUES (?, ?, ?, ?, ?)",
                    kind,
                    name,
                    Times.stored(Instant.now()),
                    LockstepVersion.current(),
                    LockstepMapper.json().write(content));
        });
    }

    /** Returns the document with the given kind and name, if any. */
    public Optional<Document> find(String kind, String name) {
        return database
                .query(
                        HistoryStore::document,
                        "SELECT kind, name, saved_at, lockstep_version, content FROM documents WHERE kind = ? AND name"
                                + " = ?",
                        kind,
                        name)
                .stream()
                .findFirst();
    }

    /** Returns all documents of a kind, sorted by name. */
    public List<Document> documents(String kind) {
        return database
                .query(
                        HistoryStore::document,
                        "SELECT kind, name, saved_at, lockstep_version, content FROM documents WHERE kind = ?",
                        kind)
                .stream()
                .sorted(Comparator.comparing(Document::name, NameOrder.INSTANCE))
                .toList();
    }

    @Override
    public void close() {
        try {
            database.close();
        } finally {
            lock.close();
        }
    }

    private static Document document(ResultSet row) throws SQLException {
        return new Document(
                row.getString(1),
                row.getString(2),
                Times.of(row, 3),
                row.getString(4),
                LockstepMapper.json().readTree(row.getString(5)));
    }
}
