package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.story.Recording;
import dev.lockstep.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class IntendedExitsTest {

    private static Scenario jobs(int status, String exit) {
        return Scenario.fromYaml("""
                protocol: server
                options:
                  mainClass: org.example.toyserver.ToyJob
                  kinds:
                    store: {arguments: ['1000000', '0']}
                    worker: {nodes: 2, arguments: ['300', '%d']}
                duration: 1s
                faultModel: {exits: [%s]}
                """.formatted(status, exit));
    }

    private static long exits(RunResult result) {
        assertThat(result.status()).as("these scenarios have no other check").isEqualTo(CheckStatus.NOT_RUN);
        return result.measures().get("nodeFailures").longValue();
    }

    @Tag("ci")
    @Test
    void anUnexpectedExitShowsTheSettingThatAllowsIt() {
        assertThat(Runner.run(jobs(0, ""), 1).violations().get(0).detail())
                .contains("faultModel: {exits: [{nodes: [worker], status: 0}]}");
    }

    @Tag("ci")
    @Test
    void aNodeStaysDownAfterAnIntendedExit() {
        assertThat(exits(Runner.run(jobs(0, "{nodes: [worker], status: 0}"), 1)))
                .isEqualTo(2);
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"null, the consumer worker-0 has exited", "400ms, lost: job"})
    void anIntendedExitHidesNoLoss(String restartAfter, String detail) {
        Scenario scenario = Scenario.fromYaml("""
                protocol: server
                options:
                  mainClass: org.example.toyserver.ToyJob
                  arguments: ['300', '0']
                  kinds:
                    producer: {log: {events: {sent: 'the (?<id>job)'}}}
                    worker: {log: {events: {received: 'is (?<id>done)'}}}
                duration: 5s
                checks: {delivery: {within: 1s}}
                faultModel: {exits: [{status: 0, restartAfter: %s}]}
                """.formatted(restartAfter));

        assertThat(Recording.of(scenario, 1, null, 1_000, ProgressListener.NONE)
                        .story(Story.USUAL_SENTENCES)
                        .text())
                .contains("s  producer-0 exits with status 0, as intended", detail)
                .doesNotContain("Exited");
    }

    @Test
    void aNodeRestartsAfterTheGivenTime() {
        assertThat(exits(Runner.run(jobs(3, "{log: 'job is d.ne', restartAfter: 200ms}"), 1)))
                .isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{status: 0}",
                "{status: 3, log: other}",
                "{nodes: [store], status: 3}",
                "{nodes: [worker-0], status: 3}"
            })
    void everyOtherExitFails(String exit) {
        assertThat(Runner.run(jobs(3, exit), 1).violations().get(0).invariant()).isEqualTo("node-failed");
    }

    @Test
    void anExitNeedsAConditionAndKnownNodes() {
        assertThatThrownBy(() -> jobs(0, "{nodes: [worker]}")).hasMessageContaining("status or log must be set");
        assertThatThrownBy(() -> jobs(0, "{nodes: [workr], status: 0}")).hasMessageContaining("did you mean worker?");
    }
}
