package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.google.common.base.Splitter;
import dev.lockstep.gossip.SpreadTimes;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.protocol.LowerBound;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GossipMeasurementTest {
    private static final String EPIDEMIC = "protocol: rumor, nodes: 100, options: {removal: NEVER}";
    private static final String PAUSE = ", faults: [{pause: {at: 15s, node: 9, lasts: 1h}}]";

    private static Map<String, Number> run(String fields, String load, int seconds) {
        return MetricValues.of(Runner.run(
                Scenario.fromYaml(
                        "{" + fields + ", workload: {openLoop: {arrivals: CONSTANT, operations: {readShare: 0}, " + load
                                + "}}, duration: " + seconds + "s}"),
                1));
    }

    private static double exact(Map<String, Number> values, String name) {
        assertThat(values.get(name)).as(name).isNotInstanceOf(LowerBound.class);
        return Objects.requireNonNull(values.get(name)).doubleValue();
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                EPIDEMIC + "| tLastSeconds tAveCycles reachedAll",
                "protocol: rumor, nodes: 100, options: {k: 2} | deliveryRatio tLastCycles trafficPerNode redundancy bytesPerOperation messagesPerOperation",
                "protocol: broadcast, nodes: 30 | reliability deliveredToAll bytesPerOperation",
                "protocol: gossip, nodes: 30 | writeSpreadMedianSeconds bytesPerOperation messagesPerOperation",
                "protocol: gossip, nodes: 30, groups: 2, clients: 4 | writeSpreadMedianSeconds",
                "preset: memberlist-lan, nodes: 10 | userEventMedianSeconds userEventsIncomplete bytesPerOperation"
            })
    void neitherALongerRunNorADrainChangesTheMetrics(String fields, String names) {
        Map<String, Number> cutOff = run(fields, "rate: 5", 30);
        Map<String, Number> drained = run(fields, "rate: 5, stop: 50s", 75);

        for (String name : Splitter.on(' ').split(names)) {
            assertThat(exact(cutOff, name)).as(name).isCloseTo(exact(drained, name), withinPercentage(10));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes: 5", "nodes: 10, groups: 2, clients: 4"})
    void replicasThatHaveNotJoinedMakeNoUserEventLate(String size) {
        String fields = "protocol: swim, options: {initialMembers: 2, extensions: {userEvents: {enabled: true}}}, ";

        assertThat(exact(run(fields + size, "rate: 5", 20), "availability")).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", window: {from: 2s, until: 4s}", ", groups: 2, clients: 2"})
    void theCostsOfRumorsThatAreNeverRemovedAreLowerBounds(String fields) {
        Map<String, Number> values =
                run("protocol: rumor, nodes: 10, options: {removal: NEVER, period: 100ms}" + fields, "rate: 5", 8);

        assertThat(LowerBound.namesIn(values, List.of()))
                .contains("messagesPerOperation", "bytesPerOperation", "cpuMicrosPerOperation")
                .doesNotContain("tLastSeconds");
    }

    @Test
    void aWriteInFlightThatIsTheSlowestByChanceMakesNoLowerBound() {
        SpreadTimes times = new SpreadTimes();
        times.add(3_000_000_000L, true, 30);
        times.add(4_000_000_000L, false, 1);
        assertThat(times.quantileSeconds(0.99)).isEqualTo(4.0);

        times.add(4_000_000_000L, false, 9);
        assertThat(times.quantileSeconds(0.99)).isInstanceOf(LowerBound.class);
    }

    @Test
    void aLowerBoundOnAMeanHoldsIfTheYoungItemsFinishSoon() {
        SpreadTimes times = new SpreadTimes();
        times.add(8_000_000_000L, false, 1);
        times.add(1_000_000_000L, false, 6);
        assertThat(times.meanSeconds()).isEqualTo(LowerBound.when(true, 2));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "protocol: rumor, nodes: 100 | deliveryP99Seconds",
                "protocol: gossip, nodes: 10 | writeSpreadMedianSeconds",
                "protocol: gossip, nodes: 20, groups: 2, clients: 2 | writeSpreadP99Seconds"
            })
    void aPercentileOfUnfinishedItemsIsALowerBound(String fields, String name) {
        assertThat(run(fields + PAUSE, "rate: 5", 50).get(name)).isInstanceOf(LowerBound.class);
    }

    @Test
    void aRunThatEndsBeforeAnyRumorGivesLowerBounds() {
        assertThat(LowerBound.namesIn(run(EPIDEMIC, "rate: 5", 5), List.of()))
                .contains("tLastSeconds", "deliveryRatio", "bytesPerOperation");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "protocol: rumor, nodes: 10, options: {removal: NEVER} | tLastSeconds",
                "protocol: gossip, nodes: 10 | writeSpreadP99Seconds",
                "protocol: gossip, nodes: 20, groups: 2, clients: 2 | writeSpreadMaxSeconds"
            })
    void stuckItemsGiveAHigherLowerBoundUnlessTheWindowExcludesThem(String fields, String name) {
        Number stuck = Objects.requireNonNull(run(fields + PAUSE, "rate: 5", 50).get(name));

        assertThat(stuck).isInstanceOf(LowerBound.class);
        assertThat(stuck.doubleValue())
                .isGreaterThan(exact(run(fields + PAUSE + ", window: {until: 5s}", "rate: 5", 50), name));
    }

    @Test
    void aShortLoadIsChargedForAllOfItsCopies() {
        String fields = "protocol: rumor, nodes: 100, options: {k: 2, seeding: {rumors: 0}}";
        Map<String, Number> values = run(fields, "rate: 5, stop: 3s", 40);

        assertThat(exact(values, "bytesPerOperation"))
                .isCloseTo(exact(values, "wholeRun.bytesPerOperation"), withinPercentage(1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "protocol: rumor, options: {removal: NEVER, period: 100ms} | reachedAll | 1 | tLastSeconds",
                "protocol: broadcast, options: {joinWindow: 0s} | deliveredToAll | 1 | lastDeliverySeconds",
                "preset: memberlist-lan | userEventsIncomplete | 0 | userEventP99Seconds"
            })
    void nodesThatWereDownNeitherLowerTheReachNorDelayIt(String fields, String reach, double expected, String delay) {
        for (String restart : List.of("", ", lasts: 14s")) {
            Map<String, Number> values = run(
                    fields + ", nodes: 6, clients: 1, window: {from: 8s, until: 12s}, faults: [crash: {node: 5, at: 3s"
                            + restart + "}]",
                    "rate: 2",
                    20);

            assertThat(exact(values, reach)).isEqualTo(expected);
            // the restart is 5 s after the last measured item
            assertThat(exact(values, delay)).isLessThan(5);
        }
    }

    @Test
    void broadcastCountsTheJoiningOnlyOnRequest() {
        String fields = "protocol: broadcast, nodes: 30";

        assertThat(exact(run(fields, "rate: 5", 10), "reliability")).isGreaterThan(0.99);
        assertThat(exact(run(fields + ", window: {from: 0s}", "rate: 5", 10), "reliability"))
                .isLessThan(0.9);
    }

    @Test
    void aWriteWaitsForTheNextPushToTheOnlyOtherReplica() {
        Map<String, Number> values = run("protocol: gossip, nodes: 2, options: {direction: PUSH}", "rate: 97", 20);

        assertThat(exact(values, "writeSpreadMedianSeconds")).isBetween(0.45, 0.55);
        assertThat(exact(values, "writeSpreadMaxSeconds")).isBetween(0.97, 1.01);
    }
}
