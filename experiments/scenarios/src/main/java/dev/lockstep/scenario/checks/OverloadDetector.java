package dev.lockstep.scenario.checks;

import com.google.common.primitives.Doubles;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.measure.waits.GroupNodes;
import dev.lockstep.measure.waits.ProgressLimits;
import dev.lockstep.measure.waits.UnservedInterval;
import dev.lockstep.network.ModeledNetwork;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether the nodes of a group were overloaded during one interval of a finished run. The kernel keeps only
 * cumulative queueing counters, and the interval is known only at the end, so the run is repeated to read the counters
 * at the bounds of the interval.
 */
final class OverloadDetector {

    /** A NIC that accepts work for this fraction of the time has a queue or drops messages. */
    private static final double SATURATED = 0.9;

    /** Several groups share their readings at this resolution, because each stop of the run visits every partition. */
    private static final long SHARED_STEP_NANOS = ProgressLimits.MIN_LIMIT.toNanos() / 100;

    private record Counters(long inboxNanos, int departures, long diskNanos, long syncs, List<Double> networkNanos) {

        double networkNanos(int queue) {
            return networkNanos.isEmpty() ? 0 : networkNanos.get(queue);
        }
    }

    private static final Counters NONE = new Counters(0, 0, 0, 0, List.of());

    private final GroupNodes group;
    private final long fromNanos;
    private final long waitNanos;

    /**
     * The counters one interval before the start. Disks and NICs count work when they accept it, so their backlog may
     * have been counted that early.
     */
    private List<Counters> earlier;

    private List<Counters> atStart;
    private List<Counters> atEnd;

    /** A time at which a detector reads its counters in the repeated run. */
    private record Reading(long timeNanos, OverloadDetector detector, Consumer<List<Counters>> store) {}

    /** Creates a detector that uses the totals of the finished run for the interval, until it is {@link #refine}d. */
    OverloadDetector(CheckedRun run, Simulation finished, UnservedInterval interval) {
        this.group = interval.group();
        this.fromNanos = interval.fromNanos();
        this.waitNanos = interval.untilNanos() - fromNanos;
        this.earlier = Collections.nCopies(group.group().size(), NONE);
        this.atStart = earlier;
        this.atEnd = read(finished, run.network());
    }

    /** Repeats the run once for all detectors, if it can be repeated, and reads their counters. */
    static void refine(Collection<OverloadDetector> detectors, CheckedRun run, Simulation finished) {
        if (run.isStepped() || finished.hooks().hasExitActions()) {
            return;
        }
        long stepNanos = detectors.size() == 1 ? 1 : SHARED_STEP_NANOS;
        List<Reading> readings = detectors.stream()
                .flatMap(OverloadDetector::readings)
                .sorted(Comparator.comparingLong(Reading::timeNanos))
                .toList();
        List<List<Counters>> values = new ArrayList<>();
        CheckedRun.Rerun rerun = run.rerunUnchecked();
        try (Simulation simulation = rerun.simulation()) {
            long reachedNanos = -1;
            for (Reading reading : readings) {
                long timeNanos = reading.timeNanos / stepNanos * stepNanos;
                if (timeNanos > reachedNanos) {
                    simulation.runUntil(timeNanos);
                    reachedNanos = timeNanos;
                }
                values.add(reading.detector.read(simulation, rerun.network()));
            }
        } catch (InvariantViolation notRepeatable) {
            return;
        }
        for (int i = 0; i < readings.size(); i++) {
            readings.get(i).store.accept(values.get(i));
        }
    }

    private Stream<Reading> readings() {
        return Stream.of(
                new Reading(Math.max(0, fromNanos - waitNanos), this, counters -> earlier = counters),
                new Reading(fromNanos, this, counters -> atStart = counters),
                new Reading(fromNanos + waitNanos, this, counters -> atEnd = counters));
    }

    private List<Counters> read(Simulation host, ModeledNetwork network) {
        return IntStream.range(0, group.group().size())
                .map(group.idInRun())
                .mapToObj(node -> new Counters(
                        host.inboxNanos(node),
                        host.hooks().inboxDepartures(node),
                        host.diskNanos(node),
                        host.hooks().syncs(node),
                        Doubles.asList(network.queueWorkNanos(node, false).clone())))
                .toList();
    }

    /**
     * Returns a clause that names the overloaded resource, or null if there was none.
     *
     * @param faulty the replicas to ignore, because a fault explains their queues
     * @param normalNanos the longest mean inbox wait or mean fsync latency that does not count as overload
     */
    @Nullable
    String describe(BitSet faulty, long normalNanos) {
        for (int node = faulty.nextClearBit(0); node < atEnd.size(); node = faulty.nextClearBit(node + 1)) {
            String name = group.group().nameOf(node, "node");
            Counters end = atEnd.get(node);
            long waited = end.inboxNanos - atStart.get(node).inboxNanos;
            long departed = Integer.toUnsignedLong(end.departures - atStart.get(node).departures);
            long written = end.diskNanos - earlier.get(node).diskNanos;
            long syncs = end.syncs - earlier.get(node).syncs;
            if (waited > waitNanos / 2 && waited / Math.max(1, departed) > normalNanos) {
                return name + " was overloaded";
            } else if (written > waitNanos / 2 && written / Math.max(1, syncs) > normalNanos) {
                return "the disk of " + name + " was overloaded";
            }
            for (int queue = 0; queue < end.networkNanos.size(); queue++) {
                if (end.networkNanos(queue) - earlier.get(node).networkNanos(queue) > SATURATED * waitNanos) {
                    return "the " + ModeledNetwork.queueName(queue) + " of " + name + " may have been saturated";
                }
            }
        }
        return null;
    }
}
