package dev.lockstep.scenario.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.golden.Golden;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Groups track and check their own operations, and still have the result of observers that see all events in order. */
class GroupedResultTest {

    private static final Golden GOLDEN = Golden.of(GroupedResultTest.class);

    /** Client 15 crashes, client 16 is isolated, and group 1 loses its quorum. */
    private static final String FAULTY = """
            nodes: 12
            clients: 9
            groups: 3
            workload: {openLoop: {rate: 150, start: 0s, operations: {keys: {count: 9}, writes: {put: 1, compareAndSet: 1}}}}
            faults:
              - crash: {node: 15, at: 2s, restartAfter: 500ms}
              - isolate: {node: 16, at: 2100ms, lasts: 1500ms}
              - crash: {node: [4, 5], at: 2500ms, restartAfter: 700ms}
            """;

    /** The parts of a result that are derived from operations. */
    private static final List<String> OF_OPERATIONS = List.of(
            "/operations",
            "/errors",
            "/latency",
            "/latencyAskedOneByOne",
            "/steadyLatency",
            "/latencyOverTime",
            "/phases",
            "/succeededPerSecond",
            "/operationsByKind",
            "/slowestOperations",
            "/measures/availability",
            "/measures/worstClientAvailability",
            "/measures/operationsOverdue",
            "/measures/outages",
            "/measures/downtimeSeconds",
            "/measures/longestUnservedSeconds");

    /** The hashes change with the fingerprint. */
    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "pbft"})
    void theMetricsHaveTheirRecordedValues(String protocol) {
        JsonNode result =
                sameOnAnyThreads(FAULTY + "duration: 5s\nprotocol: " + protocol, run -> ProgressListener.NONE);

        assertThat(result.at("/measures/outages").asLong(0)).isPositive();
        GOLDEN.verify(
                protocol,
                Integer.toString(OF_OPERATIONS.stream().map(result::at).toList().hashCode()));
    }

    @Test
    void aStoppedRunReportsTheSamePrefixOnAnyThreads() {
        JsonNode result = sameOnAnyThreads(FAULTY + "duration: 200s\nprotocol: raft", run -> (now, end, events) -> {
            if (now >= Duration.ofSeconds(3).toNanos()) {
                run.simulation().stop();
            }
        });

        assertThat(result.path("stopped").asString("")).isEqualTo("STOPPED");
        assertThat(result.path("virtualSeconds").asDouble(0)).isEqualTo(3);
        assertThat(result.at("/operations/pending").asLong(0)).isPositive();
    }

    @Test
    void aStaleReadInOneGroupOfManyIsFound() {
        String operations = IntStream.range(0, 4)
                .mapToObj(group ->
                        "{at: 2s, client: %d, kind: PUT, key: k%d, value: a}, {at: 5s, client: %d, kind: GET, key: k%d}"
                                .formatted(4 + group, group, group, group))
                .collect(Collectors.joining(", "));
        String healthy = """
                protocol: raft
                nodes: 12
                clients: 8
                groups: 4
                duration: 6s
                options: {reads: {mode: LOCAL_STALE}}
                workload: {script: [%s]}
                checks: {linearizability: true}
                """.formatted(operations);
        String laggingReplica = "faults: [{partition: {at: 100ms, groups: [[6], [7, 8]]}}]";

        assertThat(sameOnAnyThreads(healthy, run -> ProgressListener.NONE)
                        .path("checks")
                        .findValuesAsString("status"))
                .contains("PASSED")
                .isSubsetOf("PASSED", "NOT_RUN");
        JsonNode result = sameOnAnyThreads(healthy + laggingReplica, run -> ProgressListener.NONE);

        assertThat(result.at("/violations/0/invariant").asString("")).isEqualTo("linearizability");
        assertThat(result.at("/violations/0/detail").asString("")).contains("key k2");
    }

    private static JsonNode sameOnAnyThreads(String yaml, Function<Run, ProgressListener> listener) {
        Scenario scenario = Scenario.fromYaml(yaml);
        JsonNode inOrder = result(scenario, Long.MAX_VALUE, 1, listener);
        for (int threads : new int[] {1, 3}) {
            assertThat(result(scenario, 0, threads, listener))
                    .as("%d threads", threads)
                    .isEqualTo(inOrder);
        }
        return inOrder;
    }

    private static JsonNode result(
            Scenario scenario, long eventsInOrder, int threads, Function<Run, ProgressListener> listener) {
        SimulatedRun simulated = new SimulatedRun(scenario.resolve(1), List.of(), Duration.ZERO);
        simulated.driver().longRunEvents(eventsInOrder);
        Run run = new Run(simulated).threads(threads);
        RunResult result = run.execute(listener.apply(run));
        return ((ObjectNode) LockstepMapper.json().toTree(result)).without(List.of("wallSeconds", "cpuSeconds"));
    }
}
