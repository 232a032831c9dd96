package dev.lockstep.server;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.NodeKinds;
import dev.lockstep.protocol.QuorumRule;
import java.util.List;

/** The quorum rule of a system in which some servers, such as ZooKeeper's observers, neither vote nor lead. */
record FixedVoters(List<Integer> voters, String description) implements QuorumRule {
    FixedVoters(List<Integer> voters) {
        this(voters, "options.voters=" + voters);
    }

    /** Returns the rule under which only the nodes of one kind vote. */
    static FixedVoters of(NodeKinds.Kind service) {
        return new FixedVoters(service.ids(), "the nodes of kind " + service.name());
    }

    void validate(int quorum, Cluster cluster) {
        if (voters.stream()
                        .filter(id -> id >= 0 && id < cluster.replicas())
                        .distinct()
                        .count()
                < voters.size()) {
            throw new IllegalArgumentException(
                    "voters=" + voters + " must list distinct servers from 0 to " + (cluster.replicas() - 1));
        }
        if (quorum > voters.size()) {
            throw new IllegalArgumentException(
                    "quorum=" + quorum + " must be at most the number of voters, " + voters.size());
        }
    }

    @Override
    public void follow(int node, ProtocolEvent event) {}

    @Override
    public List<Class<? extends ProtocolEvent>> membershipEvents() {
        return List.of();
    }

    @Override
    public boolean counts(int member, int leader) {
        return voters.contains(member) && voters.contains(leader);
    }

    @Override
    public String obstacle() {
        return "only " + description + " count towards a quorum";
    }
}
