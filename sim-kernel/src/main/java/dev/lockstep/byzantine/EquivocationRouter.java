package dev.lockstep.byzantine;

import static dev.lockstep.byzantine.RoundSchedule.NO_TWIN;

import dev.lockstep.byzantine.RoundSchedule.Partition;
import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Damaged;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Routes the messages of the twins of an {@link Equivocation} by the partition of their round. */
final class EquivocationRouter implements TwinRouter {

    private static final int MAX_PROPOSALS = 3;

    /** A decision that is made for each phase, with a probability that is chosen for each epoch. */
    private enum Choice {
        /** A peer also receives from the twin on the other side. */
        SENDS_ACROSS(0, 0, 0, 0, 0.5, 1),
        /** A twin also receives from the peers on the other side. */
        RECEIVES_ACROSS(0, 0, 0.5, 1),
        /** The second twin sends variants of a message with much content, such as a proposal. Decided for each type, like the rest. */
        VARIES_PROPOSAL(0, 0.5, 1, 1),
        /** It sends {@link Decoys} before a message. */
        SENDS_DECOYS(0, 0, 0.3, 0.6);

        @SuppressWarnings("ImmutableEnumChecker") // never modified
        private final double[] probabilities;

        Choice(double... probabilities) {
            this.probabilities = probabilities;
        }
    }

    private record Outgoing(int twin, int to, Message message) {}

    private final Misbehaviour fault;
    private final Compromises compromises;
    private final Cluster cluster;
    private final @Nullable Variants variants;
    /** The messages of the current callback. */
    private final List<Outgoing> produced = new ArrayList<>();
    /** The messages that follow those of the other twin. */
    private final List<Outgoing> postponed = new ArrayList<>();

    private final SpoiledVotes spoiledVotes = new SpoiledVotes();
    private long callbacks;

    EquivocationRouter(Misbehaviour fault, Compromises compromises, @Nullable Variants variants) {
        this.fault = fault;
        this.compromises = compromises;
        this.cluster = compromises.cluster();
        this.variants = variants;
    }

    @Override
    public boolean misleadsTwins() {
        return true;
    }

    @Override
    public boolean receives(NodeContext host, int twin, int from, Message arrived) {
        Message message = ToSecond.unwrap(arrived);
        if (from == NodeContext.ENVIRONMENT || message instanceof Damaged) {
            return twin == FIRST;
        } else if (twin == FIRST) {
            observe(from, message);
        }
        if (twin == FIRST && !fault.isVictim(from)) {
            return true;
        } else if (!cluster.isReplica(from)) {
            // each twin misses a different third of the requests
            return Draws.below(bits(message.contentHash()), 3) != twin;
        }
        Partition partition = partitionOf(host, message);
        int fromTwin = arrived instanceof ToSecond ? SECOND : compromises.colludes(from, fault) ? FIRST : NO_TWIN;
        return partition.connects(from, fromTwin, host.id(), twin)
                || !equivocates(partition)
                || happens(Choice.RECEIVES_ACROSS, 0, partition);
    }

    private void observe(int from, Message message) {
        if (variants != null) {
            variants.received(message, cluster.isReplica(from));
        }
        if (cluster.isReplica(from)) {
            spoiledVotes.observe(message, false);
        }
    }

    @Override
    public void send(NodeContext host, int twin, int to, Message message) {
        if (twin == FIRST || (to >= 0 && to < cluster.size())) {
            produced.add(new Outgoing(twin, to, message));
        }
    }

    @Override
    public void stored(Object value) {
        if (variants != null) {
            variants.stored(value);
        }
    }

    @Override
    public void flush(NodeContext host) {
        int start = 0;
        while (start < produced.size()) {
            int end = endOfBroadcast(start);
            route(host, produced.subList(start, end));
            start = end;
        }
        produced.clear();
        if ((bits(callbacks++) & 1) == 0) {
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
        if (copies.stream().allMatch(copy -> copy.to == host.id())) {
            copies.forEach(copy -> transmit(host, copy));
            return;
        }
        int twin = copies.get(0).twin;
        Message original = copies.get(0).message;
        Partition partition = partitionOf(host, original);
        List<Message> own = twin == SECOND ? versions(original, partition) : List.of(original);
        List<Message> forOthers = twin == SECOND ? withDecoys(own, original, partition) : own;
        if (variants != null) {
            variants.sent(original);
        }
        for (Outgoing copy : copies) {
            List<Message> versions = copy.to == host.id() ? own : forOthers;
            Consumer<Outgoing> link = linkTo(host, twin, copy.to, partition);
            if (link != null) {
                versions.forEach(version -> link.accept(new Outgoing(twin, copy.to, version)));
                compromises.reportVariants(host.id(), copy.to, original, versions);
            }
            // only in this direction, so that the first twin never takes a variant for its own message
            if (copy.to == host.id() && twin == FIRST && happens(Choice.RECEIVES_ACROSS, 0, partition)) {
                host.send(copy.to, new ToSecond(original));
            }
        }
    }

    /** Returns what the second twin sends instead of a message, also to itself. */
    private List<Message> versions(Message original, Partition partition) {
        long type = ContentHash.hash(original.kindName());
        long key = bits(partition.phase());
        spoiledVotes.observe(original, true);
        if (variants != null && variants.isComposite(original)) {
            List<Message> versions = happens(Choice.VARIES_PROPOSAL, type, partition)
                    ? variants.of(original, key, MAX_PROPOSALS)
                    : new ArrayList<>();
            if (versions.isEmpty() || key < 0) {
                versions.add(original);
            }
            return versions;
        } else if (spoiledVotes.includes(original, bits(partition.epoch()))) {
            return variants == null ? List.of() : variants.of(original, key, 1);
        }
        return List.of(original);
    }

    private List<Message> withDecoys(List<Message> versions, Message original, Partition partition) {
        if (variants == null || !happens(Choice.SENDS_DECOYS, ContentHash.hash(original.kindName()), partition)) {
            return versions;
        }
        List<Message> all = new ArrayList<>(variants.decoys(original, bits(~partition.phase())));
        all.addAll(versions);
        return all;
    }

    /** Returns what sends a twin's messages to a node, now or later, or null if they do not reach it. */
    private @Nullable Consumer<Outgoing> linkTo(NodeContext host, int twin, int to, Partition partition) {
        boolean isTarget = fault.isVictim(to) && equivocates(partition);
        // a colluding node decides which of its twins receives a message
        if (to == host.id()
                || compromises.colludes(to, fault)
                || (isTarget ? partition.connects(host.id(), twin, to, NO_TWIN) : twin == FIRST)) {
            return outgoing -> transmit(host, outgoing);
        }
        return isTarget && happens(Choice.SENDS_ACROSS, 0, partition) ? postponed::add : null;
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

    private Partition partitionOf(NodeContext host, Message message) {
        return compromises.schedule().partitionOf(message, host.clockNanos());
    }

    private boolean equivocates(Partition partition) {
        return Draws.happens(bits(partition.round()), fault.share());
    }

    private boolean happens(Choice choice, long subject, Partition partition) {
        long ofEpoch = Mix.key(fault.groupKey(), choice.ordinal(), partition.epoch(), subject, 0);
        double probability = choice.probabilities[(int) Draws.below(ofEpoch, choice.probabilities.length)];
        return Draws.happens(Mix.key(ofEpoch, partition.phase(), 0, 0, 0), probability);
    }

    /** Returns random bits on which colluding nodes agree. */
    private long bits(long about) {
        return Mix.key(fault.groupKey(), about, 0, 0, 0);
    }
}
