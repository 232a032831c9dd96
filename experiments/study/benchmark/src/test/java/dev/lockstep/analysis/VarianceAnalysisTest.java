package dev.lockstep.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.analysis.Sensitivity.Effect;
import dev.lockstep.sweep.Axis;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.DoubleBinaryOperator;
import org.junit.jupiter.api.Test;

class VarianceAnalysisTest {

    private static final int SEEDS = 40;

    private final Random random = new Random(19);

    /** Over 0 to 3 the variance of x is 1.25, that of 2 y is 5, and that of chance is 1. */
    @Test
    void sumsAreSplitByTheVarianceOfWhatIsAdded() {
        Sensitivity split = grid((x, y) -> x + 2 * y, 1, 0);
        assertThat(split.parameters()).extracting(Effect::path).containsExactly("x", "y");
        assertThat(split.parameters().get(0).alone()).isCloseTo(1.25 / 7.25, within(0.02));
        assertThat(split.parameters().get(1).alone()).isCloseTo(5 / 7.25, within(0.02));
        assertThat(split.parameters().get(1).withOthers()).isCloseTo(5 / 7.25, within(0.02));
        assertThat(split.interplay()).isCloseTo(0, within(0.01));
        assertThat(split.chance()).isCloseTo(1 / 7.25, within(0.02));
    }

    /** (x - 1.5) (y - 1.5) has the mean 0 for each x and for each y. */
    @Test
    void whatNeitherDoesAloneIsInterplay() {
        Sensitivity split = grid((x, y) -> (x - 1.5) * (y - 1.5), 0, 0);
        assertThat(split.interplay()).isCloseTo(1, within(1e-9));
        assertThat(split.parameters()).allSatisfy(effect -> {
            assertThat(effect.alone()).isCloseTo(0, within(1e-9));
            assertThat(effect.withOthers()).isCloseTo(1, within(1e-9));
        });
    }

    @Test
    void aSeedThatIsBadForAllCellsIsChanceAndHidesNoParameter() {
        Sensitivity split = grid((x, y) -> x, 0, 3);
        assertThat(split.parameters().get(1).alone()).isZero();
        double chance = split.chance();
        assertThat(chance).isBetween(0.75, 0.95);
        assertThat(split.parameters().get(0).alone()).isCloseTo(1 - chance, within(1e-9));
    }

    @Test
    void aMeasureThatNeverChangesHasNothingToExplain() {
        List<Axis> axes = List.of(new Axis("x", List.of("0", "1")));
        List<Map<String, String>> cells = List.of(Map.of("x", "0"), Map.of("x", "1"));
        assertThat(new VarianceAnalysis(axes, cells, new double[][] {{4, 4}, {4, 4}}).decompose("it"))
                .isEmpty();
    }

    /** In random places between 0 and 1, 3 x has nine times the variance of y. */
    @Test
    void cellsThatAreNoGridTellWhatAParameterDoesAlone() {
        List<Map<String, String>> cells = new ArrayList<>();
        double[][] values = new double[400][2];
        for (double[] value : values) {
            double x = random.nextDouble();
            double y = random.nextDouble();
            cells.add(Map.of("x", "" + x, "y", "" + y));
            value[0] = 3 * x + y;
            value[1] = 3 * x + y;
        }
        List<Axis> axes = List.of(axis("x", cells), axis("y", cells));
        Sensitivity split =
                new VarianceAnalysis(axes, cells, values).decompose("it").orElseThrow();
        assertThat(split.parameters().get(0).alone()).isCloseTo(0.9, within(0.05));
        assertThat(split.parameters().get(1).alone()).isCloseTo(0.1, within(0.05));
        assertThat(split.parameters().get(0).withOthers()).isNull();
        assertThat(split.interplay()).isNull();
    }

    private static Axis axis(String path, List<Map<String, String>> cells) {
        return new Axis(path, cells.stream().map(cell -> cell.get(path)).toList());
    }

    /** Four times four cells; chance is drawn for each run, and for each seed. */
    private Sensitivity grid(DoubleBinaryOperator truth, double deviationOfRuns, double deviationOfSeeds) {
        List<String> steps = List.of("0", "1", "2", "3");
        List<Map<String, String>> cells = new ArrayList<>();
        double[][] values = new double[16][SEEDS];
        double[] ofSeeds = random.doubles(SEEDS)
                .map(any -> deviationOfSeeds * random.nextGaussian())
                .toArray();
        for (int cell = 0; cell < values.length; cell++) {
            int x = cell / 4;
            int y = cell % 4;
            cells.add(Map.of("x", steps.get(x), "y", steps.get(y)));
            for (int seed = 0; seed < SEEDS; seed++) {
                values[cell][seed] =
                        truth.applyAsDouble(x, y) + ofSeeds[seed] + deviationOfRuns * random.nextGaussian();
            }
        }
        return new VarianceAnalysis(List.of(new Axis("x", steps), new Axis("y", steps)), cells, values)
                .decompose("it")
                .orElseThrow();
    }
}
