package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cluster.TestCluster;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A scenario describes the launch of its servers, and the report of a failure tells whose fault it is. */
final class ServerLaunchTest {
    private static final String OPENS = "--add-opens=java.base/java.util.zip=ALL-UNNAMED";

    private static Scenario scenario(String... assignments) {
        return ScenarioTree.parse("""
                        protocol: server
                        nodes: 2
                        clients: 1
                        options:
                          mainClass: org.example.versioned.LaunchedServer
                          client: {className: org.example.versioned.LaunchedServer$Client}
                          finalReads: 0s
                        workload: {closedLoop: {start: 100ms, thinkTime: 100ms}}
                        duration: 1s
                        """).with(List.of(assignments)).bind();
    }

    private static String violationOf(String... assignments) {
        return Runner.run(scenario(assignments), 1).violations().get(0).detail();
    }

    @Tag("ci")
    @Test
    void eachServerHasItsOwnOptionsAndEnvironment() {
        Scenario scenario = scenario(
                "options.environment={NAME: '${host}', MODE: reflects}",
                "options.jvmOptions=['-Dzone=z${id}', " + OPENS + "]",
                "overrides=[{nodes: [1], options: {environment: {MODE: null},"
                        + " jvmOptions: ['-server -XX:ActiveProcessorCount=6']}}]");

        assertThat(LoggedRun.of(scenario).lines()).containsExactlyInAnyOrder("node-0 z0 2", "node-1 null 6");
        assertThat(scenario.notes()).contains("options.jvmOptions: no effect on a simulated run: -server");
        assertThat(Scenario.fromYaml(LockstepMapper.json().write(scenario)).options())
                .isEqualTo(scenario.options());
    }

    @Test
    void aScenarioWithoutLaunchOptionsIsWrittenAsBefore() {
        assertThat(LockstepMapper.json().write(scenario())).doesNotContain("jvmOptions", "environment", "spinLimit");
    }

    @Test
    void anOptionThatCannotBeHonouredIsBadInputEvenInALaterOverride() {
        assertThatThrownBy(() ->
                        scenario("overrides=[{nodes: [1], from: 1s, options: {jvmOptions: ['-javaagent:a.jar']}}]"))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining("options.jvmOptions has -javaagent:a.jar");
    }

    @Tag("ci")
    @Test
    void theSpinLimitNamesItsOption() {
        // the loop reads the clock, which gives it 15 times the limit
        assertThat(violationOf("options.environment.MODE=spins", "options.spinLimit=1ms"))
                .contains("more than 15 ms", "spinLimit");
    }

    @Tag("ci")
    @Test
    void aGapInMainOrInAClientIsRejected() {
        for (String assignment :
                List.of("options.environment.MODE=reflects", "options.client.settings.reflects=true")) {
            assertThatThrownBy(() -> Runner.run(scenario(assignment, "checks.nodeFailures=CRASH"), 1))
                    .isInstanceOf(UnsupportedGuestException.class)
                    .hasMessageContainingAll(OPENS, "LaunchedServer.reflect");
        }
    }

    @Tag("ci")
    @Test
    void aBugAfterALoggedProbeIsAViolationThatMentionsTheProbe() {
        assertThat(violationOf("options.environment.MODE=probes")).contains("a bug", "The cause may be", OPENS);
    }

    @Tag("ci")
    @Test
    void aServerThatSwallowsAGapAndServesNothingIsReportedWithTheGap() {
        assertThat(violationOf("options.environment.MODE=swallows", "duration=60s"))
                .contains("may be the cause", "LaunchedServer.reflect", OPENS);
        assertThat(violationOf("duration=60s")).doesNotContain("may be the cause");
    }

    @Tag("ci")
    @Test
    void aGapInAStepTestSurvivesTheClosingOfItsCluster() {
        assertThatThrownBy(() -> {
                    try (TestCluster cluster = TestCluster.start(scenario("options.client.settings.reflects=true"))) {
                        cluster.runFor(Duration.ofSeconds(1));
                    }
                })
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContaining(OPENS);
    }

    @Test
    void aCommentAmongTheOptionsHasNoPlaceholders() {
        ServerOptions options = (ServerOptions) scenario("options.jvmOptions=[\"# -Dtmp=${TMPDIR}\\n-Dzone=z${id}\"]")
                .deployment()
                .options();

        assertThat(options.jvmOptionsOf(1, 2).forRealProcess()).containsExactly("-Dzone=z1");
    }

    @Tag("ci")
    @Test
    void aFewMessagesOfAClientsExceptionAreReported() {
        assertThat(Runner.run(scenario(), 1).errors().keySet())
                .hasSize(4)
                .contains("abandoned: IOException (other messages)")
                .anyMatch(
                        error -> error.matches(
                                "abandoned: IOException \\(status 404 at \\d+, caused by IllegalStateException: x{120}\\.{3}\\)"));
    }
}
