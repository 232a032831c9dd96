package dev.lockstep.explore.hunt;

import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.Shard;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Assigns seeds to the runs of an exploration. A shard gets every Nth seed. Shards with a time budget stop at different
 * seeds, so an exploration that was merged from them fills the gaps first.
 *
 * @param seeds the seeds of the whole exploration
 * @param shard the part to run
 * @param mergedRuns the number of runs that each merged shard contributed; these count as the first runs
 */
public record SeedSchedule(Seeds seeds, Shard shard, List<Integer> mergedRuns) {

    /** Returns the seed of a run. Runs are numbered from 0, and {@code run} must come after the merged ones. */
    long seed(int run) {
        return seeds.at(index(run));
    }

    /** Returns the positions in {@link #seeds} of the first {@code runs} runs, which must include all merged ones. */
    IntStream indexes(int runs) {
        IntStream merged = IntStream.range(0, mergedRuns.size())
                .flatMap(i -> IntStream.range(0, mergedRuns.get(i)).map(mergedShard(i)::unshardedIndex));
        return IntStream.concat(merged, IntStream.range(mergedTotal(), runs).map(this::index));
    }

    /** Returns how many of the first {@code count} seeds the merged shards have run. */
    public int mergedAmongFirst(int count) {
        return IntStream.range(0, mergedRuns.size())
                .map(i -> Math.min(mergedRuns.get(i), mergedShard(i).runCount(count)))
                .sum();
    }

    private int index(int run) {
        int gapsBefore = run - mergedTotal();
        // binary search for the position of this run's gap
        int low = gapsBefore;
        int high = run;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (middle + 1 - mergedAmongFirst(middle + 1) > gapsBefore) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return shard.unshardedIndex(low);
    }

    private int mergedTotal() {
        return mergedRuns.stream().mapToInt(Integer::intValue).sum();
    }

    private Shard mergedShard(int i) {
        return new Shard(i + 1, mergedRuns.size());
    }
}
