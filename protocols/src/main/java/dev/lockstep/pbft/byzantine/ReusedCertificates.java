package dev.lockstep.pbft.byzantine;

import dev.lockstep.node.Message;
import dev.lockstep.pbft.ViewMessage.Prepared;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import dev.lockstep.protocol.Outbox;
import java.util.List;

/**
 * Attaches a genuine prepared certificate to claims that differ from it in one field. Every signature is valid, so only
 * a comparison of the claim with its proof rejects such a view-change message (OSDI'99 §4.4).
 */
final class ReusedCertificates {

    private ReusedCertificates() {}

    /** A field of an entry of P. */
    enum Field {
        SEQUENCE,
        VIEW,
        DIGEST
    }

    /** Sends the variants of a view-change message that has a certificate, and nothing for any other message. */
    static void send(Outbox outbox, Forger forger, int to, Message original, List<Field> fields) {
        if (!(original instanceof ViewChange message) || message.prepared().isEmpty()) {
            return;
        }
        Prepared last = message.prepared().getLast();
        if (last.certificate() == null) {
            return;
        }
        for (Field field : fields) {
            // either neighbour may be out of range, and a single claim cannot collide with another
            for (int step : new int[] {1, -1}) {
                List<Prepared> claims = List.of(shifted(last, field, step));
                outbox.send(to, forger.viewChange(message, message.view(), message.checkpoints(), claims, List.of()));
            }
        }
    }

    private static Prepared shifted(Prepared claim, Field field, int step) {
        return new Prepared(
                claim.sequence() + (field == Field.SEQUENCE ? step : 0),
                claim.view() + (field == Field.VIEW ? step : 0),
                claim.digest() + (field == Field.DIGEST ? step : 0),
                claim.certificate());
    }
}
