package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DesignTest {

    private static final int CELLS = 64;

    @Tag("ci")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "GRID")
    void aDesignIsTheSameForItsSeedAndAnotherForAnother(Design.Kind kind) {
        assertThat(cells(kind, 7)).isEqualTo(cells(kind, 7)).hasSize(CELLS).isNotEqualTo(cells(kind, 8));
    }

    /** Each parameter by itself: 64 parts of its range with one cell in each. */
    @ParameterizedTest
    @EnumSource(names = {"LATIN_HYPERCUBE", "SOBOL"})
    void noPartOfARangeIsLeftOut(Design.Kind kind) {
        IntFunction<double[]> places = DesignPoints.of(new Design(kind, CELLS, 3), 5);
        List<double[]> points =
                java.util.stream.IntStream.range(0, CELLS).mapToObj(places).toList();
        for (int dimension = 0; dimension < 5; dimension++) {
            SortedSet<Integer> parts = new TreeSet<>();
            for (double[] point : points) {
                parts.add((int) (point[dimension] * CELLS));
            }
            assertThat(parts).hasSize(CELLS);
        }
    }

    /** Two parameters together: in a Sobol design of 64 cells each of 8 x 8 squares has one. */
    @Test
    void aSobolDesignFillsThePlane() {
        IntFunction<double[]> places = DesignPoints.of(new Design(Design.Kind.SOBOL, CELLS, 3), 2);
        SortedSet<Integer> squares = new TreeSet<>();
        for (int point = 0; point < CELLS; point++) {
            double[] place = places.apply(point);
            squares.add((int) (place[0] * 8) * 8 + (int) (place[1] * 8));
        }
        assertThat(squares).hasSize(CELLS);
    }

    @Test
    void whatIsDrawnTwiceIsOneCell() {
        SweepPlan plan = sweep().parameter("nodes=3..5")
                .design(new Design(Design.Kind.RANDOM, 50, 1))
                .plan();
        assertThat(plan.cells()).hasSize(3);
        assertThat(plan.axes().get(0).values()).containsExactlyInAnyOrder("3", "4", "5");
    }

    @Test
    void aDesignThatDrawsNeedsANumberOfCells() {
        assertThatThrownBy(() -> new Design(Design.Kind.SOBOL, 0, 1))
                .isInstanceOf(InvalidInputException.class)
                .hasMessage(
                        "design.cells=0 must be between 1 and 100000: the number of combinations that the Sobol design samples");
        assertThatThrownBy(() -> new Design(Design.Kind.GRID, 5, 1))
                .hasMessageContaining("which runs every combination");
    }

    private static List<String> cells(Design.Kind kind, long seed) {
        return sweep()
                .parameter("nodes=3..90")
                .parameter("network.loss=0..1")
                .parameter("duration=1s..9s")
                .design(new Design(kind, CELLS, seed))
                .plan()
                .cells()
                .stream()
                .map(Cell::text)
                .toList();
    }

    private static Sweep sweep() {
        return Sweep.of(ScenarioTree.parse("{name: base, protocol: echo}"));
    }
}
