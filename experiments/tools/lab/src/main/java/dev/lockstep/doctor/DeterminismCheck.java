package dev.lockstep.doctor;

import dev.lockstep.scenario.ProgressListener;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compares the same run in several JVMs, block by block, until they diverge or the run ends. */
public final class DeterminismCheck {

    private final List<ComparedRun> sides;
    private final long endNanos;

    /**
     * The result of the comparison.
     *
     * @param events the number of events that were identical in all JVMs
     * @param ending the result in the first JVM, or null if an event differs
     * @param otherEnding the result in the diverging JVM, or null if an event differs or nothing does
     * @param other the index of the JVM that diverges from the first, or 0 if none does
     * @param first the first JVM's report on the first differing event, or on no event if none differs
     * @param second the diverging JVM's report, or null if none diverges
     */
    public record Finding(
            long events,
            @Nullable String ending,
            @Nullable String otherEnding,
            int other,
            EventReport first,
            @Nullable EventReport second) {

        /** Returns whether the run was identical in all JVMs. */
        public boolean agrees() {
            return other == 0;
        }
    }

    /**
     * Creates a comparison.
     *
     * @param sides the runs to compare; at least two, of which the first is the reference
     * @param endNanos the virtual time at which the run ends
     */
    public DeterminismCheck(List<ComparedRun> sides, long endNanos) {
        this.sides = List.copyOf(sides);
        this.endNanos = endNanos;
    }

    /** Advances all runs together and returns the first difference, if any. */
    public Finding examine(ProgressListener progress) {
        long events = 0;
        List<ComparedRun> others = new ArrayList<>(sides.subList(1, sides.size()));
        while (true) {
            ComparedRun.Block first = sides.get(0).next();
            for (ComparedRun other : List.copyOf(others)) {
                ComparedRun.Block second = other.next();
                int same = common(first.hashes(), second.hashes());
                boolean differ = same < Math.max(first.hashes().length, second.hashes().length);
                if (differ || !first.ending().equals(second.ending())) {
                    return diverged(events + same, other, differ ? null : first, differ ? null : second);
                } else if (events + same >= other.maxEvents() || second.isLast()) {
                    others.remove(other);
                    other.close();
                }
            }
            events += first.hashes().length;
            progress.reached(first.timeNanos(), endNanos, events);
            if (first.isLast()) {
                return new Finding(events, first.ending(), null, 0, sides.get(0).report(0), null);
            }
            sides.get(0).resume();
            others.forEach(ComparedRun::resume);
        }
    }

    private Finding diverged(
            long same, ComparedRun other, ComparedRun.@Nullable Block first, ComparedRun.@Nullable Block second) {
        long event = first == null ? same + 1 : 0;
        return new Finding(
                same,
                first == null ? null : first.ending(),
                second == null ? null : second.ending(),
                sides.indexOf(other),
                sides.get(0).report(event),
                other.report(event));
    }

    private static int common(long[] left, long[] right) {
        int same = 0;
        while (same < left.length && same < right.length && left[same] == right[same]) {
            same++;
        }
        return same;
    }
}
