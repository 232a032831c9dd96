package dev.lockstep.measure.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.QuorumRule;
import java.util.BitSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumConnectivityTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[]                                                                  | 5",
                "[{crash: {node: 0, at: 1s}}, {pause: {node: 1, at: 1s, lasts: 1s}}] | 3",
                "[{isolate: {node: 0, at: 1s, lasts: 1s}}]                           | 4",
                "[{partition: {at: 1s, lasts: 1s, groups: [[0, 1], [2, 3, 4]]}}]     | 3",
                "[{partition: {at: 1s, lasts: 1s, groups: [[0, 1, 2], [2, 3, 4]]}}]  | 5",
                "[{partition: {at: 1s, lasts: 1s, groups: [[0], [1]]}}]              | 5",
                "[{reboot: {node: 0, at: 1s, takes: 1s}}]                       | 4",
                "[{oneWay: {at: 1s, lasts: 1s, from: [0, 1]}}]                       | 5",
                "[{oneWay: {at: 1s, lasts: 1s, from: [0, 1], to: [2, 3, 4]}}]        | 5",
                "[{oneWay: {at: 1s, lasts: 1s, to: [0, 1, 2, 3]}}]                   | 5",
                "[{oneWay: {at: 1s, lasts: 1s, from: [0, 1]}}, {crash: {node: 2, at: 1s}}, {crash: {node: 3, at: 1s}},"
                        + " {crash: {node: 0, at: 1s}}] | 2",
                "[{partition: {at: 1s, lasts: 1s, groups: [[leader, 1], [0, 2, 3, 4]]}}] | 5",
                "[{crash: {node: leader, at: 1s}}, {isolate: {node: leader, at: 1s, lasts: 1s}}] | 5"
            })
    void asManyWorkTogetherAsTheBestPlacedReplicaHears(String faults, int most) {
        QuorumConnectivity reach = new QuorumConnectivity(new Cluster(5, 2));
        FaultPlan plan = LockstepMapper.yaml().read(faults, FaultPlan.class);
        plan.faults().forEach(reach::begin);
        assertThat(reach.maxConnected()).isEqualTo(most);
        for (Fault fault : plan.faults()) {
            reach.end(fault);
        }
        assertThat(reach.maxConnected()).isEqualTo(5);
    }

    @Test
    void aHopelessSearchForAQuorumIsRepeatedOnlyOnceAFaultEndsOrTheQuorumShrinks() {
        QuorumConnectivity reach = new QuorumConnectivity(new Cluster(4, 2));
        Fault halves = LockstepMapper.yaml()
                .read("[{partition: {at: 1s, groups: [[0, 1], [2, 3]]}}]", FaultPlan.class)
                .faults()
                .get(0);
        CountingRule rule = new CountingRule();
        Quorum quorum = new Quorum(4, 3, rule);
        reach.begin(halves);

        for (int event = 0; event < 10; event++) {
            assertThat(reach.servesAClient(quorum)).isFalse();
        }
        assertThat(rule.questions).isEqualTo(4);

        rule.size = 2;
        assertThat(reach.servesAClient(quorum)).isTrue();
        rule.size = 3;
        assertThat(reach.servesAClient(quorum)).isFalse();
        reach.end(halves);
        assertThat(reach.servesAClient(quorum)).isTrue();
    }

    private static final class CountingRule implements QuorumRule {
        int size = 3;
        int questions;

        @Override
        public void follow(int node, ProtocolEvent event) {}

        @Override
        public boolean counts(int member, int leader) {
            return true;
        }

        @Override
        public boolean isQuorum(BitSet connected, int leader, int quorum) {
            questions++;
            return connected.cardinality() >= size;
        }

        @Override
        public int fewestReplicas() {
            return size;
        }

        @Override
        public String obstacle() {
            return "too few";
        }
    }
}
