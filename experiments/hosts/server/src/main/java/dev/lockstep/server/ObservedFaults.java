package dev.lockstep.server;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.network.LinkSet;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Follows the faults that occur, because a plan with triggers does not say when they end. */
final class ObservedFaults {

    private static final Duration SLIGHT_DELAY = Duration.ofMillis(100);

    private record Bounded(Fault fault, long endNanos) {}

    /** The faults without a duration that have begun and not ended, by index. */
    private final Map<Integer, Fault> open = new TreeMap<>();

    private final List<Bounded> bounded = new ArrayList<>();

    void observe(long timeNanos, FaultEvent event) {
        Fault fault = event.fault();
        if (FaultType.of(fault).injectsFaults()) {
            return;
        }
        Duration window = fault.window();
        switch (event) {
            case FaultEvent.Began _ when window == null -> open.put(event.index(), fault);
            case FaultEvent.Began _
            when window != null -> bounded.add(new Bounded(fault, timeNanos + window.toNanos()));
            case FaultEvent.Ended _ -> {
                open.remove(event.index());
                bounded.add(new Bounded(fault, timeNanos));
            }
            case FaultEvent.Began _, FaultEvent.Fired _, FaultEvent.Skipped _ -> {}
        }
    }

    /**
     * Returns the parts of the faults that affect a group after a time, in its own ids.
     *
     * @param idsInRun the ids by which faults name the nodes of the group
     */
    List<Fault> activeAfter(long timeNanos, List<Integer> idsInRun) {
        return Stream.concat(
                        open.values().stream(),
                        bounded.stream().filter(one -> one.endNanos > timeNanos).map(Bounded::fault))
                .flatMap(fault -> FaultType.within(fault, idsInRun).stream())
                .toList();
    }

    /** Returns whether faults may hide an acknowledged write from every server. Backoff doubles the length of a link fault. */
    boolean mayHideWritesAfter(long timeNanos, List<Integer> idsInRun, int servers) {
        boolean mayBackOff = Stream.concat(
                        open.values().stream(),
                        bounded.stream()
                                .filter(one -> 2 * one.endNanos - one.fault.at().toNanos() > timeNanos)
                                .map(Bounded::fault))
                .anyMatch(fault -> !(fault instanceof NodeFault)
                        && !isSlightDelay(fault)
                        && FaultType.within(fault, idsInRun).isPresent());
        return (servers > 1 && mayBackOff)
                || activeAfter(timeNanos, idsInRun).stream()
                        .anyMatch(fault -> fault instanceof NodeFault.Slow slow
                                ? !slow.hasModerateFactors()
                                : fault instanceof NodeFault && !(fault instanceof NodeFault.Clock));
    }

    private static boolean isSlightDelay(Fault fault) {
        return fault instanceof LinkFault.Degrade degrade
                && degrade.bandwidth() == null
                && degrade.loss() + degrade.corrupt() == 0
                && degrade.delay() instanceof DurationDistribution.Constant delay
                && delay.value().compareTo(SLIGHT_DELAY) <= 0;
    }

    /** Returns whether faults stop a server, or cut it off from a client or from all servers that responded. */
    static boolean maySilence(List<Fault> faults, int server, BitSet responded, Cluster cluster) {
        BitSet unreachable = new BitSet();
        for (Fault fault : faults) {
            FaultType type = FaultType.of(fault);
            if (type.nodeState() != FaultType.NodeState.UP
                    && FaultType.subjects(fault).contains(NodeTarget.node(server))) {
                return true;
            }
            LinkSet cut = type.category() == FaultType.Category.CUTS
                    ? FaultType.handler(fault).cut(fault, cluster)
                    : null;
            for (int peer = 0; cut != null && peer < cluster.size(); peer++) {
                if (cut.contains(server, peer) || cut.contains(peer, server)) {
                    unreachable.set(peer);
                }
            }
        }
        return unreachable.length() > cluster.replicas() || responded.stream().allMatch(unreachable::get);
    }
}
