package dev.lockstep.history;

import com.google.common.collect.Streams;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.NameOrder;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.recording.RunLine;
import dev.lockstep.recording.RunOrigin;
import dev.lockstep.scenario.Expectations;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.store.migration.OmittedFields;
import dev.lockstep.store.migration.StoredRevision;
import dev.lockstep.store.migration.StoredVerdicts;
import dev.lockstep.threshold.RunThreshold;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Queries for the runs in the run database. */
final class RunQueries {

    private static final String RUNS = """
        WITH wanted AS (
            SELECT * FROM runs WHERE session = ? ORDER BY number LIMIT ?
        )
        SELECT r.*, (SELECT json_group_object(f.name, f.value) FROM figures f WHERE f.run = r.run) AS figures,
            (SELECT json_object('undecided', w.result->'$.undecided', 'checks', w.result->'$.checks',
                        'faults', w.result->'$.faults', 'stopped', w.result->'$.stopped',
                        'expectations', w.result->'$.expectations')
                    FROM results w WHERE w.run = r.run) AS facts
        FROM wanted r ORDER BY number
        """;

    private static final String HAS_NOT_PASSED =
            String.format(Locale.ROOT, """
        (NOT held OR run IN (SELECT run FROM figures WHERE name IN ('%s', '%s'))
            OR run IN (SELECT run FROM thresholds WHERE met IS NOT TRUE))
        """, RunLine.UNDECIDED_CHECKS, RunLine.UNCHECKED);

    private final Database database;

    RunQueries(Database database) {
        this.database = database;
    }

    /** Returns the SQL for the mean of a metric over the runs {@code r} with the values {@code f}. It is null if a run failed or lacks it. */
    static String mean(String metric) {
        String ofMetric = " FILTER (r.held AND f.name = '" + metric.replace("'", "''") + "')";
        return "CASE WHEN count(*)" + ofMetric + " = count(DISTINCT r.run) THEN avg(f.value)" + ofMetric + " END";
    }

    /** Returns the first runs of a session, in order. */
    List<RunRow> ofSession(String session, int limit) {
        return database.query(RunQueries::row, RUNS, session, limit);
    }

    /** Like {@link #ofSession(String, int)}, from the run with a number, and optionally without those that passed. */
    List<RunRow> ofSession(String session, int from, boolean omitsPassed, int limit) {
        String condition = "session = ? AND number >= ?" + (omitsPassed ? " AND " + HAS_NOT_PASSED : "");
        return database.query(RunQueries::row, RUNS.replace("session = ?", condition), session, from, limit);
    }

    /** Returns the thresholds of some runs of a session, by their ids. */
    Map<String, RunThresholds> thresholds(String session, List<RunRow> runs) {
        Map<String, List<RunThreshold>> stored = new HashMap<>();
        database.forEach(
                row -> stored.computeIfAbsent(row.getString("run"), first -> new ArrayList<>())
                        .add(new RunThreshold(
                                row.getString("threshold"),
                                row.getObject("met", Boolean.class),
                                row.getString("outcome"))),
                "SELECT * FROM stored.threshold WHERE starts_with(run, ?) ORDER BY position",
                session + "/");
        // only a session that got as far as its verdict has recorded all thresholds
        boolean isComplete = !database.query(
                        row -> row.getString(1), "SELECT status FROM verdicts WHERE session = ?", session)
                .isEmpty();
        Map<String, RunThresholds> thresholds = new LinkedHashMap<>();
        for (RunRow run : runs) {
            List<RunThreshold> outcomes = stored.getOrDefault(run.run(), List.of());
            thresholds.put(
                    run.run(), outcomes.isEmpty() && !isComplete ? RunThresholds.UNKNOWN : RunThresholds.of(outcomes));
        }
        return thresholds;
    }

    /** Returns a run with its scenario and full result. */
    Optional<StoredRunResult> whole(String run) {
        List<RunRow> found = database.query(RunQueries::row, RUNS.replace("session = ?", "run = ?"), run, 1);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        RunThresholds thresholds =
                thresholds(run.substring(0, run.lastIndexOf('/')), found).getOrDefault(run, RunThresholds.UNKNOWN);
        return database
                .query(
                        row -> whole(found.get(0), thresholds, row),
                        "SELECT s.content, r.result, o.content AS origin FROM stored.run r"
                                + " JOIN stored.scenario s USING (scenario_hash) LEFT JOIN stored.origin o USING (run)"
                                + " WHERE r.run = ? LIMIT 1",
                        run)
                .stream()
                .findFirst();
    }

