package dev.lockstep.history;

import com.google.common.io.Resources;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.protocol.Metric;
import dev.lockstep.recording.RunLine;
import dev.lockstep.scenario.Protocols;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Finds the revision of each metric of a stored run, which has only {@linkplain RunLine#METRICS_REVISION their sum}. Revisions never
 * decrease, so for one protocol the sum identifies them.
 */
final class StoredDefinitions {

    private static final String RECORDED = """
        SELECT DISTINCT r.protocol, total.value, f.name, f.value
        FROM figures f JOIN figures total USING (run) JOIN stored.run r USING (run)
        WHERE starts_with(f.name, ?) AND NOT starts_with(f.name, ?) AND total.name = ? ORDER BY ALL
        """;

    private record Key(String protocol, int sum) {}

    private final Map<Key, Map<String, Integer>> known = new LinkedHashMap<>();

    StoredDefinitions(Database database) {
        database.forEach(
                row -> known.computeIfAbsent(
                                new Key(row.getString(1), (int) row.getDouble(2)), first -> new TreeMap<>())
                        .put(row.getString(3).substring(RunLine.REVISION.length()), (int) row.getDouble(4)),
                RECORDED,
                RunLine.REVISION,
                RunLine.ADDED,
                RunLine.METRICS_REVISION);
    }

    /** Returns the nonzero revisions by metric, or an empty map if they are unknown. */
    Map<String, Integer> revisions(String protocol, int sum) {
        return known.computeIfAbsent(new Key(protocol, sum), StoredDefinitions::ofFormerRelease);
    }

    /** Takes the latest release whose common metrics do not exceed the sum. The remainder belongs to the protocol. */
    private static Map<String, Integer> ofFormerRelease(Key key) {
        JsonNode former = formerRevisions();
        Map<String, Integer> common = new TreeMap<>();
        Map<String, Integer> found = new TreeMap<>();
        for (JsonNode release : former.path("releases")) {
            putAll(release, common);
            if (sum(common) <= key.sum()) {
                found.putAll(common);
            }
        }
        if (!found.isEmpty()) {
            int remainder = key.sum() - sum(found);
            ofProtocol(key.protocol(), remainder).forEach(found::putIfAbsent);
            putAll(former.path("protocols").path(key.protocol()), found);
            putAll(former.path("phases"), found);
        }
        return found;
    }

    /** If the sum has changed since, any revised metric may be the cause, so each gets a revision that only this sum has. */
    private static Map<String, Integer> ofProtocol(String name, int sum) {
        List<Metric> revised = Protocols.all().stream()
                .filter(protocol -> protocol.name().equals(name))
                .flatMap(protocol -> protocol.metrics().stream())
                .filter(metric -> metric.revision() > 0)
                .toList();
        boolean isUnchanged = revised.stream().mapToInt(Metric::revision).sum() == sum;
        Map<String, Integer> revisions = new TreeMap<>();
        revised.forEach(metric -> revisions.put(metric.name(), isUnchanged ? metric.revision() : -sum));
        return revisions;
    }

    private static void putAll(JsonNode source, Map<String, Integer> revisions) {
        source.properties()
                .forEach(field -> revisions.put(field.getKey(), field.getValue().asInt(0)));
    }

    private static int sum(Map<String, Integer> revisions) {
        return revisions.values().stream().mapToInt(Integer::intValue).sum();
    }

    private static JsonNode formerRevisions() {
        try {
            return LockstepMapper.yaml()
                    .readTree(Resources.toString(
                            Resources.getResource(StoredDefinitions.class, "former-metric-revisions.yaml"),
                            StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
