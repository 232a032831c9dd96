package dev.lockstep.scenario.engine;

import dev.lockstep.data.DurationText;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault.Partition;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.protocol.SizedProtocol;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.syntax.SetExpansion;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** An estimate of the live heap that a network partition adds. It is no lower bound, so it never rejects a run. */
record PartitionMemory(Partition fault, double bytes) {

    static Optional<PartitionMemory> largest(Scenario scenario, SizedProtocol protocol) {
        return SetExpansion.expand(scenario, scenario.faults(), 0)
                .flattened()
                .filter(Partition.class::isInstance)
                .map(fault -> of((Partition) fault, scenario, protocol))
                .max(Comparator.comparingDouble(PartitionMemory::bytes));
    }

    /** Assumes that each side has the same share of every replication group. */
    private static PartitionMemory of(Partition fault, Scenario scenario, SizedProtocol protocol) {
        Duration left = scenario.duration().minus(fault.at());
        Duration lasts = Objects.requireNonNullElse(fault.lasts(), left);
        double seconds = Math.min(left.toMillis(), lasts.toMillis()) / 1e3;
        boolean retransmits = scenario.network().ordering() == LinkOrdering.IN_ORDER && !FaultType.sparesStreams(fault);
        int replicas = scenario.nodes() / scenario.groups();
        int listed = (int)
                Math.min(scenario.nodes(), fault.targets().stream().distinct().count());
        double bytes = 0;
        for (List<?> side : fault.groups()) {
            int unreachable = (listed - side.size()) / scenario.groups();
            bytes += side.size() * protocol.partitionBytes(replicas, unreachable, seconds, retransmits);
        }
        // sides that overlap have counted a node several times
        return new PartitionMemory(fault, bytes * listed / fault.targets().size());
    }

    @Override
    public String toString() {
        return "the partition at " + DurationText.format(fault.at()) + ", which needs about " + Math.round(bytes / 1e6)
                + " MB";
    }
}
