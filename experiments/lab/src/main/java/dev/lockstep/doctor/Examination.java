package dev.lockstep.doctor;

import dev.lockstep.scenario.ProgressListener;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Follows the same run on several sides until they part, or the run ends. */
public final class Examination {

    private final List<Side> sides;
    private final long endNanos;

    /**
     * What came out.
     *
     * @param events how many events were the same everywhere
     * @param ending how the run ended on the first side; null if the sides part in an event
     * @param otherEnding how it ended on the side that parts from the first; null if they part in an event, or do not
     * @param other number of the side that parts from the first one, or 0 if none does
     * @param first what the first side says of the first event that differs, or of no event if none does
     * @param second what the other one says; null if none parts
     */
    public record Finding(
            long events,
            @Nullable String ending,
            @Nullable String otherEnding,
            int other,
            Testimony first,
            @Nullable Testimony second) {

        /** Whether the run was the same everywhere. */
        public boolean agrees() {
            return other == 0;
        }
    }

    /**
     * An examination.
     *
     * @param sides at least two
     * @param endNanos virtual time at which the run ends
     */
    public Examination(List<Side> sides, long endNanos) {
        this.sides = List.copyOf(sides);
        this.endNanos = endNanos;
    }

    /** Follows the runs. */
    public Finding examine(ProgressListener progress) {
        long events = 0;
        List<Side> others = new ArrayList<>(sides.subList(1, sides.size()));
        while (true) {
            Side.Block first = sides.get(0).next();
            for (Side other : List.copyOf(others)) {
                Side.Block second = other.next();
                int same = common(first.hashes(), second.hashes());
                boolean differ = same < Math.max(first.hashes().length, second.hashes().length);
                if (differ || !first.ending().equals(second.ending())) {
                    return parted(events + same, other, differ ? null : first, differ ? null : second);
                } else if (events + same >= other.mostEvents() || second.isLast()) {
                    others.remove(other);
                    other.close();
                }
            }
            events += first.hashes().length;
            progress.reached(first.timeNanos(), endNanos, events);
            if (first.isLast()) {
                return new Finding(events, first.ending(), null, 0, sides.get(0).tell(0), null);
            }
            sides.get(0).goOn();
            others.forEach(Side::goOn);
        }
    }

    private Finding parted(long same, Side other, Side.@Nullable Block first, Side.@Nullable Block second) {
        long event = first == null ? same + 1 : 0;
        return new Finding(
                same,
                first == null ? null : first.ending(),
                second == null ? null : second.ending(),
                sides.indexOf(other),
                sides.get(0).tell(event),
                other.tell(event));
    }

    private static int common(long[] left, long[] right) {
        int same = 0;
        while (same < left.length && same < right.length && left[same] == right[same]) {
            same++;
        }
        return same;
    }
}
