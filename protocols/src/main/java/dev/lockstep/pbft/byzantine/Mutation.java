package dev.lockstep.pbft.byzantine;

import dev.lockstep.node.Message;
import dev.lockstep.pbft.Batch;
import dev.lockstep.pbft.ClientMessage.Reply;
import dev.lockstep.pbft.ClientMessage.Request;
import dev.lockstep.pbft.OrderingMessage;
import dev.lockstep.pbft.OrderingMessage.PrePrepare;
import dev.lockstep.pbft.PartId;
import dev.lockstep.pbft.StateMessage;
import dev.lockstep.pbft.StateMessage.Data;
import dev.lockstep.pbft.StateMessage.Fetch;
import dev.lockstep.pbft.StateMessage.MetaData;
import dev.lockstep.pbft.StateMessage.Refusal;
import dev.lockstep.pbft.StatePart;
import dev.lockstep.pbft.TransferMessage;
import dev.lockstep.pbft.TransferMessage.BatchData;
import dev.lockstep.pbft.TransferMessage.CommittedBatch;
import dev.lockstep.pbft.TransferMessage.FetchBatch;
import dev.lockstep.pbft.TransferMessage.Nack;
import dev.lockstep.pbft.TransferMessage.Restarted;
import dev.lockstep.pbft.TransferMessage.Status;
import dev.lockstep.pbft.ViewMessage;
import dev.lockstep.protocol.Outbox;
import dev.lockstep.statemachine.KeyValuePart;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A message fuzzer, for bugs that the targeted behaviours do not anticipate. It slightly changes one field, chosen at
 * random for each message and receiver, and authenticates the result again where necessary.
 */
public final class Mutation {

    private final Forger forger;
    /** Random bits that select the field and the change. */
    private final long bits;

    private final long step;

    private Mutation(Forger forger, long bits) {
        this.forger = forger;
        this.bits = bits;
        this.step = (bits & 1) == 0 ? 1 : -1;
    }

    public static void mutate(Outbox outbox, Forger forger, int to, Message original) {
        outbox.send(to, new Mutation(forger, outbox.draw()).of(original));
    }

    private Message of(Message original) {
        return switch (original) {
            case OrderingMessage message -> of(message);
            case ViewMessage message -> new ViewMutation(forger, bits).of(message);
            case TransferMessage message -> of(message);
            case Reply reply -> of(reply);
            default -> original instanceof Request request ? of(request) : original;
        };
    }

    private OrderingMessage of(OrderingMessage message) {
        long view = Forger.view(message);
        long sequence = message.sequence();
        long digest = message.digest();
        switch (field(4)) {
            case 0:
                return forger.with(message, view + step, sequence, digest);
            case 1:
                return forger.with(message, view, sequence + step, digest);
            case 2:
                return forger.with(message, view, sequence, digest ^ 1L << (bits >>> 58));
            default:
                return otherContent(message, view, sequence, digest);
        }
    }

    /** Mutates a pre-prepare's batch, turns a commit into a prepare, or substitutes the digest of the null batch. */
    private OrderingMessage otherContent(OrderingMessage message, long view, long sequence, long digest) {
        Batch batch = message instanceof PrePrepare prePrepare ? prePrepare.batch() : null;
        if (message instanceof PrePrepare prePrepare && batch != null) {
            Batch other = new Batch(edited(batch.entries()));
            long sent = (bits & 2) == 0 ? digest : other.digest();
            return forger.prePrepare(prePrepare, view, sequence, sent, other);
        }
        return message instanceof OrderingMessage.Commit commit
                ? new OrderingMessage.Prepare(view, sequence, digest, commit.replica(), commit.authenticator())
                : forger.with(message, view, sequence, Batch.NULL.digest());
    }

