package dev.lockstep.measure.linearizability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.Examined;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExecutedRequests;
import dev.lockstep.protocol.ExecutionOrder;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ByzantineClientsTest {

    private static final int CORRECT = 4;
    private static final int BYZANTINE = 5;

    private final ExecutedRequests executed = new ExecutedRequests();
    private Consumer<ExecutionOrder.Listener> report = executed::tell;
    private final LinearizableClients check = new LinearizableClients(
            new Cluster(4, 2),
            new ExecutionOrder() {
                @Override
                public void observe(long timeNanos, int node, ProtocolEvent event) {}

                @Override
                public void tell(ExecutionOrder.Listener listener) {
                    report.accept(listener);
                }

                @Override
                public boolean isIncremental() {
                    return true;
                }

                @Override
                public void retainOnly(LongPredicate isNeeded) {
                    executed.retainOnly(isNeeded);
                }
            },
            4);
    private long now;

    @Test
    void aCorrectClientMayReadWhatAByzantineClientWroteInsteadOfItsOperation() {
        forgeAfterCompaction();
        read(CORRECT, "forged");
        read(BYZANTINE, "nonsense");

        check.finish(now);

        assertThat(check.isProven()).isTrue();
        assertThat(check.undecided()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"v9", "never written"})
    void aWrongResponseToACorrectClientStillFails(String value) {
        forgeAfterCompaction();
        read(CORRECT, "forged");
        read(CORRECT, value);

        assertThatThrownBy(() -> check.finish(now)).isInstanceOf(InvariantViolation.class);
    }

    @Test
    void aForgedWriteExplainsNoReadBeforeTheCompromise() {
        read(CORRECT, "forged");
        compromise(BYZANTINE);
        write(BYZANTINE, "invoked", "forged");

        assertThatThrownBy(() -> check.finish(now)).isInstanceOf(InvariantViolation.class);
    }

    @ParameterizedTest
    @CsvSource({"invoked, 0", "forged, 1"})
    void anOrderWithoutContentsLeavesOnlyUnexplainedResponsesUndecided(String value, int undecided) {
        report = listener -> listener.answered(1);
        compromise(BYZANTINE);
        write(BYZANTINE, "invoked", value);
        read(CORRECT, value);

        check.finish(now);

        assertThat(check.undecided()).hasSize(undecided);
    }

    @Test
    void withoutACorrectClientTheCheckDoesNotRun() {
        compromise(CORRECT);
        compromise(BYZANTINE);
        read(BYZANTINE, "nonsense");

        check.finish(now);

        assertThat(check.undecided()).isEmpty();
        assertThat(check.examined()).isEqualTo(Examined.nothing("every client is Byzantine"));
    }

    @ParameterizedTest
    @CsvSource({"1, NOT_RUN", "2, PASSED"})
    void pbftWithConflictingRequestsIsDecided(int clients, CheckStatus status) {
        RunResult result = Runner.run(Scenario.fromYaml("""
                protocol: pbft
                clients: %d
                faults: [byzantine: {node: 4, at: 0s, behaviour: conflicting-requests}]
                workload: {openLoop: {rate: 50, operations: {keys: {count: 1}}}}
                checks: {linearizability: true, recovery: 1s}
                duration: 3s
                nodes: 4
                """.formatted(clients)), 1);

        assertThat(result.checks())
                .filteredOn(each -> each.name().matches("linearizability|recovery"))
                .extracting(CheckResult::status)
                .containsExactly(status, status);
    }

    private void forgeAfterCompaction() {
        for (int i = 0; i < 10; i++) {
            write(i % 2 == 0 ? CORRECT : BYZANTINE, "v" + i, "v" + i);
        }
        compromise(BYZANTINE);
        write(BYZANTINE, "invoked", "forged");
    }

    private void compromise(int client) {
        check.observe(now++, client, new NodeLifecycle.Compromised("forges"));
    }

    private void write(int client, String invoked, String sent) {
        long id = now;
        check.observe(now++, client, new ClientEvent.Invoked(id, new KeyValueOperation.Put("k", Value.of(invoked))));
        executed.executed(client, 0, id, new KeyValueOperation.Put("k", Value.of(sent)));
        executed.answered(id, client, 0, id);
        check.observe(now++, client, new ClientEvent.Succeeded(id, Outcome.DONE));
    }

    private void read(int client, String value) {
        long id = now;
        check.observe(now++, client, new ClientEvent.Invoked(id, new KeyValueOperation.Get("k")));
        check.observe(now++, client, new ClientEvent.Succeeded(id, new Outcome(true, Value.of(value))));
    }
}
