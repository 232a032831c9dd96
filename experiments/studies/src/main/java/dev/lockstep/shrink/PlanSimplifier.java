package dev.lockstep.shrink;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is simpler than a fault plan: fewer faults (none, one half, one less), then simpler ones.
 *
 * @param replicas number of those that faults are aimed at
 * @param healBy no fault is in effect from then on; null if faults may last as long as they like
 */
@Internal
public record PlanSimplifier(int replicas, @Nullable Duration healBy) implements Simplifier<FaultPlan> {

    @Override
    public List<Function<FaultPlan, Stream<FaultPlan>>> passes() {
        return List.of(PlanSimplifier::fewer, this::simplerFaults);
    }

    @Override
    public long[] distance(FaultPlan plan) {
        Complexity all = Complexity.sum(
                plan.faults().stream().map(FaultSimplifier::complexity).toList());
        return new long[] {plan.size(), all.parts(), all.roughness(), all.amount()};
    }

    /** Plans with some of the faults: blocks of a half, a quarter and so on are left out, down to each single one. */
    private static Stream<FaultPlan> fewer(FaultPlan plan) {
        return Blocks.of(plan.size()).map(block -> without(plan, block.from(), block.to()));
    }

    /** Plans with one fault simplified, each in turn. */
    Stream<FaultPlan> simplerFaults(FaultPlan plan) {
        return IntStream.range(0, plan.size())
                .boxed()
                .flatMap(i -> FaultSimplifier.simpler(plan.faults().get(i), replicas)
                        .filter(this::healsInTime)
                        .map(fault -> with(plan, i, fault)));
    }

    private boolean healsInTime(Fault fault) {
        Duration window = FaultType.span(fault);
        return healBy == null || (window != null && fault.at().plus(window).compareTo(healBy) <= 0);
    }

    private static FaultPlan without(FaultPlan plan, int from, int to) {
        List<Fault> rest = new ArrayList<>(plan.faults());
        rest.subList(from, to).clear();
        return new FaultPlan(rest);
    }

    private static FaultPlan with(FaultPlan plan, int index, Fault fault) {
        List<Fault> changed = new ArrayList<>(plan.faults());
        changed.set(index, fault);
        return new FaultPlan(changed);
    }

    /**
     * Parts of a list to try and leave out.
     *
     * @param from position of the first item
     * @param to position behind the last item
     */
    private record Blocks(int from, int to) {

        /** Blocks of a whole list, of halves, quarters and so on, down to each single item. */
        static Stream<Blocks> of(int length) {
            return IntStream.iterate(length, size -> size > 0, size -> size / 2)
                    .boxed()
                    .flatMap(size -> IntStream.iterate(0, from -> from < length, from -> from + size)
                            .mapToObj(from -> new Blocks(from, Math.min(from + size, length))));
        }
    }
}
