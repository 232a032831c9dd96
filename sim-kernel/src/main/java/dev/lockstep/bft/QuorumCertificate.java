package dev.lockstep.bft;

import dev.lockstep.node.Displayed;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import java.util.BitSet;
import java.util.List;

/**
 * The signatures of several replicas on one value, as collected by {@link Votes}. Its size and the cost of verifying it
 * follow from their {@link SignatureScheme}. A Byzantine node can combine any components, so a receiver must
 * {@link #verify} it.
 *
 * @param <T> the type of the value
 * @param value the vote that the replicas are claimed to have signed
 * @param signatures the proof of that claim
 */
public record QuorumCertificate<T extends Message>(T value, List<Signature> signatures) implements Message, Displayed {

    /** Copies the list. */
    public QuorumCertificate {
        signatures = List.copyOf(signatures);
    }

    /**
     * Returns whether at least {@code required} replicas have signed the value. A certificate with a repeated signer, a
     * signer that is not a replica, or a signature of another value is invalid, however many others it has. Charges the
     * node for the verification.
     *
     * @param required usually {@link QuorumSizes#quorum}
     * @throws IllegalArgumentException if {@code required} is not positive
     */
    public boolean verify(NodeContext context, Cluster cluster, int required) {
        if (required < 1) {
            throw new IllegalArgumentException("required=" + required + " must be at least 1");
        }
        if (signatures.size() < required) {
            return false;
        }
        signatures.get(0).scheme().chargeVerification(context, signatures.size());
        long hash = value.contentHash();
        BitSet signers = new BitSet();
        for (Signature signature : signatures) {
            int signer = signature.signer();
            if (!cluster.isReplica(signer) || signers.get(signer) || !signature.covers(hash)) {
                return false;
            }
            signers.set(signer);
        }
        return true;
    }

    @Override
    public int sizeBytes() {
        int highestSigner = 0;
        for (Signature signature : signatures) {
            highestSigner = Math.max(highestSigner, signature.signer());
        }
        return value.sizeBytes()
                + (signatures.isEmpty()
                        ? 0
                        : signatures.get(0).scheme().certificateBytes(signatures.size(), highestSigner));
    }

    @Override
    @Internal
    public Object displayed() {
        return value;
    }

    @Override
    @Internal
    public String remark() {
        long hash = value.contentHash();
        List<Integer> signers = signatures.stream().map(Signature::signer).toList();
        String problem = signatures.stream().anyMatch(signature -> !signature.covers(hash))
                ? " (INVALID: a signature is of another value)"
                : signers.stream().distinct().count() < signers.size() ? " (INVALID: a signer is repeated)" : "";
        return "certified by " + signers + problem;
    }

    @Override
    public String toString() {
        return value + " " + remark();
    }
}
