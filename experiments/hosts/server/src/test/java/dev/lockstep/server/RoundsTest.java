package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.explore.Pins;
import dev.lockstep.explore.corpus.CorpusStore;
import dev.lockstep.explore.hunt.Finding;
import dev.lockstep.explore.hunt.Hunt;
import dev.lockstep.explore.hunt.HuntListener;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.Hunter;
import dev.lockstep.explore.hunt.RemoteRunner;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.explore.hunt.Trail;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.Capsule;
import dev.lockstep.sweep.RunPlace;
import dev.lockstep.sweep.Seeds;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs with rounds on whole servers. */
@Tag("ci")
final class RoundsTest {
    /** The servers have their state in memory and never reconnect, so they survive only pauses. */
    private static final String TOY = """
            protocol: server
            nodes: 3
            clients: 2
            options:
              mainClass: org.example.toyserver.ToyServer
              arguments: [/etc/toy.cfg, "${id}"]
              properties: {bug: %s}
              files: {/etc/toy.cfg: "server=${each.host}"}
              client: {className: org.example.toyserver.ToyClient, settings: {port: "7000"}, timeout: 300ms}
              log: {forbidden: [IllegalStateException]}
              finalReads: 2s
            faultModel: {faults: [pause]}
            """;

    private static Scenario toy(String bug, String... assignments) {
        return ScenarioTree.parse(TOY.formatted(bug)).with(List.of(assignments)).bind();
    }

    private static Hunt explore(Scenario scenario, int runs) {
        return explore(scenario, runs, null);
    }

    private static Hunt explore(Scenario scenario, int runs, RunPlace place) {
        Pins pins = new Pins(List.of("nodes=" + scenario.nodes(), "clients=2"));
        HuntPlan plan = new HuntPlan(scenario, pins, StrategyName.ROUNDS, Seeds.range(1, runs), null, 1, 0, 1);
        return Hunter.of(plan, Trail.NONE, CorpusStore.NONE, place, new HuntListener() {
                    @Override
                    public void ran(Hunt soFar) {}

                    @Override
                    public void found(Finding finding) {}
                })
                .run();
    }

    @Tag("full")
    @Test
    void aCorrectServerPassesEveryCheckAlthoughItLogsAlmostNothing() {
        Hunt hunt = explore(toy("none", "nodes=1", "options.log.forbidden=[]"), 3);

        assertThat(hunt.checks().runs().passed()).isEqualTo(3);
        assertThat(hunt.checks().checks())
                .filteredOn(check -> check.runs().passed() == 3)
                .extracting(check -> check.name())
                .contains("final-reads", "linearizability", "progress");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mute", "read-only", "mute-backup", "backup-drops", "primary-drops", "repeats"})
    void aBrokenServerFailsWithACapsuleThatReplays(String bug) {
        Hunt hunt = explore(toy(bug), 1);

        assertThat(hunt.checks().status()).isEqualTo(CheckStatus.FAILED);
        Capsule capsule = hunt.findings().get(0).capsule();
        Scenario stored = Scenario.fromYaml(capsule.resolvedScenario().toYaml());
        assertThat(Runner.prepare(stored, capsule.seed()).findViolation(ProgressListener.NONE))
                .contains(capsule.violation());
    }

    @Test
    void aReportedExceptionIsCountedAndNoLongerHidesALaterFailure() {
        Hunt hunt = explore(toy("throws-then-drops", "nodes=1", "faultModel.nodes=[0]"), 10);

        assertThat(hunt.findings())
                .extracting(finding -> finding.capsule().violation().invariant())
                .startsWith("forbidden-log-lines")
                .containsAnyOf("linearizability", "final-reads");
        assertThat(hunt.findings().get(0).times()).isEqualTo(10);
        assertThat(hunt.checks().checks()).noneMatch(check -> check.name().startsWith("known"));
    }

    @Tag("full")
    @Test
    void anExecutorPlaysTheSameRounds() {
        Scenario scenario = toy("throws-then-drops", "nodes=1", "faultModel.nodes=[0]");
        Hunt local = explore(scenario, 10);
        Hunt remote = explore(scenario, 10, new RunPlace() {
            @Override
            public int slots() {
                return 2;
            }

            @Override
            public String carryOut(String request) {
                return RemoteRunner.execute(request);
            }

            @Override
            public void stop() {}

            @Override
            public void close() {}
        });

        assertThat(List.of(remote.events(), remote.checks(), remote.coverage()))
                .isEqualTo(List.of(local.events(), local.checks(), local.coverage()));
    }

    @Test
    void aDirectReadShowsWhatOnlyOneServerLacks() {
        String script =
                "workload={script: [{at: 1s, client: 0, kind: APPEND, value: a}, {at: 1100ms, client: 0, kind: APPEND, value: b},"
                        + " {at: 1200ms, client: 0, kind: APPEND, value: c}, {at: 1500ms, client: 1, kind: GET, server: %d}]}";

        assertThat(checkOf(script.formatted(1))).isEmpty();
        assertThat(checkOf(script.formatted(2))).containsExactly("linearizability");
        assertThatThrownBy(() -> checkOf(script.formatted(3))).hasMessageContaining("server=3 must be below 3");
    }

    private static List<String> checkOf(String workload) {
        Scenario scenario = toy("backup-drops", workload, "duration=2s", "options.finalReads=0s");
        return Runner.prepare(scenario, 1).findViolation(ProgressListener.NONE).stream()
                .map(found -> found.invariant())
                .toList();
    }
}
