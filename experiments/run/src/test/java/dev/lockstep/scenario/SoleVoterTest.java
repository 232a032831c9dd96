package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.Observer;
import dev.lockstep.raft.RaftEvent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SoleVoterTest {

    /** Server 0 is the only voter that it knows of, wins term 8 alone, and crashes before the term is on disk. */
    @Test
    void anElectionThatNeverReachedTheDiskDoesNotCountAsALeader() {
        Scenario scenario = Scenario.fromYaml("""
                protocol: raft
                options: {persistence: BLOCKING, initialState: {term: 7, leader: 1}}
                nodes: 2
                clients: 1
                workload: {script: []}
                administration: [{at: 4.3077s, action: {changeVoters: {voters: [0]}}}]
                faults:
                  - trigger:
                      when: EMIT
                      type: RoleChanged
                      times: 2
                      inject: [{crash: {node: self, at: 0s, restartAfter: 100ms, disk: LOSE_UNSYNCED}}]
                duration: 10s
                """);
        List<Integer> leadersOfTermEight = new ArrayList<>();
        Observer elections = (timeNanos, node, event) -> {
            if (event instanceof RaftEvent.LeaderElected elected && elected.term() == 8) {
                leadersOfTermEight.add(node);
            }
        };

        assertThat(Runner.prepare(scenario, 2947, List.of(elections)).findViolation(ProgressListener.NONE))
                .isEmpty();
        assertThat(leadersOfTermEight).containsExactly(0, 1);
    }

    @Test
    void aSerialLoopMayLoseATermInWhichItHasOnlyAcceptedRequests() {
        Verdicts.assertPassed(Runner.run(Scenario.fromYaml("""
                protocol: raft
                nodes: 1
                clients: 2
                options: {persistence: SERIAL, retryTimeout: 200ms}
                workload: {openLoop: {rate: 20}}
                faults:
                  - slow: {node: 0, at: 500ms, lasts: 4s, diskFactor: 20000}
                  - crash: {node: 0, at: 3s, restartAfter: 10ms, disk: LOSE_UNSYNCED}
                duration: 15s
                """), 1));
    }
}
