package dev.lockstep.bft;

import dev.lockstep.node.Message;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The verified votes of one phase of one round. A replica counts once for each value that it signed. Counting an
 * equivocating replica for both values is safe, because any two quorums also have a correct replica in common.
 *
 * @param <T> the type of the votes. It must not name the voter, so that votes for the same thing are equal
 */
public final class Votes<T extends Message> {

    private final Map<T, Tally> tallies = new LinkedHashMap<>();
    private final BitSet voters = new BitSet();

    private record Tally(BitSet signers, List<Signature> signatures) {}

    /** Creates an empty collection. */
    public Votes() {}

    /** Adds a vote that has been {@linkplain Signed#verify verified}. Returns false if it was already counted. */
    public boolean add(Signed<T> vote) {
        if (contains(vote)) {
            return false;
        }
        Tally tally = tallies.computeIfAbsent(vote.value(), first -> new Tally(new BitSet(), new ArrayList<>()));
        tally.signers.set(vote.signer());
        tally.signatures.add(vote.signature());
        voters.set(vote.signer());
        return true;
    }

    /** Returns whether this signer is already counted for this value, in which case a receiver can skip the verification. */
    public boolean contains(Signed<T> vote) {
        Tally tally = tallies.get(vote.value());
        return tally != null && vote.signer() >= 0 && tally.signers.get(vote.signer());
    }

    /** Returns whether this replica is counted for any value. Ignoring its further votes bounds the memory that it can use. */
    public boolean hasVoted(int replica) {
        return replica >= 0 && voters.get(replica);
    }

    /** Returns the number of replicas that voted for this value. */
    public int count(T value) {
        Tally tally = tallies.get(value);
        return tally == null ? 0 : tally.signatures.size();
    }

    /** Returns the number of replicas that voted for any value. */
    public int voters() {
        return voters.cardinality();
    }

    /** Returns the signatures collected for this value, in the order of their signers. They need not be a quorum. */
    public QuorumCertificate<T> certificate(T value) {
        Tally tally = tallies.get(value);
        return new QuorumCertificate<>(
                value,
                tally == null
                        ? List.of()
                        : tally.signatures.stream()
                                .sorted(Comparator.comparingInt(Signature::signer))
                                .toList());
    }
}
