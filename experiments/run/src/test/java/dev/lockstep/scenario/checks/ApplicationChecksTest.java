package dev.lockstep.scenario.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.ForbiddenEvent;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.ScriptedApplication;
import dev.lockstep.store.Capsule;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationChecksTest {

    private static final String PREFIX = ApplicationChecksTest.class.getName() + "$";

    private static Scenario scenario(String checks, String script, String... assignments) {
        return ScenarioTree.parse(
                        "{protocol: scripted-application, nodes: 3, clients: 0, duration: 30s, options: {script: '"
                                + script + "'}, checks: {watchdog: null, " + checks + "}}")
                .with(List.of(assignments))
                .bind();
    }

    private static void assertVerdict(Scenario scenario, CheckStatus status, @Nullable String reason) {
        String name = ApplicationChecks.names(scenario).get(0);
        CheckResult check = Runner.run(scenario, 1).checks().stream()
                .filter(result -> result.name().equals(name))
                .findFirst()
                .orElseThrow();
        assertThat(check.status()).as(check.reason()).isEqualTo(status);
        assertThat(check.reason()).contains(Objects.requireNonNullElse(reason, ""));
    }

    private static String faults(@Nullable String list) {
        return "faults=[" + Objects.requireNonNullElse(list, "") + "]";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1s 0 acquired; 2s 1 acquired | | FAILED | two holders: node 0 since 1s, and node 1 since 2s
            1s 0 acquired; 2s 0 released; 3s 1 acquired | | UNDECIDED | has not changed hands since 3s, and is still held
            1s 0 acquired; 2s 0 released; 29900ms 1 acquired | | PASSED |
            1s 0 acquired; 2s 0 released; 3s 1 acquired | {pause: {node: 0, at: 1500ms, lasts: 5s}} | FAILED | two holders
            1s 0 acquired; 3s 1 acquired | {kill: {node: 0, at: 2s}} | PASSED |
            1s 0 acquired; 3s 1 acquired | {kill: {node: 2, at: 2s}} | FAILED | no event released
            1s 0 acquired; 2s 0 acquired; 3s 0 released; 4s 2 released; 29900ms 1 acquired | | PASSED |
            1s 0 acquired; 2s 1 released; 3s 1 acquired | | FAILED | two holders
            1s 0 acquired lock=a; 2s 1 acquired lock=b; 3s 0 released lock=a; 29900ms 1 acquired lock=a | | UNDECIDED | lock b has not changed hands since 2s
            1s 0 acquired lock=a; 3s 0 released lock=a; 29800ms 1 acquired lock=b; 29900ms 1 acquired lock=a | | PASSED | 1 of the locks had no second holder
            1s 0 acquired lock=a; 2s 0 released lock=b; 3s 1 acquired lock=a | | FAILED | lock a has two
            1s 0 acquired holder=x; 2s 0 acquired holder=y | | FAILED | node 0 (y)
            1s 0 acquired; 2s 0 released; 3s 0 acquired | | UNDECIDED | no lock had a second holder
            1s 0 acquired lock=a holder=x; 2s 0 released; 29900ms 1 acquired lock=a | | PASSED |
            1s 0 acquired; 2s 0 released; 3s 1 acquired; 4s 1 released | {kill: {node: 0, at: 4100ms}}, {kill: {node: 1, at: 4100ms}} | PASSED |
            1s 0 acquired; 3s 1 acquired; 4s 1 released; 29800ms 1 acquired; 29900ms 1 released | {kill: {node: 0, at: 2s}} | PASSED |
            1s 0 acquired; 3s 0 released; 4s 1 acquired; 6s 1 released; 7s 0 acquired | {pause: {node: 2, at: 2s, lasts: 3s}} | PASSED |
            1s 0 aquired; 2s 1 aquired | | UNDECIDED | (the application emitted: aquired); did you mean aquired?
            """)
    void aLockHasOneHolder(String script, @Nullable String faults, CheckStatus status, @Nullable String reason) {
        assertVerdict(scenario("mutualExclusion: {}", script, faults(faults)), status, reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2s 1 acquired token=2; 3s 2 used token=1; 4s 2 used token=2; 5s 2 used token=2; 40s 0 acquired token=3 | PASSED |
            2s 1 acquired token=2; 3s 2 used token=2; 4s 2 used token=1 | FAILED | node 2 accepted token 1
            2s 1 acquired token=1 | FAILED | again to node 1
            2s 1 acquired token=2 | UNDECIDED | no event used
            2s 2 used token=1 | UNDECIDED | second token
            """)
    void fencingTokensAreUniqueAndNeverDecrease(String script, CheckStatus status, @Nullable String reason) {
        assertVerdict(scenario("mutualExclusion: {fencing: true}", "1s 0 acquired token=1;" + script), status, reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            | 3s 1 received id=b; 4s 1 received id=a; 5s 1 received id=a | | PASSED |
            | 500ms 1 received id=a; 3s 1 received id=b | | PASSED |
            | 3s 1 received id=b | | FAILED | 1 of 2 acknowledged messages is lost: a
            | 3s 1 recieved id=b | | UNDECIDED | did you mean recieved?
            within: 1h | 3s 1 received id=b | | UNDECIDED | raise duration
            | 3s 1 received id=b | {pause: {node: 2, at: 4s, lasts: 20s}} | FAILED | in a repeat of the run with duration=5m30s
            | 3s 1 received id=b | {pause: {node: 2, at: 4s, lasts: 2s}} | FAILED | lost
            | 3s 1 received id=b | {kill: {node: 2, at: 4s}} | UNDECIDED | never heals
            within: 5s | 3s 1 received id=b | {kill: {node: 2, at: 20s}} | FAILED | missing after 19s
            | 3s 1 received id=b | {trigger: {when: TIMEOUT, nodes: [1], inject: [{pause: {node: 2, lasts: 1s}}]}} | FAILED | lost
            | 3s 1 received id=b | {trigger: {when: TIMEOUT, nodes: [1], inject: [{pause: {node: 2, lasts: 14s}}]}} | FAILED | in a repeat
            | 3s 1 received id=a; 25s 1 received id=a | | FAILED | in a repeat
            | 3s 1 received id=a; 25s 1 received id=unacknowledged | | FAILED | in a repeat
            | 3s 1 reserved id=b | | FAILED | the last was sent at 2s; there has been no event received
            within: 1h | 3s 1 other | | UNDECIDED | no event received
            within: 15s | 3s 1 received id=a; 8s 1 received id=a; 9s 1 received id=a; 25s 1 received id=a | | FAILED | missing after 28s
            | 3s 1 received id=a; 25s 1 received id=a; 31s 1 received id=b | | PASSED |
            | 3s 1 received id=a; 325s 1 received id=a | | UNDECIDED | backlog
            | 3s 1 received id=a; 325s 1 received id=unacknowledged | | UNDECIDED | backlog
            | 3s 1 received id=b; 90s 1 received id=a | {pause: {node: 2, at: 29s, lasts: 2s}} | PASSED |
            within: 5s | 3s 1 received id=b; 41s 1 received id=a | {pause: {node: 2, at: 4s, lasts: 36s}} | PASSED |
            within: 5s | 2200ms 0 sent id=c; 3s 1 received id=a; 28s 1 received id=c; 31s 1 received id=b | | PASSED |
            duplicates: false | 3s 2 sent id=a; 4s 1 received id=a; 5s 1 received id=a; 6s 1 received id=b | | UNDECIDED | more than once
            order: true | 3s 2 sent id=b; 4s 1 received id=b; 5s 1 received id=a; 6s 1 received id=b | | UNDECIDED | more than once
            duplicates: false | 3s 1 received id=a; 4s 2 received id=a | | FAILED | by node 1 at 3s, and again by node 2
            order: true | 3s 1 received id=a; 4s 1 received id=b; 5s 1 received id=a | | PASSED |
            order: true | 3s 1 received id=b; 4s 1 received id=a | | FAILED | sent message a before b
            order: true | 100ms 1 received id=b; 200ms 1 received id=a | | FAILED | sent message a before b
            """)
    void acknowledgedMessagesArrive(
            @Nullable String options,
            String script,
            @Nullable String faults,
            CheckStatus status,
            @Nullable String reason) {
        String checks = "delivery: {" + Objects.requireNonNullElse(options, "") + "}";
        assertVerdict(scenario(checks, "1s 0 sent id=a; 2s 0 sent id=b;" + script, faults(faults)), status, reason);
    }

    @ParameterizedTest
    @CsvSource({"key=x, key=y", "sequence=2, sequence=1"})
    void keysAndSequenceNumbersDefineTheOrder(String first, String second) {
        String script =
                "1s 0 sent id=a " + first + "; 2s 0 sent id=b " + second + "; 3s 1 received id=b; 4s 1 received id=a";
        assertVerdict(scenario("delivery: {order: true}", script), CheckStatus.PASSED, null);
    }

    @ParameterizedTest
    @CsvSource({"100, -1, 30s, PASSED", "100, 7, 30s, FAILED", "100, 7, 5s, FAILED", "1000, -1, 30s, PASSED"})
    void aProducerThatNeverStopsHidesNoLoss(int serviceMillis, int lost, String duration, CheckStatus status) {
        String script = IntStream.range(0, 400)
                .mapToObj(id -> (10 + id * 100) + "ms 0 sent id=" + id
                        + (id == lost ? "" : ";" + (260 + id * serviceMillis) + "ms 1 received id=" + id))
                .collect(Collectors.joining(";"));
        assertVerdict(scenario("delivery: {}", script, "duration=" + duration), status, null);
    }

    @Test
    void sequenceNumbersMayStartAgainWithTheirSender() {
        String script = "1s 0 sent id=a sequence=5; 2s 1 received id=a; 5s 0 sent id=b sequence=1; 6s 1 received id=b";
        String restart = faults("{kill: {node: 0, at: 3s}}, {restart: {node: 0, at: 4s}}");
        assertVerdict(scenario("delivery: {order: true}", script, restart), CheckStatus.PASSED, null);
    }

    @Test
    void theHoldersOfAFencedLockMayExitWithoutARelease() {
        String script = "1s 0 acquired token=1; 2s 2 used token=1; 3s 1 acquired token=2; 4s 2 used token=2";
        String exits = faults("{kill: {node: 0, at: 5s}}, {kill: {node: 1, at: 5s}}");
        assertVerdict(scenario("mutualExclusion: {fencing: true}", script, exits), CheckStatus.PASSED, null);
    }

    @ParameterizedTest
    @CsvSource({"400, 0", "900, 1"})
    void aMessageInFlightNeedsNoRepeat(long endMillis, int doubts) {
        Scenario scenario = scenario("delivery: {}", "");
        Suspicions suspicions = new Suspicions(Duration.ofMillis(endMillis), false);
        Invariant check = ApplicationChecks.of(
                        scenario, FaultHistory.NONE, suspicions, new KnownFailures(scenario), true)
                .get(0);

        check.observe(100_000_000, 0, new ApplicationEvent("sent", Map.of("id", "a")));
        check.observe(200_000_000, 1, new ApplicationEvent("received", Map.of("id", "a")));
        check.observe(300_000_000, 0, new ApplicationEvent("sent", Map.of("id", "b")));
        check.finish(endMillis * 1_000_000);

        assertThat(suspicions.doubts()).hasSize(doubts);
    }

    @Test
    void aLossThatARepeatConfirmsKeepsTheFingerprintOfTheRun() {
        String script = "1s 0 sent id=a; 2s 0 sent id=b; 3s 1 received id=b; 40s 0 sent id=c";
        Run run = Runner.prepare(scenario("delivery: {}", script), 1);
        RunResult result = run.execute(ProgressListener.NONE);

        assertThat(result.violations().get(0).detail()).contains("1 of 2", "in a repeat");
        assertThat(result.fingerprint())
                .isEqualTo(Runner.run(scenario("", script), 1).fingerprint());
        assertThat(Runner.run(Capsule.of(run, result).resolvedScenario(), 1).violations())
                .isEqualTo(result.violations());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            undecided: FAIL | 90s 1 received id=a | PASSED |
            undecided: FAIL | 90s 1 other | FAILED | is lost
            undecided: FAIL, known: [{name: T-1, check: delivery, message: lost}] | 90s 1 other | UNDECIDED | T-1
            """)
    void theRepeatComesBeforeTheVerdict(String checks, String later, CheckStatus status, @Nullable String reason) {
        assertVerdict(
                scenario("delivery: {}, " + checks, "1s 0 sent id=a; 2s 0 sent id=b; 3s 1 received id=b;" + later),
                status,
                reason);
    }

    @Test
    void anEventOfAnyProtocolFiresATriggerByItsName() {
        String kill = "{trigger: {when: EMIT, type: acquired, nth: 1, inject: [{kill: {node: self}}]}}";

        assertVerdict(
                scenario("mutualExclusion: {}", "1s 0 acquired; 2s 1 acquired", faults(kill)),
                CheckStatus.PASSED,
                null);
        assertThatThrownBy(() -> Scenario.fromYaml("{protocol: raft, faults: [" + kill + "]}"))
                .hasMessageContaining("type=acquired is unknown");
    }

    @Test
    void aStoredScenarioIsReadWithoutItsInvariants() {
        assertThat(scenario("custom: [org.example.Absent]", "").checks().custom())
                .hasSize(1);
    }

    @Test
    void aMalformedEventIsBadInput() {
        assertThatThrownBy(() -> Runner.run(scenario("delivery: {}", "1s 0 sent order=1"), 1))
                .isInstanceOf(InvalidInputException.class)
                .hasMessage("the event \"sent order=1\" must have the field id for the check delivery");
        assertThatThrownBy(() -> Runner.run(scenario("mutualExclusion: {fencing: true}", "1s 0 acquired token=x"), 1))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining("an integer as its token");
    }

    @Test
    void unorderedEventsDecideOnlyLosses() {
        Scenario scenario = scenario("mutualExclusion: {}, delivery: {order: true}", "");
        List<Invariant> checks = ApplicationChecks.of(
                scenario,
                FaultHistory.NONE,
                new Suspicions(Duration.ofMinutes(6), false),
                new KnownFailures(scenario),
                false);
        for (Invariant check : checks) {
            List.of(0, 1).forEach(node -> check.observe(1, node, new ApplicationEvent("acquired", Map.of())));
            check.observe(1, 0, new ApplicationEvent("sent", Map.of("id", "a")));
            check.observe(1, 1, new ApplicationEvent("received", Map.of("id", "b")));
            assertThat(check.undecided()).extracting(Undecided::reason).containsExactly(ApplicationChecks.UNORDERED);
        }
        checks.get(1).finish(Duration.ofMinutes(1).toNanos()); // without a deadline or a repeat, it may be late
        assertThatThrownBy(() -> checks.get(1).finish(Duration.ofMinutes(6).toNanos()))
                .hasMessageContaining("lost");
    }

    private static final class FewVotes implements Invariant {
        record Settings(int limit) {}

        private final Cluster cluster;
        private int left;

        @SuppressWarnings("UnusedMethod") // called by reflection
        FewVotes(Cluster cluster, Settings settings) {
            this.cluster = cluster;
            this.left = settings.limit();
        }

        @Override
        public String name() {
            return "few-votes";
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            if (event instanceof ApplicationEvent vote && vote.name().equals("voted")) {
                left -= Integer.parseInt(vote.fields().getOrDefault("weight", "1"));
                if (left < 0) {
                    throw violation(cluster.nameOf(node) + " voted too often");
                }
            }
        }
    }

    record Ticks(List<String> requiredEvents) implements Invariant {
        @Override
        public String name() {
            return "ticks";
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            if (event instanceof ScriptedApplication.Tick && node > 0) {
                throw violation("only node 0 ticks");
            }
        }
    }

    static final class NoTick extends ForbiddenEvent {
        NoTick() {
            super("no-tick", ScriptedApplication.Tick.class);
        }
    }

    static final class NoOverdraft extends ForbiddenEvent {
        NoOverdraft() {
            super("no-overdraft", "overdrawn");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NoOverdraft | 1s 0 paid | PASSED |
            NoOverdraft | 1s 0 paid; 2s 1 overdrawn | FAILED | node 1 emitted
            NoOverdraft | 1s 0 paid; 2s 1 overdrawm | UNDECIDED | did you mean overdrawm?
            NoOverdraft | 1s 0 tick | UNDECIDED | the application emitted no events
            NoTick | 1s 0 tick | FAILED | node 0 emitted
            NoTick | 1s 0 paid | UNDECIDED | no event from the package of
            """)
    void forbiddingAnEventPassesOnlyIfItsSourceEmitsOthers(
            String type, String script, CheckStatus status, @Nullable String reason) {
        assertVerdict(scenario("custom: [" + PREFIX + type + "]", script), status, reason);
    }

    abstract static class Unfinished implements Invariant {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            FewVotes | limit: 1 | 1s 0 voted | PASSED |
            FewVotes | limit: 1 | 1s 0 voted; 2s 1 voted | FAILED | node 1 voted too often
            FewVotes | limit: 1 | 1s 0 vote; 2s 0 tick | UNDECIDED | it names voted; did you mean vote?
            FewVotes | limit: 1 | 1s 0 voted; 2s 0 wieght | UNDECIDED | it names weight; did you mean wieght?
            FewVotes | limit: 2 | 1s 0 voted weight=1; 2s 0 weights | PASSED |
            FewVotes | limit: 1 | 1s 0 voted weight=x | FAILED | an error in the invariant, not in the system
            Ticks | requiredEvents: [] | 1s 0 tick | PASSED |
            Ticks | requiredEvents: [] | 1s 0 voted | UNDECIDED | no event that its class names
            Ticks | requiredEvents: [a, b] | 1s 0 tick; 2s 0 a | UNDECIDED | no event b (the application emitted: a)
            """)
    void aUsersInvariantPassesOnlyIfItsEventsOccur(
            String type, String settings, String script, CheckStatus status, @Nullable String reason) {
        assertVerdict(
                scenario("custom: [{type: " + PREFIX + type + ", settings: {" + settings + "}}]", script),
                status,
                reason);
    }

    @Test
    void eachGroupHasItsOwnInstance() {
        String checks = "custom: [{type: " + PREFIX + "FewVotes, settings: {limit: 1}}]";
        assertVerdict(scenario(checks, "1s 0 voted", "nodes=6", "groups=2"), CheckStatus.PASSED, null);
    }

    @Test
    void aCapsuleNamesAnInvariantThatWasPassedFromJava() {
        Scenario scenario = scenario("", "1s 0 voted").toBuilder()
                .checks(Checks.none().withInvariant(FewVotes.class, new FewVotes.Settings(0)))
                .build();
        Run run = Runner.prepare(scenario, 1);
        Capsule capsule = Capsule.of(run, run.execute(ProgressListener.NONE));
        assertThat(capsule.resolvedScenario().checks()).isEqualTo(scenario.checks());
        assertThat(capsule.classes()).containsKey(FewVotes.class.getName());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            org.example.FewVote | did you mean dev.lockstep.scenario.checks.ApplicationChecksTest$FewVotes?
            java.lang.String | must implement dev.lockstep.check.Invariant
            dev.lockstep.scenario.checks.ApplicationChecksTest$Unfinished | a constructor that takes nothing
            dev.lockstep.scenario.checks.ApplicationChecksTest$FewVotes | checks.custom[0].settings.limit is missing
            """)
    void anUnusableClassIsBadInput(String type, String message) {
        assertThatThrownBy(() -> Runner.run(scenario("custom: [" + type + "]", ""), 1))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining(message);
    }
}
