package dev.lockstep.explore.generate;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.byzantine.StructuralMutation;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Generates Byzantine faults. In most runs that have them, as many replicas as the protocol tolerates are Byzantine from start to end,
 * with structural mutation, equivocation or a mixture of the protocol's behaviours. In the others, {@link RateGenerator} lets one behaviour recur.
 */
final class ByzantineFaultGenerator {

    private static final double HALF = 0.5;
    private static final String ALL_BEHAVIOURS = "medley";
    /** The fraction of Byzantine runs that use structural mutation. Half of the rest have another behaviour throughout. */
    private static final double STRUCTURAL = 0.4;
    // in units of the shortest timeout
    private static final int LONGEST_OUTAGE = 5;
    private static final int SHORTEST_FAULT_PHASE = 20;

    private static final List<Double> FRACTIONS = List.of(0.1, 0.5, 1.0, 1.0);

    private final KeyedDraw draw;
    private final Deployment<?> deployment;

    ByzantineFaultGenerator(KeyedDraw draw, Deployment<?> deployment) {
        this.draw = draw;
        this.deployment = deployment;
    }

    /**
     * Returns faults that make the maximum tolerated number of replicas Byzantine from {@code from} on. The list is
     * empty if this run has only intermittent Byzantine faults, or none.
     */
    List<Fault> permanent(Duration from) {
        List<Fault> faults = new ArrayList<>();
        if (!isPermanent()) {
            return faults;
        }

        List<NodeTarget> victims = draw.happens("everybody", HALF)
                ? List.of()
                : IntStream.range(0, deployment.cluster().size())
                        .filter(node -> draw.happens("victim " + node, HALF))
                        .mapToObj(NodeTarget::node)
                        .toList();
        // structural mutation selects its messages itself
        double fraction = isStructural() ? 1 : draw.oneOf("share", FRACTIONS);
        String behaviour = isStructural()
                ? StructuralMutation.NAME
                : mixesOwn() ? ALL_BEHAVIOURS : new Behaviours(deployment.behaviours()).equivocation();
        for (NodeTarget replica : replicas().subList(0, deployment.survivedByzantine())) {
            faults.add(new NodeFault.Byzantine(replica, from, null, behaviour, fraction, victims));
        }
        if (isStructural()) {
            faults.addAll(outages(from));
        }
        return faults;
    }

    /** Returns the replicas in the order in which they become Byzantine. */
    List<NodeTarget> replicas() {
        return IntStream.range(0, deployment.cluster().replicas())
                .boxed()
                .sorted(Comparator.comparingLong(replica -> draw.bits("liar " + replica)))
                .map(NodeTarget::node)
                .toList();
    }

    /** Each of the protocol's own behaviours is as likely as the generic equivocation. */
    private boolean mixesOwn() {
        return draw.below("own behaviour", ownBehaviours(deployment) + 1) > 0;
    }

    /** Returns the number of protocol-specific behaviours for replicas. */
    static long ownBehaviours(Deployment<?> deployment) {
        return deployment.behaviours().stream()
                .filter(behaviour -> !behaviour.isForClients() && !(behaviour instanceof StructuralMutation))
                .count();
    }

    private boolean hasByzantineFaults() {
        return deployment.survivedByzantine() > 0 && !draw.happens("honest", HALF);
    }

    private boolean isPermanent() {
        return isStructural() || (hasByzantineFaults() && draw.happens("always lying", HALF));
    }

    private boolean isStructural() {
        return hasByzantineFaults() && draw.happens("structural", STRUCTURAL);
    }

    /**
     * Returns consecutive isolations that force leader changes and catch-up, the only occasions on which certificates
     * and proofs are sent. They also move the leadership to and from the Byzantine replicas.
     */
    private List<Fault> outages(Duration from) {
        String leader = deployment.roles().leaderRole();
        Duration timeout = TimeoutScale.of(deployment).shortest();
        List<Fault> outages = new ArrayList<>();
        int begin = 1 + (int) draw.below("first outage", LONGEST_OUTAGE);
        for (int i = 0; begin + LONGEST_OUTAGE < SHORTEST_FAULT_PHASE; i++) {
            int lasts = LONGEST_OUTAGE - (int) draw.below("outage " + i, LONGEST_OUTAGE / 2);
            NodeTarget target = leader == null || draw.happens("outage of any replica " + i, 0.25)
                    ? NodeTarget.node((int)
                            draw.below("outage of " + i, deployment.cluster().replicas()))
                    : NodeTarget.role(leader);
            outages.add(
                    new LinkFault.Isolate(target, from.plus(timeout.multipliedBy(begin)), timeout.multipliedBy(lasts)));
            begin += lasts + 1;
        }
        return outages;
    }
}
