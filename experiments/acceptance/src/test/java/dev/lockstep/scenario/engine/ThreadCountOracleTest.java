package dev.lockstep.scenario.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.generate.ClusterGenerator;
import dev.lockstep.explore.generate.SwarmStrategy;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generated scenarios have the same result whether or not their observers are deferred, on any number of threads. With one
 * thread, deferred observers lag by a whole round, which exposes shared state without relying on a race.
 */
@Tag("slow")
class ThreadCountOracleTest {

    /** Limits that correct protocols miss, so that checks of every kind fail in the middle of a run. */
    private static final List<String> STRICT_CHECKS =
            List.of("{recovery: 1ms}", "{liveness: {within: 1ms}}", "{linearizability: true}");

    @ParameterizedTest
    @ValueSource(
            strings = {"raft", "pbft", "swim", "rumor", "anti-entropy", "gossip", "broadcast", "gossipsub", "queue"})
    void scenariosOfExploration(String protocol) {
        SwarmStrategy swarm = new SwarmStrategy(
                new ClusterGenerator(Scenario.builder(protocol).build(), Pins.NONE), false);
        for (long seed : SampleSize.seeds(10)) {
            assertSameWithAndWithoutViolation(swarm.scenario(seed), seed);
        }
    }

    @Test
    void scenariosAsUsersWriteThem(@TempDir Path directory) throws IOException {
        SparseScenarios.compileServer(directory);
        int compared = 0;
        for (long seed : SampleSize.seeds(100)) {
            ObjectNode tree = SparseScenarios.generate(seed);
            if (tree.path("options").path("jars") instanceof ArrayNode jars) {
                jars.set(0, directory.resolve("classes").toString());
            }
            Optional<Scenario> scenario = parse(tree);
            if (scenario.isPresent()) {
                assertSameWithAndWithoutViolation(scenario.get(), seed);
                compared++;
            }
        }
        assertThat(compared).isGreaterThan(SampleSize.scaled(100) / 2);
    }

    private static void assertSameWithAndWithoutViolation(Scenario scenario, long seed) {
        long events = assertSameOnAnyThreads(scenario, seed).path("events").asLong(0);
        boolean hasFailed = withStrictChecks(scenario, seed)
                .map(strict ->
                        !assertSameOnAnyThreads(strict, seed).path("violations").isEmpty())
                .orElse(false);
        if (!hasFailed) {
            Scenario limited = scenario.toBuilder().eventLimit(1 + events / 2).build();
            assertThat(assertSameOnAnyThreads(limited, seed).path("violations")).hasSize(1);
        }
    }

    private static Optional<Scenario> withStrictChecks(Scenario scenario, long seed) {
        ObjectNode tree = (ObjectNode) LockstepMapper.yaml().readTree(scenario.toYaml());
        String checks = STRICT_CHECKS.get(Math.floorMod(seed, STRICT_CHECKS.size()));
        tree.withObjectProperty("checks")
                .setAll((ObjectNode) LockstepMapper.yaml().readTree(checks));
        return parse(tree);
    }

    private static Optional<Scenario> parse(ObjectNode tree) {
        try {
            return Optional.of(Scenario.fromYaml(tree.toString()));
        } catch (InvalidInputException fieldsDoNotCombine) {
            return Optional.empty();
        }
    }

    private static JsonNode assertSameOnAnyThreads(Scenario scenario, long seed) {
        JsonNode inOrder = outcome(scenario, seed, 1, Long.MAX_VALUE);
        for (int threads : new int[] {1, 2, 8}) {
            JsonNode deferred = outcome(scenario, seed, threads, 0);
            assertThat(deferred)
                    .withFailMessage(() -> "seed %d on %d threads differs in %s:%n%s"
                            .formatted(seed, threads, firstDifference("", inOrder, deferred), scenario.toYaml()))
                    .isEqualTo(inOrder);
        }
        return inOrder;
    }

    private static String firstDifference(String path, JsonNode expected, JsonNode actual) {
        return expected.properties().stream()
                .filter(field -> !field.getValue().equals(actual.path(field.getKey())))
                .findFirst()
                .map(field ->
                        firstDifference(path + "/" + field.getKey(), field.getValue(), actual.path(field.getKey())))
                .orElseGet(() -> path + ", which is " + actual + " instead of " + expected);
    }

    private static JsonNode outcome(Scenario scenario, long seed, int threads, long longRunEvents) {
        SimulatedRun engine = new SimulatedRun(scenario.resolve(seed), List.of(), Duration.ZERO);
        engine.driver().longRunEvents(longRunEvents);
        Run run = new Run(engine).threads(threads);
        ObjectNode tree = (ObjectNode) LockstepMapper.json().toTree(run.execute(ProgressListener.NONE));
        tree.set("checkpoints", LockstepMapper.json().toTree(run.checkpoints()));
        tree.set("resolvedFaults", LockstepMapper.json().toTree(run.resolvedFaults()));
        return tree.without(List.of("wallSeconds", "cpuSeconds"));
    }
}
