package dev.lockstep.explore.generate;

import dev.lockstep.explore.StepType;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.Trigger;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.protocol.KeyedDraw;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Generates faults that refer to the protocol's own steps: triggers, and faults for one message type. Each type of step is equally
 * likely however often it occurs, which favours the rare ones.
 */
public final class TriggerGenerator {

    private static final double HALF = 0.5;
    private static final NodeTarget ANY_REPLICA = NodeTarget.role("any");
    private static final int MAX_TRIGGERS = 8;
    private static final int MAX_MESSAGE_FAULTS = 4;
    private static final List<Integer> FIRINGS = List.of(1, 3, 8, 8, 24);

    private final FaultPhase phase;
    private final SortedMap<StepType, Integer> counts;
    private final List<String> messageTypes;
    private final DiskStalls disks;

    /**
     * Creates a generator for one run.
     *
     * @param counts the expected number of steps of each type in the fault-injection phase; must not be empty
     */
    public TriggerGenerator(FaultPhase phase, SortedMap<StepType, Integer> counts, DiskStalls disks) {
        this.phase = phase;
        this.counts = counts;
        this.messageTypes = messageTypes(counts.keySet());
        this.disks = disks;
    }

    public static List<String> messageTypes(Collection<StepType> types) {
        return types.stream()
                .filter(TriggerGenerator::isMessage)
                .map(StepType::name)
                .distinct()
                .toList();
    }

    private static boolean isMessage(StepType type) {
        return type.point() == TriggerPoint.SEND || type.point() == TriggerPoint.RECEIVE;
    }

    /** Returns faults between {@code begin} and the end of the phase. */
    public List<Fault> from(KeyedDraw all, Duration begin) {
        List<Fault> faults = new ArrayList<>();
        long triggers = 1 + all.below("triggers", MAX_TRIGGERS);
        for (int i = 0; i < triggers; i++) {
            trigger(new KeyedDraw(all.bits("each"), "explore", "trigger", i), begin)
                    .ifPresent(faults::add);
        }
        long messageFaults = messageTypes.isEmpty() || all.happens("no message faults", HALF)
                ? 0
                : 1 + all.below("message faults", MAX_MESSAGE_FAULTS);
        for (int i = 0; i < messageFaults; i++) {
            faults.add(messageFault(new KeyedDraw(all.bits("each"), "explore", "message fault", i), begin));
        }
        return faults;
    }

    /** Returns one trigger that is armed at or after {@code begin}. */
    Optional<Fault> trigger(KeyedDraw draw, Duration begin) {
        StepType type = draw.oneOf("type", List.copyOf(counts.keySet()));
        int firings = draw.oneOf("firings", FIRINGS);
        int spacing = Math.max(1, counts.getOrDefault(type, 1) / firings);
        int nth = draw.happens("every", 0.3) ? 1 : 1 + (int) draw.below("nth", spacing);
        Duration at = nth == 1 && spacing > 1 ? phase.times().anyTimeFrom(draw, begin) : begin;
        Duration armed = phase.end().minus(at);
        // overlapping stalls multiply, so a trigger stalls a disk only if it fires once and no disk is slow while it is
        // armed
        ReactionGenerator.StallSource stalls = (node, after, lasts, write) -> firings > 1
                ? Optional.empty()
                : disks.stall(ANY_REPLICA, at, armed, write)
                        .map(slow -> new NodeFault.Slow(node, after, lasts, 1, slow.diskFactor()));
        List<Fault> reaction = new ReactionGenerator(
                        phase, messageTypes, Trigger.SELF, isMessage(type) ? Trigger.PEER : null, stalls)
                .from(draw, Duration.ZERO);
        Duration delay = draw.happens("at once", 0.6)
                ? Duration.ZERO
                : phase.times().delayScale().sample(draw, "delay", 0.1, 4);
        List<NodeTarget> nodes = watched(draw);
        return reaction.isEmpty()
                ? Optional.empty()
                : Optional.of(new Trigger(type.point(), type.name(), nodes, at, armed, nth, firings, delay, reaction));
    }

    private List<NodeTarget> watched(KeyedDraw draw) {
        List<NodeTarget> underTest = phase.replicas().stream()
                .filter(replica -> !phase.catalog().isBackground(replica))
                .toList();
        return underTest.size() < phase.replicas().size()
                ? underTest
                : List.of(draw.happens("one replica", 0.15) ? phase.anyReplica(draw, "on") : ANY_REPLICA);
    }

    private Fault messageFault(KeyedDraw draw, Duration begin) {
        Duration at = draw.happens("throughout", 0.3) ? begin : phase.times().anyTimeFrom(draw, begin);
        Duration lasts = phase.times().capped(at, phase.times().scale().sample(draw, "lasts", 2, 40));
        List<NodeTarget> from = draw.happens("from all", 0.6) ? List.of() : List.of(phase.anyReplica(draw, "from"));
        List<NodeTarget> to = draw.happens("to all", HALF)
                ? List.of()
                : phase.replicas().stream()
                        .filter(replica -> draw.happens("to " + replica, HALF))
                        .toList();
        return ReactionGenerator.ofOneType(draw, phase, draw.oneOf("type", messageTypes), from, to, at, lasts);
    }
}
