package dev.lockstep.tuning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.data.ByteSize;
import dev.lockstep.data.DurationText;
import dev.lockstep.random.Mix;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.tuning.ParameterEffects.Accuracy;
import dev.lockstep.tuning.ParameterEffects.Effect;
import dev.lockstep.tuning.ParameterEffects.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class EffectAnalysisTest {

    private static final Parameter A = new Parameter("a", "1", "1..1024");
    private static final Parameter B = new Parameter("b", "1", "1..1024");
    private static final Parameter C = new Parameter("c", "1", "1..1024");
    private static final SearchSpace SPACE = new SearchSpace(List.of(A, B, C));
    private static final Seeds SEEDS = Seeds.range(1, 5);
    private static final int SIZE = SpaceFillingSample.defaultSize(3);

    /** Maps a parameter's range to -1..1, on a logarithmic scale. */
    private static double x(Setting setting, Parameter parameter) {
        return Math.log(Double.parseDouble(setting.value(parameter))) / Math.log(32) - 1;
    }

    private static SyntheticEvaluator evaluator(ToDoubleFunction<Setting> formula, double noise) {
        return new SyntheticEvaluator(formula, setting -> 0, noise);
    }

    private static ParameterEffects analyze(SearchSpace space, Evaluator evaluator, int size, Seeds seeds) {
        SpaceFillingSample sample = new SpaceFillingSample(space);
        sample.run(size, seeds, evaluator, Map.of(), () -> false);
        return new EffectAnalysis(space, sample, Map.of()).run();
    }

    private static ParameterEffects analyze(ToDoubleFunction<Setting> formula) {
        return analyze(SPACE, evaluator(formula, 0.01), SIZE, SEEDS);
    }

    private static List<String> important(ParameterEffects effects) {
        return effects.parameters().stream()
                .filter(Effect::matters)
                .map(Effect::path)
                .toList();
    }

    private static Accuracy accuracy(ParameterEffects effects) {
        return Objects.requireNonNull(effects.accuracy());
    }

    private static void assertUnranked(ParameterEffects effects, Outcome outcome) {
        assertThat(effects.outcome()).isEqualTo(outcome);
        assertThat(effects.parameters()).isEmpty();
        assertThat(effects.interactions()).isEmpty();
    }

    @Test
    void anAdditiveFunctionHasItsExactFractionsAndNoInteraction() {
        ParameterEffects effects = analyze(setting -> 31 + 10 * x(setting, A) + 20 * x(setting, B));
        assertThat(important(effects)).containsExactly("b", "a");
        assertThat(effects.parameters().get(0).alone()).isCloseTo(0.8, within(0.02));
        assertThat(effects.parameters().get(1).total()).isCloseTo(0.2, within(0.02));
        assertThat(effects.interactions()).isEmpty();
        assertThat(accuracy(effects).isLogarithmic()).isFalse();
    }

    @Test
    void aPureInteractionIsFoundAlthoughNeitherParameterActsAlone() {
        ParameterEffects effects = analyze(setting -> 20 + 10 * x(setting, A) * x(setting, C));
        assertThat(important(effects)).containsExactlyInAnyOrder("a", "c");
        assertThat(effects.parameters()).allMatch(effect -> effect.alone() < 0.02);
        assertThat(effects.interactions()).singleElement().satisfies(pair -> {
            assertThat(List.of(pair.first(), pair.second())).containsExactly("a", "c");
            assertThat(pair.fraction()).isGreaterThan(0.95);
        });
    }

    @Test
    void effectsThatMultiplyAreModelledOnALogarithmicScale() {
        ParameterEffects effects = analyze(setting -> Math.exp(3 * x(setting, A) + 2 * x(setting, B)));
        assertThat(accuracy(effects).isLogarithmic()).isTrue();
        assertThat(important(effects)).containsExactly("a", "b");
        assertThat(effects.interactions()).isEmpty();
    }

    /** Ishigami and Homma's function has first-order indices 0.31, 0.44 and 0, and one interaction of 0.24. */
    @Tag("ci")
    @Test
    void theIndicesOfTheIshigamiFunctionAreRecovered() {
        Parameter[] wide = IntStream.range(0, 3)
                .mapToObj(i -> new Parameter("p" + i, "1024", "1024.." + (1L << 50)))
                .toArray(Parameter[]::new);
        ToDoubleFunction<Setting> ishigami = setting -> {
            double[] x = IntStream.range(0, 3)
                    .mapToDouble(i -> Math.PI * (x(setting, wide[i]) - 5) / 4)
                    .toArray();
            return Math.sin(x[0]) * (1 + 0.1 * Math.pow(x[2], 4)) + 7 * Math.pow(Math.sin(x[1]), 2);
        };
        ParameterEffects effects = analyze(new SearchSpace(List.of(wide)), evaluator(ishigami, 0), 200, SEEDS);
        assertThat(effects.parameters()).extracting(Effect::path).containsExactly("p0", "p1", "p2");
        assertThat(effects.parameters().stream().mapToDouble(Effect::alone).toArray())
                .containsExactly(new double[] {0.31, 0.44, 0}, within(0.04));
        assertThat(effects.interactions())
                .singleElement()
                .satisfies(pair -> assertThat(pair.fraction()).isCloseTo(0.24, within(0.04)));
    }

    @Test
    void everyKindOfParameterCanMatter() {
        Parameter delay = new Parameter("delay", "0s", "0s..20ms");
        Parameter size = new Parameter("size", "100B", "1MiB,1KiB,32KiB");
        Parameter flag = new Parameter("flag", "true", "true,false");
        Parameter mode = new Parameter("mode", "OLD", "X,Y,Z");
        Parameter loss = new Parameter("loss", "0.0", "0,0.01,0.1");
        ToDoubleFunction<Setting> formula = setting -> Math.log1p(DurationText.parseNanos(setting.value(delay)) / 1e4)
                + Math.log((double) ByteSize.parse(setting.value(size)).bytes())
                + (setting.value(flag).equals("true") ? 4 : 0)
                + (setting.value(mode).equals("Y") ? 4 : 0);
        SearchSpace space = new SearchSpace(List.of(delay, size, flag, mode, loss));
        assertThat(important(analyze(space, evaluator(formula, 0.01), 30, SEEDS)))
                .containsExactlyInAnyOrder("delay", "size", "flag", "mode");
        assertThat(space.levels(1).values()).containsExactly("1KiB", "32KiB", "1MiB");
        assertThat(space.coordinates(Setting.START)).endsWith(Double.NaN, 0, -1, 0);
    }

    @Test
    void noiseRanksNothing() {
        ParameterEffects effects = analyze(SPACE, noise(1, false), SIZE, SEEDS);
        assertUnranked(effects, Outcome.POOR_FIT);
        assertThat(accuracy(effects).rSquared()).isLessThan(0.3);
    }

    /** Returns results that depend on the setting at random, but not on the seed. */
    private static Evaluator noise(long key, boolean isSkewed) {
        return evaluator(
                setting -> {
                    double normal = new Random(Mix.mix(key, setting.text().hashCode())).nextGaussian();
                    return isSkewed ? Math.exp(2 * normal) : 100 + normal;
                },
                0);
    }

    @Tag("validation")
    @Test
    void noiseRanksNothingInTwoHundredOfTheSmallestSamples() {
        for (int key = 0; key < 200; key++) {
            assertUnranked(
                    analyze(SPACE, noise(key, key % 2 == 0), SpaceFillingSample.required(3), SEEDS), Outcome.POOR_FIT);
        }
    }

    @Tag("validation")
    @Test
    void noisyAdditiveFunctionsRarelyShowAFalseEffect() {
        int ranked = 0;
        int wrong = 0;
        for (int i = 0; i < 200; i++) {
            Evaluator evaluator = evaluator(
                    setting -> 100 + 30 * x(setting, A) + 20 * Math.sin(2 * x(setting, B)), 0.02 + 0.02 * (i % 5));
            ParameterEffects effects = analyze(SPACE, evaluator, SIZE, Seeds.range(10L * i, 10L * i + 4));
            ranked += effects.outcome() == Outcome.RANKED ? 1 : 0;
            wrong += important(effects).contains("c") || !effects.interactions().isEmpty() ? 1 : 0;
        }
        System.out.println("ranked " + ranked + " of 200, with a false effect " + wrong);
        assertThat(ranked).isGreaterThan(150);
        assertThat(wrong).isLessThanOrEqualTo(4);
    }

    @Tag("ci")
    @Test
    void aSearchThatIsEasyToPredictDoesNotImproveTheReportedError() {
        Evaluator rough = noise(1, false);
        RecordingEvaluator line = new RecordingEvaluator(evaluator(setting -> 100 + 30 * x(setting, A), 0), () -> {});
        SPACE.levels(0).values().forEach(value -> line.evaluate(Setting.START.with(A, value), SEEDS));
        SpaceFillingSample sample = new SpaceFillingSample(SPACE);
        sample.run(SIZE, SEEDS, rough, Map.of(), () -> false);
        assertUnranked(new EffectAnalysis(SPACE, sample, line.results()).run(), Outcome.POOR_FIT);
    }

    @Test
    void aHeldOutResultDoesNotAffectItsOwnPrediction() {
        ToDoubleFunction<Setting> formula = setting -> 100 + 30 * x(setting, A);
        SyntheticEvaluator plain = evaluator(formula, 0);
        Accuracy before = accuracy(analyze(SPACE, plain, SIZE, SEEDS));
        Setting outlier = plain.asked.get(0);
        Accuracy after = accuracy(analyze(
                SPACE,
                evaluator(setting -> setting.equals(outlier) ? 1e6 : formula.applyAsDouble(setting), 0),
                SIZE,
                SEEDS));
        int index = after.predictions().stream()
                .map(ParameterEffects.Prediction::measured)
                .toList()
                .indexOf(1e6);
        assertThat(after.predictions().get(index).predicted())
                .isEqualTo(before.predictions().get(index).predicted());
    }

    @Test
    void aSampleThatTheBudgetEndsEarlyRanksNothing() {
        SyntheticEvaluator evaluator = evaluator(setting -> 2 + x(setting, A), 0);
        SpaceFillingSample sample = new SpaceFillingSample(SPACE);
        sample.run(SIZE, SEEDS, evaluator, Map.of(), () -> !evaluator.asked.isEmpty());
        ParameterEffects effects = new EffectAnalysis(SPACE, sample, Map.of()).run();
        assertUnranked(effects, Outcome.TOO_FEW_RUNS);
        assertThat(effects.sample().isCutOff()).isTrue();
    }

    @Test
    void nothingRunsIfNothingCouldBeRanked() {
        SyntheticEvaluator evaluator = evaluator(setting -> 1, 0);
        List<Parameter> flags = List.of(new Parameter("a", "x", "x,y"), new Parameter("b", "x", "x,y"));
        assertUnranked(analyze(new SearchSpace(flags), evaluator, SIZE, SEEDS), Outcome.TOO_FEW_SETTINGS);
        assertUnranked(analyze(new SearchSpace(List.of(A)), evaluator, SIZE, SEEDS), Outcome.ONE_PARAMETER);
        assertUnranked(analyze(SPACE, evaluator, 0, SEEDS), Outcome.TOO_FEW_RUNS);
        assertThat(evaluator.asked).isEmpty();
    }

    @Test
    void aGoalThatBarelyVariesIsNotBlamedOnTheModel() {
        Evaluator flat = evaluator(
                setting -> 100 + 0.1 * new Random(Mix.mix(1, setting.text().hashCode())).nextDouble(), 0);
        assertUnranked(analyze(SPACE, flat, SIZE, SEEDS), Outcome.NEARLY_CONSTANT);
    }

    @Test
    void aGoalThatDependsOnlyOnTheSeedBarelyVaries() {
        Evaluator bySeed = new Evaluator() {
            @Override
            public void validate(Setting setting) {}

            @Override
            public Evaluation evaluate(Setting setting, Seeds seeds) {
                return evaluator(any -> 100.0 + 10 * seeds.at(0), 0).evaluate(setting, seeds);
            }
        };
        assertUnranked(analyze(SPACE, bySeed, SIZE, SEEDS), Outcome.NEARLY_CONSTANT);
    }

    @Test
    void aConstantGoalRanksNothing() {
        assertUnranked(analyze(SPACE, evaluator(setting -> 0.1, 0), SIZE, SEEDS), Outcome.CONSTANT);
    }

    @Test
    void invalidSettingsAndMissingValuesAreCountedAndNotTakenForZero() {
        ToDoubleFunction<Setting> formula = setting -> x(setting, B) > 0.6 ? Double.NaN : 100 + 30 * x(setting, A);
        SyntheticEvaluator evaluator = new SyntheticEvaluator(formula, setting -> x(setting, A), 0.01)
                .withoutValueWhere(setting -> x(setting, C) > 0.6);
        ParameterEffects effects = analyze(SPACE, evaluator, SIZE, SEEDS);
        assertThat(important(effects)).containsExactly("a");
        assertThat(effects.sample().invalid()).isPositive();
        assertThat(effects.sample().infeasible()).isPositive();
        assertThat(effects.sample().withoutValue())
                .isPositive()
                .isEqualTo(SIZE - effects.sample().measured());
    }

    @Test
    void aSpaceThatIsMostlyInvalidRanksNothing() {
        assertUnranked(
                analyze(setting -> x(setting, B) > -0.6 ? Double.NaN : 2 + x(setting, A)), Outcome.MOSTLY_MISSING);
    }
}
