package dev.lockstep.pbft.byzantine;

import dev.lockstep.pbft.Authenticator;
import dev.lockstep.pbft.Batch;
import dev.lockstep.pbft.Key;
import dev.lockstep.pbft.NewView;
import dev.lockstep.pbft.OrderingMessage;
import dev.lockstep.pbft.OrderingMessage.Checkpoint;
import dev.lockstep.pbft.OrderingMessage.Commit;
import dev.lockstep.pbft.OrderingMessage.PrePrepare;
import dev.lockstep.pbft.OrderingMessage.Prepare;
import dev.lockstep.pbft.Quorums;
import dev.lockstep.pbft.ViewMessage.Held;
import dev.lockstep.pbft.ViewMessage.PrePrepared;
import dev.lockstep.pbft.ViewMessage.Prepared;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds altered messages and authenticates them with the Byzantine node's own key, the only one it has. */
public final class Forger {

    private final Key key;
    private final Quorums quorums;

    public Forger(Key key, Quorums quorums) {
        this.key = key;
        this.quorums = quorums;
    }

    Key key() {
        return key;
    }

    Quorums quorums() {
        return quorums;
    }

    /** Returns a copy with the given fields. A pre-prepare retains its batch, and a checkpoint ignores the view. */
    OrderingMessage with(OrderingMessage original, long view, long sequence, long digest) {
        switch (original) {
            case PrePrepare message -> {
                return prePrepare(message, view, sequence, digest, message.batch());
            }
            case Prepare message -> {
                long content = Prepare.signedContent(view, sequence, digest, message.replica());
                return new Prepare(
                        view, sequence, digest, message.replica(), reauthenticate(message.authenticator(), content));
            }
            case Commit message -> {
                long content = Commit.signedContent(view, sequence, digest, message.replica());
                return new Commit(
                        view, sequence, digest, message.replica(), reauthenticate(message.authenticator(), content));
            }
            case Checkpoint _ -> {}
        }
        Checkpoint message = (Checkpoint) original;
        long content = Checkpoint.signedContent(sequence, digest, message.replica());
        return new Checkpoint(sequence, digest, message.replica(), reauthenticate(message.authenticator(), content));
    }

    /** Returns a copy with the given digest. */
    OrderingMessage with(OrderingMessage original, long digest) {
        return with(original, view(original), original.sequence(), digest);
    }

    /** Returns the view of a message, or 0 for a checkpoint message, which has none. */
    static long view(OrderingMessage message) {
        if (message instanceof PrePrepare prePrepare) {
            return prePrepare.view();
        } else if (message instanceof Prepare prepare) {
            return prepare.view();
        }
        return message instanceof Commit commit ? commit.view() : 0;
    }

    /** Returns a pre-prepare from the same replica with the given fields. */
    PrePrepare prePrepare(PrePrepare original, long view, long sequence, long digest, @Nullable Batch batch) {
        long content = PrePrepare.signedContent(view, sequence, digest, original.replica());
        Authenticator authenticator = reauthenticate(original.authenticator(), content);
        return new PrePrepare(view, sequence, digest, batch, original.replica(), authenticator);
    }

    /** Returns a view-change message with the original's sender and checkpoint proof, and the given fields. */
    ViewChange viewChange(
            ViewChange original,
            long view,
            List<Held> checkpoints,
            List<Prepared> prepared,
            List<PrePrepared> prePrepared) {
        ViewChange other = new ViewChange(
                view,
                checkpoints,
                original.proof(),
                prepared,
                prePrepared,
                original.replica(),
                original.authenticator());
        return other.with(reauthenticate(original.authenticator(), other.signedContent()));
    }

    /** Returns the altered new-view message, authenticated in the same way as the original. */
    NewView newView(NewView original, NewView other) {
        return other.with(reauthenticate(original.authenticator(), other.signedContent()));
    }

    /** Authenticates new content in the same way as the original. An unbound authenticator is reused as is. */
    Authenticator reauthenticate(Authenticator original, long content) {
        return original.isBound() ? forwardable(original.isSignature(), content) : original;
    }

    /** Authenticates a message that may be forwarded, with a signature or with MACs for all other replicas. */
    Authenticator forwardable(boolean signs, long content) {
        return signs ? key.sign(content) : key.codes(content, quorums.replicas() - 1);
    }
}
