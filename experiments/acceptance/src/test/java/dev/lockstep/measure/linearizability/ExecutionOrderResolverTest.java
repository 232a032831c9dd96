package dev.lockstep.measure.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.check.Judgement;
import dev.lockstep.check.Linearizability;
import dev.lockstep.model.KeyValueModel;
import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.pbft.PbftProtocol;
import dev.lockstep.protocol.ExecutionOrder;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.RaftProtocol;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What protocols tell of their order is enough for a proof, whatever happens to replicas and clients: nothing is searched. */
class ExecutionOrderResolverTest {

    private static final int NO_SEARCH = 1;

    @Tag("ci")
    @Test
    void theOrderOfRaftsLogProvesARunUnderFaults() {
        Scenario scenario = scenario("raft-under-faults");
        ExecutionOrder order = new RaftProtocol().executionOrder(RaftOptions.DEFAULTS, scenario.cluster());
        assertThat(judge(scenario, order).isLinearizable()).isTrue();
    }

    @Tag("ci")
    @Test
    void soItDoesWhenReadsDoNotPassThroughTheLogAndMembersComeAndGo() {
        Scenario scenario = scenario("raft-everything");
        ExecutionOrder order = new RaftProtocol().executionOrder(RaftOptions.DEFAULTS, scenario.cluster());
        assertThat(judge(scenario, order).isLinearizable()).isTrue();
    }

    @Tag("ci")
    @Test
    void theOrderOfPbftsBatchesProvesARunThatExecutesTentatively() {
        Scenario scenario = scenario("pbft-under-faults");
        ExecutionOrder order = new PbftProtocol().executionOrder(PbftOptions.DEFAULTS, scenario.cluster());
        assertThat(judge(scenario, order).isLinearizable()).isTrue();
    }

    @Test
    @Tag("ci")
    void theOrderOfPbftsBatchesProvesARunInWhichEveryReplicaIsCompromisedAndRecovers() {
        Scenario scenario = ScenarioTree.of(
                        Catalog.named("pbft-recovery").orElseThrow().scenario())
                .with(List.of("checks.linearizability=false", "workload.closedLoop.operations.keys.count=1"))
                .bind();
        ExecutionOrder order = new PbftProtocol().executionOrder(PbftOptions.DEFAULTS, scenario.cluster());
        assertThat(judge(scenario, order).isLinearizable()).isTrue();
    }

    private static Scenario scenario(String name) {
        return ScenarioTree.of(Catalog.named(name).orElseThrow().scenario())
                .with(List.of(
                        "checks.linearizability=false", "clients=10", "workload.closedLoop.operations.keys.count=1"))
                .bind();
    }

    private static Judgement<Operation, Outcome> judge(Scenario scenario, ExecutionOrder order) {
        HistoryRecorder recorder = new HistoryRecorder();
        Runner.prepare(scenario, 3, List.of(recorder, order)).execute(ProgressListener.NONE);
        return new Linearizability<>(new KeyValueModel(), NO_SEARCH)
                .judge(recorder.history(), ExecutionOrderResolver.of(recorder.history(), order));
    }
}
