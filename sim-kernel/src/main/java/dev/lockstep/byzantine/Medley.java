package dev.lockstep.byzantine;

import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.ByzantineBehaviour;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Deviation;
import dev.lockstep.protocol.Outbox;
import dev.lockstep.random.Draws;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Lies about each message in another way. A liar that knows one lie only waits for the moment at which it hurts; this one
 * has an answer to most of them. Which behaviours it mixes, a few or many, is agreed among those that collude, and so is which
 * one a message gets: mostly one that is about other messages, and then it is the truth.
 */
final class Medley implements ByzantineBehaviour {

    static final String NAME = "medley";

    private final List<ByzantineBehaviour> known;

    /** A mixture of these behaviours, as far as they are for replicas. */
    Medley(List<ByzantineBehaviour> known) {
        this.known =
                known.stream().filter(behaviour -> !behaviour.isForClients()).toList();
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String description() {
        return "mixes several of the protocol's behaviours, choosing one per message";
    }

    @Override
    public Deviation begin(NodeContext context, Cluster cluster) {
        List<Deviation> all = known.stream()
                .map(behaviour -> behaviour.begin(context, cluster))
                .toList();
        return new Mixed(all);
    }

    private static final class Mixed implements Deviation {

        private final List<Deviation> all;
        private List<Deviation> mixed = List.of();

        Mixed(List<Deviation> all) {
            this.all = all;
        }

        @Override
        public void onSend(Outbox outbox, int to, Message message) {
            if (all.isEmpty()) {
                outbox.send(to, message);
            } else {
                chosen(outbox, message.contentHash()).onSend(outbox, to, message);
            }
        }

        /** All of them listen, so that they know what to lie about; one decides. */
        @Override
        public boolean onReceive(Outbox outbox, int from, Message message) {
            boolean isHeard = true;
            Deviation deciding = all.isEmpty() ? this : chosen(outbox, message.contentHash());
            for (Deviation deviation : mixed) {
                boolean accepts = deviation.onReceive(outbox, from, message);
                isHeard = deviation == deciding ? accepts : isHeard;
            }
            return isHeard;
        }

        @Override
        public Object onStore(Outbox outbox, Object value) {
            return all.isEmpty() ? value : chosen(outbox, outbox.draw()).onStore(outbox, value);
        }

        private Deviation chosen(Outbox outbox, long about) {
            if (mixed.isEmpty()) {
                mixed = mixture(outbox);
            }
            return mixed.get((int) Draws.below(outbox.agreed(about), mixed.size()));
        }

        /** Twice as many as before, or half as many, are as likely: few lies are told often, and many seldom. */
        private List<Deviation> mixture(Outbox outbox) {
            double share = Draws.unit(outbox.agreed(all.size()));
            int count = Math.max(1, (int) StrictMath.pow(all.size() + 1.0, share));
            List<Integer> positions =
                    new ArrayList<>(IntStream.range(0, all.size()).boxed().toList());
            positions.sort((one, other) -> Long.compare(outbox.agreed(one), outbox.agreed(other)));
            return positions.stream().limit(count).map(all::get).toList();
        }
    }
}
