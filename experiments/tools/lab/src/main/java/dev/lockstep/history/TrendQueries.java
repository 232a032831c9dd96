package dev.lockstep.history;

import dev.lockstep.comparison.FieldDifference;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NameOrder;
import dev.lockstep.history.TrendSeries.Batch;
import dev.lockstep.recording.RunLine;
import dev.lockstep.scenario.real.ResourceValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Reads trends from the run database: one for each distinct scenario, whatever its name. */
final class TrendQueries {

    /**
     * The probes of a search are different scenarios, so a search is identified by its first probe. So are trials for which an
     * experiment generates the initial state and faults from each seed. A lower bound is never the best value of a search.
     * A run that failed a check has no values, because it ended early.
     * Real runs with payloads, without them, and from before they were recorded define resources differently, so each have a trend.
     * A run without an origin is of an earlier release, which may have stored its revision in the result or as a parameter.
     */
    private static final String BATCHES = """
        WITH settings AS (
            SELECT DISTINCT scenario_hash,
                md5(json_merge_patch(content, '{"options": {"initialState": null}, "faults": null}')) AS setting
            FROM scenarios
        ), labels AS (
            SELECT run, json_merge_patch(parameters, '{"runtimeRevision": null}') AS label FROM runs
        ), wanted AS (
            SELECT r.run, r.scenario, r.protocol, r.clock, r.held, r.cpu_seconds, r.events, r.fingerprint,
                coalesce(json_extract_string(o.content, 'runtimeRevision'),
                    json_extract_string(r.result, 'runtimeRevision'),
                    json_extract_string(r.parameters, 'runtimeRevision'), '0')::INTEGER AS runtime_revision,
                s.kind IN ('saturate', 'tune', 'diagnose') AS is_search,
                CASE WHEN is_search THEN json_object('search', s.kind)
                    WHEN count(DISTINCT coalesce(p.value, -1)) OVER (PARTITION BY r.scenario, l.label, r.clock) > 1
                        THEN json_merge_patch(l.label, json_object('payloads',
                            CASE p.value WHEN 1 THEN 'yes' WHEN 0 THEN 'no' ELSE 'unrecorded' END))
                    ELSE l.label END AS parameters,
                CASE WHEN is_search THEN arg_min(r.scenario_hash, r.number) OVER (PARTITION BY r.session, r.scenario)
                    WHEN s.kind = 'run' AND count(DISTINCT r.seed) OVER trials = count(*) OVER trials
                        THEN arg_min(r.scenario_hash, r.number) OVER trials
                    ELSE r.scenario_hash END AS hash,
                strftime(date_trunc('$period', r.finished_at), '%Y-%m-%d') AS period,
                coalesce(f.value, 0) AS revision
            FROM stored.run r JOIN sessions s USING (session) LEFT JOIN figures f ON f.run = r.run AND f.name = '$revision'
                LEFT JOIN figures p ON p.run = r.run AND p.name = '$payloads'
                JOIN labels l ON l.run = r.run
                LEFT JOIN stored.origin o ON o.run = r.run
                LEFT JOIN settings USING (scenario_hash)
            WHERE $filter
            WINDOW trials AS (PARTITION BY r.session, setting)
        ), batches AS (
            SELECT scenario, parameters, clock, is_search, hash, period, runtime_revision, revision,
                min(protocol) AS protocol,
                md5(string_agg(DISTINCT nullif(fingerprint, '') ORDER BY nullif(fingerprint, ''))) AS fingerprints,
                count(*) AS runs, count(*) FILTER (NOT held) AS failed,
                sum(cpu_seconds) AS cpu, (sum(events) FILTER (cpu_seconds IS NOT NULL))::DOUBLE AS events
            FROM wanted GROUP BY ALL
        ), superseded AS (
            SELECT run, array_to_string(string_split(name, '.')[5:], '.') AS metric
            FROM wanted JOIN figures USING (run) WHERE starts_with(name, '$added')
            QUALIFY value < max(value) OVER (PARTITION BY scenario, parameters, clock, metric)
        ), measured AS (
            SELECT wanted.*, f.value,
                CASE WHEN EXISTS (FROM superseded o WHERE o.run = f.run AND f.name IN (o.metric, '$bound' || o.metric))
                    THEN '$superseded' || f.name ELSE f.name END AS name
            FROM wanted JOIN figures f USING (run)
            WHERE held AND NOT (is_search AND EXISTS (FROM figures b WHERE b.run = f.run AND b.name = '$bound' || f.name))
        ), metrics AS (
            SELECT scenario, parameters, clock, hash, period, runtime_revision, revision, name,
                count(*) AS present, sum(value) AS total, min(value) AS low, max(value) AS high
            FROM measured GROUP BY ALL
        )
        SELECT * FROM batches LEFT JOIN metrics USING (scenario, parameters, clock, hash, period, runtime_revision, revision)
        ORDER BY hash, period, runtime_revision, revision
        """;

    private static final int MAX_FIELDS = 4;
    private static final int HASH_DIGITS = 8;

    /** Runs that users would refer to in the same way, although their scenarios may differ. */
    private record Label(String scenario, String parameters, String clock, boolean isSearch) {}