    private TransferMessage of(TransferMessage original) {
        switch (original) {
            case Status status -> {
                return new Status(
                        status.view() + (field(3) == 0 ? step : 0),
                        status.active() == (field(3) == 1),
                        status.stableSequence() + (field(3) == 1 ? step << 4 : 0),
                        status.settledSequence() + (field(3) == 2 ? step << 4 : 0),
                        status.replica(),
                        status.authenticator());
            }
            case Restarted restarted -> {
                return new Restarted((Status) of(restarted.status()));
            }
            case Nack nack -> {
                return new Nack(
                        nack.view(), nack.sequence() + step, nack.missing(), nack.replica(), nack.authenticator());
            }
            case FetchBatch fetch -> {
                return new FetchBatch(
                        fetch.sequence() + step,
                        fetch.digest(),
                        fetch.positions(),
                        fetch.replica(),
                        fetch.authenticator());
            }
            case BatchData data -> {
                Batch other = new Batch(edited(data.batch().entries()));
                return new BatchData(data.sequence(), other, data.replica(), data.authenticator());
            }
            case CommittedBatch sent -> {
                Batch other = new Batch(edited(sent.batch().entries()));
                return new CommittedBatch(sent.sequence(), other, sent.replica(), sent.authenticator());
            }
            case StateMessage _ -> {}
        }
        return of((StateMessage) original);
    }

    private StateMessage of(StateMessage original) {
        long sequence = original.sequence() + (field(3) == 0 ? step : 0);
        switch (original) {
            case Fetch fetch -> {
                long digest = fetch.digest() + (field(3) == 1 ? step : 0);
                PartId part = field(3) == 2 ? fetch.part().child(1) : fetch.part();
                return new Fetch(sequence, part, digest, fetch.replica(), fetch.authenticator());
            }
            case MetaData data -> {
                return new MetaData(sequence, data.part(), moved(data.digests()), data.replica(), data.authenticator());
            }
            case Data data -> {
                StatePart truncated = data.content().lacking(field(KeyValuePart.CHILDREN));
                return new Data(sequence, truncated, data.replica(), data.authenticator());
            }
            case Refusal _ -> {}
        }
        Refusal refusal = (Refusal) original;
        Refusal.Reason[] reasons = Refusal.Reason.values();
        Refusal.Reason other = reasons[reasons.length - 1 - refusal.reason().ordinal()];
        return new Refusal(sequence, refusal.part(), other, refusal.replica(), refusal.authenticator());
    }

    /** Changes one digest, and possibly offsets the change in the next one so that their sum still verifies. */
    private long[] moved(long[] digests) {
        long[] moved = digests.clone();
        int from = field(digests.length);
        moved[from] -= step;
        moved[(from + 1) % digests.length] += field(2) == 0 ? step : 0;
        return moved;
    }

    private Reply of(Reply reply) {
        switch (field(4)) {
            case 0:
                return ClientAttacks.reply(reply, reply.view() + step, reply.resultDigest(), reply.outcome());
            case 1:
                return ClientAttacks.reply(reply, reply.view(), reply.resultDigest() + step, reply.outcome());
            case 2:
                return ClientAttacks.reply(reply, reply.view(), reply.resultDigest(), null);
            default:
                return new Reply(
                        reply.view(),
                        reply.lane(),
                        reply.timestamp() + step,
                        reply.replica(),
                        !reply.tentative(),
                        reply.resultDigest(),
                        reply.outcome(),
                        reply.authenticator());
        }
    }

    /** Changes the lane or timestamp of a relayed request, which invalidates its client's authenticator. */
    private Request of(Request request) {
        boolean mutatesLane = field(2) == 0;
        return new Request(
                request.client(),
                request.lane() + (int) (mutatesLane ? step : 0),
                request.timestamp() + (mutatesLane ? 0 : step),
                request.operation(),
                request.readOnly(),
                request.replier(),
                request.authenticator());
    }

    private <T> List<T> edited(List<T> elements) {
        return edited(elements, bits);
    }

    private int field(int count) {
        return field(count, bits);
    }

    /** Selects one of {@code count} fields. */
    static int field(int count, long bits) {
        return (int) ((bits >>> 16 & 0xffff) % count);
    }

    /** Returns a copy of the list without its first element, with its last element duplicated, or reversed. */
    static <T> List<T> edited(List<T> elements, long bits) {
        if (elements.isEmpty()) {
            return elements;
        }
        List<T> edited = new ArrayList<>(elements);
        switch ((int) (bits >>> 8 & 3)) {
            case 0:
                edited.remove(0);
                break;
            case 1:
                edited.add(edited.getLast());
                break;
            default:
                Collections.reverse(edited);
        }
        return edited;
    }
}
