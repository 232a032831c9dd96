package dev.lockstep.byzantine;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Damaged;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Twins whose partition changes with every round, by the {@link RoundSchedule}. They receive different client requests, so
 * their proposals conflict. In some rounds a peer receives from only one of them, and in others from both, first from the
 * one on its side. With a schema, the second instance also sends {@link Variants} of its messages, and acts on them as its own.
 */
final class Equivocation extends TwinBehaviour {

    private final @Nullable StructuralMutation mutation;

    /** Creates the behaviour for a protocol with the given schema, or without one. */
    Equivocation(@Nullable StructuralMutation mutation) {
        this.mutation = mutation;
    }

    @Override
    public String name() {
        return Behaviours.EQUIVOCATION;
    }

    @Override
    public String description() {
        return "sends conflicting valid messages from two copies, whose peers change every round";
    }

    @Override
    TwinRouter router(NodeContext context, Misbehaviour fault, Compromises compromises) {
        Variants variants =
                mutation == null ? null : new Variants(mutation.schema(context, compromises.cluster()), context.id());
        return new Router(fault, compromises, variants);
    }

    private static final class Router implements TwinRouter {

        // Each fault has one of these probabilities. One fixed mixture would rarely repeat a choice for many rounds.
        private static final double[] SENDS_BOTH = {0.1, 0.5, 0.9};
        private static final double[] SPLITS_INPUT = {0, 0.3, 0.8};
        private static final double[] VARIES = {0, 0, 0.2, 0.5, 1};

        private enum Choice {
            EQUIVOCATES,
            SENDS_BOTH,
            SPLITS_INPUT,
            VARIES,
            REQUEST,
            POSTPONES
        }

        private record Outgoing(int twin, int to, Message message) {}

        private final Misbehaviour fault;
        private final Compromises compromises;
        private final Cluster cluster;
        private final @Nullable Variants variants;
        /** The messages of the current callback. */
        private final List<Outgoing> produced = new ArrayList<>();
        /** The messages that follow those of the other instance. */
        private final List<Outgoing> postponed = new ArrayList<>();

        private long callbacks;

        Router(Misbehaviour fault, Compromises compromises, @Nullable Variants variants) {
            this.fault = fault;
            this.compromises = compromises;
            this.cluster = compromises.cluster();
            this.variants = variants;
        }

        @Override
        public boolean misleadsSecond() {
            return true;
        }

        @Override
        public boolean receives(int twin, int from, Message arrived) {
            Message message = ToSecond.unwrap(arrived);
            if (from == NodeContext.ENVIRONMENT || message instanceof Damaged) {
                return twin == FIRST;
            } else if (variants != null && twin == FIRST) {
                variants.received(message, cluster.isReplica(from));
            }
            if (!cluster.isReplica(from)) {
                // a third of the requests reach both
                return (twin == FIRST && !fault.isVictim(from))
                        || Draws.below(bits(Choice.REQUEST, message.contentHash()), 3) != twin;
            }
            long partition = compromises.schedule().partitionOf(message);
            int side = compromises.colludes(from, fault)
                    ? arrived instanceof ToSecond ? SECOND : FIRST
                    : RoundSchedule.sideOf(partition, from);
            return twin == side || !equivocates(partition) || !happens(Choice.SPLITS_INPUT, SPLITS_INPUT, 0, partition);
        }

        @Override
        public void send(NodeContext host, int twin, int to, Message message) {
            if (twin == FIRST || (to >= 0 && to < cluster.size())) {
                produced.add(new Outgoing(twin, to, message));
            }
        }

        @Override
        public void flush(NodeContext host) {
            for (int start = 0, end; start < produced.size(); start = end) {
                end = endOfBroadcast(start);
                route(host, produced.subList(start, end));
            }
            produced.clear();
            if ((bits(Choice.POSTPONES, callbacks++) & 1) == 0) {
                postponed.forEach(outgoing -> transmit(host, outgoing));
                postponed.clear();
            }
        }

        @SuppressWarnings("ReferenceEquality") // the receivers of a broadcast share one object
        private int endOfBroadcast(int start) {
            Outgoing first = produced.get(start);
            int end = start + 1;
            while (end < produced.size()
                    && produced.get(end).message == first.message
                    && produced.get(end).twin == first.twin) {
                end++;
            }
            return end;
        }

        /** Routes the copies of one message. */
        private void route(NodeContext host, List<Outgoing> copies) {
            int twin = copies.get(0).twin;
            Message original = copies.get(0).message;
            if (copies.stream().allMatch(copy -> copy.to == host.id())) {
                copies.forEach(copy -> transmit(host, copy));
                return;
            }
            long partition = compromises.schedule().partitionOf(original);
            Message message = twin == SECOND ? variant(original, partition) : original;
            if (variants != null) {
                variants.sent(original);
            }
            for (Outgoing copy : copies) {
                Outgoing outgoing = new Outgoing(twin, copy.to, message);
                if (route(host, outgoing, partition) && !message.equals(original)) {
                    compromises.reportVariant(host.id(), copy.to, original, message);
                }
            }
        }

        /** Returns whether the message reaches another node, now or later. */
        private boolean route(NodeContext host, Outgoing outgoing, long partition) {
            int to = outgoing.to;
            if (to == host.id()) {
                transmit(host, outgoing);
                if (outgoing.twin == FIRST && !happens(Choice.SPLITS_INPUT, SPLITS_INPUT, 0, partition)) {
                    host.send(to, new ToSecond(outgoing.message));
                }
                return false;
            }
            boolean isTarget = fault.isVictim(to) && equivocates(partition);
            int side = isTarget ? RoundSchedule.sideOf(partition, to) : FIRST;
            if (outgoing.twin == side || compromises.colludes(to, fault)) {
                transmit(host, outgoing);
            } else if (isTarget && happens(Choice.SENDS_BOTH, SENDS_BOTH, 0, partition)) {
                postponed.add(outgoing);
            } else {
                return false;
            }
            return true;
        }

        private Message variant(Message original, long partition) {
            boolean isVaried = happens(Choice.VARIES, VARIES, ContentHash.hash(original.kindName()), partition);
            return variants == null || !isVaried
                    ? original
                    : variants.of(original, bits(Choice.VARIES, original.contentHash()));
        }

        private void transmit(NodeContext host, Outgoing outgoing) {
            boolean isToSelf = outgoing.to == host.id();
            if (outgoing.twin == SECOND && !isToSelf) {
                compromises.markDeviated(host.id(), fault);
            }
            Message message = isToSelf || compromises.colludes(outgoing.to, fault)
                    ? ToSecond.addressed(outgoing.twin, outgoing.message)
                    : outgoing.message;
            compromises.sendAsTwin(host, outgoing.twin, outgoing.to, message);
        }

        private boolean equivocates(long partition) {
            return Draws.happens(bits(Choice.EQUIVOCATES, partition), fault.share());
        }

        /** Decides for one partition, with the probability that this fault has for the subject. */
        private boolean happens(Choice choice, double[] probabilities, long subject, long partition) {
            double probability = probabilities[(int) Draws.below(bits(choice, subject), probabilities.length)];
            return Draws.happens(bits(choice, partition), probability);
        }

        /** Returns random bits on which colluding nodes agree. */
        private long bits(Choice choice, long about) {
            return Mix.key(fault.groupKey(), choice.ordinal(), about, 0, 0);
        }
    }
}
