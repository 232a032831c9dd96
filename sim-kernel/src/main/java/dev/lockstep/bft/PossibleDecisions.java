package dev.lockstep.bft;

import dev.lockstep.bft.BftEvent.Endorsed;
import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * No f faulty replicas could complete deciding quorums for two blocks of one height, whether or not any replica has seen
 * those quorums. Any replica may be among the f, because a faulty one can behave correctly until now.
 */
final class PossibleDecisions implements Invariant {
    private static final String NAME = "possible-decisions";

    private final QuorumSizes sizes;
    private final int quorum;
    private final Map<Long, Map<Endorsed, BitSet>> votersByHeight = new TreeMap<>();

    /** The replicas that have been Byzantine or have lost synced data. */
    private final BitSet faulty = new BitSet();

    private long votes;

    private PossibleDecisions(QuorumSizes sizes, int quorum) {
        this.sizes = sizes;
        this.quorum = quorum;
    }

    /** Returns the check, or its placeholder if the quorum is 0. */
    static Invariant of(QuorumSizes sizes, int quorum) {
        if (quorum < 0 || quorum > sizes.replicas()) {
            throw new IllegalArgumentException("decidingQuorum=" + quorum + " must be from 0 to " + sizes.replicas());
        }
        return quorum == 0
                ? Invariant.notApplicable(NAME, "the protocol declares no decidingQuorum")
                : new PossibleDecisions(sizes, quorum);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(Endorsed.class, NodeLifecycle.class);
    }

    @Override
    public Examined examined() {
        return votes > 0
                ? Examined.of(votes, "deciding votes")
                : Examined.nothing("no correct replica emitted BftEvent.Endorsed");
    }

    @Override
    public List<Undecided> undecided() {
        String reason = "more than f = " + sizes.faulty() + " replicas were Byzantine or lost synced data";
        return faulty.cardinality() > sizes.faulty()
                ? List.of(new Undecided(NAME, "the rest of the run", 0, reason))
                : List.of();
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (node < 0 || node >= sizes.replicas() || faulty.get(node)) {
            return;
        }
        if (event instanceof Endorsed vote) {
            add(node, vote);
        } else if (event instanceof NodeLifecycle.Compromised || NodeLifecycle.losesSyncedData(event)) {
            faulty.set(node);
        }
    }

    private void add(int node, Endorsed vote) {
        Map<Endorsed, BitSet> ofHeight =
                votersByHeight.computeIfAbsent(vote.height(), unseen -> new LinkedHashMap<>(2));
        BitSet voters = ofHeight.computeIfAbsent(vote, unseen -> new BitSet());
        if (voters.get(node)) {
            return;
        }
        voters.set(node);
        votes++;
        for (Map.Entry<Endorsed, BitSet> entry : ofHeight.entrySet()) {
            Endorsed other = entry.getKey();
            if (!other.block().equals(vote.block()) && faultyNeeded(voters, entry.getValue()) <= sizes.faulty()) {
                throw violation("f = " + sizes.faulty() + " faulty replicas could complete quorums of " + quorum
                                + " for two blocks at height " + vote.height() + ": "
                                + describe(other, entry.getValue()) + ", and " + describe(vote, voters))
                        .rule("two-decidable-blocks")
                        .nodes(node)
                        .nodes(voters)
                        .nodes(entry.getValue())
                        .index(vote.height())
                        .term(vote.round(), other.round());
            }
        }
    }

    /** Returns the fewest faulty replicas, including the known ones, that complete both quorums. */
    private int faultyNeeded(BitSet first, BitSet second) {
        int firstLacks = Math.max(0, quorum - union(first, faulty).cardinality());
        int secondLacks = Math.max(0, quorum - union(second, faulty).cardinality());
        // a replica that has voted for neither block adds a vote to both
        int inNeither = sizes.replicas() - union(union(first, second), faulty).cardinality();
        return faulty.cardinality() + firstLacks + secondLacks - Math.min(inNeither, Math.min(firstLacks, secondLacks));
    }

    private static BitSet union(BitSet first, BitSet second) {
        BitSet union = (BitSet) first.clone();
        union.or(second);
        return union;
    }

    private static String describe(Endorsed vote, BitSet voters) {
        return "nodes " + voters + " voted for block " + vote.block() + " in round " + vote.round();
    }
}
