package dev.lockstep.gossip.swim;

import dev.lockstep.check.Examined;
import dev.lockstep.gossip.Agreement;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Whether the views of all members are right: for each member that is up, which others it takes for absent (dead or gone),
 * beside which are. Crashes and starts disturb that, joins and leaves, too. Each change is counted in constant time; one of
 * those that disturb takes time proportional to the number of replicas.
 *
 * <p>Members that know nothing of each other cannot come to agree: one that starts anew knows those that were there at the
 * beginning, and if these have left meanwhile it finds nobody, and nobody looks for it.
 */
final class RightViews implements Agreement {

    private final int replicas;
    private final int membersAtFirst;
    /** For each replica, which others it takes for absent; made when it first differs from the beginning. */
    private final BitSet[] absentTo;

    private final BitSet absent = new BitSet();
    /** Whether a replica is a member that is up, so that its view counts. */
    private final BitSet watching = new BitSet();

    /** The replicas that have a view of their own; all others are counted together, or a start would take n * n steps. */
    private final BitSet differing = new BitSet();

    private final Acquaintances acquaintances;

    private long wrong;

    RightViews(SwimOptions options, Cluster cluster) {
        replicas = cluster.replicas();
        membersAtFirst = options.membersAtFirst(cluster);
        absentTo = new BitSet[replicas];
        absent.set(0, replicas);
        acquaintances = new Acquaintances(replicas, membersAtFirst);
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
            believe(node, changed.member(), !changed.now().isPresent());
            acquaintances.believe(node, changed.member(), changed.now());
            return false;
        } else if (event instanceof SwimEvent.Joined) {
            present(node);
            return true;
        } else if (event instanceof SwimEvent.Departed || event instanceof NodeLifecycle.Crashed) {
            goAway(node);
            if (event instanceof NodeLifecycle.Crashed) {
                // it begins anew; who says goodbye remembers
                absentTo[node] = null;
                differing.clear(node);
                acquaintances.beginAnew(node);
            }
            return true;
        }
        return false;
    }

    private void believe(int node, int member, boolean isAbsent) {
        BitSet view = view(node);
        if (view.get(member) != isAbsent) {
            view.set(member, isAbsent);
            if (watching.get(node)) {
                wrong += isAbsent == absent.get(member) ? -1 : 1;
            }
        }
    }

    private void present(int node) {
        if (!absent.get(node)) {
            return;
        }
        absent.clear(node);
        recount(node);
        watching.set(node);
        wrong += wrongIn(node);
    }

    private void goAway(int node) {
        if (watching.get(node)) {
            wrong -= wrongIn(node);
            watching.clear(node);
        }
        if (!absent.get(node)) {
            absent.set(node);
            recount(node);
        }
    }

    /** A member that does not watch came or went: who was right about it is wrong now, and the other way round. */
    private void recount(int member) {
        int others = watching.cardinality();
        for (int node = differing.nextSetBit(0); node >= 0; node = differing.nextSetBit(node + 1)) {
            if (watching.get(node)) {
                wrong += absentTo[node].get(member) == absent.get(member) ? -1 : 1;
                others--;
            }
        }
        wrong += (member >= membersAtFirst) == absent.get(member) ? -others : others;
    }

    private long wrongIn(int node) {
        BitSet mistaken = differing.get(node) ? (BitSet) absentTo[node].clone() : viewAtFirst();
        mistaken.xor(absent);
        mistaken.clear(node);
        return mistaken.cardinality();
    }

    private BitSet view(int node) {
        if (!differing.get(node)) {
            differing.set(node);
            absentTo[node] = viewAtFirst();
        }
        return absentTo[node];
    }

    private BitSet viewAtFirst() {
        BitSet view = new BitSet();
        view.set(membersAtFirst, replicas);
        return view;
    }

    @Override
    public boolean holds() {
        return wrong == 0;
    }

    @Override
    public boolean isPossible() {
        return acquaintances.areConnected(watching);
    }

    @Override
    public BitSet dissenters() {
        BitSet mistaken = new BitSet();
        watching.stream().filter(node -> wrongIn(node) > 0).forEach(mistaken::set);
        return mistaken;
    }

    @Override
    public String problem() {
        return wrong + (wrong == 1 ? " membership entry is" : " membership entries are") + " wrong";
    }

    /** How many views of one member by another are wrong. */
    long wrong() {
        return wrong;
    }

    /** Number of members that are up. */
    int members() {
        return watching.cardinality();
    }
}
