package dev.lockstep.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class PerfettoTraceTest {

    private static final int EVENTS = 4_000;

    private static final Scenario SLOW_SENDS =
            Scenario.fromYaml("{protocol: raft, nodes: 3, clients: 0, costs: {sendMessage: 3ms}, duration: 5s}");

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"protocol: raft", "protocol: raft\ngroups: 2", "protocol: pbft", "protocol: swim"})
    void everyEventHasASliceThatOverlapsNoOtherOfItsNode(String protocol) {
        Scenario scenario = Scenario.fromYaml(protocol + """

            nodes: 8
            clients: 2
            network: {topology: {mesh: {delay: 100ns}}}
            faults:
              - crash: {node: 1, at: 1100ms, restartAfter: 50ms}
              - pause: {node: 2, at: 1100ms, lasts: 50ms}
            duration: 1200ms
            """);
        Recording recording = Recording.of(scenario, 1, null, EVENTS, ProgressListener.NONE);
        List<Dispatch> dispatches = recording.latest(EVENTS);
        JsonNode trace = LockstepMapper.json().readTree(PerfettoTrace.text(recording, dispatches));

        Map<Integer, Double> ends = new HashMap<>();
        List<Long> events = new ArrayList<>();
        double sent = 0;
        for (JsonNode event : trace.path("traceEvents")) {
            double start = event.path("ts").asDouble(0);
            switch (event.path("ph").asString("")) {
                case "X" -> {
                    double end = start + event.path("dur").asDouble(0);
                    assertThat(start)
                            .isGreaterThan(ends.getOrDefault(event.path("tid").asInt(0), -1.0))
                            .isLessThan(end);
                    ends.put(event.path("tid").asInt(0), end);
                    if (!event.path("args").has("sentBy")) {
                        events.add(event.path("args").path("event").asLong(0));
                    }
                }
                case "s" -> sent = start;
                case "f" -> assertThat(start).isGreaterThan(sent);
                default -> assertThat(event.path("ph").asString("")).isIn("M", "i");
            }
        }
        assertThat(events)
                .isNotEmpty()
                .isEqualTo(dispatches.stream()
                        .filter(dispatch -> dispatch.node() >= 0)
                        .map(Dispatch::event)
                        .toList());
    }

    @Test
    void theArrowsOfABroadcastBeginWhenEachCopyLeaves() {
        Recording recording = Recording.of(SLOW_SENDS, 1, null, EVENTS, ProgressListener.NONE);
        JsonNode trace = LockstepMapper.json().readTree(PerfettoTrace.text(recording, recording.latest(EVENTS)));

        List<Double> micros = trace.path("traceEvents")
                .valueStream()
                .filter(event -> event.path("ph").asString("").equals("s")
                        && event.path("name").asString("").equals("RequestVote"))
                .map(event -> event.path("ts").asDouble(0))
                .sorted()
                .toList();

        assertThat(micros).hasSize(2);
        assertThat(micros.getLast() - micros.getFirst()).isCloseTo(3_000, within(10.0));
    }
}