    private static StoredRunResult whole(RunRow run, RunThresholds thresholds, ResultSet row) throws SQLException {
        JsonNode scenario = LockstepMapper.json().readTree(row.getString("content"));
        JsonNode result = LockstepMapper.json().readTree(row.getString("result"));
        RunOrigin origin = origin(row.getString("origin"));
        OmittedFields.fillInResolved(
                scenario, origin == null ? StoredRevision.ofResult(result) : origin.runtimeRevision());
        return new StoredRunResult(
                run, scenario, result, verdict(result.deepCopy(), run.held(), run.figures()), thresholds, origin);
    }

    private static @Nullable RunOrigin origin(@Nullable String json) {
        LockstepMapper mapper = LockstepMapper.json();
        return json == null ? null : mapper.bind(mapper.readTree(json), RunOrigin.class);
    }

    /** Returns the mean of a metric for each distinct scenario with the given name that has one, over the runs of the current revision. */
    List<ScenarioMean> means(String scenario, String figure) {
        return database.query(
                row -> new ScenarioMean(
                        LockstepMapper.json().readTree(row.getString("content")),
                        row.getLong("runs"),
                        row.getDouble("mean")),
                "SELECT any_value(s.content) AS content, count(DISTINCT r.run) AS runs, " + mean(figure) + " AS mean"
                        + " FROM stored.run r JOIN stored.scenario s USING (scenario_hash) JOIN stored.origin o USING (run)"
                        + " LEFT JOIN stored.figure f ON f.run = r.run AND f.name = ?"
                        + " WHERE r.scenario = ? AND r.clock = 'virtual'"
                        + " AND json_extract_string(o.content, 'runtimeRevision')::INTEGER = ?"
                        + " GROUP BY scenario_hash HAVING mean IS NOT NULL ORDER BY scenario_hash",
                figure,
                scenario,
                RuntimeRevision.LATEST);
    }

    /** Parses the scenario overrides from their JSON column. */
    static SortedMap<String, String> parameters(String json) {
        SortedMap<String, String> parameters = new TreeMap<>(NameOrder.INSTANCE);
        fields(json).forEach((name, value) -> parameters.put(name, JsonNodes.text(value)));
        return parameters;
    }

    private static RunRow row(ResultSet row) throws SQLException {
        Map<String, Double> figures = figures(Objects.requireNonNullElse(row.getString("figures"), "{}"));
        JsonNode facts = LockstepMapper.json().readTree(Objects.requireNonNullElse(row.getString("facts"), "{}"));
        Verdict verdict = verdict(facts, row.getBoolean("held"), figures);
        return new RunRow(
                row.getString("run"),
                row.getString("clock"),
                row.getString("scenario"),
                row.getString("protocol"),
                parameters(row.getString("parameters")),
                row.getLong("seed"),
                row.getString("fingerprint"),
                row.getBoolean("held"),
                row.getString("violation"),
                row.getLong("events"),
                row.getDouble("wall_seconds"),
                SessionQueries.number(row, "cpu_seconds"),
                Times.of(row, row.findColumn("finished_at")),
                figures,
                undecided(facts),
                verdict.status(),
                verdict.subjects());
    }

    /** Pages and lists show the status, which no expectation changes. */
    private static Verdict verdict(JsonNode result, boolean held, Map<String, Double> figures) {
        return StoredVerdicts.verdict(result, Expectations.DEFAULT)
                .orElseGet(() -> Judge.ofStored(
                        Expectations.DEFAULT,
                        !held,
                        undecided(result).stream().map(Undecided::check).toList(),
                        !figures.containsKey(RunLine.UNCHECKED)));
    }

    /** The results of early releases lack this field. */
    private static List<Undecided> undecided(JsonNode result) {
        return Streams.stream(result.path("undecided"))
                .map(check -> LockstepMapper.json().bind(check, Undecided.class))
                .toList();
    }

    private static Map<String, Double> figures(String json) {
        SortedMap<String, Double> figures = new TreeMap<>(MetricOrder.ORDER);
        fields(json).forEach((name, value) -> figures.put(name, value.doubleValue(0)));
        figures.keySet().removeIf(name -> name.startsWith(RunLine.REVISION));
        return figures;
    }

    private static Map<String, JsonNode> fields(String json) {
        SortedMap<String, JsonNode> fields = new TreeMap<>(NameOrder.INSTANCE);
        LockstepMapper.json()
                .readTree(json)
                .properties()
                .forEach(field -> fields.put(field.getKey(), field.getValue()));
        return fields;
    }
}
