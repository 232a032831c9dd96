package dev.lockstep.bft;

import dev.lockstep.node.Message;
import dev.lockstep.random.Draws;
import java.util.Collections;
import java.util.List;

/** A {@link QuorumCertificate} as a Byzantine node takes it apart. */
record CertificateParts(Message value, List<Signature> signatures) {

    static CertificateParts of(QuorumCertificate<?> certificate) {
        return new CertificateParts(certificate.value(), certificate.signatures());
    }

    /** If the value has changed, its certificate has the old signatures, or only the node's own: once, or as often as there were. */
    QuorumCertificate<Message> assembledBy(int node) {
        long hash = value.contentHash();
        int choice = (int) Draws.below(hash, 5);
        if (signatures.isEmpty() || signatures.get(0).covers(hash) || choice < 2) {
            return new QuorumCertificate<>(value, signatures);
        }
        Signature own = signatures.get(0).scheme().signAs(node, value).signature();
        return new QuorumCertificate<>(value, Collections.nCopies(choice == 2 ? 1 : signatures.size(), own));
    }
}
