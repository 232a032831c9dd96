package dev.lockstep.explore.generate;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.byzantine.StructuralMutation;
import dev.lockstep.fault.ByzantineIntensity;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.DiskFate;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Generates the Byzantine faults of long runs. In most runs that have them, as many replicas as the protocol tolerates
 * are Byzantine to the end. In the others, single behaviours are active in a few windows.
 */
final class ByzantineFaultGenerator {

    private static final double HALF = 0.5;
    // in units of the shortest timeout
    private static final int LONGEST_OUTAGE = 5;
    private static final int SHORTEST_FAULT_PHASE = 20;

    private static final int MANY_BEHAVIOURS = 10;
    private static final List<Double> FRACTIONS = List.of(0.1, 0.5, 1.0, 1.0);

    /** The Byzantine faults of a run, with their weights for a protocol that has its own behaviours and for one that has none. */
    private enum Attack {
        NONE("", 10, 5),
        INTERMITTENT("", 3, 1),
        MEDLEY("medley", 3, 0),
        STRUCTURAL(StructuralMutation.NAME, 4, 4),
        EQUIVOCATION(Behaviours.EQUIVOCATION, 2, 10);

        private final String behaviour;
        private final int withOwn;
        private final int withoutOwn;

        Attack(String behaviour, int withOwn, int withoutOwn) {
            this.behaviour = behaviour;
            this.withOwn = withOwn;
            this.withoutOwn = withoutOwn;
        }
    }

    private final KeyedDraw draw;
    private final Deployment<?> deployment;
    private final Attack attack;

    ByzantineFaultGenerator(KeyedDraw draw, Deployment<?> deployment) {
        this.draw = draw;
        this.deployment = deployment;
        this.attack = deployment.survivedByzantine() == 0 ? Attack.NONE : draw.oneOf("attack", weighted(deployment));
    }

    /** A few hand-written behaviours cannot replace the generic attacks, as PBFT's thirty can. */
    private static List<Attack> weighted(Deployment<?> deployment) {
        long own = deployment.behaviours().stream()
                .filter(behaviour -> !behaviour.isForClients() && !(behaviour instanceof StructuralMutation))
                .count();
        List<Attack> attacks = new ArrayList<>();
        for (Attack attack : Attack.values()) {
            int weight = own >= MANY_BEHAVIOURS ? attack.withOwn : attack.withoutOwn;
            attacks.addAll(Collections.nCopies(attack == Attack.MEDLEY && own > 0 ? attack.withOwn : weight, attack));
        }
        return attacks;
    }

    /** Returns whether the run has no faults except those of {@link #equivocation}. */
    boolean isOnlyEquivocation() {
        return attack == Attack.EQUIVOCATION && draw.happens("only equivocation", 0.8);
    }

    /**
     * Returns equivocation with partitions that change every round, and sometimes restarts. Each round is then a new
     * trial, whereas other faults would leave the cluster without a quorum for most of the run.
     */
    List<Fault> equivocation(Duration from, FaultTiming times) {
        List<Fault> faults = permanent(from);
        List<NodeTarget> correct = replicas().stream()
                .skip(deployment.survivedByzantine())
                .sorted()
                .map(NodeTarget::node)
                .toList();
        boolean partitions = draw.happens("round partitions", 0.7);
        boolean restarts = draw.happens("restarts", 0.3);
        Duration at = from;
        for (int i = 0; at.compareTo(times.healAt()) < 0; i++) {
            Duration lasts = times.scale().sample(draw, "partitioned " + i, 1, 4);
            if (partitions) {
                faults.add(new LinkFault.RoundPartitions(at, times.capped(at, lasts), correct));
            }
            if (restarts) {
                faults.add(restart(draw.oneOf("restarted " + i, correct), at, times, i));
            }
            // a round in which no side has a quorum ends between two windows
            at = at.plus(lasts).plus(times.scale().sample(draw, "connected " + i, HALF, 1));
        }
        faults.add(new Fault.Heal(times.healAt()));
        return faults;
    }

    private Fault restart(NodeTarget node, Duration at, FaultTiming times, int index) {
        return FaultCatalog.crash(node, at, times.capped(at, times.brief(draw, "down " + index)), DiskFate.KEEP);
    }

    /**
     * Returns faults that make the maximum tolerated number of replicas Byzantine from {@code from} on. The list is
     * empty if this run has only intermittent Byzantine faults, or none.
     */
    List<Fault> permanent(Duration from) {
        List<Fault> faults = new ArrayList<>();
        if (attack.behaviour.isEmpty()) {
            return faults;
        }
        List<NodeTarget> victims = attack == Attack.EQUIVOCATION || draw.happens("everybody", HALF)
                ? List.of()
                : IntStream.range(0, deployment.cluster().size())
                        .filter(node -> draw.happens("victim " + node, HALF))
                        .mapToObj(NodeTarget::node)
                        .toList();
        // the generic attacks select their messages themselves
        double fraction = attack == Attack.MEDLEY ? draw.oneOf("share", FRACTIONS) : 1;
        // a twin that starts later has only what the protocol stores on disk
        Duration at = attack == Attack.EQUIVOCATION ? Duration.ZERO : from;
        for (int replica : replicas().subList(0, deployment.survivedByzantine())) {
            faults.add(
                    new NodeFault.Byzantine(NodeTarget.node(replica), at, null, attack.behaviour, fraction, victims));
        }
        if (attack == Attack.STRUCTURAL || (attack == Attack.EQUIVOCATION && draw.happens("outages", 0.25))) {
            faults.addAll(outages(from));
        }
        return faults;
    }

    /** Returns the replicas, with those that become Byzantine first. Replica 0 often is, because it usually leads first. */
    private List<Integer> replicas() {
        List<Integer> replicas = new ArrayList<>(
                IntStream.range(0, deployment.cluster().replicas()).boxed().toList());
        boolean startsAtLeader = attack == Attack.EQUIVOCATION && draw.happens("first leader", 0.3);
        replicas.subList(startsAtLeader ? 1 : 0, replicas.size())
                .sort(Comparator.comparingLong(replica -> draw.bits("liar " + replica)));
        return replicas;
    }

    /** Returns the intensity of intermittent Byzantine faults, which the run generates from its seed. */
    ByzantineIntensity intermittent(boolean honestClients) {
        if (attack == Attack.NONE) {
            return ByzantineIntensity.NONE;
        }
        boolean hasByzantineClients =
                !honestClients && deployment.cluster().clients() > 0 && draw.happens("lying clients", 0.3);
        return new ByzantineIntensity(
                0,
                attack == Attack.INTERMITTENT ? 1 + (int) draw.below("lies", 5) : 0,
                hasByzantineClients ? 1 + (int) draw.below("lies of clients", 2) : 0);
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
