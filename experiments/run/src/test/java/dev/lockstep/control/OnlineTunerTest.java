package dev.lockstep.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.Tunable;
import dev.lockstep.scenario.Scenario;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OnlineTunerTest {

    /** A closed loop whose throughput is a function of two options and of the time. */
    private static final class Model {
        final Map<String, String> options = new TreeMap<>(Map.of("a", "16", "b", "16"));
        final List<String> notes = new ArrayList<>();
        Controller tuner = ControllerConfig.Tuning.defaults().create();
        final ToDoubleFunction<Model> throughput;
        Predicate<Map<String, String>> isValid = values -> true;
        ToDoubleFunction<Model> availability = model -> 1;
        int second;
        int leader;
        long succeeded;

        Model(ToDoubleFunction<Model> throughput) {
            this.throughput = throughput;
        }

        int option(String name) {
            return Integer.parseInt(options.getOrDefault(name, ""));
        }

        Model run(int seconds) {
            for (int i = 0; i < seconds; i++) {
                long operations = Math.round(throughput.applyAsDouble(this));
                succeeded += operations;
                second++;
                DecisionBuilder controls = new DecisionBuilder();
                tuner.control(window(operations), controls);
                controls.build(Duration.ZERO, "").ifPresent(decision -> {
                    assertThat(isValid.test(decision.options())).isTrue();
                    assertThat(decision.note()).isNotEmpty();
                    options.putAll(decision.options());
                    notes.add(decision.note());
                });
            }
            return this;
        }

        long count(String word) {
            return notes.stream().filter(note -> note.contains(word)).count();
        }

        @SuppressWarnings("unchecked")
        private Window window(long operations) {
            return (Window) Proxy.newProxyInstance(
                    Window.class.getClassLoader(),
                    new Class<?>[] {Window.class},
                    (proxy, method, args) -> switch (method.getName()) {
                        case "start" -> Duration.ofSeconds(second - 1L);
                        case "end" -> Duration.ofSeconds(second);
                        case "invoked", "succeeded" -> operations;
                        case "pending" -> Math.min(operations, 10);
                        case "metric" -> OptionalDouble.of(10_000.0 / Math.max(1, operations));
                        case "failed" -> 0L;
                        case "successRatio" -> OptionalDouble.of(availability.applyAsDouble(this));
                        case "groups" -> 1;
                        case "replicasOf" -> List.of(0, 1, 2);
                        case "leaderOf" -> OptionalInt.of(leader);
                        case "isUp" -> true;
                        case "isOpenLoop" -> false;
                        case "liveOptions" -> List.of(Tunable.of("a", "1..1024"), Tunable.of("b", "1..1024"));
                        case "option" -> options.get((String) args[0]);
                        case "acceptsOptions" -> isValid.test((Map<String, String>) args[0]);
                        default -> throw new UnsupportedOperationException(method.getName());
                    });
        }
    }

    private static double peak(int value, int best) {
        return 10_000 / (1 + Math.abs(StrictMath.log(value / (double) best)));
    }

    @Test
    void itFindsThePeakAndComesToRest() {
        Model model = new Model(m -> peak(m.option("a"), 128)).run(600);
        int decisions = model.notes.size();

        assertThat(model.run(1_000).notes).hasSize(decisions).last().asString().contains("at rest");
        assertThat(model.option("a")).isEqualTo(128);
    }

    @Test
    void itCrossesAPlateauOfOneOption() {
        assertThat(new Model(m -> m.option("a") < 1_000 ? 1_000 : 1_300)
                        .run(300)
                        .option("a"))
                .isEqualTo(1_024);
    }

    @Test
    void itRaisesTwoOptionsThatLimitEachOther() {
        Model model = new Model(m -> 100.0 * Math.min(m.option("a"), m.option("b"))).run(600);

        assertThat(model.options.values()).containsOnly("1024");
    }

    /** Returns a throughput that rises only if both options move in the given directions, and is otherwise {@code elsewhere}. */
    private static Model corner(int signOfA, int signOfB, int elsewhere) {
        return new Model(m -> {
            int a = Integer.compare(m.option("a"), 16);
            int b = Integer.compare(m.option("b"), 16);
            return a == signOfA && b == signOfB ? 1_500 : a == 0 && b == 0 ? 1_000 : elsewhere;
        });
    }

    @ParameterizedTest
    @CsvSource({"1,-1,1000", "-1,1,1000", "-1,-1,1000", "1,1,800", "1,-1,800", "-1,1,800", "-1,-1,800"})
    void itMakesTwoChangesThatHelpOnlyTogetherAndComesToRest(int signOfA, int signOfB, int elsewhere) {
        Model model = corner(signOfA, signOfB, elsewhere).run(900);

        assertThat(model.throughput.applyAsDouble(model)).isEqualTo(1_500);
        assertThat(model.notes).last().asString().contains("at rest");
    }

    @Test
    void itCombinesAnyValueOfAListWithAnotherChange() {
        Model model = new Model(m -> m.option("a") == 2 && m.option("b") > 16 ? 1_500 : 1_000);
        model.tuner =
                ControllerConfig.Tuning.defaults().withOver("a=2,8,16", "b").create();

        assertThat(model.run(300).options).containsEntry("a", "2").containsEntry("b", "64");
    }

    @Test
    void driftIsNotAGain() {
        assertThat(new Model(m -> 1_000 * StrictMath.pow(1.03, m.second))
                        .run(300)
                        .count("kept"))
                .isZero();
    }

    @Test
    void noiseIsRarelyAGain() {
        int misled = 0;
        for (int seed = 0; seed < 40; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Model model = new Model(m -> 1_000 * (1 + 0.08 * random.nextGaussian())).run(300);
            misled += model.count("kept") > 0 ? 1 : 0;
        }

        // the seeds are fixed; at a true rate of 10 %, more than 9 of 40 has a probability of 0.5 %
        assertThat(misled).isLessThan(10);
    }

    @Test
    void trialsCostLittleEvenIfEveryChangeIsDisastrous() {
        Model model = new Model(m -> m.option("a") == 16 && m.option("b") == 16 ? 1_000 : 10).run(300);

        assertThat(model.count("aborted")).isPositive();
        assertThat(model.succeeded).isGreaterThan(Math.round(0.98 * 300 * 1_000));
    }

    @Test
    void itSearchesAgainWhenTheLoadChanges() {
        Model model = new Model(m -> peak(m.option("a"), m.second < 600 ? 16 : 256)).run(1_200);

        assertThat(model.count("searching again")).isOne();
        assertThat(model.option("a")).isEqualTo(256);
    }

    @Test
    void aTrialThatAnElectionOrAPauseInTheLoadDisturbsIsRepeated() {
        Model model = new Model(m -> m.second >= 8 && m.second < 30 ? 0 : peak(m.option("a"), 64)).run(3);
        model.leader = 1;
        model.run(100);

        assertThat(model.notes)
                .anyMatch(note -> note.startsWith("discarded a=64: a leader changed"))
                .anyMatch(note -> note.startsWith("discarded a=64: there was no load"))
                .anyMatch(note -> note.startsWith("kept a=64"));
    }

    @Test
    void itSkipsValuesThatTheProtocolRejects() {
        Model model = new Model(m -> 100.0 * m.option("a"));
        model.isValid = values -> Integer.parseInt(values.getOrDefault("a", "1")) <= 200;

        assertThat(model.run(1_000).option("a")).isEqualTo(128);
    }

    @Test
    void itContinuesFromValuesThatAnOverrideHasSet() {
        Model model = new Model(m -> 1_000).run(300);
        model.options.put("a", "5");

        assertThat(model.run(300).options).containsEntry("a", "5");
        assertThat(model.count("searching again")).isOne();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            raft   | over: [electionTimeoutMin]              | over=electionTimeoutMin must be an option that changes without
            raft   | over: [replication.batchDely]           | did you mean replication.batchDelay?
            raft   | over: [replication.batchDelay=5ms..1ms] | must be in ascending order
            raft   | over: [replication.batchDelay=1..9]     | must have values like its current one
            raft   | over: ['replication.batchDelay=1ms,x']  | replication.batchDelay=x
            raft   | goal: latency.p98                       | did you mean
            raft   | goal: failed                            | must be throughput or a latency metric
            gossip | every: 1s                               | protocol gossip has none
            """)
    void anInvalidConfigurationIsRejectedBeforeTheRun(String protocol, String fields, String message) {
        assertThatThrownBy(() ->
                        Scenario.fromYaml("{protocol: " + protocol + ", controllers: [{tuning: {" + fields + "}}]}"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aGainThatCostsAvailabilityIsReverted() {
        Model model = new Model(m -> peak(m.option("a"), 128));
        model.availability = m -> m.option("a") > 16 ? 0.9 : 1;

        assertThat(model.run(600).count("kept")).isZero();
    }
}
