package dev.lockstep.bft;

import dev.lockstep.node.HashedComponent;
import dev.lockstep.random.Mix;
import org.jspecify.annotations.Nullable;

/** One node's signature of one value. It can be copied, but only that node can create it. */
public final class Signature implements HashedComponent {

    private final SignatureScheme scheme;
    private final int signer;
    private final long valueHash;

    Signature(SignatureScheme scheme, int signer, long valueHash) {
        this.scheme = scheme;
        this.signer = signer;
        this.valueHash = valueHash;
    }

    /** Returns the id of the node that created this signature. */
    public int signer() {
        return signer;
    }

    SignatureScheme scheme() {
        return scheme;
    }

    boolean covers(long hash) {
        return valueHash == hash;
    }

    @Override
    public long componentHash() {
        return Mix.mix(valueHash, signer);
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof Signature other
                && scheme == other.scheme
                && signer == other.signer
                && valueHash == other.valueHash;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(componentHash());
    }

    @Override
    public String toString() {
        return "signature by " + signer + " of " + new Digest(valueHash);
    }
}
