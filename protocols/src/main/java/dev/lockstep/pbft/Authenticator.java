package dev.lockstep.pbft;

import dev.lockstep.node.Internal;
import dev.lockstep.random.Mix;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Proof of a message's origin: either a signature or a vector of message authentication codes (MACs), one per receiver.
 *
 * <p>Cryptography is modeled, not computed. Only a {@link Key} creates authenticators, and a key belongs to the node
 * whose context it came from. A faulty node can therefore send arbitrary content, but cannot impersonate another node.
 *
 * <p>MACs on direct messages between replicas are not bound to the content, because the host reports the true sender
 * and the receiver never forwards them. Authenticators of messages that may be forwarded are bound to the content:
 * client requests, view-change and new-view messages, and signed messages. The receiver of a forwarded MAC vector can
 * verify only its own entry, which proves nothing to a third party.
 */
public final class Authenticator {

    private static final long UNBOUND = 0;

    private final int author;
    private final int incarnation;
    private final long content;
    private final int sizeBytes;
    private final boolean signature;
    private final @Nullable BitSet onlyFor;

    private Authenticator(
            int author, int incarnation, long content, int sizeBytes, boolean signature, @Nullable BitSet onlyFor) {
        this.author = author;
        this.incarnation = incarnation;
        this.content = content;
        this.sizeBytes = sizeBytes;
        this.signature = signature;
        this.onlyFor = onlyFor;
    }

    /** Returns an authenticator that is not bound to any content, for a message received directly from its author. */
    static Authenticator unbound(int author, int incarnation, int sizeBytes) {
        return new Authenticator(author, incarnation, UNBOUND, sizeBytes, false, null);
    }

    /** Returns a signature of the given content. */
    static Authenticator signature(int author, int incarnation, long content, int sizeBytes) {
        return new Authenticator(author, incarnation, content, sizeBytes, true, null);
    }

    /** Returns MACs of the given content. */
    static Authenticator bound(int author, int incarnation, long content, int sizeBytes) {
        return new Authenticator(author, incarnation, content, sizeBytes, false, null);
    }

    /** Returns MACs of the given content that are valid only for the receivers in {@code onlyFor}. */
    static Authenticator partial(int author, int incarnation, long content, int sizeBytes, BitSet onlyFor) {
        return new Authenticator(author, incarnation, content, sizeBytes, false, (BitSet) onlyFor.clone());
    }

    /**
     * Returns whether this authenticator proves to {@code receiver} that the claimed author created the claimed
     * content.
     */
    @Internal
    public boolean shows(int receiver, int claimedAuthor, long claimedContent) {
        return author == claimedAuthor
                && content == claimedContent
                && content != UNBOUND
                && (onlyFor == null || onlyFor.get(receiver));
    }

    /** Returns whether this authenticator is bound to specific content, rather than valid for any direct message. */
    @Internal
    public boolean isBound() {
        return content != UNBOUND;
    }

    /** Returns whether this is a signature of specific content, which either all receivers or none can verify. */
    @Internal
    public boolean isSignature() {
        return signature;
    }

    /** Returns the digest of the content to which this authenticator is bound. */
    long content() {
        return content;
    }

    /** Returns the author's reboot count at the time of creation; see {@link Incarnations}. */
    int incarnation() {
        return incarnation;
    }

    /** Returns the size on the wire. */
    int sizeBytes() {
        return sizeBytes;
    }

    /** Returns a hash of the author, the content and the set of receivers that can verify it. */
    long contentHash() {
        long who = author + ((long) incarnation << 32);
        return Mix.mix(Mix.mix(who, content), onlyFor == null ? 0 : onlyFor.hashCode());
    }

    @Override
    public String toString() {
        return (signature ? "signature of " : "MACs of ") + author;
    }
}
