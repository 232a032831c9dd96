package dev.lockstep.gossip.rumor;

import static dev.lockstep.node.NodeAssertions.check;

import dev.lockstep.gossip.ClientMessage.Publish;
import dev.lockstep.gossip.ClientMessage.Published;
import dev.lockstep.gossip.PeerChoice;
import dev.lockstep.gossip.rumor.RumorMessage.Connect;
import dev.lockstep.gossip.rumor.RumorMessage.Connected;
import dev.lockstep.gossip.rumor.RumorMessage.Contact;
import dev.lockstep.gossip.rumor.RumorMessage.Reply;
import dev.lockstep.gossip.rumor.RumorOptions.Exchange;
import dev.lockstep.gossip.rumor.RumorOptions.Removal;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * A node that spreads rumors. A contact consists of one to three messages:
 *
 * <pre>
 * push         Contact(rumors) →   ← Reply(verdict)
 * pull         Contact(asks) →     ← Reply(rumors)            Reply(verdict) →
 * push-pull    Contact(rumors) →   ← Reply(verdict, rumors)   Reply(verdict) →
 * </pre>
 *
 * <p>A reply with neither feedback nor rumors is omitted. With a connection limit, a Connect/Connected handshake
 * precedes the contact. A node skips a cycle while it waits for {@link AwaitedFeedback}.
 *
 * <p>A susceptible node holds only seven references and three primitives, so that a million nodes fit in a laptop's
 * memory.
 */
final class RumorNode implements Node {

    /** The storage key that prevents a restarted node from injecting the initial rumors again. */
    static final String SEEDED = "seeded";

    private final RumorOptions options;
    private final Cluster cluster;
    /** The node's partial view; empty with any other peer selection. */
    private int[] view = PeerChoice.noView();

    private @Nullable HotRumors known;
    /**
     * The hot rumors of {@link #known}, or null if they have changed. Nodes with the same hot rumors share one batch, so
     * that a contact without news reads no other object. In a large run, each would be a cache miss.
     */
    private @Nullable RumorBatch hot = RumorBatch.EMPTY;

    private @Nullable ConnectionLimiter limiter;
    private @Nullable AwaitedFeedback awaited;

    /** Whether the node waits for feedback in this cycle, and so neither contacts a peer nor returns rumors. */
    private boolean isWaiting;

    /**
     * The current cycle: derived from the clock if cycles are synchronous, otherwise a count of this node's periods.
     */
    private long cycle;
    /** Whether the timer for the next cycle is set. */
    private boolean isCycleScheduled;

    RumorNode(RumorOptions options, Cluster cluster) {
        this.options = options;
        this.cluster = cluster;
    }

    @Override
    public void start(NodeContext context) {
        view = PeerChoice.view(context, RumorPurpose.VIEW, options.peers(), cluster);
        if (options.isSynchronous()) {
            cycle = Periods.current(context, options);
        }
        if (options.seeding().origin() == context.id() && options.seeding().rumors() > 0) {
            seed(context);
        }
        if (options.isPulling()) {
            scheduleCycle(context);
        }
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        isCycleScheduled = false;
        advanceTo(context, options.isSynchronous() ? Periods.nearest(context, options) : cycle + 1);
        isWaiting = awaited != null
                && awaited.mustWait(context.monotonicNanos(), options.period().toNanos());
        if (options.isPulling() || isInfective()) {
            if (!isWaiting) {
                contactPeers(context);
            }
            isCycleScheduled = true;
            context.setTimer(RumorTimer.CYCLE, Periods.nextDelayNanos(context, options, cycle));
        }
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        if (message instanceof RumorMessage own) {
            onPeerMessage(context, from, own);
        } else if (message instanceof Publish publish) {
            publish(context, from, new Rumor(publish.item(), publish.bytes()));
        }
    }

    private void onPeerMessage(NodeContext context, int from, RumorMessage message) {
        switch (message) {
            case Contact contact -> {
                advanceToMessageCycle(context, contact.cycle());
                handleContact(context, from, contact);
            }
            case Reply reply -> {
                advanceToMessageCycle(context, reply.cycle());
                handleReply(context, from, reply);
            }
            case Connect connect -> {
                advanceToMessageCycle(context, connect.cycle());
                handleConnect(context, from, connect);
            }
            case Connected connected -> {
                advanceToMessageCycle(context, connected.cycle());
                handleConnected(context, from, connected);
            }
        }
    }

