package dev.lockstep.scenario.results;

import dev.lockstep.fault.DataFault;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Counts the writes that were acknowledged in the periods which wiped disks and restored backups roll back. */
final class AcknowledgedWrites implements Observer {

    private final GroupIds groups;
    private final Set<Long> pending = new HashSet<>();

    /** The count of each group, keyed by the start of each interval between two period bounds. */
    private final NavigableMap<Long, long[]> counts = new TreeMap<>();

    AcknowledgedWrites(FaultPlan plan, GroupIds groups) {
        this.groups = groups;
        for (Fault fault : plan.faults()) {
            Duration since = rolledBackTo(fault);
            if (since != null) {
                counts.put(since.toNanos(), new long[groups.groups()]);
                counts.put(fault.at().toNanos(), new long[groups.groups()]);
            }
        }
    }

    /** Returns whether the plan has a fault that rolls data back. If not, this observer need not be registered. */
    boolean isNeeded() {
        return !counts.isEmpty();
    }

    /**
     * Returns the number of a group's acknowledged writes in the period that a fault rolls back, or empty if that
     * period is unknown.
     */
    OptionalLong rolledBackBy(Fault fault, int group) {
        Duration since = rolledBackTo(fault);
        long untilNanos = fault.at().toNanos();
        if (since == null || !counts.containsKey(since.toNanos()) || !counts.containsKey(untilNanos)) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(counts.subMap(since.toNanos(), untilNanos).values().stream()
                .mapToLong(byGroup -> byGroup[group])
                .sum());
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ClientEvent.class);
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (!isNeeded() || timeNanos >= counts.lastKey()) {
            return;
        }
        if (event instanceof ClientEvent.Invoked invoked) {
            if (!invoked.operation().isReadOnly()) {
                pending.add(invoked.operationId());
            }
        } else if (event instanceof ClientEvent completion
                && pending.remove(completion.operationId())
                && completion instanceof ClientEvent.Succeeded
                && timeNanos >= counts.firstKey()) {
            counts.floorEntry(timeNanos).getValue()[groups.groupOf(node)]++;
        }
    }

    private static @Nullable Duration rolledBackTo(Fault fault) {
        if (fault instanceof DataFault.RestoreBackup restore) {
            return restore.backupTime();
        }
        return fault instanceof NodeFault.Crash crash && crash.disk() == DiskFate.WIPE ? Duration.ZERO : null;
    }
}
