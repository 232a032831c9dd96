package dev.lockstep.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.laws.TcpScenarios.Generated;
import dev.lockstep.measure.WindowRequests;
import dev.lockstep.node.CongestionControl;
import dev.lockstep.report.NoteText;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.WindowResult;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A run without a congestion window agrees with one that uses CUBIC, or has a note that names the setting. */
class DefaultNetworkTest {
    private static final double FACTOR = 1.5;
    private static final int REPETITIONS = 9;
    private static final int METRICS = 3;

    /** Lower seeds were used to develop the rule. */
    private static final long FIRST_SEED = Long.getLong("tcp.seed", 2_001);

    private enum Outcome {
        WITHIN,
        NOTED,
        NOTED_WITHOUT_NEED,
        SEED_NOISE,
        WRONG
    }

    @ParameterizedTest
    @CsvSource({
        "50ms, 0.005, 0.7, 100kB, NOTED",
        "50ms, 0, 0.7, 100kB, NOTED",
        "250us, 0, 1, 400kB, NOTED",
        "250us, 0, 2, 60kB, NOTED",
        "50ms, 0, 2, 5kB, WITHIN",
        "50ms, 0, 50, 100, WITHIN",
        "250us, 0, 20, 100kB, WITHIN"
    })
    void onlyTrafficThatTcpWouldDelayIsNoted(String delay, double loss, double rate, String size, Outcome expected) {
        Scenario scenario = Scenario.fromYaml("{protocol: raft, nodes: 3, clients: 1, duration: 10s,"
                + " network: {topology: {mesh: {delay: " + delay + "}}, loss: " + loss + "},"
                + " workload: {openLoop: {start: 3s, arrivals: CONSTANT, rate: " + rate
                + ", operations: {readShare: 0, valueSize: " + size + "}}}}");

        assertThat(outcome(scenario, 1)).isEqualTo(expected);
    }

