package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.application.Events;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.explore.hunt.Coverage;
import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Metric;
import dev.lockstep.sampling.LongerRuns;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Processes;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Violation;
import dev.lockstep.story.Recording;
import dev.lockstep.story.Story;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.example.application.TokenRing;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The events and assertions of a server, from its code or from its log. */
final class ApplicationEventsTest {

    private static final String WORKING = "options.log.events={worked: 'with token (?<token>\\d+)'}";

    private static final Path TEST_CLASSES = Path.of(URI.create(
            TokenRing.class.getProtectionDomain().getCodeSource().getLocation().toString()));

    private static Scenario scenario(String... assignments) {
        return ScenarioTree.parse("""
                protocol: server
                nodes: 2
                clients: 0
                options:
                  mainClass: org.example.application.TokenRing
                  arguments: ['${id}', '${mistake}']
                  variables: {mistake: none}
                  finalReads: 0s
                duration: 1s
                """).with(List.of(assignments)).bind();
    }

    private static List<String> eventsOf(Scenario scenario) {
        List<String> events = new ArrayList<>();
        var _ = Runner.prepare(scenario, 1, List.of((nanos, node, event) -> {
                    if (event instanceof ApplicationEvent) {
                        events.add(node + " " + event);
                    }
                }))
                .execute(ProgressListener.NONE);
        return events;
    }

    @Test
    void outsideAGuestEvenMisuseDoesNothing() {
        assertThatCode(() -> {
                    Events.emit(null, "odd");
                    Events.always(false, null, (Object[]) null);
                    Events.sometimes(false, "");
                })
                .doesNotThrowAnyException();
    }

    @Test
    void eventsFromCodeAndFromTheLogKeepTheirOrder() {
        assertThat(eventsOf(scenario(WORKING)))
                .containsSequence("0 acquired lock=job token=0", "0 worked token=0", "0 released lock=job")
                .endsWith("1 acquired lock=job token=5", "1 worked token=5", "1 released lock=job");
    }

    @Test
    void aRunWhoseAssertionsHeldHasPassed() {
        assertThat(Runner.run(scenario(), 1).checks())
                .contains(new CheckResult("assertions", CheckStatus.PASSED, 1L, "assertions", ""));
    }

    @Test
    void aRunWithoutAssertionsDoesNotListTheCheck() {
        assertThat(Runner.run(scenario("duration=1ms", "options.arguments=['1', none]"), 1)
                        .checks())
                .noneMatch(check -> check.name().equals("assertions"));
    }

    @Test
    void aFalseAssertionFailsTheRunEvenIfExceptionsAreCaughtAndCrashesTolerated() {
        Violation violation = Runner.run(scenario("options.variables.mistake=asserts", "checks.nodeFailures=CRASH"), 1)
                .violations()
                .get(0);

        assertThat(violation.invariant()).isEqualTo("assertions");
        assertThat(violation.facts().rule()).isEqualTo("token-is-even");
        assertThat(violation.facts().nodes()).containsExactly(1);
        assertThat(violation.detail()).contains("token=3", "TokenRing.hold(TokenRing.java:");
    }

    @ParameterizedTest
    @CsvSource({
        "odd, a value after each name",
        "blank, not blank",
        "repeated, a must not be repeated",
        "array, id must not be an array"
    })
    void misuseIsBadInputThatNamesTheCallSite(String mistake, String message) {
        Scenario scenario = scenario("options.variables.mistake=" + mistake, "checks.nodeFailures=CRASH");

        assertThatThrownBy(() -> Runner.run(scenario, 1))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContainingAll(message, "TokenRing.hold(");
    }

    @Tag("ci")
    @Test
    void anEventFiresATriggerByItsNameAndSurvivesTheKill() {
        Scenario scenario =
                scenario("faults=[{trigger: {when: EMIT, type: acquired, nth: 2, inject: [{kill: {node: self}}]}}]");

        assertThat(eventsOf(scenario))
                .contains("1 acquired lock=job token=1")
                .doesNotContain("1 acquired lock=job token=3");
    }

    @Tag("ci")
    @Test
    void aTriggerForAMisspelledEventGetsASuggestion() {
        Scenario scenario = scenario("faults=[{trigger: {when: EMIT, type: aquired, inject: [{kill: {node: self}}]}}]");

        assertThat(Runner.run(scenario, 1).faults().get(0).noEffect().reason()).contains("did you mean acquired?");
    }

    @Test
    void eachLogPatternCountsItsLinesAndLeavesTheScheduleAlone() {
        RunResult result = Runner.run(scenario(WORKING, "options.log.events.idle=resting"), 1);

        assertThat(result.measures()).containsEntry("logEvents.worked", 6L).containsEntry("logEvents.idle", 0L);
        assertThat(MetricRegistry.of(scenario(WORKING))
                        .require("logEvents.worked")
                        .direction())
                .isEqualTo(Metric.Direction.NEITHER);
        assertThat(scenario(WORKING).deployment().sometimesAssertions()).contains("log.events.worked");
        assertThat(result.fingerprint()).isEqualTo(Runner.run(scenario(), 1).fingerprint());
        assertThat(LockstepMapper.json().write(scenario().options())).doesNotContain("events");
    }

    @Test
    void sometimesAssertionsAreFoundWithoutReachingThem() {
        assertThat(scenario("options.jars=['" + TEST_CLASSES + "']")
                        .deployment()
                        .sometimesAssertions())
                .contains("second-server", "swallowed");
    }

    @Test
    void theCausalTraceShowsTheLatestEventsInOrder() {
        Recording recording =
                Recording.of(scenario("options.variables.mistake=asserts"), 1, null, 1_000, ProgressListener.NONE);

        assertThat(recording.story(Story.USUAL_SENTENCES).text())
                .containsSubsequence(
                        "node 0 emits acquired lock=job token=2",
                        "node 0 emits released lock=job",
                        "node 1 emits acquired lock=job token=3",
                        "assertions is violated");
    }

    @Test
    void coverageDistinguishesEventsByNameOnly() {
        assertThat(statesOf("acquired", "7"))
                .isEqualTo(statesOf("acquired", "8"))
                .isNotEqualTo(statesOf("released", "7"));
    }

    private static Set<Long> statesOf(String name, String token) {
        Coverage coverage = new Coverage(new Cluster(1, 0));
        coverage.observe(0, 0, new ApplicationEvent(name, Map.of("token", token)));
        return coverage.states();
    }

    @Test
    void onlyTheNamedGroupsThatMatchedBecomeFields() {
        LogLine line = new LogLine(LogLine.Level.WARN, "org.Lock", "main", "lost job");

        assertThat(new LogPattern("WARN (?<by>\\S+) - \\(?<no>|WARN (?<of>\\S+) - lost (?<lock>\\w+)").groupsIn(line))
                .contains(Map.of("of", "org.Lock", "lock", "job"));
    }

    @Tag("ci")
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "real processes need Linux")
    void aRealProcessReportsAFalseAssertion() {
        Processes processes = new Processes(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"), null);
        RealResult result = LongerRuns.until(
                run -> run.status() == CheckStatus.FAILED,
                Duration.ofSeconds(1),
                duration -> RealRun.onProcesses(
                                scenario("options.variables.mistake=asserts", "duration=" + duration.toMillis() + "ms"),
                                1,
                                processes,
                                Duration.ZERO)
                        .execute(ProgressListener.NONE));

        assertThat(result.violations().get(0).detail()).contains("token-is-even token=3", "TokenRing.hold(");
    }
}
