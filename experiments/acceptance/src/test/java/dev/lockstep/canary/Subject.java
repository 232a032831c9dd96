package dev.lockstep.canary;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.example.canary.CanaryClient;
import org.example.canary.CanaryServer;
import tools.jackson.databind.node.ObjectNode;

/**
 * What one cell of a matrix tests.
 *
 * @param bound a threshold on its performance
 * @param directory an empty directory for its files
 */
record Subject(Scenario scenario, String bound, Path directory) {

    /** A threshold that every run meets. */
    static final String NO_BOUND = "messages>=0";

    /** The same subject with changes to its scenario, given as for {@code --set}. */
    Subject with(String... assignments) {
        return new Subject(ScenarioTree.of(scenario).with(List.of(assignments)).bind(), bound, directory);
    }

    /** The subject under a low, constant load, for entry points that raise the load themselves. */
    Subject steady() {
        String start = scenario.duration().toSeconds() > 1 ? "1s" : "0s";
        return with("workload={openLoop: {rate: 10, start: " + start
                + ", operations: {keys: {count: 2}, readShare: 0.5}}}");
    }

    /** The canary as a whole server with the same defect. It has no failover, so its quorum is every server. */
    Subject asWholeServer() {
        CanaryProtocol.Options canary = (CanaryProtocol.Options) scenario.options();
        String options = """
                {mainClass: %s, client: {className: %s}, quorum: %d, properties: {
                  id: "${id}", servers: "${servers}", symptom: %s, scope: %s, defectiveSize: %d, lateMillis: %d}}
                """.formatted(
                        CanaryServer.class.getName(),
                        CanaryClient.class.getName(),
                        scenario.nodes(),
                        canary.defect().symptom,
                        canary.defect().scope,
                        CanaryProtocol.DEFECTIVE_SIZE,
                        canary.lateMillis());
        return with("protocol=server", "options=" + options);
    }

    Subject boundedBy(String other) {
        return new Subject(scenario, other, directory);
    }

    String path(String name) {
        return directory.resolve(name).toString();
    }

    String out() {
        return "--out=" + path("out");
    }

    String threshold() {
        return "--threshold=" + bound;
    }

    /** Writes the scenario, without its checks if they are the default, and returns its file. */
    String file() {
        ObjectNode fields = (ObjectNode) LockstepMapper.json().toTree(scenario);
        if (scenario.checks().equals(Checks.defaults())) {
            fields.remove("checks");
        }
        return write("scenario.yaml", fields);
    }

    /** Writes a benchmark suite with the scenario as its only case, and returns its file. */
    String suite() {
        List<String> lenient = List.of(NO_BOUND);
        Map<String, Object> only = Map.of(
                "name",
                "canary",
                "category",
                "faults",
                "description",
                "canary",
                "scenario",
                scenario,
                "target",
                lenient,
                "acceptable",
                lenient,
                "critical",
                List.of(bound));
        return write("suite.yaml", Map.of("cases", List.of(only)));
    }

    private String write(String name, Object value) {
        try {
            return Files.writeString(
                            directory.resolve(name), LockstepMapper.json().write(value))
                    .toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
