package dev.lockstep.experiment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.collect.Streams;
import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.metric.Metrics;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Design;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every way to run an {@link Experiment} against every setting. A cell shows its effect, or is refused with a method that does. */
@Tag("slow")
class MethodMatrixTest {

    private static final Scenario SCENARIO = ScenarioTree.parse(
                    "{name: matrix, protocol: raft, nodes: 3, duration: 2s, workload: {rate: 20}, costs: {receiveMessage: 2ms}}")
            .bind();

    private static final List<Verb> VERBS =
            List.of(Verb.RUN, Verb.REAL, Verb.CAPACITY, Verb.TUNE, Verb.DIAGNOSE, Verb.BASELINE);

    /** In Java, these are a part of the scenario, a way to run it, or a query of the result. */
    private static final List<Setting> NOT_OF_EXPERIMENT =
            List.of(Setting.PROTOCOL, Setting.DURATION, Setting.REAL_THREADS, Setting.EXPORT);

    /** A heading with a unit. A search that has no value names the metric without one. */
    private static final String SHOWN_METRIC = "max latency \\(ms\\)|max latency .*\\n.*\\(ms\\)";

    @TempDir
    private Path directory;

    private record Sample(UnaryOperator<Experiment> change, Consumer<StudyResult<?>> effect) {}

    private static Sample printing(String pattern, UnaryOperator<Experiment> change) {
        return new Sample(change, result -> assertThat(text(result)).containsPattern(pattern));
    }

    private static String text(StudyResult<?> result) {
        CapturedOutput text = new CapturedOutput();
        result.print(new PrintStream(text, true, UTF_8));
        return text.toString(UTF_8);
    }

    private static Map<Setting, Sample> samples(Path directory) {
        Path out = directory.resolve("out");
        Path report = directory.resolve("report.md");
        Map<Setting, Sample> samples = new EnumMap<>(Setting.class);
        samples.put(Setting.SCENARIO, printing("matrix", e -> e));
        samples.put(Setting.ARM, printing("(?m)^ +larger ", e -> e.compareWith("larger", other -> other.nodes(7))));
        samples.put(Setting.LIST, printing("3 or 7 nodes|nodes.* 3.* 7", e -> e.vary("nodes", 3, 7)));
        samples.put(Setting.SET, printing("7 nodes", e -> e.vary("nodes", 7)));
        samples.put(Setting.SEEDS, printing("seeds 41..42", e -> e.seeds(41, 42)));
        samples.put(Setting.MEASURE, printing(SHOWN_METRIC, e -> e.measure(Metrics.LATENCY_MAX)));
        samples.put(
                Setting.THRESHOLD,
                new Sample(
                        e -> e.threshold("latency.p50<1us"),
                        result -> assertThatThrownBy(result::assertPassed).isInstanceOf(AssertionError.class)));
        // Results do not depend on it, and only some state the number.
        samples.put(
                Setting.PARALLEL,
                new Sample(
                        e -> e.seeds(1, 3).parallel(3),
                        result -> assertThat(text(result)).doesNotContainPattern("with (?!3 )\\d+ workers?")));
        samples.put(
                Setting.OUT,
                new Sample(e -> e.saveTo(out), result -> assertThat(out).isDirectoryContaining("glob:**.{csv,json}")));
        samples.put(Setting.REPORT, new Sample(e -> e, result -> {
            result.report(report);
            assertThat(report).content().contains("matrix", "|");
            result.report(directory.resolve("table.csv"));
            assertThat(directory.resolve("table.csv")).content().containsPattern("\\n.*\\d\\.\\d");
        }));
        samples.put(Setting.PLOT, new Sample(e -> e, result -> {
            DataTable table = result.table(Metrics.LATENCY_MAX);
            table.plot(result instanceof CapacityResult ? "offered" : "seed").save(directory.resolve("figure.svg"));
            assertThat(directory.resolve("figure.svg")).content().containsPattern(SHOWN_METRIC);
        }));
        samples.put(
                Setting.CONTROL,
                printing(
                        "(?s)Differences\\n.* nodes=7 ",
                        e -> e.vary("nodes", 3, 7).control("nodes", 3)));
        samples.put(
                Setting.RANGE,
                printing(
                        "(?m)^ +0\\.00\\d+ ",
                        e -> e.varyBetween("network.loss", 0.001, 0.009).design(Design.Kind.SOBOL, 2)));
        samples.put(
                Setting.DESIGN,
                printing(
                        "3 or \\d nodes|\\d or \\d nodes",
                        e -> e.vary("nodes", 3, 5, 7, 9).design(Design.Kind.SOBOL, 2)));
        samples.put(
                Setting.CONSTRAINT,
                printing("3 or 7 nodes", e -> e.vary("nodes", 3, 7, 9).constraint("nodes < 8")));
        samples.put(
                Setting.UNTIL,
                printing("until latency.p50 .*reached", e -> e.seeds(1, 40).until("latency.p50 +-50%")));
        // without resume, the used directory would be rejected
        samples.put(Setting.RESUME, printing("2 of 2 runs", e -> {
            e.saveTo(out).run();
            return e.saveTo(out).resume();
        }));
        return samples;
    }

    private StudyResult<?> run(Verb verb, Experiment experiment) {
        return switch (verb) {
            case REAL -> experiment.runOnThreads(RealThreads.defaults().withWarmUp(Duration.ofMillis(1)));
            case CAPACITY -> experiment.capacity(0.5, 2_000);
            case TUNE -> tune(experiment.tuning().over("shuffleTies", List.of(false, true)));
            case DIAGNOSE -> experiment.diagnose();
            case BASELINE -> experiment.saveBaseline(directory.resolve("baseline.json"));
            default -> experiment.run();
        };
    }

    private static TuningResult tune(TuningExperiment tuning) {
        return tuning.samples(0).minimize(Metrics.MESSAGES_PER_OPERATION);
    }

    private static Stream<Arguments> cells() {
        return VERBS.stream()
                .flatMap(verb -> samples(Path.of("")).keySet().stream().map(setting -> Arguments.of(verb, setting)));
    }

    @ParameterizedTest
    @MethodSource("cells")
    void aCellShowsItsEffectOrIsRefusedWithAMethodThatDoes(Verb verb, Setting setting) {
        Sample sample = samples(directory).get(setting);
        Verb.Instead instead = verb.refusal(setting).orElse(null);
        Experiment base = Experiment.of(SCENARIO).seeds(1, verb == Verb.REAL && instead == null ? 1 : 2);
        Experiment experiment = sample.change.apply(base);
        if (instead == null) {
            sample.effect.accept(run(verb, experiment));
            return;
        }

        Throwable refusal = catchThrowable(() -> run(verb, experiment));

        assertThat(refusal).isInstanceOf(IllegalArgumentException.class).hasMessageContaining(setting.method());
        if (instead.verb() != verb) {
            assertThat(refusal).hasMessageEndingWith("use " + instead.verb().method());
            sample.effect.accept(run(instead.verb(), experiment));
        } else if (instead.option() != null) {
            assertThat(refusal).hasMessageEndingWith("use tuning().over(...)");
            assertThat(text(tune(base.tuning().over("nodes", List.of(3, 7))))).containsPattern("nodes.*\\b7\\b");
        } else {
            assertThat(refusal).hasMessageEndingWith("leave it out");
        }
    }

    @Test
    void everySettingHasASample() {
        assertThat(Streams.concat(samples(directory).keySet().stream(), NOT_OF_EXPERIMENT.stream()))
                .containsExactlyInAnyOrder(Setting.values());
    }
}
