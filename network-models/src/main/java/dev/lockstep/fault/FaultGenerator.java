package dev.lockstep.fault;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.host.DiskFate;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Generates random fault plans from a seed.
 *
 * <p>Each fault is a function of the seed, its kind and its index within that kind. Changing the count of one kind
 * therefore leaves all other faults unchanged. The one dependency is that a crash is omitted if, together with the
 * crashes generated before it, it would take too many nodes down.
 */
public final class FaultGenerator {

    static final String PLAN = "fault.generator";

    /** Replicas do not lose power at exactly the same instant, so some keep writing slightly longer. */
    private static final int OUTAGE_SPREAD_MILLIS = 20;

    private static final double MACHINE_FRACTION = 0.75;

    private final FaultIntensity intensity;
    private final Cluster cluster;
    private final int groups;

    /** The cluster over which outages and partitions are laid out: one node for each shared machine, if there are any. */
    private final Cluster failureDomains;

    private final List<String> roles;
    private final Behaviours behaviours;
    private final int toleratedByzantine;

    /**
     * Creates a generator.
     *
     * @param intensity the number and severity of faults
     * @param cluster the nodes of the run; clients are targeted only by Byzantine faults
     * @param roles the roles that faults may target; may be empty
     * @param behaviours the available Byzantine behaviours
     * @param toleratedByzantine the number of Byzantine replicas that the protocol tolerates
     * @param groups the number of groups. If they share machines, most faults hit a whole machine
     */
    @Internal
    public FaultGenerator(
            FaultIntensity intensity,
            Cluster cluster,
            int groups,
            List<String> roles,
            Behaviours behaviours,
            int toleratedByzantine) {
        this.groups = groups;
        this.failureDomains = MachineTargets.areShared(cluster) ? new Cluster(cluster.machines(), 0) : cluster;
        this.intensity = intensity;
        this.cluster = cluster;
        this.roles = List.copyOf(roles);
        this.behaviours = behaviours;
        this.toleratedByzantine = toleratedByzantine;
    }

    /** Returns the plan for {@code seed}, sorted by time. It ends with a heal of all non-Byzantine faults. */
    public FaultPlan generate(long seed) {
        List<Fault> faults = new ArrayList<>(crashes(seed));
        for (int i = 0; i < intensity.outages(); i++) {
            faults.addAll(outage(seed, i));
        }
        addAll(faults, seed, "pause", intensity.pauses(), this::pause);
        addAll(faults, seed, "slow", intensity.slows(), this::slow);
        addAll(faults, seed, "clock", intensity.clocks(), this::clock);
        if (cluster.replicas() > 1) {
            addAll(faults, seed, "partition", intensity.partitions(), this::partition);
        }
        addAll(faults, seed, "degrade", intensity.degradations(), this::degrade);
        addByzantine(faults, seed);
        faults.sort(Comparator.comparing(Fault::at));
        faults.add(new Fault.Heal(intensity.healAt()));
        return new FaultPlan(faults);
    }

    private void addAll(List<Fault> faults, long seed, String kind, int count, Function<KeyedDraw, Fault> make) {
        for (int i = 0; i < count; i++) {
            faults.add(make.apply(new KeyedDraw(seed, PLAN, kind, i)));
        }
    }

    private void addByzantine(List<Fault> faults, long seed) {
        ByzantineIntensity byzantine = intensity.byzantine();
        ByzantineFaultGenerator generator =
                new ByzantineFaultGenerator(seed, byzantine.replicas(toleratedByzantine), cluster, behaviours);
        addAll(faults, seed, "byzantine", byzantine.faults(), draw -> {
            Duration at = at(draw);
            return generator.replicaFault(draw, at, lasts(draw, at));
        });
        if (generator.hasClients()) {
            addAll(faults, seed, "byzantine.client", byzantine.clientFaults(), draw -> {
                Duration at = at(draw);
                return generator.clientFault(draw, at, lasts(draw, at));
            });
        }
    }

    private List<Fault> crashes(long seed) {
        List<NodeFault.Crash> accepted = new ArrayList<>();
        for (int i = 0; i < intensity.crashes(); i++) {
            KeyedDraw draw = new KeyedDraw(seed, PLAN, "crash", i);
            Duration at = at(draw);
            NodeFault.Crash crash = new NodeFault.Crash(target(draw), at, lasts(draw, at), disk(draw));
            if (overlapping(crash, accepted) < intensity.maxDown()) {
                accepted.add(crash);
            }
        }
        return List.copyOf(accepted);
    }

    /** Crashes all replicas, regardless of other faults. Each replica has its own downtime. */
    private List<Fault> outage(long seed, int number) {
        KeyedDraw all = new KeyedDraw(seed, PLAN, "outage", number);
        Duration begins = at(all);
        List<Fault> crashes = new ArrayList<>();
        for (int replica = 0; replica < failureDomains.replicas(); replica++) {
            KeyedDraw draw = new KeyedDraw(seed, PLAN, "outage " + number, replica);
            Duration spread = Duration.ofMillis(draw.below("spread", OUTAGE_SPREAD_MILLIS));
            Duration left = intensity.healAt().minus(begins);
            Duration at = begins.plus(spread.compareTo(left) < 0 ? spread : Duration.ZERO);
            crashes.add(new NodeFault.Crash(domain(replica), at, lasts(draw, at), disk(all)));
        }
        return crashes;
    }

