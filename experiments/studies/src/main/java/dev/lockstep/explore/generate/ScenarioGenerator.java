package dev.lockstep.explore.generate;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.explore.Pins;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultGenerator;
import dev.lockstep.fault.FaultIntensity;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.Environment;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Generates the parts of a swarm run separately, for callers such as property tests that choose the duration and the
 * checks themselves.
 */
@Internal
public final class ScenarioGenerator {

    private final long seed;
    private final KeyedDraw draw;

    public ScenarioGenerator(long seed) {
        this.seed = seed;
        this.draw = new KeyedDraw(seed, "explore", "swarm", 0);
    }

    /** Returns the scenario with generated options and replica settings, and without faults, load or checks. */
    public Scenario cluster(Scenario base, Pins pins) {
        return new ClusterGenerator(base, pins).cluster(draw, new Cluster(base.nodes(), base.clients()));
    }

    /** Returns a network that suits the cluster's timeouts and has one of the given orderings. */
    public NetworkConfig network(Scenario cluster, Pins pins, List<LinkOrdering> orderings) {
        TimeoutScale scale = TimeoutScale.of(cluster.deployment());
        NetworkConfig network = NetworkGenerator.of(draw, scale, pins);
        return orderings.contains(network.ordering())
                ? network
                : NetworkGenerator.healthy(draw, scale).withOrdering(orderings.get(0));
    }

    /**
     * Returns a workload from {@code start} to the end of the run. It may contain any kind of operation.
     *
     * @param mayBeOpen whether it may be an open loop
     * @param isLight whether an outage must leave little backlog
     */
    public Workload workload(Scenario cluster, Duration start, boolean mayBeOpen, boolean isLight) {
        Environment environment = new Environment(cluster);
        Workload load = new WorkloadGenerator(
                        draw, cluster, environment, FaultTiming.of(cluster, environment, cluster.duration()))
                .between(start, cluster.duration(), mayBeOpen, isLight);
        return (Workload) RecordCopy.with((Record) load, "stop", null);
    }

    /**
     * Returns faults that lie entirely within an interval, sorted by start time.
     *
     * @param usesSockets whether to add the faults that act on sockets
     */
    public List<Fault> faults(Scenario cluster, Duration from, Duration until, boolean usesSockets) {
        FaultTiming times = FaultTiming.of(cluster, new Environment(cluster), until);
        FaultSchedule schedule = FaultSchedule.ofFaults(seed, draw, cluster, from, times, true, usesSockets);
        List<Fault> faults = new ArrayList<>(schedule.faults().faults());
        FaultIntensity random = schedule.randomFaults();
        if (random != null) {
            Deployment<?> deployment = cluster.deployment();
            FaultGenerator generator = new FaultGenerator(
                    random,
                    cluster.cluster(),
                    cluster.groups(),
                    deployment.roles().names(),
                    new Behaviours(deployment.protocol().behaviours()),
                    deployment.survivedByzantine());
            faults.addAll(generator.generate(seed).faults());
        }
        return faults.stream()
                .filter(fault -> !(fault instanceof Fault.Heal) && endsBy(fault, until))
                .sorted(Comparator.comparing(Fault::at))
                .toList();
    }

    private static boolean endsBy(Fault fault, Duration time) {
        Duration window = fault.window();
        return window != null && fault.at().plus(window).compareTo(time) <= 0;
    }
}
