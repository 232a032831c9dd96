package dev.lockstep.raft.measures;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.DurationSpread;
import dev.lockstep.protocol.Measure;
import dev.lockstep.raft.Configuration;
import dev.lockstep.raft.RaftEvent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Measures the number and duration of membership changes. A change lasts from when a leader appends its first
 * configuration entry, joint or not, until the new configuration is known to be committed.
 */
public final class MembershipMeasure implements Measure {

    private record Change(RaftEvent.ConfigurationUsed entry, long beganNanos) {}

    private long changes;
    private long totalNanos;
    private long longestNanos;
    private final DurationSpread spread = new DurationSpread();
    private long catchUpRounds;
    private long settledIndex;
    private @Nullable Configuration settled;

    /** The uncommitted change in each server's log. A change that is overwritten everywhere is never counted. */
    private final Map<Integer, Change> pending = new TreeMap<>();

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(
                RaftEvent.ConfigurationUsed.class,
                RaftEvent.ConfigurationCommitted.class,
                RaftEvent.CatchUpRoundDone.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof RaftEvent.ConfigurationUsed used) {
            if (used.index() <= settledIndex || Objects.equals(used.configuration(), settled)) {
                pending.remove(node); // a lagging server catches up, or a server reverts to the previous configuration
            } else {
                pending.put(node, new Change(used, beganNanos(timeNanos, node, used)));
            }
        } else if (event instanceof RaftEvent.ConfigurationCommitted committed) {
            committed(timeNanos, committed);
        } else if (event instanceof RaftEvent.CatchUpRoundDone) {
            catchUpRounds++;
        }
    }

    private long beganNanos(long timeNanos, int node, RaftEvent.ConfigurationUsed used) {
        for (Change change : pending.values()) {
            if (change.entry.equals(used)) {
                return change.beganNanos;
            }
        }
        Change previous = pending.get(node);
        // the entry that leaves a joint configuration continues its change
        return previous != null
                        && previous.entry.configuration().isJoint()
                        && !used.configuration().isJoint()
                ? previous.beganNanos
                : timeNanos;
    }

    private void committed(long timeNanos, RaftEvent.ConfigurationCommitted committed) {
        if (committed.index() <= settledIndex || committed.configuration().isJoint()) {
            return;
        }
        settledIndex = committed.index();
        settled = committed.configuration();
        Optional<Change> change = pending.values().stream()
                .filter(candidate -> candidate.entry.index() == settledIndex
                        && candidate.entry.configuration().equals(settled))
                .findFirst();
        pending.values().removeIf(candidate -> candidate.entry.index() <= settledIndex);
        if (change.isPresent()) {
            long nanos = timeNanos - change.get().beganNanos;
            changes++;
            totalNanos += nanos;
            longestNanos = Math.max(longestNanos, nanos);
            spread.add(nanos);
        }
    }

    @Override
    public void report(long endNanos, Report report) {
        report.put("membershipChanges", changes);
        report.put("membershipChangesUnfinished", pending.isEmpty() ? 0L : 1L);
        report.putRatio("membershipChangeSecondsMean", totalNanos / NANOS_PER_SECOND, changes);
        report.putIf(changes > 0, "membershipChangeSecondsMax", longestNanos / NANOS_PER_SECOND);
        spread.report("membershipChangeSeconds", report);
        report.put("catchUpRounds", catchUpRounds);
    }
}
