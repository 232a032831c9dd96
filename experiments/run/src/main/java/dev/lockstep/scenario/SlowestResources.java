package dev.lockstep.scenario;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.lockstep.data.DurationText;
import dev.lockstep.host.CostModel;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.DerivedTimeouts;
import dev.lockstep.scenario.defaults.TypicalCosts;
import dev.lockstep.scenario.faults.ProtocolTimeouts;
import dev.lockstep.scenario.syntax.JsonTrees;
import dev.lockstep.workload.LargeValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the slowest link, CPU, disk and NIC of a scenario, which its automatic timeouts must allow for. Faults are omitted. */
@Internal
public final class SlowestResources {

    private static final double NANOS_PER_SECOND = Duration.ofSeconds(1).toNanos();

    /** Preparing one run derives its options dozens of times. */
    private static final Cache<Scenario, DerivedTimeouts.Environment> KNOWN =
            CacheBuilder.newBuilder().weakKeys().build();

    private SlowestResources() {}

    public static DerivedTimeouts.Environment of(Scenario scenario) {
        // a loading cache would wrap the exception that rejects an invalid network
        DerivedTimeouts.Environment slowest = KNOWN.getIfPresent(scenario);
        if (slowest == null) {
            slowest = find(scenario);
            KNOWN.put(scenario, slowest);
        }
        return slowest;
    }

    /** Returns a note on the timeouts that are at least twice as long as on default machines, because they prolong every failover. */
    static Optional<String> note(Scenario scenario) {
        if (!(scenario.options() instanceof DerivedTimeouts timeouts)) {
            return Optional.empty();
        }
        DerivedTimeouts.Environment slowest = of(scenario);
        DerivedTimeouts.Environment usual = new DerivedTimeouts.Environment(
                slowest.replicas(),
                slowest.roundTrip(),
                slowest.usesDatagrams(),
                TypicalCosts.SERVER,
                fsyncNanos(Disk.defaults()),
                Disk.defaults().writeByteNanos(),
                0,
                slowest.valueBytes());
        Map<String, Duration> before = ProtocolTimeouts.durations(timeouts.derivedFor(usual));
        List<String> longer = ProtocolTimeouts.durations(timeouts.derivedFor(slowest)).entrySet().stream()
                .filter(timeout -> isDoubled(before.get(timeout.getKey()), timeout.getValue()))
                .map(timeout -> timeout.getKey() + "=" + DurationText.format(timeout.getValue()))
                .toList();
        return longer.isEmpty()
                ? Optional.empty()
                : Optional.of("automatic timeouts have grown with the slow CPUs, disks or NICs: "
                        + String.join(", ", longer));
    }

    private static boolean isDoubled(@Nullable Duration before, Duration after) {
        return before != null && !after.equals(before) && after.compareTo(before.multipliedBy(2)) >= 0;
    }

    private static DerivedTimeouts.Environment find(Scenario scenario) {
        CostModel costs = scenario.costs();
        double fsyncNanos = fsyncNanos(scenario.disk());
        double diskByteNanos = scenario.disk().writeByteNanos();
        for (NodeOverride override : Objects.requireNonNullElse(scenario.overrides(), List.<NodeOverride>of())) {
            try {
                if (override.costs() != null) {
                    costs = costs.atLeast(JsonTrees.bindUnder("costs", scenario.costs(), override.costs()));
                }
                if (override.disk() != null) {
                    Disk disk = JsonTrees.bindUnder("disk", scenario.disk(), override.disk());
                    fsyncNanos = Math.max(fsyncNanos, fsyncNanos(disk));
                    diskByteNanos = Math.max(diskByteNanos, disk.writeByteNanos());
                }
            } catch (IllegalArgumentException _) {
                // ReplicaSettings rejects the override, with a message that names it
            }
        }
        return new DerivedTimeouts.Environment(
                scenario.nodes() / scenario.groups(),
                scenario.network().expectedRoundTrip(scenario.cluster()),
                scenario.network().ordering() == LinkOrdering.DATAGRAM,
                costs,
                fsyncNanos,
                diskByteNanos,
                NANOS_PER_SECOND * Byte.SIZE / ReplicaNics.lowestOfAnyLink(scenario),
                LargeValue.bytesOf(scenario.workload()));
    }

    private static double fsyncNanos(Disk disk) {
        return SampledTimes.of(disk.fsync().nanos()).p99();
    }
}
