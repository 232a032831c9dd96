package dev.lockstep.explore;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.fault.ByzantineIntensity;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Draws who lies, and how much. In half of the runs with liars these have an answer to all that happens, from the beginning to
 * the end of the run; else they tell a few kinds of lies at a few times.
 */
final class LiarDraw {

    private static final double HALF = 0.5;
    private static final String ALL_KINDS = "medley";
    private static final List<Double> SHARES = List.of(0.1, 0.5, 1.0, 1.0);

    private final KeyedDraw draw;
    private final Deployment<?> deployment;

    LiarDraw(KeyedDraw draw, Deployment<?> deployment) {
        this.draw = draw;
        this.deployment = deployment;
    }

    /** Those who lie all the time, as many as the protocol survives; none if lies are drawn one by one, or there are none. */
    List<Fault> always(Duration from) {
        List<Fault> liars = new ArrayList<>();
        if (!isAlways()) {
            return liars;
        }
        List<Integer> replicas = new ArrayList<>(
                IntStream.range(0, deployment.cluster().replicas()).boxed().toList());
        replicas.sort((one, other) -> Long.compare(draw.bits("liar " + one), draw.bits("liar " + other)));
        List<NodeTarget> victims = draw.happens("everybody", HALF)
                ? List.of()
                : IntStream.range(0, deployment.cluster().size())
                        .filter(node -> draw.happens("victim " + node, HALF))
                        .mapToObj(NodeTarget::node)
                        .toList();
        double share = draw.oneOf("share", SHARES);
        for (int liar : replicas.subList(0, deployment.survivedByzantine())) {
            liars.add(new NodeFault.Byzantine(NodeTarget.node(liar), from, null, ALL_KINDS, share, victims));
        }
        return liars;
    }

    /** Lies that are drawn one by one. */
    ByzantineIntensity oneByOne(boolean honestClients) {
        if (!areThere()) {
            return ByzantineIntensity.NONE;
        }
        boolean haveClients =
                !honestClients && deployment.cluster().clients() > 0 && draw.happens("lying clients", 0.3);
        return new ByzantineIntensity(
                0,
                isAlways() ? 0 : 1 + (int) draw.below("lies", 5),
                haveClients ? 1 + (int) draw.below("lies of clients", 2) : 0);
    }

    private boolean areThere() {
        return deployment.survivedByzantine() > 0 && !draw.happens("honest", HALF);
    }

    private boolean isAlways() {
        return areThere()
                && new Behaviours(deployment.protocol().behaviours()).names().contains(ALL_KINDS)
                && draw.happens("always lying", HALF);
    }
}
