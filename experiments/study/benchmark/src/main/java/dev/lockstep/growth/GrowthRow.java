package dev.lockstep.growth;

import dev.lockstep.metric.Grader;
import dev.lockstep.metric.Relation;
import dev.lockstep.network.LinkOrdering;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * The measurements and grade of one protocol under one condition on one link type.
 *
 * @param nodes the base cluster size, n
 * @param duration the base duration, t
 * @param varied the rate or fault size of the base run, or null unless the row is a pair that applies
 * @param notApplicable why the row has no runs, or null if it applies
 * @param runs the runs that could be measured
 * @param calm the full run without faults, or null if this row is calm or a pair, or that run could not be measured
 * @param problems the reasons why runs are missing, incomplete or undecided
 * @param failures the number of runs that failed a check or ran out of heap
 * @param errorsOfChecks how many of these ended because a check threw an exception
 */
public record GrowthRow(
        String protocol,
        Condition condition,
        LinkOrdering links,
        int nodes,
        Duration duration,
        @Nullable String varied,
        @Nullable String notApplicable,
        Map<Size, Usage> runs,
        @Nullable Usage calm,
        List<String> problems,
        int failures,
        int errorsOfChecks) {

    /**
     * The limit on the growth of CPU time per unit of work. A scan of all nodes or of a backlog approaches a ratio of
     * 10, while cache misses alone can reach 4.
     */
    public static final double CPU_GROWTH_LIMIT = 6;
    /** The limit relative to the calm run. It is wider because faults exercise different code. */
    public static final double CPU_FAULT_LIMIT = 10;
    /** The limit at ten times the rate. It is narrower because the same small cluster causes few more cache misses. */
    public static final double CPU_RATE_LIMIT = 3;

    /** Below this CPU time, clock resolution and JIT compilation dominate a ratio. */
    private static final double CPU_FLOOR_SECONDS = 0.1;
    /** Arrays and hash tables grow by doubling. */
    private static final double HEAP_TOLERANCE = 2;

    private static final double HEAP_FLOOR_MEBIBYTES = 4;
    private static final double BYTES_PER_REPLICATED_OPERATION = 128;
    private static final double BYTES_PER_QUEUED_ITEM = 256;
    private static final double BYTES_PER_PAIR = 128;
    private static final double MEBIBYTE = 1 << 20;

    public enum Grade {
        OK,
        /** Nothing was flagged, but a run is missing or incomplete, or a calm run has an undecided check. */
        UNDECIDED,
        FLAGGED,
        /** A check failed. */
        FAILED,
        NOT_APPLICABLE
    }

    /** The resource in which the largest run is compared, and the dimension in which the reference run differs. */
    public enum Aspect {
        CPU_BY_NODES,
        CPU_BY_TIME,
        CPU_BY_FAULT,
        HEAP_BY_NODES,
        HEAP_BY_TIME,
        CPU_BY_RATE,
        CPU_BY_FAULT_SIZE
    }

    /** A ratio of CPU time per unit of work, or the live heap in mebibytes, with its limit. */
    public record Comparison(Aspect aspect, double value, double limit, boolean isFlagged) {}

    /** Returns the comparisons for which both runs were measured. */
    public List<Comparison> comparisons() {
        List<Comparison> all = new ArrayList<>();
        Usage full = runs.get(condition.largest());
        if (full != null && condition.isPair()) {
            complete(runs.get(Size.BASE))
                    .ifPresent(base -> all.add(
                            condition == Condition.LOADED
                                    ? cpu(Aspect.CPU_BY_RATE, full, base, CPU_RATE_LIMIT)
                                    : cpu(Aspect.CPU_BY_FAULT_SIZE, full, base, CPU_GROWTH_LIMIT)));
        } else if (full != null) {
            Optional<Usage> small = complete(runs.get(Size.SMALL));
            Optional<Usage> brief = complete(runs.get(Size.SHORT));
            small.ifPresent(base -> all.add(cpu(Aspect.CPU_BY_NODES, full, base, CPU_GROWTH_LIMIT)));
            brief.ifPresent(base -> all.add(cpu(Aspect.CPU_BY_TIME, full, base, CPU_GROWTH_LIMIT)));
            complete(calm).ifPresent(base -> all.add(cpu(Aspect.CPU_BY_FAULT, full, base, CPU_FAULT_LIMIT)));
            small.ifPresent(base -> all.add(heap(Aspect.HEAP_BY_NODES, full, Size.FACTOR * base.heapMebibytes())));
            brief.ifPresent(base -> all.add(heap(Aspect.HEAP_BY_TIME, full, base.heapMebibytes())));
        }
        return all;
    }

    public List<Comparison> flags() {
        return comparisons().stream().filter(Comparison::isFlagged).toList();
    }

    public Grade grade() {
        if (notApplicable != null) {
            return Grade.NOT_APPLICABLE;
        } else if (failures > 0) {
            return Grade.FAILED;
        } else if (!flags().isEmpty()) {
            return Grade.FLAGGED;
        }
        return problems.isEmpty() ? Grade.OK : Grade.UNDECIDED;
    }

    private static Optional<Usage> complete(@Nullable Usage usage) {
        return Optional.ofNullable(usage).filter(Usage::isComparable);
    }

    private static Comparison cpu(Aspect aspect, Usage full, Usage base, double limit) {
        double ratio = full.nanosPerUnit() / base.nanosPerUnit();
        return new Comparison(aspect, ratio, limit, full.cpuSeconds() >= CPU_FLOOR_SECONDS && exceeds(ratio, limit));
    }

    private Comparison heap(Aspect aspect, Usage full, double expectedMebibytes) {
        double limit = HEAP_TOLERANCE * expectedMebibytes + HEAP_FLOOR_MEBIBYTES + retainedBytes(full) / MEBIBYTE;
        return new Comparison(aspect, full.heapMebibytes(), limit, exceeds(full.heapMebibytes(), limit));
    }

    /**
     * Returns the heap that a run may legitimately retain: each operation on each replica, as in a log before
     * compaction; queued operations and messages; and under faults, each node's view of every other node. Events alone
     * justify no retained memory.
     */
    private double retainedBytes(Usage run) {
        double pairs = condition == Condition.CALM ? 0 : (double) run.nodes() * run.nodes();
        // Delivering an operation to a replica takes at least one unit of work.
        double replicated = Math.min((double) run.operations() * run.nodes(), (double) run.work());
        long waiting = run.backlog() + (condition == Condition.CALM ? 0 : run.operations());
        return BYTES_PER_REPLICATED_OPERATION * replicated + BYTES_PER_QUEUED_ITEM * waiting + BYTES_PER_PAIR * pairs;
    }

    private static boolean exceeds(double value, double limit) {
        return !Grader.meets(OptionalDouble.of(value), Relation.AT_MOST, limit);
    }
}
