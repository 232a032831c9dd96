package dev.lockstep.pbft;

import dev.lockstep.node.Internal;
import java.util.Arrays;
import java.util.BitSet;

/**
 * A tally of votes by digest. Only a replica's first vote counts. Correct replicas vote for the same digest, so a
 * single counter almost always suffices; conflicting digests go into a short list.
 */
@Internal
public final class Votes {

    private final long[] voters;
    private long digest;
    private int count;
    private long[] otherDigests = {};
    private int[] otherCounts = {};
    /** The voters for each of the conflicting digests. */
    private BitSet[] otherVoters = {};

    public Votes(int replicas) {
        voters = new long[(replicas + 63) >> 6];
    }

    /** Counts a vote. Returns false if the replica has already voted. */
    public boolean add(int replica, long votedDigest) {
        long bit = 1L << replica;
        int word = replica >> 6;
        if ((voters[word] & bit) != 0) {
            return false;
        }
        voters[word] |= bit;
        if (count == 0) {
            digest = votedDigest;
        }
        if (votedDigest == digest) {
            count++;
        } else {
            addOther(replica, votedDigest);
        }
        return true;
    }

    /** Returns whether the given replica has voted. */
    public boolean has(int replica) {
        return (voters[replica >> 6] & 1L << replica) != 0;
    }

    /** Returns the number of votes for a digest. */
    public int count(long votedDigest) {
        return votedDigest == digest ? count : otherCount(votedDigest);
    }

    /** Returns whether the {@link #leading} digest has at least {@code number} votes. */
    public boolean reaches(int number) {
        return count(leading()) >= number && number > 0;
    }

    /** Returns the digest with the most votes. */
    long leading() {
        long best = digest;
        int maxCount = count;
        for (int i = 0; i < otherCounts.length; i++) {
            if (otherCounts[i] > maxCount) {
                maxCount = otherCounts[i];
                best = otherDigests[i];
            }
        }
        return best;
    }

    /** Returns a new set of the replicas that voted for a digest. */
    public BitSet voters(long votedDigest) {
        BitSet found = votedDigest == digest ? BitSet.valueOf(voters) : new BitSet();
        for (int i = 0; i < otherDigests.length; i++) {
            if (votedDigest == digest) {
                found.andNot(otherVoters[i]);
            } else if (otherDigests[i] == votedDigest) {
                found.or(otherVoters[i]);
            }
        }
        return found;
    }

    /** Removes all votes. */
    public void clear() {
        Arrays.fill(voters, 0);
        count = 0;
        otherDigests = new long[0];
        otherCounts = new int[0];
        otherVoters = new BitSet[0];
    }

    private int otherCount(long votedDigest) {
        for (int i = 0; i < otherDigests.length; i++) {
            if (otherDigests[i] == votedDigest) {
                return otherCounts[i];
            }
        }
        return 0;
    }

    private void addOther(int replica, long votedDigest) {
        for (int i = 0; i < otherDigests.length; i++) {
            if (otherDigests[i] == votedDigest) {
                otherCounts[i]++;
                otherVoters[i].set(replica);
                return;
            }
        }
        otherDigests = Arrays.copyOf(otherDigests, otherDigests.length + 1);
        otherCounts = Arrays.copyOf(otherCounts, otherCounts.length + 1);
        otherDigests[otherDigests.length - 1] = votedDigest;
        otherCounts[otherCounts.length - 1] = 1;
        BitSet only = new BitSet();
        only.set(replica);
        otherVoters = Arrays.copyOf(otherVoters, otherVoters.length + 1);
        otherVoters[otherVoters.length - 1] = only;
    }
}