    private void seed(NodeContext context) {
        if (context.storage().get(SEEDED, Boolean.class) != null) {
            return;
        }
        context.storage().put(SEEDED, true, 1);
        for (int i = 0; i < options.seeding().rumors(); i++) {
            inject(context, Rumor.seeded(i, options.seeding().sizeBytes()));
        }
    }

    private void publish(NodeContext context, int client, Rumor rumor) {
        if (options.isSynchronous()) {
            advanceTo(context, Periods.current(context, options));
        }
        inject(context, rumor);
        // a rumor that is too old may never have been delivered
        if (!known().isExpired(rumor.id())) {
            context.send(client, new Published(rumor.id()));
        }
    }

    private void inject(NodeContext context, Rumor rumor) {
        if (learn(rumor)) {
            context.emit(new RumorEvent.Injected(rumor.id()));
            deliver(context, rumor);
        }
    }

    private void contactPeers(NodeContext context) {
        if (options.fanOut() == 1 && cluster.replicas() > 1 && options.peers().graph() == null) {
            startContact(context, PeerChoice.one(context, RumorPurpose.PEER, options.peers(), cluster, view));
            return;
        }
        for (int peer : PeerChoice.some(context, RumorPurpose.PEER, options.peers(), cluster, view, options.fanOut())) {
            startContact(context, peer);
        }
    }

    private void startContact(NodeContext context, int peer) {
        if (options.connectionLimit() > 0) {
            context.send(peer, new Connect(contactCycle(), 0));
        } else {
            sendContact(context, peer, contactCycle());
        }
    }

    private void sendContact(NodeContext context, int peer, long messageCycle) {
        RumorBatch rumors =
                options.exchange() == Exchange.PULL ? RumorBatch.EMPTY : toSend(messageCycle, RumorBatch.EMPTY);
        if (!rumors.isEmpty()) {
            recordSent(context, peer, rumors);
        }
        if (options.isPulling() || !rumors.isEmpty()) {
            context.send(peer, new Contact(messageCycle, rumors, options.isPulling()));
        }
    }

    private void recordSent(NodeContext context, int peer, RumorBatch rumors) {
        context.emit(new RumorEvent.Told(rumors.size()));
        if (options.usesFeedback() && rumors.wireBytes() > AwaitedFeedback.LARGE_BYTES) {
            if (awaited == null) {
                awaited = new AwaitedFeedback();
            }
            awaited.sent(peer, rumors, context.monotonicNanos());
        }
    }

    /** Handles a contact that a peer initiated. */
    private void handleContact(NodeContext context, int from, Contact contact) {
        RumorBatch rumors = contact.asks() ? toSend(contact.cycle(), contact.told()) : RumorBatch.EMPTY;
        if (contact.asks()) {
            // a peer that pushes a rumor already knows it, so the contact was unnecessary
            recordAlreadyKnown(contact.told(), contact.cycle());
        }
        RumorFeedback feedback = learnRumors(context, contact.told(), contact.cycle());
        reply(context, from, contact.cycle(), feedback, rumors);
    }

    private void handleReply(NodeContext context, int from, Reply reply) {
        recordFeedback(reply.verdict());
        if (awaited != null) {
            awaited.received(from, reply.verdict().rumors(), context.monotonicNanos());
        }
        RumorFeedback feedback = learnRumors(context, reply.told(), reply.cycle());
        reply(context, from, reply.cycle(), feedback, RumorBatch.EMPTY);
    }

    private void reply(NodeContext context, int to, long messageCycle, RumorFeedback feedback, RumorBatch rumors) {
        if (!rumors.isEmpty()) {
            recordSent(context, to, rumors);
        }
        if (!rumors.isEmpty() || !feedback.rumors().isEmpty()) {
            context.send(to, new Reply(messageCycle, feedback, rumors));
        }
    }

    /** Learns the received rumors and returns which of them were needed, if the variant uses feedback. */
    private RumorFeedback learnRumors(NodeContext context, RumorBatch rumors, long messageCycle) {
        if (rumors.isEmpty() || (isHot(rumors) && !options.usesFeedback())) {
            return RumorFeedback.NONE;
        }
        HotRumors hotRumors = known();
        BitSet needed = new BitSet();
        for (int i = 0; i < rumors.size(); i++) {
            Rumor rumor = rumors.get(i);
            if (learn(rumor)) {
                deliver(context, rumor);
                needed.set(i);
            } else if (hotRumors.learntIn(rumor.id(), messageCycle)) {
                needed.set(i);
            }
        }
        if (!hotRumors.isEmpty()) {
            check(isCycleScheduled, "an infective node has its timer set");
        }
        if (hotRumors.areExactly(rumors)) {
            hot = rumors;
        }
        return options.usesFeedback() ? new RumorFeedback(rumors, needed) : RumorFeedback.NONE;
    }

