package dev.lockstep.explore.enumerate;

import com.google.common.primitives.Ints;
import dev.lockstep.coverage.CombinationCoverage;
import dev.lockstep.coverage.TupleSet;
import dev.lockstep.explore.enumerate.CombinationSpace.Value;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Constructs a covering array one row at a time, as AETG does (Cohen et al., 1997): each row is the best of a few random completions
 * of a tuple that no earlier row has.
 */
final class CoveringArray {

    private static final int FAULTS_PER_ROW = 5;

    private final List<Value> values;
    private final int strength;
    private final int total;
    private final TupleSet untried;

    /** The untried tuples that are in no row. A row whose fault had no effect leaves its tuples untried but planned. */
    private final TupleSet unplanned;

    /** A cluster, and the indexes of the values of a run on it. */
    record Row(int cluster, BitSet values) {}

    /** Creates the array of pairs (2) or triples (3). */
    CoveringArray(List<Value> values, int strength) {
        this.values = values;
        this.strength = strength;
        this.untried = TupleSet.empty(strength);
        Value[] all = values.toArray(Value[]::new);
        for (int high = 0; high < all.length; high++) {
            for (int low = 0; low < high; low++) {
                addPossible(all, low, high);
            }
        }
        this.total = untried.size();
        this.unplanned = untried.copy();
    }

    private void addPossible(Value[] all, int low, int high) {
        long clusters = common(all[low], all[high]);
        if (strength == 2 && clusters != 0) {
            untried.add(low, high);
        }
        for (int lowest = 0; strength == 3 && clusters != 0 && lowest < low; lowest++) {
            if ((common(all[lowest], all[low]) & common(all[lowest], all[high])) != 0) {
                untried.add(lowest, low, high);
            }
        }
    }

    private static long common(Value one, Value other) {
        return one.dimension() == other.dimension() ? 0 : one.clusters() & other.clusters();
    }

    int total() {
        return total;
    }

    /** Omits the tuples that an earlier exploration has tried. */
    void resume(CombinationCoverage before) {
        untried.retainAll(before.untried(strength));
        unplanned.retainAll(untried);
    }

    boolean hasNext() {
        return !unplanned.isEmpty();
    }

    Row next(long seed) {
        // counting the triples of a candidate takes far longer than counting its pairs
        int candidates = strength == 2 ? 8 : 2;
        Row best = candidate(new KeyedDraw(seed, "explore", "row", 0));
        int bestGain = gain(best);
        for (int i = 1; i < candidates; i++) {
            Row row = candidate(new KeyedDraw(seed, "explore", "row", i));
            int gain = gain(row);
            if (gain > bestGain) {
                best = row;
                bestGain = gain;
            }
        }
        unplanned.removeWithin(best.values.stream().toArray());
        return best;
    }

    private int gain(Row row) {
        return unplanned.countWithin(row.values.stream().toArray());
    }

    private Row candidate(KeyedDraw draw) {
        int[] tuple = unplanned.pick(draw.unit("tuple"));
        long clusters = IntStream.of(tuple)
                .mapToLong(index -> values.get(index).clusters())
                .reduce(-1, (a, b) -> a & b);
        int cluster = draw.oneOf(
                "cluster",
                BitSet.valueOf(new long[] {clusters}).stream().boxed().toList());
        BitSet row = new BitSet();
        BitSet dimensions = new BitSet();
        int faults = 0;
        for (int index : Ints.concat(tuple, shuffled(draw.bits("order")))) {
            Value value = values.get(index);
            boolean isFault = value.source() == CombinationSpace.Source.FAULT;
            if (value.isIn(cluster) && !dimensions.get(value.dimension()) && (!isFault || faults < FAULTS_PER_ROW)) {
                row.set(index);
                dimensions.set(value.dimension());
                faults += isFault ? 1 : 0;
            }
        }
        return new Row(cluster, row);
    }

    private int[] shuffled(long key) {
        int[] order = new int[values.size()];
        for (int i = 0; i < order.length; i++) {
            int other = (int) Draws.below(Mix.mix(key, i), i + 1);
            order[i] = order[other];
            order[other] = i;
        }
        return order;
    }

    /** Records that a run had these values, whose indexes are in ascending order. */
    void tried(int[] row) {
        untried.removeWithin(row);
        unplanned.retainAll(untried);
    }

    CombinationCoverage.Tuples coverage() {
        return CombinationCoverage.Tuples.of(total, untried);
    }
}
