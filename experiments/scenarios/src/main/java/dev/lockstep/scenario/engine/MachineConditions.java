package dev.lockstep.scenario.engine;

import com.google.common.collect.Comparators;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultHandler;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.host.CostModel;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.ReplicaSettings;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.Environment;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** What operators know about their machines: the result of timing a fixed piece of work, and the maintenance schedule. */
final class MachineConditions {

    private final Cluster cluster;

    /** The costs of each machine's slowest replica without faults, relative to those of the scenario. */
    private final double[] cpuFactors;

    private final double[] diskFactors;

    MachineConditions(Scenario scenario) {
        cluster = scenario.cluster();
        cpuFactors = new double[cluster.machines()];
        diskFactors = new double[cluster.machines()];
        Map<Integer, ReplicaSettings> overridden = ReplicaSettings.ofOverridden(scenario);
        for (int replica = 0; replica < cluster.replicas(); replica++) {
            ReplicaSettings own = overridden.get(replica);
            double cpu = own == null ? 1 : ratio(messageNanos(own.costs()), messageNanos(scenario.costs()));
            double disk = own == null
                    ? 1
                    : ratio(Environment.medianFsyncNanos(own.disk()), Environment.medianFsyncNanos(scenario.disk()));
            int machine = cluster.machineOf(replica);
            cpuFactors[machine] = Math.max(cpuFactors[machine], cpu);
            diskFactors[machine] = Math.max(diskFactors[machine], disk);
        }
    }

    private static double messageNanos(CostModel costs) {
        return (double) costs.receiveMessage()
                .plus(costs.sendMessage())
                .plus(costs.apply())
                .toNanos();
    }

    private static double ratio(double nanos, double baseNanos) {
        return Math.max(1, nanos) / Math.max(1, baseNanos);
    }

    /** Returns the larger of the CPU and disk factors of each machine under these faults, and at least 1. */
    double[] slowdowns(List<Fault> active) {
        double[] result = new double[cluster.machines()];
        Arrays.setAll(result, machine -> Math.max(1, Math.max(cpuFactors[machine], diskFactors[machine])));
        for (Fault fault : active) {
            FaultHandler.Slowdown factors = FaultType.of(fault) == FaultType.DISK_HANG
                    ? new FaultHandler.Slowdown(1, Double.POSITIVE_INFINITY)
                    : FaultType.handler(fault).slowdown(fault);
            if (factors != null) {
                machinesOf(fault)
                        .forEach(machine -> result[machine] = Math.max(
                                result[machine],
                                Math.max(
                                        cpuFactors[machine] * factors.cpuFactor(),
                                        diskFactors[machine] * factors.diskFactor())));
            }
        }
        return result;
    }

    /** Returns the time of the first of these stops on each machine. */
    Map<Integer, Duration> firstStops(List<Fault> stops) {
        Map<Integer, Duration> times = new TreeMap<>();
        stops.forEach(stop -> machinesOf(stop).forEach(machine -> times.merge(machine, stop.at(), Comparators::min)));
        return times;
    }

    /** A fault on one of several replicas of a machine does not concern the machine. */
    private IntStream machinesOf(Fault fault) {
        return FaultType.subjects(fault).stream()
                .mapToInt(target ->
                        target.isRole() || MachineTargets.areShared(cluster) ? MachineTargets.id(target) : target.id())
                .filter(machine -> machine >= 0 && machine < cluster.machines());
    }
}
