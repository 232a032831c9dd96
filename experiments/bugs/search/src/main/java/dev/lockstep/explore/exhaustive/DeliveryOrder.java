package dev.lockstep.explore.exhaustive;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.DiskFate;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An order in which nodes handle messages and timers, expressed as the delays and crashes to add to a scenario. An
 * order is therefore a fault plan, and can be replayed like any other.
 *
 * @param seed the seed of the run
 * @param delays the extra delay of each delayed message, in nanoseconds
 * @param crashes crashes that lose unsynced writes and are followed by an immediate restart
 * @param fixedUntilNanos the time before which the order is fixed; derived orders differ only from then on
 * @param overtaken the number of messages and timers that overtook a delayed message, plus the number of crashes
 */
public record DeliveryOrder(
        long seed, SortedMap<Send, Long> delays, List<NodeFault.Crash> crashes, long fixedUntilNanos, int overtaken) {

    private static final Duration RESTART_DELAY = Duration.ofNanos(1);

    /** The messages that one node sends to another at one instant. They are always delayed together. */
    public record Send(long sentNanos, int from, int to) implements Comparable<Send> {

        @Override
        public int compareTo(Send other) {
            int bySent = Long.compare(sentNanos, other.sentNanos);
            int byFrom = bySent != 0 ? bySent : Integer.compare(from, other.from);
            return byFrom != 0 ? byFrom : Integer.compare(to, other.to);
        }

        Fault delayedBy(long delayNanos) {
            return new LinkFault.Degrade(
                    Duration.ofNanos(sentNanos),
                    Duration.ofNanos(1),
                    List.of(NodeTarget.node(from)),
                    List.of(NodeTarget.node(to)),
                    DurationDistribution.constant(Duration.ofNanos(delayNanos)),
                    0,
                    0,
                    0,
                    0);
        }
    }

    /** Returns the order without delays or crashes. */
    public static DeliveryOrder undisturbed(long seed) {
        return new DeliveryOrder(seed, new TreeMap<>(), List.of(), 0, 0);
    }

    /**
     * Returns this order with an additional delay for one message.
     *
     * @param arrivesNanos the message's arrival time in this order
     * @param delayNanos the additional delay
     * @param overtakers the number of messages and timers that the receiver handles during that delay
     */
    public DeliveryOrder withDelay(Send message, long arrivesNanos, long delayNanos, int overtakers) {
        SortedMap<Send, Long> extended = new TreeMap<>(delays);
        extended.merge(message, delayNanos, Long::sum);
        return new DeliveryOrder(seed, extended, crashes, arrivesNanos, overtaken + overtakers);
    }

    /** Returns this order with a crash of a server just after the event that it handled at {@code handledNanos}. */
    public DeliveryOrder withCrash(int node, long handledNanos) {
        List<NodeFault.Crash> extended = new ArrayList<>(crashes);
        Duration at = Duration.ofNanos(handledNanos + 1);
        extended.add(new NodeFault.Crash(NodeTarget.node(node), at, RESTART_DELAY, DiskFate.LOSE_UNSYNCED));
        return new DeliveryOrder(seed, delays, extended, at.toNanos(), overtaken + 1);
    }

    /** Returns the restart time of the last crash, or 0 if there is no crash. */
    public long lastRestartNanos() {
        return crashes.isEmpty()
                ? 0
                : crashes.getLast().at().plus(RESTART_DELAY).toNanos();
    }

    /** Returns the scenario that produces this order when it is run with {@link #seed}. */
    public Scenario applyTo(Scenario base) {
        List<Fault> faults = new ArrayList<>(base.faults().faults());
        delays.forEach((message, delay) -> faults.add(message.delayedBy(delay)));
        faults.addAll(crashes);
        return base.toBuilder().faults(new FaultPlan(faults)).build();
    }
}
