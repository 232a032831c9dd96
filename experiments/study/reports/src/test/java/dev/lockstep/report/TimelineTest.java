package dev.lockstep.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.page.Chart;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimelineTest {

    private static Timeline timeline(List<Long> perSecond) {
        return new Timeline(
                new ThroughputBars(perSecond, Integer.MAX_VALUE, perSecond.size(), second -> true),
                List.of(),
                List.of());
    }

    private static List<String> linesOf(String fields) {
        return new Timeline(Runner.run(Scenario.fromYaml("{protocol: raft, nodes: 3, clients: 1, " + fields + "}"), 1))
                .lines(List.of());
    }

    @Test
    void aColumnShowsItsWorstSecond() {
        List<Long> perSecond = new ArrayList<>(Collections.nCopies(600, 2_000L));
        perSecond.set(121, 0L);
        perSecond.set(245, 1_000L);

        List<String> lines = timeline(perSecond).lines(List.of());

        assertThat(lines.get(0)).contains("10s per column, worst second of each");
        assertThat(lines.get(1)).isEqualTo("  " + "█".repeat(12) + " " + "█".repeat(11) + "▄" + "█".repeat(35));
    }

    @Test
    void theTimeWithoutLoadAndPartialSecondsAreNoOutages() {
        assertThat(linesOf(
                                "duration: 10s, workload: {openLoop: {rate: 40, arrivals: CONSTANT, start: 2900ms, stop: 7100ms}}")
                        .get(1))
                .isEqualTo("  ··██████··");
    }

    @Test
    void aBacklogThatDrainsInTheFirstOrLastSecondKeepsItsHeight() {
        ThroughputBars bars = new ThroughputBars(List.of(0L, 0L, 246L, 44L, 60L, 130L), 0, 0, second -> true);

        assertThat(bars.worstRate(2, 3)).isEqualTo(246);
        assertThat(bars.worstRate(5, 6)).isEqualTo(130);
        assertThat(bars.lines(1).get(0)).endsWith("highest bar 246)");
    }

    @Test
    void aBacklogInThePartialFirstSecondIsAveragedAtALowRate() {
        ThroughputBars bars = new ThroughputBars(List.of(0L, 40L, 4L, 4L, 4L, 4L, 4L), 0, 0, second -> true);

        assertThat(bars.lines(1).get(0)).endsWith("mean over 2s; highest bar 20)");
    }

    @Test
    void aPauseOfTheLoadIsNoOutageButAnOutageInTheSameRunIs() {
        String load =
                "duration: 20s, workload: {phases: [openLoop: {rate: 40, arrivals: CONSTANT, start: 2500ms, stop: 6200ms},"
                        + " openLoop: {rate: 40, arrivals: CONSTANT, start: 9700ms}]}";
        String crashes =
                ", faults: [crash: {node: 0, at: 14s, restartAfter: 2s}, crash: {node: 1, at: 14s, restartAfter: 2s}]";

        assertThat(linesOf(load).get(1)).isEqualTo("  ··█████··███████████");
        assertThat(linesOf(load + crashes).get(1)).matches("  ··[▁-█]{5}··[▁-█]{5,6} +[▁-█]*");
    }

    @Test
    void anOutageDoesNotLowerTheBarsBeforeIt() {
        String bars = linesOf("duration: 24s, workload: {openLoop: {rate: 2, arrivals: CONSTANT}},"
                        + " faults: [crash: {node: 0, at: 15s}, crash: {node: 1, at: 15s}]")
                .get(1);

        assertThat(bars).matches("  ·*█+ +");
    }

    @Test
    void theCaptionSaysThatAnOutageShortensAMean() {
        String load = "duration: 15s, workload: {openLoop: {rate: 15, arrivals: CONSTANT}}";
        String crashes =
                ", faults: [crash: {node: 0, at: 5s, restartAfter: 3s}, crash: {node: 1, at: 5s, restartAfter: 3s}]";

        assertThat(linesOf(load).get(0)).contains("mean over 2s;");
        assertThat(linesOf(load + crashes).get(0)).contains("mean over up to 2s;");
    }

    @Test
    void aBurstOfSuccessesIsNotBlankBecauseOfALaterOutage() {
        List<String> lines = linesOf("duration: 30s, workload: {closedLoop: {outstanding: 20, thinkTime: 5s}},"
                + " faults: [pause: {node: leader, at: 20s, lasts: 4s}]");

        assertThat(lines.get(1).substring(2, 20)).doesNotContain(" ");
    }

    @Test
    void anOutageThatLastsToTheEndIsShown() {
        assertThat(linesOf(
                                "duration: 8s, workload: {openLoop: {rate: 40, start: 3s}}, faults: [crash: {node: 0, at: 5s}, crash: {node: 1, at: 5s}]")
                        .get(1))
                .endsWith("  ")
                .contains("█");
    }

    @Test
    void aLongRunAtALowRateKeepsAShortOutageInItsSparklineAndChart() {
        RunResult result = Runner.run(Scenario.fromYaml("""
                {protocol: raft, nodes: 1, clients: 1, duration: 1h, workload: {openLoop: {rate: 1, arrivals: CONSTANT}},
                 faults: [crash: {node: 0, at: 1801s, restartAfter: 2s}]}"""), 1);
        Chart chart = new TimeCharts(result).throughput();

        assertThat(new Timeline(result).lines(List.of()).get(1)).matches("  [▆-█]{30} [▆-█]{29}");
        assertThat(chart.series().get(1).points())
                .filteredOn(point -> point.y() == 0)
                .extracting(point -> point.x())
                .containsExactly(30.0);
    }

    @Test
    void randomArrivalsAtALowRateAreNoOutages() {
        List<String> lines = linesOf("duration: 2m, workload: {openLoop: {rate: 1, arrivals: POISSON}}");

        assertThat(lines.get(0)).contains("worst mean over ");
        assertThat(lines.get(1)).matches("  ·*[▃-█]+·*");
    }

    @Test
    void aColumnIsASecondAndBarsGrowWithTheRate() {
        List<String> lines = timeline(List.of(0L, 100L, 1L, 50L, 100L)).lines(List.of());
        assertThat(lines.get(0)).contains("1s per column").contains("highest bar 100");
        assertThat(lines.get(1)).isEqualTo("  ·█▁▄█");
    }

    @Test
    void aLongRunHasSixtyColumnsAtMost() {
        List<String> lines = timeline(Collections.nCopies(601, 70L)).lines(List.of());
        assertThat(lines.get(0)).contains("11s per column");
        assertThat(lines.get(1).strip()).isEqualTo("█".repeat(55));
        assertThat(lines.get(2)).startsWith("  0s ").endsWith(" 10m1s");
    }

    @Test
    void theWindowOfAFaultStandsBelowItsSeconds() {
        assertThat(timeline(Collections.nCopies(10, 1L))
                        .lines(List.of(new FaultWindow("pause at 7s", 7, 9), new FaultWindow("heal at 2s", 2, 4.5))))
                .endsWith("  ··1━━··2━·  faults", "  1  heal at 2s", "  2  pause at 7s");
    }

    @Test
    void aFaultOfAMomentIsStillSeen() {
        String line = timeline(Collections.nCopies(4, 1L))
                .lines(List.of(new FaultWindow("restart node 1 at 1s", 1, 1)))
                .get(3);
        assertThat(line).isEqualTo("  ·1··  faults");
    }

    @Test
    void ofManyFaultsTheFirstOnesAreNamedAndTheRestCounted() {
        FaultWindow fault = new FaultWindow("restart node 1 at 1s", 1, 1);
        Timeline timeline = timeline(Collections.nCopies(4, 1L));
        assertThat(timeline.lines(Collections.nCopies(20, fault))).hasSize(4 + 20);
        assertThat(timeline.lines(Collections.nCopies(1_021, fault)))
                .hasSize(4 + 21)
                .endsWith("  and 1,001 more faults");
    }

    @Test
    void aRunWithoutASuccessHasEmptyBars() {
        assertThat(timeline(List.of(0L, 0L)).lines(List.of()).get(1)).isBlank();
    }
}
