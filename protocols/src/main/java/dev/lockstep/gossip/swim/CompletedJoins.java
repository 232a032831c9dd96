package dev.lockstep.gossip.swim;

import dev.lockstep.check.Examined;
import dev.lockstep.gossip.Agreement;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;

/**
 * The {@code joins-complete} check: eventually, every replica that tries to join through a live member has become a
 * member.
 */
final class CompletedJoins implements Agreement {
    private final BitSet members = new BitSet();

    /** The contact node of each joining replica. */
    private final Map<Integer, Integer> contacts = new TreeMap<>();

    private long attempts;

    @Override
    public Examined examined() {
        return Examined.of(attempts, "join attempts");
    }

    @Override
    public boolean observe(int node, ProtocolEvent event) {
        if (event instanceof MemberEvent.Contacting contacting) {
            attempts++;
            contacts.put(node, contacting.contact());
            return true;
        } else if (event instanceof SwimEvent.Joined
                || event instanceof SwimEvent.Departed
                || event instanceof NodeLifecycle.Crashed) {
            members.set(node, event instanceof SwimEvent.Joined);
            contacts.remove(node);
            return true;
        }
        return false;
    }

    @Override
    public boolean holds() {
        return contacts.isEmpty() || dissenters().isEmpty();
    }

    @Override
    public BitSet dissenters() {
        BitSet waiting = new BitSet();
        contacts.forEach((node, contact) -> waiting.set(node, members.get(contact)));
        return waiting;
    }

    @Override
    public String problem() {
        return "nodes " + dissenters() + " have not joined, although their contacts are live members";
    }
}
