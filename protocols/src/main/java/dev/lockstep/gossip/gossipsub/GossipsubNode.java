package dev.lockstep.gossip.gossipsub;

import dev.lockstep.gossip.ClientMessage.Publish;
import dev.lockstep.gossip.ClientMessage.Published;
import dev.lockstep.gossip.broadcast.BroadcastEvent;
import dev.lockstep.gossip.gossipsub.GossipsubMessage.Graft;
import dev.lockstep.gossip.gossipsub.GossipsubMessage.IDontWant;
import dev.lockstep.gossip.gossipsub.GossipsubMessage.IHave;
import dev.lockstep.gossip.gossipsub.GossipsubMessage.IWant;
import dev.lockstep.gossip.gossipsub.GossipsubMessage.Item;
import dev.lockstep.gossip.gossipsub.GossipsubMessage.KeepAlive;
import dev.lockstep.gossip.gossipsub.GossipsubMessage.Mark;
import dev.lockstep.gossip.gossipsub.GossipsubMessage.Prune;
import dev.lockstep.gossip.gossipsub.GossipsubMessage.WindowUpdate;
import dev.lockstep.gossip.gossipsub.MessageCache.Holders;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.PeerConnection;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A Gossipsub router: it forwards messages to its mesh, and tells some other peers which ones it has. */
final class GossipsubNode implements Node {
    private final GossipsubOptions options;
    private final Mesh mesh;
    private final PeerTable peers;
    private final MessageCache cache;
    private final SeenCache seen;

    /** In the order of their arrival. Validations overlap, and take no CPU time. */
    private final Map<Long, Validation> validating = new LinkedHashMap<>();

    private record Validation(Item item, Peer source, long endNanos) {}

    GossipsubNode(GossipsubOptions options, Cluster cluster) {
        this.options = options;
        this.mesh = new Mesh(options);
        this.peers = new PeerTable(options, cluster.replicas(), mesh);
        this.cache = new MessageCache(options);
        this.seen = new SeenCache(options.seenTtl());
    }

    @Override
    public void start(NodeContext context) {
        peers.start(context);
        long intervalNanos = options.heartbeat().toNanos();
        context.setTimer(GossipsubTimer.HEARTBEAT, context.drawBetween(GossipsubPurpose.PHASE, 0, intervalNanos));
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        switch ((GossipsubTimer) timer) {
            case HEARTBEAT -> heartbeat(context);
            case VALIDATED -> endValidation(context);
            case DIAL -> peers.dialNext(context);
            case KEEP_ALIVE -> peers.keepAlive(context);
        }
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        // a chain, because a second switch on the path of every message costs about 5 %
        if (message instanceof Publish publish) {
            publish(context, from, publish);
        } else if (message instanceof PeerConnection.Closed closed) {
            peers.connectionClosed(context, closed.peer());
        } else if (message instanceof GossipsubMessage own) {
            Peer peer = peers.receive(context, from, own);
            if (peer != null) {
                process(context, peer, own);
            }
        }
    }

    /** 1.0, "Message Processing". */
    private void process(NodeContext context, Peer peer, GossipsubMessage message) {
        switch (message) {
            case Item item -> onItem(context, peer, item);
            case IDontWant notice -> {
                if (!seen.contains(notice.id()) || validating.containsKey(notice.id())) {
                    cache.holdersOf(notice.id()).decliners.add(peer);
                }
            }
            case IHave offer -> onIHave(context, peer, offer);
            case IWant request -> onIWant(context, peer, request);
            case Graft _ -> mesh.onGraft(context, peer);
            case KeepAlive alive when alive.isInMesh() -> mesh.onGraft(context, peer);
            case Prune prune -> mesh.onPrune(context, peer, prune);
            case Mark mark -> context.send(peer.id, new WindowUpdate(mark.bytes()));
            case WindowUpdate update -> peer.confirm(update.bytes());
            // these concern only the connection
            case KeepAlive _, GossipsubMessage.Connect _, GossipsubMessage.Accept _, GossipsubMessage.Reset _ -> {}
        }
    }

    private void publish(NodeContext context, int client, Publish publish) {
        boolean isNew = seen.add(publish.item());
        // Before the copies, behind which it could wait until the client retries. An item that is too old may never
        // have been delivered.
        if (seen.remembers(publish.item())) {
            context.send(client, new Published(publish.item()));
        }
        if (isNew) {
            context.emit(new BroadcastEvent.Broadcast(publish.item()));
            List<Peer> receivers = new ArrayList<>(mesh.members());
            // 1.1, "Flood Publishing"
            if (options.floodPublish()) {
                int more = options.floodLimit() == 0 ? Integer.MAX_VALUE : options.floodLimit() - receivers.size();
                receivers.addAll(Peer.sample(context, GossipsubPurpose.COPY, peers.outsideMesh(), more));
            }
            deliver(context, new Item(publish.item(), context.id(), publish.bytes(), 0), receivers);
        }
    }

