package dev.lockstep.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Sets;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.released.Program.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What this code must repeat of a release's run. It includes the input, so that a recording outlasts changes to the generators.
 *
 * @param scenario the JSON of a scenario, or the name of a built-in one
 * @param thresholds the options for thresholds that the run met, each after a space
 * @param fields the paths in the JSON of the result
 */
record ReleasedRun(
        long seed,
        String scenario,
        String thresholds,
        int exitCode,
        String fingerprint,
        boolean windowIncludesStartup,
        boolean onlyProgressIsUndecided,
        List<String> fields) {

    /** The metrics that a result has outside its measures. */
    private static final Map<String, String> METRICS_OF_FIELDS = Map.of(
            "/faultImpacts/recoverySeconds", "recoveryMaxSeconds",
            "/degradation", "throughputDegradationShare",
            "/degradation/throughputShare", "throughputDegradationShare",
            "/degradation/latencyShare", "latencyDegradationShare");

    static ReleasedRun of(long seed, String scenario, String thresholds, Outcome outcome) {
        JsonNode result = outcome.json();
        Set<String> fields = fieldNames(result, "");
        // the internal data of the notes, which follow the current definitions
        removeBelow(fields, "/caveats");
        if (outcome.exitCode() == 1 && result.path("verdicts").isObject()) {
            // its only key is the check that found the failure first
            removeBelow(fields, "/verdicts");
        }
        return new ReleasedRun(
                seed,
                scenario,
                thresholds,
                outcome.exitCode(),
                result.path("fingerprint").asText(),
                result.at("/window/includesStartup").asBoolean(),
                Set.copyOf(result.path("undecided").findValuesAsText("check")).equals(Set.of("progress")),
                List.copyOf(fields));
    }

    ObjectNode tree() {
        return (ObjectNode) LockstepMapper.json().readTree(scenario);
    }

    void assertRepeatedBy(Outcome now) {
        assertThat(now.hasVerdict()).as(now.err()).isTrue();
        JsonNode actual = now.json();
        assertThat(now.exitCode())
                .as("exit code, with the violations %s", actual.path("violations"))
                .isEqualTo(exitCode);
        assertThat(actual.path("fingerprint").asText()).isNotEmpty().isEqualTo(fingerprint);

        Set<String> expected = new TreeSet<>(fields);
        if (onlyProgressIsUndecided && actual.path("undecided").isEmpty()) {
            // progress can now pass where it was undecided, and an empty list has no fields
            removeBelow(expected, "/undecided");
        }
        if (windowIncludesStartup && actual.at("/window/wholeRun").asBoolean()) {
            // the window had only requests of the start-up, which the current definition omits
            removeBelow(expected, "/window");
        }
        if (windowIncludesStartup
                && actual.at("/window/requests/operations/succeeded").asLong(-1) == 0) {
            // only requests of the start-up succeeded, so no phases or costs per operation remain
            removeBelow(expected, "/window");
            removeBelow(expected, "/phases");
        }
        assertThat(Sets.difference(expected, fieldNames(actual, "")))
                .as("missing fields")
                .allMatch(ReleasedRun::mayHaveNoValue);
    }

    private static void removeBelow(Set<String> fields, String parent) {
        fields.removeIf(field -> field.startsWith(parent + "/"));
    }

    /** Returns whether a field is a metric that still exists, but that is absent from some runs, which a correction may change. */
    private static boolean mayHaveNoValue(String path) {
        String name = METRICS_OF_FIELDS.getOrDefault(path, path.replaceFirst(".*/measures/([^/]*).*", "$1"));
        Metric metric = MetricRegistry.describe(name);
        return metric.direction() != Metric.Direction.UNKNOWN
                && !metric.absence().isEmpty();
    }

    private static Set<String> fieldNames(JsonNode node, String path) {
        Set<String> names = new TreeSet<>(List.of(path));
        if (node.isArray()) {
            node.forEach(element -> names.addAll(fieldNames(element, path)));
        }
        node.properties().forEach(field -> names.addAll(fieldNames(field.getValue(), path + "/" + field.getKey())));
        return names;
    }
}
