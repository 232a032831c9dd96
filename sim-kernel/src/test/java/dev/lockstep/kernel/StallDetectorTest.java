package dev.lockstep.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.kernel.Probe.Text;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StallDetectorTest {
    private static final long SECOND = 1_000_000_000;

    /** Returns a cluster in which nodes 0 and 1 respond to each message with this many copies. */
    private static Simulation echoes(int nodes, long delayNanos, int copies) {
        Simulation simulation = Simulation.builder()
                .stopOnStall()
                .timeLimit(Duration.ofMinutes(1))
                .network(transmission -> transmission.deliver(transmission.sentNanos() + delayNanos))
                .build();
        for (int i = 0; i < nodes; i++) {
            simulation.addNode(boot -> new Probe() {
                @Override
                public void receive(NodeContext context, int from, Message message) {
                    for (int copy = 0; copy < copies; copy++) {
                        context.send(1 - context.id(), message);
                    }
                }
            });
        }
        simulation.schedule(SECOND, host -> host.input(0, Text.of("a")));
        return simulation;
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"2, 0, 1, has stalled", "5000, 1, 1, has stalled", "2, 250000, 3, message storm"})
    void aRunawayEndsAfterAFewMillionEvents(int nodes, long delayNanos, int copies, String message) {
        Simulation simulation = echoes(nodes, delayNanos, copies);

        assertThatThrownBy(simulation::run)
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining(message);
        assertThat(simulation.events()).isLessThan(12_000_000);
    }

    @Tag("ci")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "one instant, 1, 0, 10, 5000000, 60, true",
        "all nodes creep, 1000, 0.001, 1000, 5000000, 60, true",
        "a creep that soon reaches the end, 1, 10, 10, 50000000, 1, false",
        "a busy day, 5, 1000, 100, 2000000000, 86400, false",
        "a large cluster at a modest pace, 1000, 1, 1000, 50000000, 60, false",
        "all-to-all bursts, 1000, 0, 1000000, 100000000, 60, false"
    })
    void onlyADeepChainOfEventsAtAnImpossiblePaceIsAStall(
            String name, int nodes, double gapNanos, long pending, long events, long seconds, boolean isStall) {
        StallDetector detector = new StallDetector(seconds * SECOND, null);
        boolean isDetected = false;
        for (long event = 0; event < events; event += StallDetector.SAMPLE_EVENTS) {
            isDetected |= detector.sample((long) (event * gapNanos), (int) (event % nodes), false, pending, 0) != null;
        }

        assertThat(isDetected).isEqualTo(isStall);
    }

    @ParameterizedTest
    @CsvSource({"500, 0, true", "500, 200, false", "5000, 0, false"})
    void aTimerSpinsIfItAdvancesTimeOnlyByItsCostAndNoWorkloadDrivesIt(
            long gapNanos, int actionsPerSample, boolean isStall) {
        StallDetector detector = new StallDetector(600 * SECOND, null);
        boolean isDetected = false;
        for (long event = 0; event < 5_000_000; event += StallDetector.SAMPLE_EVENTS) {
            for (int i = 0; i < actionsPerSample; i++) {
                detector.actionPerformed();
            }
            isDetected |= detector.sample(event * gapNanos, 0, true, 1, 0) != null;
        }

        assertThat(isDetected).isEqualTo(isStall);
    }

    @Test
    void aBacklogThatOperationsOrAPauseExplainIsNoStorm() {
        StallDetector detector = new StallDetector(SECOND, null);
        detector.nodeAdded();
        assertThat(detector.sample(0, 0, false, 0, 5_000_000)).isNotNull();

        for (int i = 0; i < 1_000_000; i++) {
            detector.actionPerformed();
        }
        assertThat(detector.sample(0, 0, false, 0, 5_000_000)).isNull();

        detector.nodePaused();
        assertThat(detector.sample(0, 0, false, 0, 500_000_000)).isNull();
    }
}
