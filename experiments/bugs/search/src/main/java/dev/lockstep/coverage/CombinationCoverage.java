package dev.lockstep.coverage;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How far the enumeration of an exploration has got.
 *
 * @param singles the single faults, each with its target and whether it is permanent
 * @param values the faults, option values and workload settings that are combined
 */
public record CombinationCoverage(CoverageSummary.Items singles, List<String> values, Tuples pairs, Tuples triples) {

    /** Rejects corrupted sets when a file is read. */
    public CombinationCoverage {
        TupleSet.decode(2, values.size(), pairs.untried());
        TupleSet.decode(3, values.size(), triples.untried());
    }

    /**
     * The combinations of one strength.
     *
     * @param total the number that can occur
     * @param untried an encoded {@link TupleSet} of indexes into the values
     */
    public record Tuples(int total, int tried, String untried) {

        public static Tuples of(int total, TupleSet untried) {
            return new Tuples(total, total - untried.size(), untried.encode());
        }
    }

    /** Returns the pairs (2) or the triples (3). */
    public Tuples tuples(int strength) {
        return strength == 2 ? pairs : triples;
    }

    public TupleSet untried(int strength) {
        return TupleSet.decode(strength, values.size(), tuples(strength).untried());
    }

    /** Returns the names of the first untried pairs or triples. */
    public List<String> untriedNames(int strength, int limit) {
        return untried(strength).stream()
                .limit(limit)
                .map(tuple -> IntStream.of(tuple).mapToObj(values::get).collect(Collectors.joining(" + ")))
                .toList();
    }

    /** Returns whether this is the coverage of a space with these values and this many triples. */
    public boolean isOf(List<String> otherValues, int otherTriples) {
        return values.equals(otherValues) && triples.total == otherTriples;
    }

    /** Merges this coverage with that of later runs. If their spaces differ, only the later runs count. */
    CombinationCoverage plus(CombinationCoverage later) {
        return isOf(later.values, later.triples.total)
                ? new CombinationCoverage(singles.plus(later.singles), values, merged(later, 2), merged(later, 3))
                : later;
    }

    private Tuples merged(CombinationCoverage later, int strength) {
        TupleSet untried = untried(strength);
        untried.retainAll(later.untried(strength));
        return Tuples.of(tuples(strength).total, untried);
    }
}
