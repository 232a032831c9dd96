package dev.lockstep.preset;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.gossip.swim.Gossip;
import dev.lockstep.gossip.swim.SwimOptions;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberlistPresetTest {

    private static final String EVENTS = "workload: {openLoop: {rate: 1, stop: 400s}}, duration: 500s";

    @Test
    void theWanPresetHasTheDefaultsOfMemberlist() {
        SwimOptions options =
                (SwimOptions) Scenario.fromYaml("{preset: memberlist-wan}").options();

        assertThat(options.period()).hasSeconds(5);
        assertThat(options.pingTimeout()).hasSeconds(3);
        assertThat(options.lifeguard()).isEqualTo(new SwimOptions.Lifeguard(true, true, true, 7, 6, 4));
        assertThat(options.gossip()).isEqualTo(new Gossip(Duration.ofMillis(500), 4, Duration.ofMinutes(1)));
        assertThat(options.extensions().pushPullInterval()).hasMinutes(1);
    }

    @Test
    void theSuspicionMultiplierDeterminesTheConfirmations() {
        assertThat(((SwimOptions) lan("").options()).lifeguard().confirmations())
                .isEqualTo(2);
        assertThat(((SwimOptions) lan("settings: {suspicion_mult: 2}").options())
                        .lifeguard()
                        .dynamicSuspicion())
                .isFalse();
    }

    @Test
    void writesAreSupportedAndReadsAreNot() {
        assertThat(lan("").notes()).isEmpty();
        assertThat(lan("workload: {openLoop: {operations: {readShare: 0.5}}}").notes())
                .singleElement()
                .asString()
                .startsWith("the workload uses get,");
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ProbeInterval: 400ms | settings.ProbeTimeout=500ms must be below ProbeInterval=400ms",
                "probe_timeout: 0s | settings.ProbeTimeout=0s must be above zero",
                "gossip_interval: 200 | settings.GossipInterval=200 must be a duration",
                "RetransmitMult: 0 | settings.RetransmitMult=0 must be an integer of at least 1"
            })
    void anInvalidSettingIsRejectedByName(String setting, String message) {
        assertThatThrownBy(() -> lan("settings: {" + setting + "}")).hasMessageContaining(message);
    }

    /**
     * With Serf 0.9.4 on loopback, the median was 257 ms and 3 of 60 events took 7 to 30 s. Each member sends an event to 3 of the
     * 7 others and then to 1, so gossip misses some member with a probability of about 7 * (4/7 * 6/7)^7, which is 0.047. The bounds
     * on that fraction are three standard errors, which 0.3 % of all seeds would exceed.
     */
    @Tag("ci")
    @Test
    void eventsAmongEightAgentsHaveTheMedianAndTheTailOfSerf() {
        Map<String, Number> metrics = run(EVENTS).measures();

        assertThat(metrics.get("userEventMedianSeconds").doubleValue()).isBetween(0.2, 0.3);
        assertThat(metrics.get("userEventsRepaired").doubleValue()).isBetween(0.015, 0.079);
        assertThat(metrics.get("userEventP99Seconds").doubleValue()).isBetween(3.0, 30.0);
        assertThat(metrics.get("userEventsIncomplete").doubleValue()).isZero();
    }

    @Tag("ci")
    @Test
    void withoutPushPullTheMissedEventsNeverArrive() {
        Map<String, Number> metrics =
                run(EVENTS + ", settings: {PushPullInterval: 0s}").measures();

        assertThat(metrics.get("userEventsIncomplete").doubleValue()).isBetween(0.015, 0.079);
        assertThat(metrics.get("userEventP99Seconds")).isInstanceOf(LowerBound.class);
    }

    @Test
    void theCheckOfUserEventsPassesWithPushPullAndDoesNotRunWithout() {
        String checked = "workload: {openLoop: {rate: 1, stop: 100s}}, duration: 110s, checks: {synchronousHop: 10ms}";

        assertThat(run(checked + ", settings: {PushPullInterval: 1s}").undecided())
                .isEmpty();
        assertThat(run(checked + ", settings: {PushPullInterval: 0s}").checks())
                .filteredOn(check -> check.name().equals("user-events-spread"))
                .singleElement()
                .satisfies(part -> assertThat(part.reason()).contains("gossip is best effort"));
    }

    @Tag("ci")
    @Test
    void aSlowLinkDoesNotResendTheState() {
        String cluster =
                "{preset: memberlist-lan, nodes: 30, clients: 0, duration: 40s, settings: {EnableCompression: false}, network: {bandwidth: {rate: %s}}}";
        long onFastLink = Runner.run(Scenario.fromYaml(cluster.formatted("1Gbps")), 1)
                .messages()
                .get("Sync")
                .messages();

        assertThat(Runner.run(Scenario.fromYaml(cluster.formatted("50kbps")), 1)
                        .messages()
                        .get("Sync")
                        .messages())
                .isBetween(onFastLink - 4, onFastLink + 4);
    }

    @Test
    void aWriteAboveTheSizeLimitFails() {
        RunResult result = Runner.run(lan("duration: 20s, settings: {UserEventSizeLimit: 50}"), 1);

        assertThat(result.operations().failed())
                .isPositive()
                .isEqualTo(result.operations().invoked());
    }

    @Tag("ci")
    @Test
    void theFallbackPingPreventsFalseSuspicionsUnderLoss() {
        String lossy = "network: {loss: 0.1}, duration: 200s, settings: {IndirectChecks: 1, DisableTcpPings: ";

        assertThat(run(lossy + "false}").measures().get("falseSuspicions").longValue())
                .isLessThan(
                        run(lossy + "true}").measures().get("falseSuspicions").longValue());
    }

    @Tag("ci")
    @Test
    void stoppedMembersLeaveAndRejoinWithoutBeingDeclaredDead() {
        String faults = "faults: [{stop: {node: 2, at: 5s, restartAfter: 20s}}, {stop: {node: 4, at: 40s}}]";

        assertThat(run(faults + ", settings: {RetransmitMult: 8}, duration: 60s")
                        .measures())
                .containsEntry("crashes", 0L)
                .containsEntry("falseSuspicions", 0L)
                .containsEntry("wrongViewsAtEnd", 0L)
                .hasEntrySatisfying(
                        "membersAtEnd",
                        members -> assertThat(members.intValue()).isEqualTo(7));
    }

    private static Scenario lan(String fields) {
        return Scenario.fromYaml("{preset: memberlist-lan, nodes: 8, " + fields + "}");
    }

    private static RunResult run(String fields) {
        RunResult result = Runner.run(lan(fields), 1);
        assertPassed(result);
        return result;
    }
}