    /** Adds a rumor and returns whether it was new. */
    private boolean learn(Rumor rumor) {
        boolean isNew = known().learn(rumor, cycle);
        if (isNew) {
            hot = null;
        }
        return isNew;
    }

    /** Returns true only if a batch consists of this node's hot rumors. */
    @SuppressWarnings("ReferenceEquality")
    private boolean isHot(RumorBatch rumors) {
        return rumors == hot;
    }

    private void recordFeedback(RumorFeedback feedback) {
        if (known != null) {
            for (int i = 0; i < feedback.rumors().size(); i++) {
                known.recordContact(feedback.rumors().get(i).id(), feedback.isNeeded(i));
            }
        }
    }

    private void recordAlreadyKnown(RumorBatch rumors, long messageCycle) {
        if (known != null && options.usesFeedback()) {
            for (int i = 0; i < rumors.size(); i++) {
                long rumor = rumors.get(i).id();
                if (!known.learntIn(rumor, messageCycle)) {
                    known.recordContact(rumor, false);
                }
            }
        }
    }

    private void deliver(NodeContext context, Rumor rumor) {
        context.emit(new RumorEvent.Delivered(rumor.id(), contactCycle()));
        scheduleCycle(context);
    }

    private void handleConnect(NodeContext context, int from, Connect connect) {
        ConnectionLimiter limiter = this.limiter;
        if (limiter == null) {
            limiter = new ConnectionLimiter(options.connectionLimit());
            this.limiter = limiter;
        }
        boolean granted =
                limiter.tryAccept(options.isSynchronous() ? connect.cycle() : Periods.current(context, options));
        if (!granted) {
            context.emit(new RumorEvent.TurnedAway());
        }
        context.send(from, new Connected(connect.cycle(), connect.attempt(), granted));
    }

    private void handleConnected(NodeContext context, int from, Connected connected) {
        if (connected.granted()) {
            sendContact(context, from, connected.cycle());
        } else if (connected.attempt() < options.hunting()) {
            int another = PeerChoice.one(context, RumorPurpose.PEER, options.peers(), cluster, view);
            context.send(another, new Connect(connected.cycle(), connected.attempt() + 1));
        }
    }

    private RumorBatch toSend(long messageCycle, RumorBatch except) {
        if (known == null || isWaiting || isHot(except)) {
            return RumorBatch.EMPTY;
        } else if (messageCycle != RumorMessage.NO_CYCLE || !except.isEmpty()) {
            return known.toSend(messageCycle, except);
        } else if (hot == null) {
            hot = known.toSend(messageCycle, except);
        }
        return hot;
    }

    private boolean isInfective() {
        return known != null && !known.isEmpty();
    }

    private HotRumors known() {
        HotRumors present = known;
        if (present == null) {
            present = new HotRumors();
            known = present;
        }
        return present;
    }

    /** Returns the cycle number to put on a contact that starts now. */
    private long contactCycle() {
        return options.isSynchronous() ? cycle : RumorMessage.NO_CYCLE;
    }

    /** Advances to a message's synchronous cycle, which may have started before this node's timer fires. */
    private void advanceToMessageCycle(NodeContext context, long messageCycle) {
        if (messageCycle != RumorMessage.NO_CYCLE) {
            advanceTo(context, messageCycle);
        }
    }

    private void advanceTo(NodeContext context, long next) {
        if (next > cycle) {
            if (known != null && options.removal() != Removal.NEVER) {
                known.forgetOldRumors(context, options.generationNanos(cluster));
                hot = known.endCycle(context, options, cycle) ? null : hot;
            }
            cycle = next;
        }
    }

    /** Schedules the next cycle unless it is already scheduled. */
    private void scheduleCycle(NodeContext context) {
        if (!isCycleScheduled) {
            isCycleScheduled = true;
            context.setTimer(RumorTimer.CYCLE, Periods.firstDelayNanos(context, options));
        }
    }

    boolean isWaiting() {
        return isWaiting;
    }

    long cycle() {
        return cycle;
    }
}
