package dev.lockstep.history;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.recording.RunLine;
import dev.lockstep.recording.VerdictLine;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.real.ResourceValues;
import dev.lockstep.sweep.RunFigures;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Queries for the sessions in the run database. */
final class SessionQueries {

    /** Means are computed only for sessions whose runs are comparable: same scenario, same clock. */
    private static final String SELECT = """
        WITH wanted AS (
            SELECT * FROM sessions s WHERE %s ORDER BY started_at DESC, session DESC LIMIT ?
        ), alike AS (
            SELECT session, min(fingerprint) AS fingerprint, count(*) AS runs
            FROM runs WHERE session IN (SELECT session FROM wanted)
            GROUP BY session HAVING count(DISTINCT scenario_hash || clock) = 1
        ), means AS (
            SELECT r.session, %s AS operations_per_second, %s AS latency_p99_millis
            FROM alike a JOIN runs r USING (session) LEFT JOIN figures f USING (run) GROUP BY r.session
        )
        SELECT w.* EXCLUDE (fingerprint),
            (SELECT count(DISTINCT run) FROM runs r JOIN figures f USING (run)
                WHERE r.session = w.session AND r.held AND f.name IN ('%s', '%s')
                    AND r.session NOT IN (SELECT session FROM verdicts WHERE status = 'PASSED')) AS undecided,
            m.operations_per_second, m.latency_p99_millis,
            coalesce(w.fingerprint, CASE WHEN a.runs = 1 THEN a.fingerprint END) AS fingerprint
        FROM wanted w LEFT JOIN alike a USING (session) LEFT JOIN means m USING (session)
        ORDER BY started_at DESC, session DESC
        """;

    private final Database database;

    SessionQueries(Database database) {
        this.database = database;
    }

    /** Returns the most recent matching sessions, newest first. */
    List<SessionRow> newest(HistoryFilter filter, int limit) {
        HistoryFilter.Condition condition = filter.onSessions();
        return select(condition.sql(), limit, condition.values());
    }

    /** Returns the sessions that started before the given time and are no longer running. */
    List<SessionRow> before(LocalDateTime time) {
        return select("s.started_at < ? AND s.state <> ?", Integer.MAX_VALUE, time, SessionRows.RUNNING);
    }

    /**
     * Returns the session with the given id, id prefix or id suffix.
     *
     * @throws InvalidInputException unless exactly one session matches
     */
    SessionRow named(String id) {
        List<SessionRow> found = select("starts_with(s.session, ?) OR ends_with(s.session, ?)", 3, id, id);
        if (found.size() == 1) {
            return found.get(0);
        }
        throw new InvalidInputException(
                found.isEmpty()
                        ? "session=" + id + " is unknown; 'lockstep history' lists the newest ones"
                        : "session=" + id + " must identify one session, but matches "
                                + String.join(
                                        " or ",
                                        found.stream().map(SessionRow::session).toList()));
    }

    SessionList list(List<SessionRow> sessions) {
        Set<String> crossed = Set.copyOf(database.query(
                row -> row.getString(1),
                "SELECT DISTINCT session FROM runs JOIN thresholds USING (run) WHERE NOT met"));
        Map<String, VerdictLine> recorded = new HashMap<>();
        database.forEach(
                row -> recorded.put(
                        row.getString(1),
                        new VerdictLine(
                                row.getString(2), row.getString(3).lines().toList())),
                "SELECT session, status, findings FROM verdicts");
        Map<String, SessionVerdict> verdicts = new LinkedHashMap<>();
        for (SessionRow session : sessions) {
            VerdictLine line = recorded.get(session.session());
            verdicts.put(
                    session.session(),
                    line == null
                            ? SessionVerdict.of(session)
                            : SessionVerdict.of(
                                    session,
                                    Conclusion.valueOf(line.status()),
                                    line.findings(),
                                    crossed.contains(session.session())));
        }
        return new SessionList(
                sessions,
                marked(sessions, ResourceValues.INVALID_TIMINGS),
                marked(sessions, RunLine.LOWER_BOUND + RunFigures.LATENCY_P99),
                verdicts);
    }

    Map<String, Number> medians(List<SessionRow> sessions) {
        Map<String, Double> all = new HashMap<>();
        database.forEach(
                row -> all.put(row.getString(1), row.getDouble(2)),
                "SELECT session, avg(f.value) FROM runs JOIN figures f USING (run) WHERE f.name = ? GROUP BY session",
                RunFigures.LATENCY_P50);
        List<String> censored = marked(sessions, RunLine.LOWER_BOUND + RunFigures.LATENCY_P50);
        Map<String, Number> medians = new LinkedHashMap<>();
        for (SessionRow session : sessions) {
            Double median = all.get(session.session());
            if (median != null && session.latencyP99Millis() != null) {
                medians.put(session.session(), LowerBound.when(censored.contains(session.session()), median));
            }
        }
        return medians;
    }

    /** Returns the ids of the sessions that have a run with a positive value of a metric. */
    private List<String> marked(List<SessionRow> sessions, String metric) {
        Set<String> all = Set.copyOf(database.query(
                row -> row.getString(1),
                "SELECT DISTINCT session FROM runs JOIN figures f USING (run) WHERE f.name = ? AND f.value > 0",
                metric));
        return sessions.stream().map(SessionRow::session).filter(all::contains).toList();
    }

    private List<SessionRow> select(String condition, int limit, Object... values) {
        List<@Nullable Object> all = new ArrayList<>(Arrays.asList(values));
        all.add(limit);
        return database.query(
                SessionQueries::row,
                String.format(
                        Locale.ROOT,
                        SELECT,
                        condition,
                        RunQueries.mean(RunFigures.OPERATIONS_PER_SECOND),
                        RunQueries.mean(RunFigures.LATENCY_P99),
                        RunLine.UNDECIDED_CHECKS,
                        RunLine.UNCHECKED),
                all.toArray());
    }

    private static SessionRow row(ResultSet row) throws SQLException {
        return new SessionRow(
                row.getString("session"),
                row.getString("kind"),
                row.getString("command"),
                row.getString("subject"),
                row.getString("state"),
                row.getObject("runs_planned", Integer.class),
                Times.of(row, row.findColumn("started_at")),
                row.getTimestamp("ended_at") == null ? null : Times.of(row, row.findColumn("ended_at")),
                row.getObject("exit_code", Integer.class),
                row.getString("fingerprint"),
                row.getString("lockstep_version"),
                row.getString("commit"),
                row.getBoolean("changed"),
                row.getString("host"),
                row.getString("system"),
                row.getInt("processors"),
                row.getString("jvm"),
                row.getLong("runs"),
                row.getLong("failed"),
                number(row, "operations_per_second"),
                number(row, "latency_p99_millis"),
                row.getLong("undecided"));
    }

    static @Nullable Double number(ResultSet row, String column) throws SQLException {
        double value = row.getDouble(column);
        return row.wasNull() ? null : value;
    }
}
