package dev.lockstep.byzantine;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.NodeWrapper;
import dev.lockstep.node.Storage;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Deviation;
import dev.lockstep.protocol.Outbox;
import dev.lockstep.protocol.Reconfigure;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Wraps a correct node and passes its messages and writes through the active Byzantine behaviours. */
final class ByzantineNode implements NodeWrapper {

    private final Node correct;
    private final Cluster cluster;
    private final Compromises compromises;
    private final Alterations alterations;
    private final InterceptingContext interceptor = new InterceptingContext();
    private List<Misbehaviour> activeFaults = List.of();
    private List<Stage> stages = List.of();

    ByzantineNode(Node correct, Cluster cluster, Compromises compromises) {
        this.correct = correct;
        this.cluster = cluster;
        this.compromises = compromises;
        this.alterations = new Alterations(compromises);
    }

    @Override
    public Object wrapped() {
        return correct;
    }

    @Override
    public void start(NodeContext context) {
        correct.start(wrapped(context));
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        NodeContext wrapped = wrapped(context);
        // a behaviour must not drop new options: the node needs them when it is correct again
        if (from != context.id() && !(message instanceof Reconfigure)) {
            for (Stage stage : stages) {
                if (!stage.deviation.onReceive(stage, from, stage.shown(message))) {
                    stage.markDeviated();
                    alterations.report(context.id());
                    return;
                }
            }
            alterations.report(context.id());
        }
        correct.receive(wrapped, from, message);
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        correct.timeout(wrapped(context), timer);
    }

    @SuppressWarnings("ReferenceEquality")
    private NodeContext wrapped(NodeContext context) {
        List<Misbehaviour> current = compromises.of(context.id());
        if (current != activeFaults) {
            stages = stages(context, current);
            activeFaults = current;
        }
        interceptor.use(context);
        return stages.isEmpty() ? context : interceptor;
    }

    /** Returns one stage per active behaviour. Existing stages are reused, so they retain their state. */
    private List<Stage> stages(NodeContext context, List<Misbehaviour> current) {
        List<Stage> renewed = new ArrayList<>();
        for (Misbehaviour misbehaviour : current) {
            Stage stage = stages.stream()
                    .filter(old -> old.misbehaviour.equals(misbehaviour))
                    .findFirst()
                    .orElseGet(() -> new Stage(misbehaviour, context));
            stage.position = renewed.size();
            renewed.add(stage);
        }
        return renewed;
    }

    /** Passes a message to the stage at this position, or to the host after the last stage. */
    private void pass(int position, int to, Message message) {
        if (position == stages.size()) {
            interceptor.host().send(to, message);
            alterations.sent(to, message);
            return;
        }
        Stage stage = stages.get(position);
        if (stage.misbehaviour.isVictim(to) && stage.isChosen(message)) {
            stage.intercept(to, message);
        } else {
            pass(position + 1, to, message);
        }
    }

    /** Returns the value that the stages store instead of the given one. */
    private Object stored(Object value) {
        Object altered = value;
        for (Stage stage : stages) {
            Object before = altered;
            altered = stage.deviation.onStore(stage, stage.shown(before));
            if (!stage.hasDeviated && !before.equals(altered)) {
                stage.markDeviated();
            }
        }
        return altered;
    }

    /** The correct node's context, which routes its messages and writes through all stages. */
    private final class InterceptingContext extends ForwardingContext {

        private final TamperingStorage storage = new TamperingStorage(ByzantineNode.this::stored);

        @Override
        public void send(int to, Message message) {
            if (to == id()) {
                host().send(to, message);
            } else {
                pass(0, to, message);
                alterations.report(id(), to, message);
            }
        }

        @Override
        public Storage storage() {
            return storage.over(host().storage());
        }
    }

    /** One active behaviour. The messages that it sends pass through the later stages. */
    private final class Stage implements Outbox {

        private final Misbehaviour misbehaviour;
        private final Deviation deviation;
        private final @Nullable SeenSignatures signatures;
        private int position;
        private long draws;
        private boolean hasDeviated;

        /** The message that a correct node would send now, until the behaviour has sent it. */
        private @Nullable Message expected;

        private int expectedReceiver;

        Stage(Misbehaviour misbehaviour, NodeContext context) {
            this.misbehaviour = misbehaviour;
            this.deviation = misbehaviour.behaviour().begin(context, cluster);
            this.signatures = compromises.behaviours().seenSignatures(misbehaviour.behaviour(), context, cluster);
        }

        /** Returns its argument, which the behaviour may use from now on. */
        <T> T shown(T value) {
            if (signatures != null) {
                signatures.add(value);
            }
            return value;
        }

        /**
         * Passes a message to the behaviour. Anything other than sending exactly that message once counts as a
         * deviation.
         */
        void intercept(int to, Message message) {
            expected = message;
            expectedReceiver = to;
            deviation.onSend(this, to, shown(message));
            if (expected != null) {
                expected = null;
                markDeviated();
            }
        }

        void markDeviated() {
            alterations.madeBy(misbehaviour.behaviour());
            if (!hasDeviated) {
                hasDeviated = true;
                compromises.markDeviated(self(), misbehaviour);
            }
        }

        boolean isChosen(Message message) {
            double share = misbehaviour.share();
            return share >= 1 || Draws.happens(Mix.key(misbehaviour.key(), self(), message.contentHash(), 1, 0), share);
        }

        @Override
        public int self() {
            return interceptor.id();
        }

        @Override
        public void send(int to, Message message) {
            if ((!hasDeviated || alterations.isRecording()) && !(to == expectedReceiver && message.equals(expected))) {
                markDeviated();
            }
            if (signatures != null) {
                signatures.check(misbehaviour.behaviour().name(), message);
            }
            expected = null;
            pass(position + 1, to, message);
        }

        @Override
        public boolean isVictim(int node) {
            return misbehaviour.isVictim(node);
        }

        @Override
        public long draw() {
            return Mix.key(misbehaviour.key(), self(), draws++, 0, 0);
        }

        @Override
        public long agreed(long about) {
            return Mix.mix(misbehaviour.groupKey(), about);
        }
    }
}
