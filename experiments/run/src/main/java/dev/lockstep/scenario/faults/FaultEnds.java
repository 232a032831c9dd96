package dev.lockstep.scenario.faults;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeTarget;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Computes when each fault of a plan ends: at the end of its own window, or earlier if a heal, restart or reboot ends
 * it.
 */
public final class FaultEnds {

    private final Map<Fault, Start> starts = new HashMap<>();
    private final Map<Kind, TreeSet<Start>> byKind = new HashMap<>();

    /**
     * The position of a fault in time. Simultaneous faults begin in the order of the plan, and a fault cannot end one
     * that begins after it.
     */
    private record Start(Duration at, int index) {
        static final Comparator<Start> ORDER = Comparator.comparing(Start::at).thenComparingInt(Start::index);
    }

    private record Kind(FaultType type, List<NodeTarget> nodes) {}

    public FaultEnds(FaultPlan plan) {
        for (int i = 0; i < plan.size(); i++) {
            Fault fault = plan.faults().get(i);
            Start start = new Start(fault.at(), i);
            starts.put(fault, start);
            Kind kind = new Kind(FaultType.of(fault), FaultType.subjects(fault));
            byKind.computeIfAbsent(kind, unseen -> new TreeSet<>(Start.ORDER)).add(start);
        }
    }

    /**
     * Returns when a fault of the plan ends, or null if it never does. For a trigger, this is the latest end of any
     * fault that it may inject.
     */
    public @Nullable Duration of(Fault fault) {
        Duration window = FaultType.span(fault);
        Duration end = window == null ? null : fault.at().plus(window);
        if (fault.isHealed()) {
            end = earlier(end, next(FaultType.HEAL, List.of(), fault));
        }
        return switch (FaultType.of(fault).end()) {
            case INSTANT, WINDOW -> end;
            case RESTART -> earlier(end, next(FaultType.RESTART, FaultType.subjects(fault), fault));
            case REBOOT -> earlier(end, next(FaultType.REBOOT, FaultType.subjects(fault), fault));
        };
    }

    /** Returns those of {@code faults} that end at or before {@code time}. */
    public List<Fault> endingBy(Duration time, List<Fault> faults) {
        return faults.stream()
                .filter(fault -> {
                    Duration end = of(fault);
                    return end != null && end.compareTo(time) <= 0;
                })
                .toList();
    }

    private @Nullable Duration next(FaultType type, List<NodeTarget> nodes, Fault after) {
        TreeSet<Start> candidates = byKind.get(new Kind(type, nodes));
        Start next = candidates == null ? null : candidates.higher(starts.get(after));
        return next == null ? null : next.at();
    }

    private static @Nullable Duration earlier(@Nullable Duration one, @Nullable Duration other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return one.compareTo(other) <= 0 ? one : other;
    }
}