    private final Database database;
    private final StoredScenarios scenarios;
    private final StoredDefinitions definitions;

    TrendQueries(Database database) {
        this.database = database;
        this.scenarios = new StoredScenarios(database);
        this.definitions = new StoredDefinitions(database);
    }

    /**
     * Returns the trends of all matching scenarios.
     *
     * @param measures the names or aliases of the metrics to watch
     * @throws InvalidInputException if a metric is unknown
     */
    List<Trend> trends(HistoryFilter filter, Period period, List<String> measures) {
        List<String> names = scenarios.metrics().resolve(measures);
        HistoryFilter.Condition condition = filter.onRuns();
        String sql = BATCHES.replace("$period", period.name().toLowerCase(Locale.ROOT))
                .replace("$revision", RunLine.METRICS_REVISION)
                .replace("$payloads", ResourceValues.PAYLOADS)
                .replace("$added", RunLine.ADDED)
                .replace("$bound", RunLine.LOWER_BOUND)
                .replace("$superseded", TrendSeries.SUPERSEDED)
                .replace("$filter", condition.sql());
        Map<Label, Map<String, List<Batch>>> labels = new LinkedHashMap<>();
        database.forEach(row -> add(row, labels), sql, condition.values());
        List<Trend> trends = new ArrayList<>();
        labels.forEach((label, byHash) -> trends.addAll(trendsOf(label, byHash, names)));
        trends.sort(Comparator.comparing(Trend::scenario, NameOrder.INSTANCE)
                .thenComparing(trend -> trend.parameters().toString(), NameOrder.INSTANCE)
                .thenComparing(Trend::clock));
        return trends;
    }

    private void add(ResultSet row, Map<Label, Map<String, List<Batch>>> labels) throws SQLException {
        Label label = new Label(
                row.getString("scenario"),
                row.getString("parameters"),
                row.getString("clock"),
                row.getBoolean("is_search"));
        List<Batch> batches = labels.computeIfAbsent(label, first -> new LinkedHashMap<>())
                .computeIfAbsent(row.getString("hash"), first -> new ArrayList<>());
        String period = row.getString("period");
        int revision = (int) row.getDouble("revision");
        int runtimeRevision = row.getInt("runtime_revision");
        Batch batch = batches.isEmpty() ? null : batches.getLast();
        if (batch == null
                || !batch.period().equals(period)
                || batch.runtimeRevision() != runtimeRevision
                || batch.revision() != revision) {
            batch = new Batch(
                    period,
                    runtimeRevision,
                    row.getString("fingerprints"),
                    revision,
                    definitions.revisions(row.getString("protocol"), revision),
                    row.getLong("runs"),
                    row.getLong("failed"),
                    row.getDouble("cpu"),
                    row.getDouble("events"),
                    new TreeMap<>());
            batches.add(batch);
        }
        String name = row.getString("name");
        if (name != null
                && !name.equals(RunLine.METRICS_REVISION)
                && (!name.startsWith(RunLine.REVISION) || name.startsWith(RunLine.ADDED))) {
            batch.values()
                    .put(
                            name,
                            new TrendSeries.Values(
                                    row.getLong("present"),
                                    row.getDouble("total"),
                                    row.getDouble("low"),
                                    row.getDouble("high")));
        }
    }

    private List<Trend> trendsOf(Label label, Map<String, List<Batch>> byHash, List<String> measures) {
        Map<JsonNode, List<String>> variants = new LinkedHashMap<>();
        byHash.forEach((hash, batches) -> variants.computeIfAbsent(
                        scenarios.identity(hash, batches.get(0).runtimeRevision()), first -> new ArrayList<>())
                .add(hash));
        RevisedScenarios.join(variants, hash -> byHash.getOrDefault(hash, List.of()));
        List<JsonNode> identities = List.copyOf(variants.keySet());
        List<Trend> trends = new ArrayList<>();
        variants.forEach((identity, hashes) -> {
            SortedMap<String, String> parameters = RunQueries.parameters(label.parameters());
            if (identities.size() > 1) {
                parameters.putAll(distinction(identity, identities.get(trends.isEmpty() ? 1 : 0)));
                parameters.put("scenarioHash", hashes.get(0).substring(0, HASH_DIGITS));
            }
            List<Batch> batches = hashes.stream()
                    .flatMap(hash -> byHash.getOrDefault(hash, List.of()).stream())
                    .toList();
            trends.add(new TrendSeries(batches, scenarios.metrics(hashes.get(0)), label.isSearch())
                    .trend(label.scenario(), parameters, label.clock(), measures));
        });
        return trends;
    }

    /**
     * Returns the first few fields that distinguish two scenarios. Options are skipped if the protocols differ, because
     * they then always differ.
     */
    private static Map<String, String> distinction(JsonNode scenario, JsonNode other) {
        boolean isSameProtocol = scenario.path("protocol").equals(other.path("protocol"));
        return FieldDifference.between(scenario, other).stream()
                .filter(field -> isSameProtocol || !field.path().startsWith("options"))
                .limit(MAX_FIELDS)
                .collect(Collectors.toMap(FieldDifference::path, FieldDifference::first));
    }
}
