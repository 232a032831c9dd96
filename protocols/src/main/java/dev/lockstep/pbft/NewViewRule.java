package dev.lockstep.pbft;

import dev.lockstep.node.Internal;
import dev.lockstep.pbft.OrderingMessage.Checkpoint;
import dev.lockstep.pbft.PbftEvent.Chosen;
import dev.lockstep.pbft.ViewMessage.Held;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The decision procedure that derives a new view's starting checkpoint and reordered batches from a quorum of
 * view-change messages. The new primary runs it, and every backup reruns it to verify the result.
 */
@Internal
public sealed interface NewViewRule permits CertificateRule, QuorumRule {

    /** Returns the procedure for the configured authentication scheme. */
    static NewViewRule of(PbftOptions options, Quorums quorums) {
        return options.authentication() == PbftOptions.Authentication.SIGNATURES
                ? new CertificateRule(quorums, ServiceState.GENESIS_DIGEST)
                : new QuorumRule(quorums, options.log().watermarkDistance());
    }

    /**
     * Returns whether the claims in a view-change message are valid. The caller checks its authenticator and structure.
     */
    boolean isSound(ViewChange viewChange);

    /** Returns the decision, or null if more view-change messages are needed. */
    @Nullable
    Decision decide(List<ViewChange> viewChanges);

    /**
     * The initial state of a new view.
     *
     * @param stable the starting checkpoint (min-s)
     * @param proof the proof of the checkpoint; empty unless messages are signed
     * @param chosen the batch for each consecutive sequence number after the checkpoint, up to max-s
     */
    record Decision(Held stable, List<Checkpoint> proof, List<Chosen> chosen) {

        /** Returns the highest sequence number that is ordered again (max-s). */
        long lastSequence() {
            return stable.sequence() + chosen.size();
        }
    }
}
