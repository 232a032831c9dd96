package dev.lockstep.fault;

import dev.lockstep.byzantine.Misbehaviour;
import dev.lockstep.byzantine.RoundSchedule;
import dev.lockstep.host.Host;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ContentHash;
import dev.lockstep.random.Mix;
import java.util.BitSet;

/** Starts and ends the Byzantine behaviour of nodes. */
final class ByzantineEffects {

    private final Host host;
    private final Adversary adversary;

    ByzantineEffects(Host host, Adversary adversary) {
        this.host = host;
        this.adversary = adversary;
    }

    RoundSchedule schedule() {
        return adversary.compromises().schedule();
    }

    /** Begins a fault whose window is already open. */
    Injection begin(NodeFault.Byzantine fault, long identity) {
        BitSet victims = new BitSet();
        fault.victims().forEach(victim -> victims.set(victim.id()));
        long group = Mix.mix(host.seed(), ContentHash.hash(fault.behaviour()));
        for (int victim = victims.nextSetBit(0); victim >= 0; victim = victims.nextSetBit(victim + 1)) {
            group = Mix.mix(group, victim);
        }
        Misbehaviour misbehaviour = new Misbehaviour(
                adversary.behaviours().named(fault.behaviour()),
                fault.share(),
                victims,
                Mix.mix(host.seed(), identity),
                group);

        int node = fault.node().id();
        host.publish(node, new NodeLifecycle.Compromised(fault.behaviour()));
        adversary.compromises().begin(node, misbehaviour);
        Runnable undo = () -> {
            adversary.compromises().end(node, misbehaviour);
            host.publish(node, new NodeLifecycle.Reformed(fault.behaviour()));
        };
        return new Injection(
                undo,
                () -> adversary.compromises().hasDeviated(node, misbehaviour),
                "the behaviour changed nothing that the node sent, received or stored");
    }
}
