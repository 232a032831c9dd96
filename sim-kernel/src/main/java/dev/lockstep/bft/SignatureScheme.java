package dev.lockstep.bft;

import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;

/** The size and CPU cost of signatures. Costs are multiples of the cost model's {@code sign} and {@code checkSignature}. */
public enum SignatureScheme {
    /** Individual signatures of 64 bytes, at the cost model's costs. A certificate carries and verifies one per signer. */
    ED25519(64, 1),

    /**
     * Signatures of 96 bytes on the curve BLS12-381, at 15 times those costs. A certificate carries one aggregate signature
     * and a bitmap of the signers, and is verified like a single signature.
     */
    BLS(96, 15);

    private final int signatureBytes;
    private final int costFactor;

    SignatureScheme(int signatureBytes, int costFactor) {
        this.signatureBytes = signatureBytes;
        this.costFactor = costFactor;
    }

    /** Signs a value as the node of this context, and charges the node for it. */
    public <T extends Message> Signed<T> sign(NodeContext context, T value) {
        context.charge(CpuWork.SIGN, costFactor);
        return signAs(context.id(), value);
    }

    <T extends Message> Signed<T> signAs(int signer, T value) {
        return new Signed<>(value, signer, new Signature(this, signer, value.contentHash()));
    }

    int signatureBytes() {
        return signatureBytes;
    }

    void chargeVerification(NodeContext context, int signers) {
        context.charge(CpuWork.CHECK_SIGNATURE, costFactor * (this == BLS ? 1 : signers));
    }

    /** Returns the size of the signatures of a certificate, with the ids of their signers. */
    int certificateBytes(int signers, int highestSigner) {
        return this == BLS ? signatureBytes + highestSigner / Byte.SIZE + 1 : signers * (signatureBytes + Short.BYTES);
    }
}