    private DiskFate disk(KeyedDraw draw) {
        return intensity.disks().get((int) draw.below("disk", intensity.disks().size()));
    }

    /**
     * Counts the crashes that overlap {@code crash}, an upper bound on the other nodes that are down at the same time.
     */
    private long overlapping(NodeFault.Crash crash, List<NodeFault.Crash> others) {
        return others.stream()
                .filter(other ->
                        other.at().compareTo(end(crash)) <= 0 && crash.at().compareTo(end(other)) <= 0)
                .count();
    }

    private Duration end(NodeFault.Crash crash) {
        Duration window = crash.window();
        return window == null ? intensity.healAt() : crash.at().plus(window);
    }

    private Fault pause(KeyedDraw draw) {
        Duration at = at(draw);
        return new NodeFault.Pause(target(draw), at, lasts(draw, at));
    }

    private Fault slow(KeyedDraw draw) {
        Duration at = at(draw);
        double range = intensity.maxSlowFactor() - 1;
        return new NodeFault.Slow(
                target(draw),
                at,
                lasts(draw, at),
                hundredths(1 + draw.unit("cpuFactor") * range),
                hundredths(1 + draw.unit("diskFactor") * range));
    }

    private Fault clock(KeyedDraw draw) {
        Duration at = at(draw);
        long stepMillis =
                (long) (symmetric(draw, "step") * intensity.maxClockStep().toMillis());
        double drift = hundredths(symmetric(draw, "drift") * intensity.maxDriftPartsPerMillion());
        return new NodeFault.Clock(target(draw), at, lasts(draw, at), Duration.ofMillis(stepMillis), drift);
    }

    private Fault partition(KeyedDraw draw) {
        Duration at = at(draw);
        return new PartitionGenerator(failureDomains, this::domain, draw).partition(target(draw), at, lasts(draw, at));
    }

    /** Degrades the links from one replica, to one replica, or between all nodes. */
    private Fault degrade(KeyedDraw draw) {
        Duration at = at(draw);
        List<NodeTarget> one = List.of(target(draw));
        long direction = draw.below("direction", 3);
        long delayMicros = (long) (draw.unit("delay") * intensity.maxDelay().toNanos() / 1_000);
        return new LinkFault.Degrade(
                at,
                lasts(draw, at),
                direction == 0 ? one : List.of(),
                direction == 1 ? one : List.of(),
                DurationDistribution.constant(Duration.ofNanos(1_000 * delayMicros)),
                probability(draw, "loss"),
                probability(draw, "duplicate"),
                probability(draw, "reorder"),
                probability(draw, "corrupt"));
    }

    private Duration at(KeyedDraw draw) {
        long millis = intensity.healAt().minus(intensity.from()).toMillis();
        return intensity.from().plusMillis(draw.below("at", millis));
    }

    /** Samples a duration in whole milliseconds, at least 1 ms, truncated at the heal time. */
    private Duration lasts(KeyedDraw draw, Duration at) {
        double millis = intensity.lasts().nanos().sample(draw.bits("lasts")) / 1e6;
        Duration drawn = Duration.ofMillis(1 + (long) Math.clamp(millis, 0, 1e12));
        Duration left = intensity.healAt().minus(at);
        return drawn.compareTo(left) <= 0 ? drawn : left;
    }

    private NodeTarget domain(int id) {
        return MachineTargets.areShared(cluster) ? MachineTargets.machine(id) : NodeTarget.node(id);
    }

    private NodeTarget target(KeyedDraw draw) {
        NodeTarget node = node(draw);
        if (!MachineTargets.areShared(cluster)) {
            return node;
        }
        boolean isMachine = draw.happens("machine", MACHINE_FRACTION);
        if (!node.isRole()) {
            return isMachine ? MachineTargets.machine(cluster.machineOf(node.id())) : node;
        }
        NodeTarget role = new GroupRole(node.toString(), (int) draw.below("group", groups)).target();
        return isMachine ? MachineTargets.machineOf(role) : role;
    }

    private NodeTarget node(KeyedDraw draw) {
        if (!roles.isEmpty() && draw.happens("aim", intensity.roleShare())) {
            return NodeTarget.role(roles.get((int) draw.below("role", roles.size())));
        }
        return NodeTarget.node((int) draw.below("node", cluster.replicas()));
    }

    private double probability(KeyedDraw draw, String purpose) {
        return Math.min(1, hundredths(draw.unit(purpose) * intensity.maxLoss()));
    }

    private static double symmetric(KeyedDraw draw, String purpose) {
        return 2 * draw.unit(purpose) - 1;
    }

    /** Rounds to two decimals to keep plans readable. */
    private static double hundredths(double value) {
        return Math.rint(value * 100) / 100;
    }
}
