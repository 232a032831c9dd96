package dev.lockstep.server;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.lockstep.check.FailedCode;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.Strategy;
import dev.lockstep.explore.generate.PowerFailures;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.host.DiskFate;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Violation;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
final class ServerProtocolTest {
    private static final String TOY = """
            protocol: server
            nodes: 3
            clients: 2
            options:
              variables: {bug: none}
              mainClass: org.example.toyserver.ToyServer
              arguments: [/etc/toy.cfg, "${id}"]
              properties: {bug: "${bug}"}
              files: {/etc/toy.cfg: "server=${each.host}"}
              client: {className: org.example.toyserver.ToyClient, settings: {port: "7000"}, timeout: 300ms}
              log: {leader: leading, forbidden: [checksum mismatch]}
              finalReads: 2s
            workload:
              closedLoop: {start: 200ms, thinkTime: 100ms, operations: {keys: {count: 2}, writes: {put: 0, append: 1}}}
            duration: 2s
            """;

    private static Scenario toy(String... assignments) {
        return ScenarioTree.parse(TOY).with(List.of(assignments)).bind();
    }

    private static RunResult withBug(String bug) {
        return Runner.run(toy("options.variables.bug=" + bug), 1);
    }

    private static Violation violation(RunResult result) {
        assertThat(result.violations()).isNotEmpty();
        return result.violations().get(0);
    }

