package dev.lockstep.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.MetricValues;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Requires that outages are those of the textbook, from a LAN to a satellite link: the crash of a leader is one, and that of a follower is
 * none. Message loss can stall any cluster, so a lossy run only must not fail, and must show the crash of its leader.
 */
@Tag("slow")
class TextbookOutagesTest {
    private static final List<String> PROTOCOLS = List.of("raft", "pbft");
    private static final List<String> LOADS = List.of(
            "openLoop: {rate: 5, %s}",
            "openLoop: {rate: 50, %s}",
            "closedLoop: {thinkTime: 20ms, %s}",
            "closedLoop: {thinkTime: 500ms, %s}",
            "closedLoop: {outstanding: 4, thinkTime: 100ms, %s}");

    /** One generated system with default options. */
    private record Case(long seed, String fields, boolean isLossy, long crashMillis) {

        static Case of(long seed) {
            KeyedDraw draw = LawScenarios.draw(seed);
            String protocol = draw.oneOf("protocol", PROTOCOLS);
            // round trips are log-uniform from 0.5 ms to 1 s
            long oneWayMicros = Math.round(250 * StrictMath.pow(2_000, draw.below("delay", 21) / 20.0));
            double loss = draw.oneOf("loss", List.of(0.0, 0.0, 0.0, 0.0, 0.001, 0.05));
            String fields = String.join(
                    ", ",
                    "protocol: " + protocol,
                    "nodes: " + draw.oneOf("nodes", protocol.equals("pbft") ? List.of(4, 7) : List.of(3, 5)),
                    "network: {topology: {mesh: {delay: " + oneWayMicros + "us}}, loss: " + loss + ", ordering: "
                            + draw.oneOf("transport", List.of(LinkOrdering.values())) + "}",
                    "disk: " + draw.oneOf("disk", List.of("{}", "{}", "{fsync: 10ms}", "{fsync: 50ms}")),
                    "workload: {"
                            + draw.oneOf("load", LOADS)
                                    .formatted("operations: {readShare: " + draw.oneOf("reads", List.of(0.0, 0.5, 0.95))
                                            + "}")
                            + "}");
            return new Case(seed, fields, loss > 0, 20_000 + draw.below("at", 1_000));
        }

        boolean hasDowntime(String faults) {
            RunResult result =
                    Runner.run(Scenario.fromYaml("{" + fields + ", duration: 30s, faults: [" + faults + "]}"), seed);
            assertThat(result.status())
                    .as("%s with [%s]", this, faults)
                    .isIn(CheckStatus.PASSED, CheckStatus.UNDECIDED);
            return LowerBound.highest(MetricValues.of(result)
                            .get(faults.isEmpty() || !isLossy ? "downtimeSeconds" : "outageMaxSeconds"))
                    > 0;
        }

        String crash(String node) {
            return "crash: {node: " + node + ", at: " + crashMillis + "ms}";
        }
    }

    @Test
    void onlyTheCrashOfALeaderIsAnOutage() {
        List<Case> downWhileHealthy = new ArrayList<>();
        List<Case> downWithoutFollower = new ArrayList<>();
        List<Case> unseenFailovers = new ArrayList<>();
        long[] seeds = LawsTest.seeds(10, 300);
        int lossless = 0;
        for (long seed : seeds) {
            Case system = Case.of(seed);
            lossless += system.isLossy ? 0 : 1;
            if (system.hasDowntime("") && !system.isLossy) {
                downWhileHealthy.add(system);
            }
            if (system.hasDowntime(system.crash("follower")) && !system.isLossy) {
                downWithoutFollower.add(system);
            }
            if (!system.hasDowntime(system.crash("leader"))) {
                unseenFailovers.add(system);
            }
        }
        System.out.println(
                seeds.length + " systems, " + lossless + " without loss; down while healthy: " + downWhileHealthy
                        + "; without a follower: " + downWithoutFollower + "; unseen failovers: " + unseenFailovers);
        assertThat(downWhileHealthy).isEmpty();
        assertThat(downWithoutFollower).hasSizeLessThanOrEqualTo(lossless / 50);
        assertThat(unseenFailovers).isEmpty();
    }
}