    @Test
    void aShortLosslessLinkThatItsBandwidthLimitsIsNotNoted() {
        Scenario scenario = Scenario.fromYaml("{protocol: pbft, nodes: 4, clients: 64, duration: 4s,"
                + " network: {topology: {mesh: {delay: 1ms}}, bandwidth: 20Mbps},"
                + " workload: {closedLoop: {outstanding: 1, operations: {readShare: 0, valueSize: 4KiB}}}}");

        assertThat(outcome(scenario, 1)).isEqualTo(Outcome.WITHIN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                // the backlog of slow start on a long link
                "protocol: raft, clients: 1, duration: 10s, network: {topology: {mesh: {delay: 100ms}}, bandwidth: 100Mbps},"
                        + " workload: {openLoop: {rate: 900, operations: {readShare: 0, valueSize: 4KiB}}}",
                // replication in the background competes with the requests
                "protocol: gossip, clients: 64, duration: 6s, network: {topology: {mesh: {delay: 10ms}}, bandwidth: 10Mbps},"
                        + " workload: {closedLoop: {outstanding: 1, operations: {readShare: 0, valueSize: 100KiB}}}"
            })
    void aBusyNicIsStillNotedWhereAWindowMatters(String fields) {
        assertThat(outcome(Scenario.fromYaml("{nodes: 4, " + fields + "}"), 1)).isEqualTo(Outcome.NOTED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol: pbft, nodes: 7, faults: [{crash: {node: leader, at: 4s}}]",
                "protocol: pbft, nodes: 7, faults: [{crash: {node: 1, at: 3s, lasts: 2s}}]",
                "protocol: raft, nodes: 7, faults: [{isolate: {node: 2, at: 3s, lasts: 4s}}]"
            })
    void theBurstsOfARecoveryOnALanAreNotNoted(String fields) {
        Scenario scenario = Scenario.fromYaml("{" + fields + ", workload: {openLoop: {rate: 20}}, duration: 12s}");

        assertThat(outcome(scenario, 1)).isEqualTo(Outcome.WITHIN);
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void generatedScenariosAgreeWithCubicOrAreNoted() throws IOException {
        check(FIRST_SEED, 25);
        // an overloaded cluster keeps the backlog of its slow start
        check(1_266, 1);
    }

    /** Prints the counts of docs/evidence/validation-tcp.md. */
    @Test
    @Tag("validation")
    void theNoteIsNeverMissingAndRareForSmallValuesOnCleanLinks() throws IOException {
        List<Outcome> small = check(FIRST_SEED, 300);

        assertThat(Collections.frequency(small, Outcome.NOTED_WITHOUT_NEED)).isLessThanOrEqualTo(small.size() / 10);
    }

    /** Returns the outcomes of the scenarios with small values on clean links. */
    private static List<Outcome> check(long firstSeed, int scenarios) throws IOException {
        List<Outcome> all = new ArrayList<>();
        List<Outcome> small = new ArrayList<>();
        ClassLoader usual = Thread.currentThread().getContextClassLoader();
        URL[] plugIn = {DefaultNetworkTest.class.getResource("sequencer/")};
        try (URLClassLoader loader = new URLClassLoader(plugIn, usual)) {
            Thread.currentThread().setContextClassLoader(loader);
            for (long seed = firstSeed; seed < firstSeed + scenarios; seed++) {
                Generated generated = TcpScenarios.generate(seed);
                Outcome outcome = outcome(Scenario.fromYaml(generated.yaml()), seed);
                all.add(outcome);
                if (generated.isSmallAndClean()) {
                    small.add(outcome);
                }
                if (outcome == Outcome.WRONG || outcome == Outcome.SEED_NOISE) {
                    System.out.println(outcome + " seed " + seed + " " + generated.yaml());
                }
            }
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
        }
        for (Outcome one : Outcome.values()) {
            System.out.println("| " + one + " | " + Collections.frequency(all, one) + " | "
                    + Collections.frequency(small, one) + " |");
        }
        assertThat(Collections.frequency(all, Outcome.WRONG))
                .as("missing notes, as printed above")
                .isZero();
        return small;
    }

    private static Outcome outcome(Scenario scenario, long seed) {
        RunResult plain = Runner.run(scenario, seed);
        boolean agrees = Arrays.stream(ratios(scenario, plain)).allMatch(DefaultNetworkTest::isClose);
        if (isNoted(scenario, plain)) {
            return agrees ? Outcome.NOTED_WITHOUT_NEED : Outcome.NOTED;
        } else if (agrees) {
            return Outcome.WITHIN;
        }
        // the models lose different packets, and one timeout can decide a p99
        List<double[]> repeated = LongStream.range(seed, seed + REPETITIONS)
                .mapToObj(other -> ratios(scenario, Runner.run(scenario, other)))
                .toList();
        boolean mediansAgree = IntStream.range(0, METRICS)
                .mapToDouble(i ->
                        repeated.stream().mapToDouble(run -> run[i]).sorted().toArray()[REPETITIONS / 2])
                .allMatch(DefaultNetworkTest::isClose);
        return mediansAgree ? Outcome.SEED_NOISE : Outcome.WRONG;
    }

    /** Repeats a run with CUBIC, and returns the factor by which each metric changes. */
    private static double[] ratios(Scenario scenario, RunResult plain) {
        Scenario cubic = scenario.toBuilder()
                .network(scenario.network().withCongestionControl(CongestionControl.CUBIC))
                .build();
        RunResult windowed = Runner.run(cubic, plain.seed());
        assertThat(isNoted(cubic, windowed)).isFalse();
        double[] before = metrics(plain);
        double[] after = metrics(windowed);
        return IntStream.range(0, METRICS)
                .mapToDouble(i -> before[i] == after[i] ? 1 : after[i] / before[i])
                .toArray();
    }

    private static double[] metrics(RunResult result) {
        WindowResult window = result.window();
        if (window == null) {
            return new double[METRICS];
        }
        WindowRequests requests = window.requests();
        return new double[] {
            requests.latency().p50Millis(), requests.latency().p99Millis(), requests.operationsPerSecond()
        };
    }

    private static boolean isNoted(Scenario scenario, RunResult result) {
        return NoteText.of(scenario, result).stream().anyMatch(note -> note.contains("network.congestionControl"));
    }

    private static boolean isClose(double ratio) {
        return ratio <= FACTOR && ratio >= 1 / FACTOR;
    }
}
