package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.metric.MetricValues;
import dev.lockstep.network.LinkModel;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.node.RunRejectedException;
import dev.lockstep.sampling.SampleSize;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LinkModelTest {
    private static final String WHOLE_MESSAGES = "; network.congestionControl=NONE";

    /** Has a constant delay and loss, and throws if the delay is 13 ns. */
    record Constant(long nanos, Duration maxDelay, double loss, double maxLoss) implements LinkModel {
        @Override
        public long delayNanos(Link link) {
            if (nanos == 13) {
                throw new IllegalStateException("unlucky");
            }
            return nanos;
        }

        @Override
        public double loss(Link link) {
            return loss;
        }
    }

    /** Loses everything for the last 20 ms of every five seconds. */
    static final class Blackouts implements LinkModel {
        @Override
        public double loss(Link link) {
            return link.timeNanos() % 5_000_000_000L > 4_980_000_000L ? 1 : 0;
        }

        @Override
        public double maxLoss() {
            return 1;
        }
    }

    record Uniform(Duration maxDelay, boolean isFixed) implements LinkModel {
        @Override
        public long delayNanos(Link link) {
            return (long) ((double) maxDelay.toNanos() * (isFixed ? link.randomFor("delay", 7) : link.random("delay")));
        }
    }

    /** Has state, and throws if time goes back by a second. */
    static final class Chronological implements LinkModel {
        private long latestNanos;

        @Override
        public long delayNanos(Link link) {
            latestNanos = Math.max(latestNanos, link.timeNanos());
            if (link.timeNanos() < latestNanos - 1_000_000_000) {
                throw new IllegalStateException("out of order");
            }
            return maxDelay().toNanos();
        }

        @Override
        public Duration maxDelay() {
            return Duration.ofMillis(5);
        }
    }

    /** Takes 1 us for each byte, and loses what is larger than a limit. */
    record BySize(int maxBytes, Duration maxDelay, double maxLoss) implements LinkModel {
        @Override
        public long delayNanos(Link link) {
            return 1_000L * link.sizeBytes();
        }

        @Override
        public double loss(Link link) {
            return link.sizeBytes() > maxBytes ? maxLoss : 0;
        }
    }

    private static Scenario scenario(String changes) {
        return ScenarioTree.parse(
                        "{protocol: raft, nodes: 4, clients: 2, duration: 8s, workload: {openLoop: {rate: 40}}}")
                .with(List.of(changes.split("; ")))
                .bind();
    }

    private static Scenario with(LinkModel model, String changes) {
        Scenario plain = scenario(changes);
        return plain.toBuilder().network(plain.network().withModel(model)).build();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "network.loss=0.05; faults=[kill: {node: leader, at: 4s, lasts: 1s}]",
                "network={loss: 0.02, congestionControl: CUBIC, bandwidth: 10Mbps}; workload.openLoop.operations.valueSize=5kB",
                "protocol=pbft; network={loss: 0.02, ordering: DATAGRAM}; faults=[degrade: {delay: 10ms, at: 3s, lasts: 1s}]",
                "groups=2; nodes=6",
                "groups=2; nodes=6; faults=[isolate: {node: leader, at: 4s, lasts: 1s}]",
                "workload.openLoop.operations.valueSize=50kB; faults=[isolate: {node: leader, at: 4s, lasts: 1s}]",
                "groups=2; nodes=6; faults=[isolate: {node: leader, at: 4s, lasts: 1s}]" + WHOLE_MESSAGES
            })
    void aConstantDelayGivesTheRunAndMetricsOfAMesh(String changes) {
        RunResult mesh = Runner.run(scenario(changes + "; network.topology.mesh.delay=31ms"), 1);
        RunResult modeled = Runner.run(
                with(
                        new Constant(30_000_000, Duration.ofMillis(30), 0, 0),
                        changes + "; network.topology.mesh.delay=1ms"),
                1);
        assertThat(modeled.fingerprint()).isEqualTo(mesh.fingerprint());
        assertThat(MetricValues.of(modeled)).isEqualTo(MetricValues.of(mesh));
    }

    private static String writesOf(String size) {
        return "nodes=3; workload.openLoop={rate: 2, arrivals: CONSTANT, operations: {readShare: 0, valueSize: " + size
                + "}}";
    }

    @ParameterizedTest
    @ValueSource(strings = {"IN_ORDER", "DATAGRAM"})
    void aValuePaysForItsSizeOnTheWayToTheLeaderAndToAFollower(String ordering) {
        LinkModel model = new BySize(0, Duration.ofSeconds(1), 0);
        Scenario scenario = with(model, writesOf("50kB") + WHOLE_MESSAGES + "; network.ordering=" + ordering);

        assertThat(value(scenario, 1, "latencyP50Millis")).isBetween(100.0, 104.0);
        Verdicts.assertPassed(Runner.run(scenario, 1));
    }

    @Test
    void aLosslessModelSeesOnePacketOfABurst() {
        Verdicts.assertPassed(Runner.run(with(new BySize(0, Duration.ofNanos(1_448_000), 0), writesOf("50kB")), 1));
    }

    @Test
    void aRetransmissionHasTheSizeOfItsMessageOrPacket() {
        LinkModel model = new BySize(1_448, Duration.ofSeconds(1), 1);

        RunResult messages = Runner.run(with(model, writesOf("5kB") + WHOLE_MESSAGES), 1);
        assertThat(messages.operations().succeeded()).isZero();
        assertThat(messages.status()).isNotEqualTo(CheckStatus.PASSED);
        Verdicts.assertPassed(Runner.run(with(model, writesOf("5kB")), 1));
    }

    @Test
    void aLooseBoundChangesNoMetric() {
        String dies = "faults=[crash: {nodes: 0-1, at: 5s}]";
        RunResult tight = Runner.run(with(new Constant(1_000_000, Duration.ofMillis(1), 0, 0), dies), 1);
        RunResult loose = Runner.run(with(new Constant(1_000_000, Duration.ofHours(1), 0, 0), dies), 1);

        assertThat(MetricValues.of(loose)).isEqualTo(MetricValues.of(tight));
        assertThat(MetricValues.of(loose).get("succeededShare").doubleValue()).isLessThan(0.7);
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "options={victims: EVERY_TWENTIETH}",
                // the links settle long before the outage
                "options={victims: ALL, from: 10s, until: 20s}; faults=[partition: {groups: [[0, 1], [2, 3]], at: 2s, lasts: 1s}]",
                // too few requests for the 99 % to miss them
                "options={victims: WRITES, from: 27s}; workload.openLoop={rate: 200, operations: {readShare: 0.96}}"
            })
    void aLooseBoundEarnsABrokenStoreNoPass(String defect) {
        // the calm phase simulates a multiple of the bound
        Duration bound = Duration.ofMinutes(SampleSize.either(2, 60));
        Scenario broken = with(new Constant(1_000_000, bound, 0, 0), "protocol=neglectful; duration=30s; " + defect);
        Scenario correct =
                ScenarioTree.of(broken).with(List.of("options.victims=NONE")).bind();

        assertThat(Runner.run(broken, 1).status()).isIn(CheckStatus.UNDECIDED, CheckStatus.FAILED);
        Verdicts.assertPassed(Runner.run(correct, 1));
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"recovery: 3s", "liveness: {from: 4s, within: 3s}"})
    void aLooseBoundDoesNotPostponeAFixedDeadline(String check) {
        LinkModel loose = new Constant(1_000_000, Duration.ofSeconds(4), 0, 0);
        String store = "protocol=neglectful; duration=30s; checks={watchdog: null, " + check + "};"
                + " faults=[partition: {groups: [[0, 1], [2, 3]], at: 2s, lasts: 1s}]; options={from: 7s, until: 12s, victims: ";

        assertThat(Runner.run(with(loose, store + "ALL}"), 1).status()).isEqualTo(CheckStatus.FAILED);
        Verdicts.assertPassed(Runner.run(with(loose, store + "NONE}"), 1));
    }

    @Test
    void samplingDoesNotTouchTheInstanceOfTheRun() {
        String datagrams = "network.ordering=DATAGRAM";
        Scenario stateful = scenario(datagrams + "; network.model=" + Chronological.class.getName());
        Scenario pure = with(new Constant(5_000_000, Duration.ofMillis(5), 0, 0), datagrams);

        assertThat(Runner.run(stateful, 1).fingerprint())
                .isEqualTo(Runner.run(pure, 1).fingerprint());
    }

    @Test
    void aRequestAndItsResponseAreEachLostWithTheModelsProbability() {
        RunResult result = Runner.run(
                with(
                        new Constant(0, Duration.ZERO, 0.2, 0.2),
                        "protocol=neglectful; nodes=1; network.ordering=DATAGRAM; workload.openLoop.rate=500"),
                1);
        // five standard errors of 3,000 requests
        assertThat(result.operations().succeeded()
                        / (double) result.operations().invoked())
                .isCloseTo(0.64, within(0.045));
        Verdicts.assertPassed(result);
    }

    @Test
    void keyedRandomnessVariesWithTheSeedAndTheOtherWithEachTransmission() {
        String echo = "protocol=neglectful; nodes=1; network={ordering: DATAGRAM, latency: 250us}";
        Scenario fixed = with(new Uniform(Duration.ofMillis(20), true), echo);
        assertThat(value(fixed, 1, "latencyDeviationMillis")).isLessThan(0.1);
        assertThat(value(fixed, 1, "latencyP50Millis")).isNotCloseTo(value(fixed, 2, "latencyP50Millis"), within(0.1));
        assertThat(value(with(new Uniform(Duration.ofMillis(20), false), echo), 1, "latencyDeviationMillis"))
                .isCloseTo(20 / Math.sqrt(6), within(1.5));
    }

    private static double value(Scenario scenario, long seed, String metric) {
        return MetricValues.of(Runner.run(scenario, seed)).get(metric).doubleValue();
    }

    @ParameterizedTest
    @CsvSource({
        "IN_ORDER, NONE, PASSED",
        "DATAGRAM, NONE, PASSED",
        "IN_ORDER, EVERY_TWENTIETH, FAILED",
        "DATAGRAM, EVERY_TWENTIETH, FAILED",
        "DATAGRAM, WRITES, FAILED"
    })
    void briefTotalLossEarnsABrokenStoreNoPass(String ordering, String victims, CheckStatus expected) {
        Scenario store = scenario("protocol=neglectful; duration=42s; options={from: 2s, victims: " + victims
                + "}; network={ordering: " + ordering + ", model: " + Blackouts.class.getName() + "}");
        assertThat(Runner.run(store, 1).status()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "13, 0, threw java.lang.IllegalStateException: unlucky",
        "-1, 0, delayNanos=-1 must",
        "1000001, 0, maxDelay() of 1ms",
        "0, -0.1, loss=-0.1 must",
        "0, 0.6, maxLoss() of 0.5"
    })
    void aBadValueEndsTheRunWithTheModelTheLinkAndTheTime(long nanos, double loss, String problem) {
        Scenario scenario = with(new Constant(nanos, Duration.ofMillis(1), loss, 0.5), "checks.nodeFailures=CRASH");
        assertThatThrownBy(() -> Runner.run(scenario, 1))
                .isInstanceOf(RunRejectedException.class)
                .hasMessageMatching(
                        "network.model=.*Constant failed for the link from \\w+ \\d to \\w+ \\d at 0s with seed 1: .*")
                .hasMessageContaining(problem);
    }

    @Test
    void anUnusableClassIsRejectedBeforeTheRun() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> scenario("network.model=org.example.Missing"))
                .withMessageContaining("network.model.type=org.example.Missing must be a class on the class path");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> scenario("network.model=java.lang.String"))
                .withMessageContaining("must implement");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> with(new Constant(0, Duration.ZERO, 0, 2), "nodes=3"))
                .withMessageContaining("maxLoss() between 0 and 1");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NetworkConfig.defaults().withModel(new Blackouts()))
                .withMessageContaining("must be a record");
    }

    @Test
    void aScenarioWithAModelEqualsItsYaml() {
        Scenario scenario = with(new Constant(5, Duration.ofMillis(1), 0, 0.5), "nodes=3");
        assertThat(Scenario.fromYaml(scenario.toYaml())).isEqualTo(scenario);
    }
}
