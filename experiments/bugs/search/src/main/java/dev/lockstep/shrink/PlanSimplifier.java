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
 * Shrinks a fault plan, first by removing faults (delta debugging) and then by simplifying the remaining ones.
 *
 * @param replicas the number of replicas that faults can target
 * @param healBy the time by which all faults must end; null if there is no limit
 */
@Internal
public record PlanSimplifier(int replicas, @Nullable Duration healBy) implements Simplifier<FaultPlan> {

    @Override
    public List<Function<FaultPlan, Stream<FaultPlan>>> passes() {
        return List.of(PlanSimplifier::fewerKinds, PlanSimplifier::fewer, this::simplerFaults);
    }

    @Override
    public long[] distance(FaultPlan plan) {
        Complexity all = Complexity.sum(
                plan.faults().stream().map(FaultSimplifier::complexity).toList());
        return new long[] {plan.size(), all.parts(), all.roughness(), all.amount()};
    }

    private static Stream<FaultPlan> fewerKinds(FaultPlan plan) {
        return Steps.byKind(plan.faults(), Fault::getClass)
                .map(removed -> new FaultPlan(plan.faults().stream()
                        .filter(fault -> !removed.contains(fault))
                        .toList()));
    }

    /**
     * Returns plans with one block of faults removed. The block size halves from the whole plan down to a single fault.
     */
    private static Stream<FaultPlan> fewer(FaultPlan plan) {
        return Block.of(plan.size()).map(block -> without(plan, block.from(), block.to()));
    }

    /** Returns plans with one fault simplified, for each fault in turn. */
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
     * A contiguous block of list items to remove.
     *
     * @param from the start index, inclusive
     * @param to the end index, exclusive
     */
    private record Block(int from, int to) {

        /** Returns the whole list as a block, then its halves, quarters and so on down to single items. */
        static Stream<Block> of(int length) {
            return IntStream.iterate(length, size -> size > 0, size -> size / 2)
                    .boxed()
                    .flatMap(size -> IntStream.iterate(0, from -> from < length, from -> from + size)
                            .mapToObj(from -> new Block(from, Math.min(from + size, length))));
        }
    }
}
