package dev.lockstep.gossip.swim;

import dev.lockstep.check.Examined;
import dev.lockstep.gossip.Agreement;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The {@code views-converge} check: eventually, every live member's view is accurate: the peers it considers absent
 * (dead or departed) are exactly those that are. Crashes, starts, joins and leaves are disturbances. With
 * {@code reconnectInterval: 0s}, it is undecided if two live members consider each other dead.
 *
 * <p>Members that do not know of each other cannot converge. A restarted member knows only the initial members; if they
 * have all left, it can reach no peer and no peer contacts it. Without reconnection, neither can two members that
 * consider each other absent.
 *
 * <p>The deadline, like that of {@link NoSuspects}, restarts when a member first adopts an outdated update that a fault
 * caused.
 *
 * <p>A view change is processed in constant time, and a disturbance in time linear in the number of replicas.
 */
final class AccurateViews implements Agreement {

    private final int replicas;
    private final int initialGroupSize;
    private final boolean reconnects;
    /**
     * For each replica, the peers that it considers absent. Allocated when its view first differs from the initial
     * membership.
     */
    private final BitSet[] absentTo;

    private final BitSet absent = new BitSet();
    /** The live members, whose views are checked. */
    private final BitSet liveMembers = new BitSet();

    /**
     * The replicas with an entry in {@link #absentTo}. All others are counted in bulk; otherwise startup would take
     * O(n^2) time.
     */
    private final BitSet differing = new BitSet();

    private final ContactGraph contacts;

    private long wrong;

    AccurateViews(SwimOptions options, Cluster cluster) {
        replicas = cluster.replicas();
        reconnects = !options.reconnectInterval().isZero();
        initialGroupSize = options.initialGroupSize(cluster);
        absentTo = new BitSet[replicas];
        absent.set(0, replicas);
        contacts = new ContactGraph(replicas, initialGroupSize);
    }

    @Override
    public @Nullable Examined examined() {
        return replicas > 1 ? null : Examined.nothing("there is only one replica");
    }

    @Override
    public boolean observe(int node, ProtocolEvent event) {
        if (node < 0 || node >= replicas) {
            return false;
        }
        if (event instanceof SwimEvent.BeliefChanged changed) {
            updateView(node, changed.member(), !changed.now().isPresent());
            contacts.recordStatus(node, changed.member(), changed.now());
            return false;
        } else if (event instanceof SwimEvent.Joined) {
            markPresent(node);
            return true;
        } else if (event instanceof SwimEvent.Departed || event instanceof NodeLifecycle.Crashed) {
            markAbsent(node);
            if (event instanceof NodeLifecycle.Crashed) {
                // a crash loses the view, whereas a graceful leave keeps it
                absentTo[node] = null;
                differing.clear(node);
                contacts.reset(node);
            }
            return true;
        }
        return false;
    }

    private void updateView(int node, int member, boolean isAbsent) {
        BitSet view = view(node);
        if (view.get(member) != isAbsent) {
            view.set(member, isAbsent);
            if (liveMembers.get(node)) {
                wrong += isAbsent == absent.get(member) ? -1 : 1;
            }
        }
    }

    private void markPresent(int node) {
        if (!absent.get(node)) {
            return;
        }
        absent.clear(node);
        recount(node);
        liveMembers.set(node);
        wrong += wrongIn(node);
    }

    private void markAbsent(int node) {
        if (liveMembers.get(node)) {
            wrong -= wrongIn(node);
            liveMembers.clear(node);
        }
        if (!absent.get(node)) {
            absent.set(node);
            recount(node);
        }
    }

    /**
     * Updates the error count after a member joined or went down, which inverts the correctness of every view's entry
     * for it. The member's own view must not be counted at this point.
     */
    private void recount(int member) {
        int others = liveMembers.cardinality();
        for (int node = differing.nextSetBit(0); node >= 0; node = differing.nextSetBit(node + 1)) {
            if (liveMembers.get(node)) {
                wrong += absentTo[node].get(member) == absent.get(member) ? -1 : 1;
                others--;
            }
        }
        wrong += (member >= initialGroupSize) == absent.get(member) ? -others : others;
    }

    private long wrongIn(int node) {
        BitSet inaccurate = differing.get(node) ? (BitSet) absentTo[node].clone() : initialView();
        inaccurate.xor(absent);
        inaccurate.clear(node);
        return inaccurate.cardinality();
    }

    private BitSet view(int node) {
        if (!differing.get(node)) {
            differing.set(node);
            absentTo[node] = initialView();
        }
        return absentTo[node];
    }

    private BitSet initialView() {
        BitSet view = new BitSet();
        view.set(initialGroupSize, replicas);
        return view;
    }

    @Override
    public boolean holds() {
        return wrong == 0;
    }

    @Override
    public boolean isPossible() {
        return !isSplit() && contacts.areConnected(liveMembers);
    }

    /** Returns whether two live members consider each other absent, and will not try to reconnect. */
    boolean isSplit() {
        return !reconnects
                && wrong > 0
                && liveMembers.stream()
                        .anyMatch(node -> absentPeers(node).stream()
                                .anyMatch(peer -> peer != node
                                        && liveMembers.get(peer)
                                        && absentPeers(peer).get(node)));
    }

    /** Returns whether a member's view contains at least one peer, and only live ones. */
    boolean hasOnlyLivePeers(int node) {
        BitSet peers = (BitSet) absentPeers(node).clone();
        peers.flip(0, replicas);
        peers.clear(node);
        return !peers.isEmpty() && !peers.intersects(absent);
    }

    private BitSet absentPeers(int node) {
        return differing.get(node) ? absentTo[node] : initialView();
    }

    @Override
    public BitSet dissenters() {
        BitSet inaccurate = new BitSet();
        liveMembers.stream().filter(node -> wrongIn(node) > 0).forEach(inaccurate::set);
        return inaccurate;
    }

    @Override
    public String problem() {
        return wrong + (wrong == 1 ? " membership entry is" : " membership entries are") + " wrong";
    }

    /** Returns the number of incorrect entries across the views of all live members. */
    long wrong() {
        return wrong;
    }

    /** Returns the number of live members. */
    int members() {
        return liveMembers.cardinality();
    }
}
