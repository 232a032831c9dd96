package dev.lockstep.pbft.invariants;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.pbft.PbftEvent;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Checks that every prepared or committed batch has a quorum of votes, and that a correct replica votes for only one
 * batch per view and sequence number, even across restarts (OSDI'99 §4.2). Two quorums intersect in a correct replica
 * if each has more than (n + f) / 2 members. The check computes that size independently of the replicas.
 */
final class VoteQuorums extends PbftInvariant {

    private final RecentBatches batches;
    private final int replicas;
    private final int f;
    private final FaultyReplicas faulty;
    /** The voters seen in certificates for each batch, by sequence number. */
    private final RecentSequences<List<Voters>> votersBySequence = new RecentSequences<>();

    private record Voters(int collector, long view, long digest, BitSet replicas) {}

    VoteQuorums(int replicas, int f, FaultyReplicas faulty, RecentBatches batches) {
        super("votes-of-quorums", PbftEvent.Vouched.class);
        this.batches = batches;
        this.replicas = replicas;
        this.f = f;
        this.faulty = faulty;
    }

    @Override
    void check(int node, PbftEvent event) {
        if (!(event instanceof PbftEvent.Vouched vouched)) {
            return;
        }
        if (2 * vouched.replicas().cardinality() <= replicas + f) {
            InvariantViolation violation = violation(
                            "replica " + node + " counts " + vouched.replicas() + " as a quorum of " + replicas
                                    + " replicas, for batch " + vouched.sequence() + " in view " + vouched.view())
                    .rule("too-few-votes")
                    .nodes(node)
                    .nodes(vouched.replicas())
                    .index(vouched.sequence())
                    .term(vouched.view());
            throw batches.withBatch(violation, vouched.sequence(), vouched.digest());
        }
        List<Voters> before = votersBySequence.get(vouched.sequence(), () -> new ArrayList<>(1));
        boolean isNew = true;
        for (Voters other : before) {
            if (other.view == vouched.view() && other.digest == vouched.digest()) {
                other.replicas.or(vouched.replicas());
                isNew = false;
            } else if (other.view == vouched.view()) {
                requireFaulty(node, other, vouched);
            }
        }
        if (isNew) {
            before.add(new Voters(node, vouched.view(), vouched.digest(), (BitSet)
                    vouched.replicas().clone()));
        }
    }

    private void requireFaulty(int node, Voters one, PbftEvent.Vouched other) {
        BitSet both = (BitSet) one.replicas().clone();
        both.and(other.replicas());
        for (int replica = both.nextSetBit(0); replica >= 0; replica = both.nextSetBit(replica + 1)) {
            if (!faulty.wasFaulty(replica)) {
                InvariantViolation violation = violation(
                                "correct replica " + replica + " voted for two batches with sequence number "
                                        + other.sequence() + " in view " + other.view())
                        .rule("voted-twice")
                        .nodes(replica, node, one.collector)
                        .index(other.sequence())
                        .term(other.view());
                throw batches.withConflict(violation, other.sequence(), other.digest(), one.digest);
            }
        }
    }
}
