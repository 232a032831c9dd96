package org.example.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.measure.ActionOutcome;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.replication.KeyValueStateMachine;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class RatisTest {

    private static final String LEADER_CRASH =
            "faults: [{crash: {node: leader, at: 2s, restartAfter: 1s, disk: LOSE_UNSYNCED}}]";

    private static RunResult run(String options, String more) {
        return run(options, more, 1);
    }

    private static RunResult run(String options, String more, long seed) {
        String yaml = """
            protocol: ratis
            nodes: 3
            clients: 2
            options: {rpcTimeout: 500ms, clientTimeout: 300ms, %s}
            workload: {closedLoop: {thinkTime: 50ms, operations: {keys: {count: 2}}}}
            duration: 6s
            checks: {linearizability: true}
            """;
        return Runner.run(Scenario.fromYaml(yaml.formatted(options) + more), seed);
    }

    private static RunResult passes(String options, String more) {
        RunResult result = run(options, more);
        assertThat(result.status()).as("%s", result.checks()).isEqualTo(CheckStatus.PASSED);
        assertThat(result.succeededPerSecond().get(5)).isPositive();
        return result;
    }

    private static Violation onlyViolation(RunResult result) {
        assertThat(result.violations()).hasSize(1);
        return result.violations().getFirst();
    }

    private static long measure(RunResult result, String name) {
        return result.measures().get(name).longValue();
    }

    @Test
    void anotherServerLeadsAfterACrashAndTheRunRepeats() {
        RunResult result = passes("preemption: 5", LEADER_CRASH);

        assertThat(measure(result, "elections")).isGreaterThanOrEqualTo(2);
        assertThat(run("preemption: 5", LEADER_CRASH).fingerprint()).isEqualTo(result.fingerprint());
    }

    @Test
    void aFollowerBehindThePurgedLogInstallsASnapshot() {
        RunResult result = passes(
                "snapshotThreshold: 20, segmentBytes: 512, snapshotChunkBytes: 128",
                "faults: [{crash: {node: follower, at: 1s, restartAfter: 3s}}]");

        assertThat(result.messages()).containsKey("InstallSnapshotReply");
        assertThat(measure(result, "snapshotsInstalled")).isPositive();
    }

    @Test
    void aSnapshotThatReplacesPartOfTheLogSurvivesAPowerFailure() {
        passes("snapshotThreshold: 10, segmentBytes: 512", LEADER_CRASH);
    }

    @Test
    void serversJoinLeadLeaveAndJoinAgain() {
        RunResult result = passes("initialVoters: 2", """
            administration:
              - {at: 1s, action: {addServer: {server: 2}}}
              - {at: 2s, action: {transferLeadership: {server: 2}}}
              - {at: 3s, action: {removeServer: {server: 2}}}
              - {at: 4s, action: {addServer: {server: 2}}}
              - {at: 5s, action: {takeSnapshot: {server: 0}}}
            """);

        assertThat(result.administration()).extracting(ActionOutcome::outcome).containsOnly(ActionOutcome.Kind.DONE);
        assertThat(result.messages()).containsKey("StartElection");
        assertThat(measure(result, "elections")).isGreaterThanOrEqualTo(3);
    }

    @Test
    void followersServeReadsWithTheLeadersReadIndex() {
        assertThat(passes("followerReads: true", "").messages()).containsKey("ReadIndexReply");
    }

    @Test
    void leasesSaveHeartbeatsOrAreRejected() {
        if (Configuration.hasLeases()) {
            assertThat(appends(passes("reads: LEASE", ""))).isLessThan(appends(passes("reads: READ_INDEX", "")));
        } else {
            assertThatThrownBy(() -> run("reads: LEASE", "")).hasMessageContaining("requires Ratis 3");
        }
    }

    private static double appends(RunResult result) {
        return (double) result.messages().get("AppendEntries").messages()
                / result.operations().succeeded();
    }

    @Test
    void unconfirmedReadsFromADeposedLeaderAreStale() {
        Scenario scenario = Scenario.fromYaml("""
            protocol: ratis
            nodes: 3
            clients: 2
            options: {reads: LEADER, electionTimeoutMin: 100ms, electionTimeoutMax: 1s, clientTimeout: 300ms}
            workload: {openLoop: {rate: 40, operations: {keys: {count: 2}}}}
            faults: [{isolate: {node: leader, at: 2s, lasts: 2s}}]
            duration: 4s
            checks: {linearizability: true}
            """);

        // about one seed in three elects a successor before the isolated leader steps down
        Optional<Violation> first = LongStream.rangeClosed(1, 30)
                .mapToObj(seed -> Runner.run(scenario, seed).violations())
                .flatMap(List::stream)
                .findFirst();

        assertThat(first).map(Violation::invariant).contains("linearizability");
    }

    @Test
    void aServerExitsAfterADiskErrorAndRejoins() {
        RunResult result = passes("reads: LOG", """
            faults:
              - diskErrors: {node: 0, at: 1s, lasts: 1s}
              - crash: {node: 1, at: 3s}
            """);

        assertThat(result.operations().succeeded()).isGreaterThan(100);
    }

    @Test
    void aServerThatIsStoppedTakesASnapshotAndRestartsFromIt() {
        RunResult result = passes("reads: LOG", "faults: [{stop: {node: leader, at: 1s, restartAfter: 1s}}]");

        assertThat(measure(result, "snapshotsInstalled")).isEqualTo(1);
    }

    @Test
    void aRemovedServerCanBeStoppedWhileItStartsAgain() {
        String steps = """
            administration:
              - {at: 1s, action: {transferLeadership: {server: 0}}}
              - {at: 2s, action: {removeServer: {server: 0}}}
            faults:
              - slow: {node: 0, at: 2.1s, lasts: 3s, diskFactor: 20}
              - trigger: {when: EMIT, type: Restarted, at: 2s, lasts: 3s, inject: [stop: {node: self, restartAfter: 1s}]}
            """;

        // the order of the two threads depends on the seed
        for (long seed = 1; seed <= 5; seed++) {
            RunResult result = run("", steps, seed);
            assertThat(result.status()).as("%s", result.checks()).isEqualTo(CheckStatus.PASSED);
        }
    }

    @Test
    void anOrdinaryRatisStateMachineCanBeTested() {
        assertThat(measure(passes("stateMachine: " + Store.class.getName(), LEADER_CRASH), "elections"))
                .isGreaterThanOrEqualTo(2);
    }

    @Test
    void anExceptionThatRatisOnlyLogsFailsTheNode() {
        Violation violation = onlyViolation(run("stateMachine: " + ThrowingStore.class.getName(), ""));

        assertThat(violation.invariant()).isEqualTo("node-failed");
        assertThat(violation.detail()).contains("planted");
    }

    @Test
    void aServerThatClosesItselfFailsTheNodeEvenIfExceptionsAreTolerated() {
        RunResult result = run("caughtFailures: CONTINUE, stateMachine: " + ThrowingStore.class.getName(), "");

        assertThat(onlyViolation(result).detail()).contains("closed itself");
    }

    /** A state machine as Ratis's users write one. It has no snapshots, so it replays the whole log. */
    public static class Store extends BaseStateMachine implements Codec {
        private final KeyValueStateMachine map = new KeyValueStateMachine();

        @Override
        public synchronized CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            LogEntryProto entry = transaction.getLogEntry();
            byte[] result =
                    map.apply(entry.getStateMachineLogEntry().getLogData().toByteArray());
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            return CompletableFuture.completedFuture(message(result));
        }

        @Override
        public synchronized CompletableFuture<Message> query(Message request) {
            return CompletableFuture.completedFuture(
                    message(map.query(request.getContent().toByteArray())));
        }

        @Override
        public Message encode(KeyValueOperation operation) {
            return message(map.encode(operation));
        }

        @Override
        public Outcome decode(KeyValueOperation operation, Message reply) {
            return map.decode(operation, reply.getContent().toByteArray());
        }

        private static Message message(byte[] bytes) {
            return Message.valueOf(ByteString.copyFrom(bytes));
        }
    }

    /** Ratis catches this exception, logs it and closes the server. */
    public static final class ThrowingStore extends Store {
        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            throw new IllegalStateException("planted");
        }
    }
}
