package dev.lockstep.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.replication.ReplicaEvent.MembersChanged;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MembershipTest {

    private static final int CLIENT = 5;

    private final Membership membership = new Membership(5, 3, voters -> voters / 2 + 1);

    private boolean isQuorum(int... replicas) {
        BitSet connected = new BitSet();
        IntStream.of(replicas).forEach(connected::set);
        return connected.stream().anyMatch(leader -> membership.isQuorum(connected, leader, 0));
    }

    @Test
    void theConfigurationOfARemovedServerIsSuperseded() {
        membership.follow(0, new MembersChanged(List.of(0)));

        assertThat(isQuorum(0)).isTrue();
        assertThat(isQuorum(1, 2)).isFalse();
    }

    @Test
    void aDeclaredQuorumReplacesTheMajority() {
        Membership larger = new Membership(7, 7, voters -> 5);

        assertThat(larger.isQuorum(BitSet.valueOf(new long[] {0b1111}), 0, 5)).isFalse();
        assertThat(larger.isQuorum(BitSet.valueOf(new long[] {0b11111}), 0, 5)).isTrue();
    }

    @Test
    void sparesDoNotCount() {
        assertThat(isQuorum(0, 1)).isTrue();
        assertThat(isQuorum(2, 3, 4)).isFalse();
    }

    @Test
    void aChangeThatTimedOutMayStillTakeEffect() {
        membership.follow(CLIENT, new AdministrationEvent.Requested(0, new GroupAction.AddServer(3)));
        membership.follow(CLIENT, new AdministrationEvent.Refused(0, "no answer in time"));

        assertThat(isQuorum(0, 1)).isFalse();
        assertThat(isQuorum(0, 1, 3)).isTrue();
        assertThat(isQuorum(0, 1, 2)).isTrue();
    }

    @Test
    void aVoterThatIsBeingRemovedDoesNotCount() {
        membership.follow(CLIENT, new AdministrationEvent.Requested(0, new GroupAction.RemoveServer(1)));

        assertThat(isQuorum(0, 1)).isFalse();
        assertThat(isQuorum(0, 2)).isTrue();
    }

    @Test
    void anOldConfigurationCountsUntilEveryServerHasReportedTheNewOne() {
        membership.follow(0, new MembersChanged(List.of(0, 3, 4)));
        assertThat(isQuorum(0, 1)).isFalse();
        assertThat(isQuorum(0, 3)).isFalse();
        assertThat(isQuorum(0, 1, 3)).isTrue();

        IntStream.range(1, 5).forEach(node -> membership.follow(node, new MembersChanged(List.of(0, 3, 4))));
        assertThat(isQuorum(3, 4)).isTrue();
    }

    @Test
    void allReplicasAreAQuorumWhateverIsPending() {
        for (int server = 0; server < 3; server++) {
            membership.follow(CLIENT, new AdministrationEvent.Requested(server, new GroupAction.RemoveServer(server)));
        }

        assertThat(isQuorum(0, 1, 2, 3)).isFalse();
        assertThat(isQuorum(0, 1, 2, 3, 4)).isTrue();
    }
}
