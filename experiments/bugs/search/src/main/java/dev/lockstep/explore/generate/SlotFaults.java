package dev.lockstep.explore.generate;

import dev.lockstep.data.BitRate;
import dev.lockstep.data.Comparators;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.explore.generate.FaultVariant.Slot;
import dev.lockstep.fault.DataFault;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.DiskFate;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Samples the parameters of the faults that {@link FaultCatalog} lists, given their place and time. */
final class SlotFaults {

    private static final double HALF = 0.5;
    private static final int MAX_LOOP_CRASHES = 16;
    private static final int SMALL_MESSAGE_BITS = 1_000;

    private SlotFaults() {}

    static Fault crash(Slot slot, DiskFate disk) {
        return FaultCatalog.crash(slot.node(), slot.at(), slot.lasts(), disk);
    }

    static Fault stop(Slot slot) {
        Duration timeout = slot.draw().happens("killed", HALF)
                ? slot.times().brief(slot.draw(), "timeout")
                : Objects.requireNonNullElse(slot.lasts(), slot.times().scale().longest());
        return new NodeFault.Stop(slot.node(), slot.at(), slot.lasts(), timeout);
    }

    static List<Fault> earlyRestart(Slot slot) {
        return List.of(
                crash(slot, DiskFate.LOSE_UNSYNCED),
                new NodeFault.Restart(slot.node(), slot.at().plus(slot.window().dividedBy(2))));
    }

    /** Crashes a node again and again while its slow disk still syncs what the previous incarnation wrote. */
    static List<Fault> crashLoop(Slot slot, FaultCatalog catalog) {
        KeyedDraw draw = slot.draw();
        Duration write = slot.times().stalledWrite(draw, "write");
        TimeoutScale writes = new TimeoutScale(write, write);
        List<Fault> faults = new ArrayList<>();
        faults.add(new NodeFault.Slow(
                slot.node(), slot.at(), slot.lasts(), 1, new DiskStalls(slot.times()).factor(write)));
        Duration at = slot.at();
        for (int i = 0; i < MAX_LOOP_CRASHES; i++) {
            // the process crashes at any time, and the machine soon after the restart
            boolean isPowerFailure = i % 2 == 1;
            String key = i + " of " + slot.node();
            at = at.plus(
                    isPowerFailure ? writes.sample(draw, "up " + key, HALF, 4) : slot.timeouts("up " + key, HALF, 1));
            if (at.plus(write).compareTo(slot.at().plus(slot.window())) < 0) {
                faults.add(
                        isPowerFailure
                                ? FaultCatalog.crash(
                                        slot.node(), at, write, draw.oneOf("disk " + key, DiskStalls.LOSSY_FATES))
                                : catalog.crashOrKill(draw, key, slot.node(), at, write, DiskFate.KEEP));
                faults.add(new NodeFault.Restart(slot.node(), at.plus(write.dividedBy(10))));
            }
        }
        return faults;
    }

    static Fault stall(Slot slot) {
        return new NodeFault.Stall(
                slot.node(), slot.at(), slot.lasts(), slot.draw().happens("block", HALF));
    }

    static Fault memoryPressure(Slot slot) {
        return new NodeFault.MemoryPressure(
                slot.node(),
                slot.at(),
                slot.lasts(),
                slot.timeouts("collection", 0.05, 1).plusMillis(1),
                slot.timeouts("between", 0.05, 1));
    }

    static Fault oldBackup(Slot slot) {
        Duration age = Duration.ofMillis(slot.draw().below("age", slot.at().toMillis()));
        return new DataFault.RestoreBackup(slot.node(), slot.at(), age, null, slot.window());
    }

    static Fault corruption(Slot slot, DataFault.Recovery recovery) {
        double position = slot.draw().oneOf("position", List.of(0.0, HALF, 1.0));
        return new DataFault.CorruptDisk(slot.node(), slot.at(), slot.lasts(), recovery, position, null);
    }

    /** Delays the last messages to a replica until long after it has been separated from their senders. */
    static List<Fault> splitWithLateMessages(Slot slot, Cluster cluster) {
        List<NodeTarget> replicas = IsolationGenerator.nodes(0, cluster.replicas());
        Duration before = Comparators.min(slot.at(), slot.timeouts("late for", 0.1, 0.25));
        return slot.lasts() == null
                ? List.of(split(slot, cluster, 0))
                : List.of(
                        new LinkFault.Degrade(
                                slot.at().minus(before),
                                before,
                                replicas,
                                slot.self(),
                                DurationDistribution.uniform(
                                        before, slot.window().plus(before)),
                                0,
                                0,
                                0,
                                0),
                        split(slot, cluster, 0));
    }

    /** Separates a replica, some clients and up to {@code companions} other replicas from the rest. */
    static Fault split(Slot slot, Cluster cluster, int companions) {
        List<NodeTarget> replicas = IsolationGenerator.nodes(0, cluster.replicas());
        Set<NodeTarget> side = new LinkedHashSet<>(slot.self());
        for (int i = 0; i < Math.min(companions, replicas.size() - 2); i++) {
            side.add(slot.draw().oneOf("companion " + i, replicas));
        }
        IsolationGenerator.nodes(cluster.replicas(), cluster.size()).stream()
                .filter(node -> slot.draw().happens("client " + node, HALF))
                .forEach(side::add);
        List<NodeTarget> rest = new ArrayList<>(IsolationGenerator.nodes(0, cluster.size()));
        rest.removeAll(side);
        return new LinkFault.Partition(slot.at(), slot.lasts(), List.of(List.copyOf(side), rest));
    }

    /** Limits links to a rate at which a small message takes a noticeable part of a timeout. */
    static Fault bandwidthLimit(Slot slot) {
        double seconds = Math.max(1, slot.timeouts("per message", 0.02, 1).toNanos()) / 1e9;
        return degrade(slot, DurationDistribution.ZERO, 0, 0)
                .withBandwidth(new BitRate((long) Math.ceil(SMALL_MESSAGE_BITS / seconds)));
    }

    static LinkFault.Degrade degrade(Slot slot, DurationDistribution delay, double loss, double duplicate) {
        return new LinkFault.Degrade(
                slot.at(), slot.lasts(), end(slot, true), end(slot, false), delay, loss, duplicate, 0, 0);
    }

    /** Returns the senders or the receivers of a link fault that acts in a random direction. */
    private static List<NodeTarget> end(Slot slot, boolean isSender) {
        return slot.draw().happens("outgoing", HALF) == isSender ? slot.self() : slot.peers();
    }

    static DurationDistribution delay(Slot slot) {
        Duration delay = slot.timeouts("delay", 0.3, 3);
        return slot.draw().happens("reorders", HALF)
                ? DurationDistribution.uniform(Duration.ZERO, delay)
                : DurationDistribution.constant(delay);
    }

    static List<Fault> ofOneType(Slot slot, boolean drops) {
        List<String> types = TriggerGenerator.messageTypes(slot.stepCounts().keySet());
        if (types.isEmpty()) {
            return List.of();
        }
        String type = slot.draw().oneOf("type", types);
        double fraction = slot.draw().oneOf("share", List.of(HALF, 1.0, 1.0));
        return List.of(
                drops
                        ? new LinkFault.DropMessages(
                                type, slot.at(), slot.lasts(), end(slot, true), end(slot, false), fraction)
                        : new LinkFault.DelayMessages(
                                type,
                                slot.at(),
                                slot.lasts(),
                                end(slot, true),
                                end(slot, false),
                                delay(slot),
                                fraction));
    }
}
