package dev.lockstep.history;

import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.CommonMetrics;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.recording.RunLine;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.real.ProcessMetric;
import dev.lockstep.store.ScenarioIdentity;
import dev.lockstep.store.migration.OmittedFields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The scenarios in the run database and their metrics, for the duration of one query. */
final class StoredScenarios {

    private final Database database;
    private final Map<String, String> contents = new TreeMap<>();
    private final Map<List<Object>, MetricRegistry> registries = new LinkedHashMap<>();

    StoredScenarios(Database database) {
        this.database = database;
        database.forEach(
                row -> contents.put(row.getString(1), row.getString(2)),
                "SELECT scenario_hash, content FROM scenarios");
    }

    /**
     * Returns the identity of a scenario. Unlike its hash, this ignores the description and survives a release that
     * adds a field with a default.
     *
     * @param revision the runtime revision of its runs
     */
    JsonNode identity(String hash, int revision) {
        JsonNode scenario = content(hash);
        OmittedFields.fillInResolved(scenario, revision);
        JsonNode identity = ScenarioIdentity.acrossVersions(scenario);
        // a trend spans revisions anyway
        return identity instanceof ObjectNode fields ? fields.without(ScenarioTree.REVISION) : identity;
    }

    /** Returns the registered metrics of a scenario's runs. */
    MetricRegistry metrics(String hash) {
        JsonNode scenario = content(hash);
        int processes = JsonNodes.text(scenario.path("protocol")).equals("server")
                ? scenario.path("nodes").asInt(0) + scenario.path("clients").asInt(0)
                : 0;
        List<Object> kind = List.of(
                processes,
                scenario.path("protocol"),
                scenario.path("clients").asInt(0) > 0,
                scenario.path("groups").asInt(0) > 1,
                scenario.path("checks"));
        return registries.computeIfAbsent(
                kind,
                first -> MetricRegistry.ofStored(scenario)
                        .with(CommonMetrics.OF_HISTORY)
                        .with(ResourceMetrics.REGISTERED)
                        .with(ProcessMetric.registered(processes)));
    }

    /** Returns the metrics of all scenarios, plus any that a run has reported. */
    MetricRegistry metrics() {
        return contents.keySet().stream()
                .map(this::metrics)
                .distinct()
                .reduce(MetricRegistry.common().with(CommonMetrics.OF_HISTORY), MetricRegistry::and)
                .withReported(database.query(
                        row -> row.getString(1),
                        "SELECT DISTINCT name FROM figures WHERE name <> ? AND NOT starts_with(name, ?) ORDER BY name",
                        RunLine.METRICS_REVISION,
                        RunLine.REVISION));
    }

    private JsonNode content(String hash) {
        return LockstepMapper.json().readTree(contents.getOrDefault(hash, "{}"));
    }
}
