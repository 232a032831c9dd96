package dev.lockstep.catalog;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.DropReason;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a cluster of one data centre, whose links are in order, makes of a tenth of a second in which they are bad. */
class ShortOutagesTest {

    private static final Duration AT = Duration.ofSeconds(3);
    private static final Duration LASTS = Duration.ofMillis(100);
    private static final int SEEDS = 10;

    /** The outage, and a timeout of 200 ms that must not have doubled. */
    private static final double LONGEST_SECONDS = 0.3;

    @Tag("ci")
    @Test
    void aLossIsRepairedAsSoonAsLaterMessagesArrive() {
        LinkFault.Degrade half =
                new LinkFault.Degrade(AT, LASTS, List.of(), List.of(), DurationDistribution.ZERO, 0.5, 0, 0, 0);
        for (int seed = 1; seed <= SEEDS; seed++) {
            assertThat(outageSeconds(run(half, seed))).isLessThan(LONGEST_SECONDS);
        }
    }

    @Tag("ci")
    @Test
    void whatWasSentIntoAShortPartitionArrivesAfterIt() {
        List<List<NodeTarget>> eachAlone = IntStream.range(
                        0, new RaftQuorums().scenario().nodes())
                .mapToObj(node -> List.of(NodeTarget.node(node)))
                .toList();
        for (int seed = 1; seed <= SEEDS; seed++) {
            RunResult result = run(new LinkFault.Partition(AT, LASTS, eachAlone), seed);
            // a wait starts with the first request into the partition, so it may be too short for an outage
            assertThat(result.measures().get("longestUnservedSeconds").doubleValue())
                    .isBetween(0.005, LONGEST_SECONDS);
            assertThat(result.drops()).containsEntry(DropReason.PARTITION.name(), 0L);
        }
    }

    /**
     * Until the first timeout has passed, the next message after the outage repairs the stream; from then on nothing leaves before
     * the first repetition after it, at the first timeout times 2^k - 1. A congestion window is full of lost packets after 10 ms,
     * so with one, no next message leaves.
     */
    @Tag("ci")
    @ParameterizedTest
    @CsvSource({
        "NONE, 60, 60",
        "NONE, 150, 150",
        "CUBIC, 60, 200.5",
        "CUBIC, 150, 200.5",
        "CUBIC, 250, 601.5",
        "CUBIC, 600, 601.5",
        "CUBIC, 700, 1403.5",
        "CUBIC, 1400, 1403.5"
    })
    void aClusterThatKeepsItsLeaderStandsStillForAsLongAsTheClosedFormSays(
            String congestionControl, int outageMillis, double expectedMillis) {
        Scenario patient = ScenarioTree.of(new RaftQuorums().scenario())
                .with(List.of(
                        "nodes=3",
                        "network.congestionControl=" + congestionControl,
                        "deadline=2s",
                        "options.electionTimeoutMin=50s",
                        "options.electionTimeoutMax=51s",
                        "workload.openLoop.rate=1000"))
                .bind();
        LinkFault.Partition apart = new LinkFault.Partition(
                AT,
                Duration.ofMillis(outageMillis),
                List.of(List.of(NodeTarget.node(0)), List.of(NodeTarget.node(1)), List.of(NodeTarget.node(2))));
        double measuredMillis = outageSeconds(run(patient, apart, 1)) * 1_000;
        // the way to a majority and back to the client, and the time between two requests
        assertThat(measuredMillis).isBetween(expectedMillis, expectedMillis + 10);
    }

    private static RunResult run(Fault fault, int seed) {
        return run(new RaftQuorums().scenario(), fault, seed);
    }

    private static RunResult run(Scenario sound, Fault fault, int seed) {
        Scenario scenario = sound.toBuilder().faults(FaultPlan.of(fault)).build();
        RunResult result = Runner.run(scenario, seed);
        assertPassed(result);
        return result;
    }

    private static double outageSeconds(RunResult result) {
        return result.faultImpacts().get(0).outageSeconds();
    }
}
