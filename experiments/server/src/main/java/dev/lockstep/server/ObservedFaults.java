package dev.lockstep.server;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Follows the faults that occur, because a plan with triggers does not say when they end. */
final class ObservedFaults {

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
        if (event instanceof FaultEvent.Began && window == null) {
            open.put(event.index(), fault);
        } else if (event instanceof FaultEvent.Began && window != null) {
            bounded.add(new Bounded(fault, timeNanos + window.toNanos()));
        } else if (event instanceof FaultEvent.Ended) {
            open.remove(event.index());
            bounded.add(new Bounded(fault, timeNanos));
        }
    }

    boolean haveEndedBy(long timeNanos) {
        return activeAfter(timeNanos).findAny().isEmpty();
    }

    /** Returns whether a fault that is active after a time stops this server or cuts any links. */
    boolean maySilenceAfter(long timeNanos, int server) {
        return activeAfter(timeNanos).anyMatch(fault -> maySilence(fault, server));
    }

    private static boolean maySilence(Fault fault, int server) {
        FaultType type = FaultType.of(fault);
        return type.category() == FaultType.Category.CUTS
                || (type.nodeState() != FaultType.NodeState.UP
                        && FaultType.subjects(fault).contains(NodeTarget.node(server)));
    }

    /** Returns whether faults may hide an acknowledged write from every server. Links recover late, because of backoff. */
    boolean mayHideWritesAfter(long timeNanos, int servers) {
        return (servers > 1 && activeAfter(0).anyMatch(fault -> !(fault instanceof NodeFault)))
                || activeAfter(timeNanos)
                        .anyMatch(fault -> fault instanceof NodeFault.Slow slow
                                ? !slow.hasModerateFactors()
                                : fault instanceof NodeFault && !(fault instanceof NodeFault.Clock));
    }

    private Stream<Fault> activeAfter(long timeNanos) {
        return Stream.concat(
                open.values().stream(),
                bounded.stream().filter(one -> one.endNanos > timeNanos).map(Bounded::fault));
    }
}
