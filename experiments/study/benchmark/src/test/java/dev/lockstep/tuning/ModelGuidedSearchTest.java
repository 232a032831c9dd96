package dev.lockstep.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sweep.Seeds;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ModelGuidedSearchTest {

    private static final Goal MORE = new Goal("throughput", true, null);
    private static final Goal LESS = new Goal("latency", false, null);
    private static final Parameter A = new Parameter("a", "1", "1..1024");
    private static final Parameter B = new Parameter("b", "1", "1..1024");
    private static final Parameter UNUSED = new Parameter("unused", "1", "1..1024");
    private static final List<Parameter> PARAMETERS = List.of(A, B, UNUSED);
    private static final Seeds SEEDS = Seeds.range(1, 5);

    private static TuningSearch search(Goal goal, Evaluator evaluator, Seeds seeds, BooleanSupplier isOver) {
        Evaluation start = Objects.requireNonNull(evaluator.evaluate(Setting.START, seeds));
        TuningSearch search = new TuningSearch(
                PARAMETERS, seeds, evaluator, new Acceptance(goal, 0.05), start, Setting.START, isOver);
        ModelGuidedSearch probes = new ModelGuidedSearch(new SearchSpace(PARAMETERS), goal, 0.05, seeds, evaluator, 3);
        search.run(started -> probes.run(started, () -> false));
        return search;
    }

    private static TuningSearch search(Goal goal, ToDoubleFunction<Setting> formula, ToDoubleFunction<Setting> excess) {
        return search(goal, new SyntheticEvaluator(formula, excess, 0.005), SEEDS, () -> false);
    }

    private static double of(Setting setting, Parameter parameter) {
        return Double.parseDouble(setting.value(parameter));
    }

    private static double smaller(Setting setting) {
        return Math.min(64, Math.min(of(setting, A), of(setting, B)));
    }

    @Tag("ci")
    @Test
    void twoChangesThatOnlyHelpTogetherAreFoundAndANeedlessOneIsUndone() {
        TuningSearch search = search(MORE, ModelGuidedSearchTest::smaller, setting -> 0);
        assertThat(smaller(search.setting())).isEqualTo(64);
        assertThat(search.setting().changes()).containsOnlyKeys("a", "b");
    }

    @Test
    void needlessChangesAreUndoneEvenIfOneIsInvalidWithoutTheOther() {
        Evaluator evaluator = new SyntheticEvaluator(
                setting -> of(setting, UNUSED) > of(setting, B) ? Double.NaN : Math.min(64, of(setting, A)),
                setting -> 0,
                0.001);
        Setting known = Setting.START.with(A, "64").with(B, "8").with(UNUSED, "4");
        Evaluation start = Objects.requireNonNull(evaluator.evaluate(Setting.START, SEEDS));
        TuningSearch search =
                new TuningSearch(PARAMETERS, SEEDS, evaluator, new Acceptance(MORE, 0.05), start, known, () -> false);
        search.run(started -> {});
        assertThat(search.setting().assignments()).containsExactly("a=64");
    }

    @Tag("ci")
    @Test
    void aGoalThatIsNegativeCanBeMinimized() {
        assertThat(smaller(
                        search(LESS, setting -> -smaller(setting), setting -> 0).setting()))
                .isEqualTo(64);
    }

    @Tag("ci")
    @Test
    void aSmallFeasibleRegionIsFoundFromAnInfeasibleStart() {
        TuningSearch search = search(
                MORE,
                setting -> of(setting, A),
                setting -> Math.max(
                        0, Math.abs(Math.log(of(setting, A) / 32)) + Math.abs(Math.log(of(setting, B) / 8)) - 0.8));
        assertThat(search.best().meetsBounds()).isTrue();
        assertThat(search.steps().get(0).path()).isEqualTo(Step.MODEL);
    }

    @Tag("ci")
    @Test
    void invalidSettingsAndMissingValuesAreNotTakenForTheMinimum() {
        SyntheticEvaluator evaluator = new SyntheticEvaluator(
                        setting -> of(setting, B) > 128 ? Double.NaN : 1 / smaller(setting), setting -> 0, 0.005)
                .withoutValueWhere(setting -> of(setting, A) > 128);
        Setting found = search(LESS, evaluator, SEEDS, () -> false).setting();
        assertThat(List.of(of(found, A), of(found, B))).allMatch(value -> value >= 64 && value <= 128);
    }

    @Tag("ci")
    @Test
    void aRejectedProposalIsNotRepeatedWithAnEquivalentSetting() {
        Evaluator evaluator = new Evaluator() {
            @Override
            public Evaluation evaluate(Setting setting, Seeds seeds) {
                // Any change gains 10 % on average, which is not significant.
                double[] changed = seeds.count() == 1 ? new double[] {110} : new double[] {150, 100, 100, 100, 100};
                List<Double> values = IntStream.range(0, seeds.count())
                        .mapToObj(i -> setting.changes().isEmpty() ? 100 : changed[i] + 1e-3 * of(setting, A))
                        .toList();
                return new Evaluation(values, Collections.nCopies(values.size(), 0.0), new TreeMap<>(), List.of());
            }

            @Override
            public void validate(Setting setting) {}
        };
        assertThat(search(MORE, evaluator, SEEDS, () -> false).steps())
                .filteredOn(step -> step.path().equals(Step.MODEL))
                .hasSize(1);
    }

    @Test
    void theProbesEndWithTheBudget() {
        SyntheticEvaluator evaluator = new SyntheticEvaluator(ModelGuidedSearchTest::smaller, setting -> 0, 0);
        assertThat(search(MORE, evaluator, SEEDS, () -> evaluator.asked.size() >= 3)
                        .isStopped())
                .isTrue();
        assertThat(evaluator.asked).hasSize(3);
    }

    @Test
    void theBestProbeIsTriedWhenTheTimeForProbesIsUp() {
        SyntheticEvaluator evaluator = new SyntheticEvaluator(ModelGuidedSearchTest::smaller, setting -> 0, 0.005);
        Evaluation start = evaluator.evaluate(Setting.START, SEEDS);
        TuningSearch search = new TuningSearch(
                PARAMETERS,
                SEEDS,
                evaluator,
                new Acceptance(MORE, 0.05),
                start,
                Setting.START,
                () -> evaluator.asked.size() >= 5);
        ModelGuidedSearch probes = new ModelGuidedSearch(new SearchSpace(PARAMETERS), MORE, 0.05, SEEDS, evaluator, 3);

        search.run(started -> probes.run(started, () -> evaluator.asked.size() >= 4));

        assertThat(smaller(search.setting())).isGreaterThan(1);
        assertThat(evaluator.asked).hasSize(5);
    }

    /** At a true rate of 5 %, more than 17 of 200 has a probability of 1.2 %. */
    @Tag("validation")
    @Test
    void selectingTheBestOfNoisyProbesDoesNotRaiseTheFalsePositiveRate() {
        int found = 0;
        for (long first = 1; first < 4_000; first += 20) {
            Evaluator flat = new SyntheticEvaluator(setting -> 100, setting -> 0, 0.2);
            Setting setting = search(MORE, flat, Seeds.range(first, first + 4), () -> false)
                    .setting();
            found += setting.changes().isEmpty() ? 0 : 1;
        }
        assertThat(found).isLessThanOrEqualTo(17);
    }
}
