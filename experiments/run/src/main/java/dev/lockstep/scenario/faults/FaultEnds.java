package dev.lockstep.scenario.faults;

import com.google.common.base.Suppliers;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeTarget;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Computes when each fault of a plan ends: at the end of its own window, or earlier if a heal, restart or reboot ends
 * it.
 */
public final class FaultEnds {

    /** Lazy, because hashing faults is slow and only simultaneous ones need their index. */
    private final Supplier<Map<Fault, Integer>> indexes;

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
            FaultType type = FaultType.of(fault);
            if (type == FaultType.HEAL || type == FaultType.RESTART || type == FaultType.REBOOT) {
                byKind.computeIfAbsent(new Kind(type, FaultType.subjects(fault)), unseen -> new TreeSet<>(Start.ORDER))
                        .add(new Start(fault.at(), i));
            }
        }
        indexes = Suppliers.memoize(() -> IntStream.range(0, plan.size())
                .boxed()
                .collect(Collectors.toMap(plan.faults()::get, index -> index, Math::max)));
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
        Start next = candidates == null ? null : candidates.ceiling(new Start(after.at(), 0));
        if (candidates != null && next != null && next.at().equals(after.at())) {
            next = candidates.higher(
                    new Start(after.at(), Objects.requireNonNull(indexes.get().get(after))));
        }
        return next == null ? null : next.at();
    }

    private static @Nullable Duration earlier(@Nullable Duration one, @Nullable Duration other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return one.compareTo(other) <= 0 ? one : other;
    }
}
