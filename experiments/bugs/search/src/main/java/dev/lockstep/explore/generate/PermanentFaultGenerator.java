package dev.lockstep.explore.generate;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.data.Comparators;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.GroupRole;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.DiskFate;
import dev.lockstep.protocol.ByzantineBehaviour;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.PermanentFault;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates faults that last to the end of a run. They leave a quorum of each group intact, and are of kinds that the
 * protocol tolerates.
 */
final class PermanentFaultGenerator {

    private static final double HALF = 0.5;

    private static final double BYZANTINE = 0.3;

    /** Limits the size of the plan, in which each flap is a separate fault. */
    private static final int MAX_FLAPS = 32;

    private final KeyedDraw draw;
    private final Scenario scenario;
    private final FaultCatalog catalog;
    private final Deployment<?> deployment;
    private final FaultTiming times;
    private final Duration at;
    private final Duration end;

    /** Creates a generator of faults that last from {@code at} to {@code end}, the end of the run. */
    PermanentFaultGenerator(
            KeyedDraw draw, Scenario scenario, FaultCatalog catalog, FaultTiming times, Duration at, Duration end) {
        this.draw = draw;
        this.scenario = scenario;
        this.catalog = catalog;
        this.deployment = scenario.deployment();
        this.times = times;
        this.at = at;
        this.end = end;
    }

    /**
     * Returns the faults of all groups. Replicas that were Byzantine or lost data in the earlier plan already count as
     * faulty.
     */
    List<Fault> after(FaultPlan earlier) {
        List<NodeTarget> faulty = earlier.flattened()
                .filter(fault -> FaultType.of(fault).category() == FaultType.Category.ATTACKS
                        || FaultType.mayLoseSyncedData(fault))
                .flatMap(fault -> FaultType.subjects(fault).stream())
                .distinct()
                .toList();
        FocusGroup focus = FocusGroup.of(draw, scenario);
        if (focus.hitsMachines() && faulty.isEmpty()) {
            return ofGroup(focus.group(), faulty).stream()
                    .map(focus::onMachines)
                    .toList();
        }
        List<Fault> faults = new ArrayList<>();
        for (int group = 0; group < scenario.groups(); group++) {
            faults.addAll(ofGroup(group, faulty));
        }
        return faults;
    }

    private List<Fault> ofGroup(int group, List<NodeTarget> faulty) {
        int size = scenario.nodes() / scenario.groups();
        List<NodeTarget> correct = IntStream.range(group * size, (group + 1) * size)
                .mapToObj(NodeTarget::node)
                .filter(node -> !faulty.contains(node))
                .sorted(Comparator.comparingLong(node -> draw.bits("outside " + node)))
                .toList();
        List<Integer> order = Stream.concat(
                        faulty.stream().filter(node -> !node.isRole() && node.id() / size == group), correct.stream())
                .map(node -> node.id() % size)
                .toList();
        // partial connectivity needs a core of two
        int tolerated = deployment.survivedByzantine() > 0 ? deployment.survivedByzantine() : size - 2;
        int spare = Math.min(tolerated, deployment.newQuorum().survivedFailures(order))
                - (size - correct.size())
                - (int) faulty.stream().filter(NodeTarget::isRole).count();
        if (spare < 1) {
            return List.of();
        }
        // a core that is exactly a quorum needs every one of its replicas
        int count = draw.happens("smallest core", HALF) ? spare : 1 + (int) draw.below("outside", spare);
        List<NodeTarget> core = correct.subList(count, correct.size());
        List<String> roles = deployment.roles().names();
        List<Fault> faults = new ArrayList<>();
        for (NodeTarget node : correct.subList(0, count)) {
            boolean isByRole = faults.isEmpty() && !roles.isEmpty() && draw.happens("by role", HALF);
            faults.addAll(ofReplica(node, isByRole ? new GroupRole(leaderRole(roles), group).target() : node, core));
        }
        return faults;
    }

    private String leaderRole(List<String> roles) {
        String leader = deployment.roles().leaderRole();
        return leader == null ? draw.oneOf("outside role", roles) : leader;
    }

