package dev.lockstep.pbft.byzantine;

import dev.lockstep.node.Message;
import dev.lockstep.pbft.Batch;
import dev.lockstep.pbft.Batch.Entry;
import dev.lockstep.pbft.Batch.Inline;
import dev.lockstep.pbft.ClientMessage.Reply;
import dev.lockstep.pbft.ClientMessage.Request;
import dev.lockstep.pbft.OrderingMessage;
import dev.lockstep.pbft.OrderingMessage.PrePrepare;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outbox;
import dev.lockstep.protocol.Value;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.List;

/** Byzantine behaviours that falsify or withhold ordering messages. All victims receive the same falsified content. */
final class OrderingAttacks {

    private static final long MAX_OFFSET = 4;
    private static final double GAP_PROBABILITY = 0.25;

    private OrderingAttacks() {}

    /** Sends a wrong digest. In a pre-prepare, the digest then does not match the batch. */
    static void wrongDigest(Outbox outbox, Forger forger, int to, Message original) {
        if (original instanceof OrderingMessage message) {
            outbox.send(to, forger.with(message, outbox.agreed(message.digest())));
        } else {
            outbox.send(to, original);
        }
    }

    /** Sends a view number that is slightly too high or too low. */
    static void wrongView(Outbox outbox, Forger forger, int to, Message original) {
        long offset = offset(outbox, original);
        switch (original) {
            case OrderingMessage message -> {
                long view = Forger.view(message) + offset;
                outbox.send(to, forger.with(message, view, message.sequence(), message.digest()));
            }
            case ViewChange message ->
                outbox.send(
                        to,
                        forger.viewChange(
                                message,
                                message.view() + offset,
                                message.checkpoints(),
                                message.prepared(),
                                message.prePrepared()));
            case Reply reply ->
                outbox.send(
                        to, ClientAttacks.reply(reply, reply.view() + offset, reply.resultDigest(), reply.outcome()));
            default -> outbox.send(to, original);
        }
    }

    /** Sends a sequence number that is slightly too high or too low. */
    static void wrongSequence(Outbox outbox, Forger forger, int to, Message original) {
        move(outbox, forger, to, original, offset(outbox, original));
    }

    /** Adds a power of two between 2^24 and 2^63 to the sequence number. The largest makes it negative. */
    static void hugeSequence(Outbox outbox, Forger forger, int to, Message original) {
        move(outbox, forger, to, original, 1L << (24 + Draws.below(outbox.agreed(original.contentHash()), 40)));
    }

    /** Withholds some pre-prepares, which leaves gaps in the sequence numbers. */
    static void gap(Outbox outbox, Forger forger, int to, Message original) {
        boolean isWithheld = original instanceof PrePrepare message
                && Draws.happens(outbox.agreed(Mix.mix(message.view(), message.sequence())), GAP_PROBABILITY);
        if (!isWithheld) {
            outbox.send(to, original);
        }
    }

    /** Sends each ordering message to a different random half of the replicas. */
    static void selective(Outbox outbox, Forger forger, int to, Message original) {
        boolean isWithheld = original instanceof OrderingMessage message
                && (outbox.agreed(Mix.mix(message.contentHash(), to)) & 1) == 0;
        if (!isWithheld) {
            outbox.send(to, original);
        }
    }

    /** Proposes requests whose operations have been replaced, so that no replica can authenticate them. */
    static void forgedRequests(Outbox outbox, Forger forger, int to, Message original) {
        Batch batch = original instanceof PrePrepare message ? message.batch() : null;
        if (!(original instanceof PrePrepare message) || batch == null) {
            outbox.send(to, original);
            return;
        }
        List<Entry> entries = new ArrayList<>();
        for (Entry entry : batch.entries()) {
            entries.add(entry instanceof Inline inline ? new Inline(forged(outbox, inline.request())) : entry);
        }
        Batch other = new Batch(entries);
        outbox.send(to, forger.prePrepare(message, message.view(), message.sequence(), other.digest(), other));
    }

    private static Request forged(Outbox outbox, Request request) {
        String key = request.operation() instanceof KeyValueOperation operation ? operation.key() : "";
        Value fabricated = Value.of("lie-" + Long.toHexString(outbox.agreed(request.digest())));
        return ClientAttacks.request(request, new KeyValueOperation.Put(key, fabricated), request.authenticator());
    }

    private static void move(Outbox outbox, Forger forger, int to, Message original, long distance) {
        if (original instanceof OrderingMessage message) {
            long sequence = message.sequence() + distance;
            outbox.send(to, forger.with(message, Forger.view(message), sequence, message.digest()));
        } else {
            outbox.send(to, original);
        }
    }

    /** Returns a small non-zero offset of either sign. */
    private static long offset(Outbox outbox, Message original) {
        long bits = outbox.agreed(original.contentHash());
        long distance = 1 + Draws.below(bits, MAX_OFFSET);
        return (bits & 1) == 0 ? distance : -distance;
    }
}