    private void onItem(NodeContext context, Peer source, Item item) {
        if (!seen.add(item.id())) {
            context.emit(new BroadcastEvent.Redundant(item.id()));
            if (validating.containsKey(item.id())) {
                cache.holdersOf(item.id()).senders.add(source);
            }
            return;
        }
        // 1.2, "IDONTWANT Message": it goes out before the validation, during which most duplicates would be sent
        if (options.idontwant().appliesTo(item.bytes())) {
            IDontWant notice = new IDontWant(item.id());
            meshWithout(source).forEach(peer -> context.send(peer.id, notice));
        }
        if (options.validation().isZero()) {
            deliver(context, item, meshWithout(source));
            return;
        }
        if (validating.isEmpty()) {
            context.setTimer(GossipsubTimer.VALIDATED, options.validation());
        }
        validating.put(
                item.id(),
                new Validation(
                        item,
                        source,
                        context.monotonicNanos() + options.validation().toNanos()));
    }

    private void endValidation(NodeContext context) {
        Iterator<Validation> oldestFirst = validating.values().iterator();
        Validation ended = oldestFirst.next();
        oldestFirst.remove();
        if (oldestFirst.hasNext()) {
            context.setTimer(
                    GossipsubTimer.VALIDATED, Math.max(0, oldestFirst.next().endNanos() - context.monotonicNanos()));
        }
        deliver(context, ended.item(), meshWithout(ended.source()));
    }

    private List<Peer> meshWithout(Peer source) {
        List<Peer> others = new ArrayList<>(mesh.members());
        others.remove(source);
        return others;
    }

    private void deliver(NodeContext context, Item item, List<Peer> receivers) {
        context.emit(new BroadcastEvent.Delivered(item.id(), item.hops()));
        Holders holders = cache.put(item);
        Item copy = item.next();
        // in a fixed order, the same peers would always wait for the copies of the others
        for (Peer peer : Peer.sample(context, GossipsubPurpose.COPY, receivers, receivers.size())) {
            if (peer.id == item.publisher() || holders.senders.contains(peer)) {
                continue;
            }
            if (holders.decliners.contains(peer)) {
                context.emit(new GossipsubEvent.Withheld(item.id(), peer.id));
            } else {
                peer.sendCopy(context, copy, options);
            }
        }
    }

    private void onIHave(NodeContext context, Peer peer, IHave offer) {
        int allowed = peer.admitOffer(cache.window(), options);
        List<Long> missing = new ArrayList<>();
        for (long id : offer.ids()) {
            if (!seen.contains(id)) {
                missing.add(id);
            }
        }
        List<Long> wanted = atMost(context, allowed, missing);
        if (!wanted.isEmpty()) {
            peer.countRequested(wanted.size());
            wanted.forEach(id -> context.emit(new GossipsubEvent.Requested(id)));
            context.send(peer.id, new IWant(wanted));
        }
    }

    /** Returns all ids, or a random sample if they are too many. */
    private static List<Long> atMost(NodeContext context, int count, List<Long> ids) {
        return List.copyOf(
                ids.size() <= count ? ids : Peer.sample(context, GossipsubPurpose.IDS, new ArrayList<>(ids), count));
    }

    private void onIWant(NodeContext context, Peer peer, IWant request) {
        for (long id : request.ids()) {
            Item wanted = cache.get(id);
            if (wanted != null && cache.admitRequest(id, peer)) {
                peer.sendCopy(context, wanted.next(), options);
            }
        }
    }

    /** 1.0, "Heartbeat". */
    private void heartbeat(NodeContext context) {
        mesh.maintain(context, peers);
        gossip(context);
        cache.shift();
        seen.expire(context);
        context.setTimer(GossipsubTimer.HEARTBEAT, options.heartbeat());
    }

    /** 1.0, "Gossip Emission", and 1.1, "Adaptive Gossip Dissemination". */
    private void gossip(NodeContext context) {
        List<Long> ids = cache.gossipIds();
        if (ids.isEmpty()) {
            return;
        }
        IHave ofAll = new IHave(ids);
        List<Peer> others = peers.outsideMesh();
        int count = Math.max(options.dLazy(), (int) (options.gossipFactor() * others.size()));
        for (Peer peer : Peer.sample(context, GossipsubPurpose.GOSSIP, others, count)) {
            // each peer gets its own sample, so that together they cover more ids
            int limit = options.maxIHaveLength();
            context.send(peer.id, ids.size() <= limit ? ofAll : new IHave(atMost(context, limit, ids)));
        }
    }
}
