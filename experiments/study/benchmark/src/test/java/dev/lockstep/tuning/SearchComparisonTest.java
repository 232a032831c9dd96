package dev.lockstep.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.tuning.SearchComparison.Method;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prints how many runs each search strategy needs to reach 95 % of the best throughput. */
@Tag("validation")
class SearchComparisonTest {

    private static final int REPETITIONS = 5;

    @Test
    void theDefaultStrategyNeedsFewerRunsOnMostProblemsAndMissesTheTargetNoMoreOften() throws IOException {
        int wins = 0;
        long extraMisses = 0;
        for (TuningProblem problem : TuningProblem.simulated()) {
            SearchComparison comparison = new SearchComparison(problem, REPETITIONS);
            print(problem, comparison);
            List<Integer> model = comparison.runsToTarget(Method.MODEL);
            List<Integer> coordinate = comparison.runsToTarget(Method.COORDINATE);
            wins += model.get(REPETITIONS / 2) < coordinate.get(REPETITIONS / 2) ? 1 : 0;
            extraMisses += misses(model) - misses(coordinate);
        }
        assertThat(wins).isGreaterThanOrEqualTo(3);
        assertThat(extraMisses).isNotPositive();
    }

    private static long misses(List<Integer> runs) {
        return runs.stream().filter(count -> count == SearchComparison.NEVER).count();
    }

    private static void print(TuningProblem problem, SearchComparison comparison) {
        System.out.println(problem.name() + ": best throughput " + Math.round(comparison.best()));
        for (Method method : Method.values()) {
            List<String> runs = comparison.runsToTarget(method).stream()
                    .map(count -> count == SearchComparison.NEVER ? "never" : count.toString())
                    .toList();
            System.out.println("  " + method + ": runs to 95 % " + runs + ", to the end " + comparison.runsToEnd(method)
                    + ", final % " + comparison.finalPercent(method));
        }
    }
}
