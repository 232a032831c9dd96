package dev.lockstep.explore.enumerate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Sets;
import dev.lockstep.coverage.CombinationCoverage;
import dev.lockstep.coverage.CoverageSummary;
import dev.lockstep.explore.enumerate.CombinationSpace.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoveringArrayTest {

    /** Eight dimensions of three values. The first value occurs only on one cluster, and the last only on the other. */
    private static final List<Value> VALUES = IntStream.range(0, 24)
            .mapToObj(i ->
                    new Value("v" + i, CombinationSpace.Source.SETTING, i / 3, i == 0 ? 0b01 : i == 23 ? 0b10 : 0b11))
            .toList();

    @ParameterizedTest
    @CsvSource({"2, 251, 30", "3, 1494, 150"})
    void fewRowsCoverEveryPossibleTupleAndNoOther(int strength, int possible, int maxRows) {
        CoveringArray array = new CoveringArray(VALUES, strength);
        Set<Set<Integer>> covered = new HashSet<>();
        int rows = 0;
        while (array.hasNext()) {
            Set<Integer> row = array.next(rows++).values().stream().boxed().collect(Collectors.toSet());
            assertThat(row).map(value -> value / 3).doesNotHaveDuplicates();
            assertThat(row.containsAll(List.of(0, 23))).isFalse();
            covered.addAll(Sets.combinations(row, strength));
        }

        assertThat(covered).hasSize(possible).hasSize(array.total());
        assertThat(rows).isLessThan(maxRows);
        assertThat(array.coverage().tried())
                .as("planned rows that were never run")
                .isZero();
    }

    @Test
    void untriedTuplesAreNamed() {
        List<Value> values = List.of(VALUES.get(1), VALUES.get(2), VALUES.get(3), VALUES.get(6));
        CoveringArray pairs = new CoveringArray(values, 2);
        CoveringArray triples = new CoveringArray(values, 3);
        List.of(pairs, triples).forEach(array -> array.tried(new int[] {0, 2, 3}));

        CombinationCoverage coverage = new CombinationCoverage(
                CoverageSummary.EMPTY.faults(), List.of("a", "A", "b", "c"), pairs.coverage(), triples.coverage());

        assertThat(coverage.untriedNames(2, 10)).containsExactly("A + b", "A + c");
        assertThat(coverage.untriedNames(3, 10)).containsExactly("A + b + c");
        assertThatThrownBy(() -> new CombinationCoverage(
                        coverage.singles(), List.of("a", "b"), coverage.pairs(), coverage.triples()))
                .hasMessageContaining("corrupted");
    }
}