    private static CheckResult check(RunResult result, String name) {
        return result.checks().stream()
                .filter(check -> check.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theStateOfAServerIsSampledWithoutChangingTheRun() {
        RunResult sampled = Runner.run(toy("checks.leaks=true"), 1);

        assertThat(sampled.fingerprint()).isEqualTo(Runner.run(toy(), 1).fingerprint());
        assertThat(sampled.undecided()).anyMatch(part -> part.check().equals("leaks"));
        assertThat(sampled.measures().get("stateBytesMax").longValue()).isPositive();
    }

    @Test
    void aMemoryLimitAppliesDuringFinalReads() {
        RunResult result = Runner.run(
                toy(
                        "options.mainClass=org.example.toyserver.LateAllocatingServer",
                        "memory.limit=1MiB",
                        "checks.watchdog=null"),
                1);

        assertThat(result.measures().get("outOfMemoryKills").longValue()).isEqualTo(3);
    }

    @Test
    void aCorrectServerPassesEveryCheckAndRepeats() {
        RunResult result = withBug("none");

        assertThat(List.of("linearizability", "final-reads", "forbidden-log-lines", "progress"))
                .allSatisfy(name -> assertThat(check(result, name).status()).isEqualTo(CheckStatus.PASSED));
        assertThat(withBug("none").fingerprint()).isEqualTo(result.fingerprint());
    }

    @Test
    void aCorrectServerPassesWithPreemptionSmallBuffersAndShortTransfers() {
        RunResult result =
                Runner.run(toy("options.preemption=2", "options.socketBufferBytes=16", "options.shortTransfers=2"), 1);

        assertThat(result.status()).isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void finalReadsFindADivergedReplicaThatNoClientUses() {
        Violation violation = violation(withBug("backup-drops"));

        assertThat(violation.invariant()).isEqualTo("final-reads");
        assertThat(violation.facts().rule()).isEqualTo("replicas-diverged");
        assertThat(violation.facts().nodes()).contains(2);
    }

    @Test
    void finalReadsFindAWriteThatAllReplicasLostAndNoClientRead() {
        RunResult result =
                Runner.run(toy("options.variables.bug=primary-drops", "workload.closedLoop.operations.readShare=0"), 1);

        assertThat(violation(result).facts().rule()).isEqualTo("write-lost");
    }

    @Test
    void aStaleReadOfABoundClientViolatesLinearizabilityByDefault() {
        RunResult result = Runner.run(toy("options.client.bound=true", "options.finalReads=0s"), 1);

        assertThat(violation(result).invariant()).isEqualTo("linearizability");
    }

    @Test
    void progressIsOwedExactlyWhileTheVotersHaveAQuorum() {
        // the toy server never replaces its primary
        String[] noQuorum = {
            "options.voters=[0]", "faultModel.inMemory=[0]", "faults=[{crash: {node: 0, at: 1s}}]", "duration=40s"
        };
        String[] quorum = {"options.voters=[2]", "faults=[{crash: {node: [0, 1], at: 1s}}]", "duration=40s"};

        assertThat(check(Runner.run(toy(noQuorum), 1), "progress").reason()).contains("faults that cannot heal");
        assertThat(violation(Runner.run(toy(quorum), 1)).invariant()).isEqualTo("progress");
    }

    @Test
    void votersAreServersOfOneGroup() {
        assertThatThrownBy(() -> toy("options.voters=[0, 0]")).hasMessageContaining("distinct servers from 0 to 2");
        assertThatThrownBy(() -> toy("options.voters=[0]", "options.quorum=2"))
                .hasMessageContaining("number of voters");
    }

    @Test
    void aForbiddenLineFailsItsOwnCheck() {
        Violation violation = violation(withBug("alarm"));

        assertThat(violation.invariant()).isEqualTo("forbidden-log-lines");
        assertThat(violation.detail()).contains("checksum mismatch at write 3");
    }

    @Test
    void serversThatRespondToNoClientFail() {
        assertThat(withBug("mute").status()).isEqualTo(CheckStatus.FAILED);
    }

    @Test
    void oneServerThatServesNoReadFails() {
        Violation violation = violation(withBug("mute-backup"));

        assertThat(violation.facts().rule()).isEqualTo("server-unavailable");
        assertThat(violation.detail()).contains("server 2", "timeout");
    }

    @Test
    void aServerThatServesNoReadLongAfterTheFaultsFails() {
        String fault = "faults=[{pause: {node: 1, at: 500ms, lasts: 100ms}}]";
        RunResult soonAfter = Runner.run(toy("options.variables.bug=mute-backup", fault), 1);
        RunResult longAfter = Runner.run(toy("options.variables.bug=mute-backup", fault, "duration=6s"), 1);

        assertThat(check(soonAfter, "final-reads").status()).isEqualTo(CheckStatus.UNDECIDED);
        assertThat(violation(longAfter).facts().rule()).isEqualTo("server-not-recovered");
    }

    @Test
    void aLeaderPatternThatNeverMatchesFails() {
        Violation violation = violation(Runner.run(toy("options.log.leader=elected"), 1));

        assertThat(violation.invariant()).isEqualTo("leader-logged");
        assertThat(violation.detail()).contains("options.log.leader=elected");
    }

    @Test
    void forbiddenLinesAreUndecidedIfOnlyClientsLog() {
        ForbiddenLogLines check = new ForbiddenLogLines(node -> List.of("mismatch"), new Cluster(3, 2));
        LogLine line = new LogLine(LogLine.Level.INFO, "logger", "main", "started");

        check.observe(0, 3, line);
        assertThat(check.undecided()).hasSize(1);
        check.observe(0, 2, line);
        assertThat(check.undecided()).isEmpty();
    }

    @Test
    void aDefiniteFailureIsNotAnUnknownOutcome() {
        RunResult result = withBug("read-only");

        assertThat(result.operations().failed()).isPositive();
        assertThat(result.operations().abandoned()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void finalReadsFindLostAndRepeatedWritesDespiteTimeoutsAndLastingFaults(boolean isLinearizable) {
        String claim = "checks.linearizability=" + isLinearizable;
        String onlyWrites = "workload.closedLoop.operations.readShare=0";
        String slowDisk = "faults=[{slow: {node: 0, at: 0s, diskFactor: 2}}]";
        RunResult repeated = Runner.run(toy(claim, onlyWrites, slowDisk, "options.variables.bug=repeats"), 1);
        RunResult lost = Runner.run(
                toy(
                        claim,
                        "nodes=1",
                        "workload.closedLoop.stop=1500ms",
                        "workload.closedLoop.operations={readShare: 0, keys: {count: 1}, writes: {put: 1, append: 0}}",
                        "duration=5s",
                        "faults=[{pause: {node: 0, at: 400ms, lasts: 500ms}}, {kill: {node: 0, at: 1600ms, restartAfter: 10ms}}]"),
                1);

        assertPassed(Runner.run(toy(claim, onlyWrites, slowDisk), 1));
        assertThat(violation(repeated).facts().rule()).isEqualTo("write-lost");
        assertThat(lost.operations().abandoned()).isPositive();
        assertThat(violation(lost).facts().rule()).isEqualTo("write-lost");
    }

    @Test
    void theFinalPhaseLastsUntilAllKeysAreRead() {
        RunResult result = Runner.run(
                toy(
                        "nodes=1",
                        "duration=20s",
                        "network.topology.mesh.delay=20ms",
                        "workload.closedLoop.operations.keys.count=1000"),
                1);

        assertThat(check(result, "final-reads").status()).isEqualTo(CheckStatus.PASSED);
    }

    @ParameterizedTest
    @CsvSource({
        "ERROR, ERROR, true",
        "SEVERE, ERROR, true",
        "WARNING, WARN, true",
        "ERROR.*disk, ERROR, true",
        "^disk, WARN, true",
        "(?i)error, ERROR, true",
        "SEVERE: disk, ERROR, true",
        "ERROR.*store.*disk, ERROR, true",
        "INFO x|store, INFO, false",
        "ERROR, WARN, false"
    })
    void aForbiddenPatternMayNameALevel(String pattern, LogLine.Level level, boolean isForbidden) {
        ForbiddenLogLines check = new ForbiddenLogLines(node -> List.of(pattern), new Cluster(1, 1));

        Throwable thrown =
                catchThrowable(() -> check.observe(0, 0, new LogLine(level, "store", "main", "disk failed")));

        assertThat(thrown instanceof InvariantViolation).isEqualTo(isForbidden);
    }

    @Test
    void aLoggedExceptionIsTheSiteOfItsOwnLineOnly() {
        ForbiddenLogLines check = new ForbiddenLogLines(node -> List.of("failed"), new Cluster(1, 1));
        LogLine line = new LogLine(LogLine.Level.WARN, "store", "main", "disk failed");
        check.observe(0, 0, FailedCode.logged("main", new IllegalStateException()));

        InvariantViolation first = (InvariantViolation) catchThrowable(() -> check.observe(0, 0, line));
        InvariantViolation second = (InvariantViolation) catchThrowable(() -> check.observe(0, 0, line));

        assertThat(first.facts().site()).startsWith("java.lang.IllegalStateException");
        assertThat(second.facts().site()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"2 | PASSED", "[0, 1, 2] | UNDECIDED", "[3, 4] | UNDECIDED"})
    void finalReadsGoToTheServersThatAreLeft(String crashed, CheckStatus status) {
        RunResult result = Runner.run(
                toy("workload.closedLoop.stop=1500ms", "faults=[{crash: {node: " + crashed + ", at: 1900ms}}]"), 1);

        assertThat(check(result, "final-reads").status()).isEqualTo(status);
    }

    @Test
    void theCrashOfOneServerDoesNotExcuseTheSilenceOfAnother() {
        String stop = "workload.closedLoop.stop=1500ms";
        String crash = "faults=[{crash: {node: leader, at: 1900ms}}]";
        RunResult mute = Runner.run(toy(stop, crash, "options.variables.bug=mute-backup"), 1);

        assertPassed(Runner.run(toy(stop, crash), 1));
        assertThat(check(mute, "final-reads").status()).isEqualTo(CheckStatus.UNDECIDED);
    }

    @ParameterizedTest
    @CsvSource({
        "1, isolate, 2, PASSED",
        "1, isolate, 1, UNDECIDED",
        "2, crash, '[2, 5]', PASSED",
        "2, crash, 2, UNDECIDED"
    })
    void aLastingFaultExcusesOnlyTheServersThatItSilences(int groups, String fault, String nodes, CheckStatus status) {
        Scenario mute = toy(
                "options.variables.bug=mute-backup",
                "groups=" + groups,
                "nodes=" + 3 * groups,
                "workload.closedLoop.stop=1500ms",
                "faults=[{" + fault + ": {node: " + nodes + ", at: 1900ms}}]");

        assertThat(check(Runner.run(mute, 1), "final-reads").status()).isEqualTo(status);
    }

    @Test
    void clientsWithTooFewConnectionsAreStillServed() {
        RunResult result = Runner.run(
                toy(
                        "nodes=1",
                        "options.client.connections=1",
                        "network.topology.mesh.delay=50ms",
                        "workload={openLoop: {rate: 60, operations: {keys: {count: 2}}}}",
                        "duration=8s"),
                1);

        assertPassed(result);
        assertThat(result.operations().succeeded()).isGreaterThan(120);
    }

    @Test
    void optionsWithoutEffectAreNoted() {
        assertThat(toy().notes()).isEmpty();
        assertThat(toy("options.variables.bgu=exits").notes())
                .singleElement()
                .asString()
                .contains("variables.bgu has no effect");
        assertThat(toy("options.log.forbidden=[FATAL]").notes())
                .singleElement()
                .asString()
                .contains("FATAL counts as ERROR");
        assertThat(toy("options.variables.next=a", "overrides=[{nodes: [0], options: {properties: {v: '${next}'}}}]")
                        .notes())
                .isEmpty();
    }

    @Test
    void aTriggeredFaultExcusesADivergenceButNoStaleRead() {
        String trigger = "faults=[{trigger: {when: SEND, nodes: [2], at: 1s, inject: "
                + "[{pause: {node: self, at: 0s, lasts: %s}}]}}]";
        RunResult ended = Runner.run(toy("options.variables.bug=backup-drops", trigger.formatted("10ms")), 1);
        RunResult active = Runner.run(toy("options.variables.bug=backup-drops", trigger.formatted("2s")), 1);

        assertThat(violation(ended).facts().rule()).isEqualTo("replicas-diverged");
        assertThat(violation(active).facts().rule()).isEqualTo("write-lost");
    }

    @Test
    void anExitFailsTheRunWithItsStatusAndLastLines() {
        Violation violation = violation(withBug("exits"));

        assertThat(violation.invariant()).isEqualTo("node-failed");
        assertThat(violation.detail()).contains("status 3", "out of handles at write 3");
        assertThat(violation.facts().site()).startsWith("it exits with status 3: out of handles at write  at ");
    }

    @Test
    void aProcessThatExitsIsRestartedIfTheScenarioSaysSo() {
        RunResult result = Runner.run(
                toy("options.variables.bug=exits", "checks={nodeFailures: CRASH, restartFailedAfter: 100ms}"), 1);

        // the toy keeps nothing on disk, so the restarted server responds without its data
        assertThat(violation(result).facts().rule()).isEqualTo("replicas-diverged");
    }

    @Test
    void aServerThatCannotStartIsReportedWithItsLastLines() {
        assertThat(violation(Runner.run(toy("options.files={/etc/toy.cfg: nonsense}"), 1))
                        .detail())
                .contains("status 2", "invalid line: nonsense");
        assertThat(violation(Runner.run(toy("options.files={/etc/toy.cfg: server=node-99}"), 1))
                        .detail())
                .contains("status 1", "UnknownHostException", "node-99");
        assertThat(violation(withBug("binds-twice")).detail()).contains("status 1", "Address already in use");
        assertThat(violation(withBug("returns")).detail()).contains("status 0", "usage: toy");
    }

    @Test
    void aMissingClassOrJarIsBadInputAndNoViolation() {
        List.of(
                        "options.mainClass=org.example.Absent",
                        "options.mainClass=org.example.toyserver.ToyClient",
                        "options.client.className=org.example.Absent",
                        "options.client.className=org.example.toyserver.ToyServer")
                .forEach(assignment -> assertThatThrownBy(() -> Runner.run(toy(assignment), 1))
                        .isInstanceOf(UnsupportedGuestException.class)
                        .hasMessageContaining(assignment));
        assertThatThrownBy(() -> Runner.run(toy("options.jars=[absent.jar]"), 1))
                .hasMessageContaining("absent.jar");
        assertThatThrownBy(() -> Runner.run(Scenario.fromYaml("protocol: server"), 1))
                .hasMessageContaining("options.mainClass is missing");
    }

    @Test
    void eachGroupHasItsOwnServersAndFinalReads() {
        RunResult result = Runner.run(toy("groups=2", "nodes=6", "options.variables.bug=backup-drops"), 1);

        assertThat(violation(result).facts().rule()).isEqualTo("replicas-diverged");
    }

    @Test
    void theFilesOfAScenarioSurviveBeingPinnedForExploration() {
        ScenarioTree file = ScenarioTree.parse(TOY);
        Scenario generated = toy("options.preemption=3");

        Record pinned = Pins.ofFile(file, file.bind(), List.of()).options(generated.options(), toy(), toy().cluster());

        assertThat(pinned).isEqualTo(generated.options());
    }

    @Test
    void mostExploredRunsHaveNoEarlyPowerFailureThatCouldHideOtherBugs() {
        Strategy swarm = StrategyName.SWARM.on(toy(), Pins.NONE);
        Set<PowerFailures> withLosses = EnumSet.noneOf(PowerFailures.class);
        for (int seed = 1; seed <= 40; seed++) {
            Scenario scenario = swarm.scenario(seed);
            PowerFailures allowed = PowerFailures.of(scenario, seed);
            for (Fault fault : Runner.prepare(scenario, seed).resolvedFaults().faults()) {
                if (fault instanceof NodeFault.Crash crash && crash.disk() != DiskFate.KEEP) {
                    withLosses.add(allowed);
                    assertThat(allowed == PowerFailures.ANY_TIME || crash.at().toSeconds() > 30)
                            .isTrue();
                }
            }
        }

        assertThat(withLosses).containsExactly(PowerFailures.AFTER_WRITEBACK, PowerFailures.ANY_TIME);
    }

    @Test
    void triggersLoseWritesOnlyWhereTheRunAllowsPowerFailures() {
        String trigger = "faults=[{trigger: {when: SYNC, at: %s, lasts: %s, inject: "
                + "[{crash: {node: self, at: 0s, restartAfter: 1s, disk: %s}}]}}]";
        Scenario scenario = toy("duration=60s", trigger.formatted("0s", "50s", "TORN_TAIL"));

        assertThat(PowerFailures.NEVER.restrict(scenario).faults())
                .isEqualTo(toy("duration=60s", trigger.formatted("0s", "50s", "KEEP"))
                        .faults());
        assertThat(PowerFailures.AFTER_WRITEBACK.restrict(scenario).faults())
                .isEqualTo(toy("duration=60s", trigger.formatted("35s", "15s", "TORN_TAIL"))
                        .faults());
    }

    @Test
    void explorationRequiresProgressButNotTheSuccessOfEveryOperation() {
        Strategy swarm = StrategyName.SWARM.on(toy(), Pins.NONE);

        assertThat(IntStream.rangeClosed(1, 10)
                        .mapToObj(seed -> swarm.scenario(seed).checks()))
                .allSatisfy(checks -> {
                    assertThat(checks.recovery()).isNull();
                    assertThat(checks.liveness()).isNotNull();
                    assertThat(checks.linearizability()).isTrue();
                });
    }

    @Test
    void explorationUsesTheClientsOperationsAndVariesOnlyTheRuntime() {
        ServerProtocol protocol = new ServerProtocol();
        ServerOptions options = (ServerOptions) toy().options();
        List<ServerOptions> samples = IntStream.range(0, 40)
                .mapToObj(seed -> protocol.randomOptions(options, new Cluster(3, 2), new KeyedDraw(seed, "a", "b", 0)))
                .toList();

        assertThat(protocol.operationsWith(options))
                .containsExactly(OperationKind.GET, OperationKind.PUT, OperationKind.APPEND);
        assertThat(samples).extracting(ServerOptions::preemption).contains(0, 3);
        assertThat(samples).extracting(ServerOptions::socketBufferBytes).contains(512, 8_192);
        assertThat(samples).extracting(ServerOptions::shortTransfers).contains(0, 4);
        assertThat(samples).extracting(protocol::simplest).containsOnly(options);
    }

    @Test
    void partitionsByRoundAreRejected() {
        assertThatThrownBy(() -> toy("faults=[roundPartitions: {at: 1s}]")).hasMessageContaining("segments of sockets");
    }
}