    /**
     * Returns the faults of one replica.
     *
     * @param target the replica or a role; flapping ignores a role, which would move to a replica in the core
     */
    private List<Fault> ofReplica(NodeTarget node, NodeTarget target, List<NodeTarget> core) {
        String key = " of " + node;
        if (deployment.survivedByzantine() > 0 && draw.happens("turns Byzantine" + key, BYZANTINE)) {
            return List.of(byzantine(target, key));
        }
        List<PermanentFault> kinds = new ArrayList<>(deployment.toleratedFaults());
        if (kinds.contains(PermanentFault.PARTIAL_CONNECTIVITY)) {
            // triple its weight: it has the most variants, and few options tolerate it
            kinds.addAll(List.of(PermanentFault.PARTIAL_CONNECTIVITY, PermanentFault.PARTIAL_CONNECTIVITY));
        }
        return switch (draw.oneOf("permanent fault" + key, kinds)) {
            case CRASH ->
                List.of(
                        draw.happens("paused" + key, HALF)
                                ? new NodeFault.Pause(target, at, null)
                                : catalog.crashOrKill(draw, key, target, at, null, DiskFate.KEEP));
            case ISOLATION -> List.of(new LinkFault.Isolate(target, at, null));
            case PARTIAL_CONNECTIVITY -> List.of(partial(target, core, key));
            case DEGRADATION -> draw.happens("flapping" + key, 0.3) ? flapping(node, key) : List.of(slow(target, key));
        };
    }

    /**
     * Returns a Byzantine fault towards all nodes, or towards one client, which may then starve while the others are
     * served.
     */
    private Fault byzantine(NodeTarget target, String key) {
        List<String> behaviours = new Behaviours(deployment.protocol().behaviours())
                .generated().stream()
                        .filter(behaviour -> !behaviour.isForClients())
                        .map(ByzantineBehaviour::name)
                        .toList();
        NodeTarget client = NodeTarget.node(scenario.nodes() + (int) draw.below("victim" + key, scenario.clients()));
        List<NodeTarget> victims = draw.happens("one victim" + key, HALF) ? List.of(client) : List.of();
        return new NodeFault.Byzantine(target, at, null, draw.oneOf("behaviour" + key, behaviours), 1, victims);
    }

    /**
     * Returns a fault that blocks a replica's sending, receiving or both, on its links with all replicas or with part
     * of the core.
     */
    private Fault partial(NodeTarget target, List<NodeTarget> core, String key) {
        List<NodeTarget> replica = List.of(target);
        List<NodeTarget> partOfCore = core.subList(0, 1 + (int) draw.below("cut links" + key, core.size() - 1L));
        return draw.oneOf(
                "direction" + key,
                List.of(
                        new LinkFault.OneWay(at, null, replica, List.of()),
                        new LinkFault.OneWay(at, null, List.of(), replica),
                        new LinkFault.OneWay(at, null, replica, partOfCore),
                        new LinkFault.OneWay(at, null, partOfCore, replica),
                        new LinkFault.Partition(at, null, List.of(replica, partOfCore))));
    }

    private Fault slow(NodeTarget target, String key) {
        if (draw.happens("slow disk" + key, 0.3)) {
            Duration write = times.scale().sample(draw, "write" + key, 0.1, 2);
            double factor = new DiskStalls(times).factor(write);
            return new NodeFault.Slow(target, at, null, 1, factor);
        }
        List<NodeTarget> replica = List.of(target);
        boolean isSender = draw.happens("outgoing" + key, HALF);
        boolean isLossy = draw.happens("lossy" + key, HALF);
        Duration delay = isLossy ? Duration.ZERO : times.scale().sample(draw, "delay" + key, 0.1, 3);
        return new LinkFault.Degrade(
                at,
                null,
                isSender ? replica : List.of(),
                isSender ? List.of() : replica,
                DurationDistribution.constant(delay),
                isLossy ? draw.oneOf("loss" + key, List.of(0.2, 0.5, 0.9)) : 0,
                0,
                0,
                0);
    }

    private List<Fault> flapping(NodeTarget node, String key) {
        Duration shortest = Duration.ofMillis(1 + end.minus(at).toMillis() / MAX_FLAPS);
        Duration period = Comparators.max(shortest, times.scale().sample(draw, "period" + key, 2, 6));
        Duration lasts = period.dividedBy(2);
        long shape = draw.below("flap" + key, 3);
        List<Fault> flaps = new ArrayList<>();
        for (Duration start = at; start.compareTo(end) < 0; start = start.plus(period)) {
            flaps.add(
                    shape == 0
                            ? catalog.crashOrKill(draw, key, node, start, lasts, DiskFate.KEEP)
                            : shape == 1
                                    ? new NodeFault.Pause(node, start, lasts)
                                    : new LinkFault.Isolate(node, start, lasts));
        }
        return flaps;
    }
}
