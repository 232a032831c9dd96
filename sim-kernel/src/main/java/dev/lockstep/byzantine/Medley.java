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
 * Applies a different behaviour to each message. A single behaviour matters only in the rare states where its one
 * attack applies, whereas a mixture has an attack for most states. Colluding nodes agree on the subset of behaviours to
 * mix and on the behaviour for each message. The chosen behaviour usually targets other message types, in which case
 * the message is sent unchanged.
 */
final class Medley implements ByzantineBehaviour {

    static final String NAME = "medley";

    private final List<ByzantineBehaviour> candidates;

    /** Creates a mixture of those of the given behaviours that apply to replicas. */
    Medley(List<ByzantineBehaviour> candidates) {
        this.candidates = candidates.stream()
                .filter(behaviour -> !behaviour.isForClients())
                .toList();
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
        List<Deviation> all = candidates.stream()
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

        /**
         * Shows the message to every behaviour in the mixture, so that each stays up to date. Only the chosen one can
         * drop it.
         */
        @SuppressWarnings("ReferenceEquality")
        @Override
        public boolean onReceive(Outbox outbox, int from, Message message) {
            boolean isAccepted = true;
            Deviation deciding = all.isEmpty() ? this : chosen(outbox, message.contentHash());
            for (Deviation deviation : mixed) {
                boolean accepts = deviation.onReceive(outbox, from, message);
                isAccepted = deviation == deciding ? accepts : isAccepted;
            }
            return isAccepted;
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

        /**
         * Chooses the subset to mix. Its size is log-uniform, so that both a few frequent attacks and many rare ones
         * are tried.
         */
        private List<Deviation> mixture(Outbox outbox) {
            double exponent = Draws.unit(outbox.agreed(all.size()));
            int count = Math.max(1, (int) StrictMath.pow(all.size() + 1.0, exponent));
            List<Integer> positions =
                    new ArrayList<>(IntStream.range(0, all.size()).boxed().toList());
            positions.sort((one, other) -> Long.compare(outbox.agreed(one), outbox.agreed(other)));
            return positions.stream().limit(count).map(all::get).toList();
        }
    }
}
