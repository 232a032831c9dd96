package dev.lockstep.measure;

import java.util.ArrayList;
import java.util.List;

/** Counts events per second. */
final class SecondCounter {

    private final PackedCounts counts = new PackedCounts();

    void count(long second) {
        counts.increment(Math.toIntExact(second));
    }

    /** Returns the counts of the first {@code seconds} seconds. */
    List<Long> upTo(long seconds) {
        List<Long> result = new ArrayList<>();
        for (int second = 0; second < seconds; second++) {
            result.add(counts.get(second));
        }
        return List.copyOf(result);
    }
}
