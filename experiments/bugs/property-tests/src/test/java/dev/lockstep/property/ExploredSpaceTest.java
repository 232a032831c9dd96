package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cluster.TestDirectory;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.Faults;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioBuilder;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutionResult.Status;
import net.jqwik.api.lifecycle.TryExecutor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ExploredSpaceTest {

    interface Parameters {
        void defaults(@Simulated(protocol = "echo") Scenario scenario);

        void fixedDuration(@Simulated(protocol = "echo", duration = "20s") Scenario scenario);

        void crashes(@Simulated(protocol = "raft", kinds = FaultKind.CRASH) Scenario scenario);

        void limited(
                @ForAll
                        @Simulated(
                                protocol = "raft",
                                kinds = FaultKind.CRASH,
                                nodes = 5,
                                clients = 1,
                                faults = 4,
                                orderings = LinkOrdering.IN_ORDER,
                                actions = 0,
                                liveness = false)
                        Scenario scenario);
    }

    @Tag("ci")
    @Test
    void triesHaveActionsAndDeadlinesByDefault() {
        assertThat(sample("crashes", 20))
                .anyMatch(scenario -> !scenario.administration().isEmpty())
                .anyMatch(scenario -> scenario.checks().synchronousHop() != null);
    }

    @Tag("ci")
    @Test
    void writtenAttributesApplyEvenIfTheyEqualTheirDefaults() {
        RunningProperty property = property("limited");

        assertThat(values(ExploredSpace.scenarios(annotation("limited"), property), 15))
                .anyMatch(property.explored()::contains)
                .allSatisfy(scenario -> {
                    assertThat(scenario.cluster()).isEqualTo(new Cluster(5, 1));
                    assertThat(scenario.network().ordering()).isEqualTo(LinkOrdering.IN_ORDER);
                    assertThat(scenario.administration()).isEmpty();
                    assertThat(scenario.checks().synchronousHop()).isNull();
                    assertThat(scenario.checks().liveness()).isNull();
                    assertThat(scenario.faults().flattened().filter(fault -> !(fault instanceof Fault.Heal)))
                            .hasSizeLessThanOrEqualTo(4)
                            .allMatch(fault -> FaultKind.of(fault) == FaultKind.CRASH);
                });
    }

    @Test
    void aDurationGivesOnlyBoundedRuns() {
        assertThat(sample("fixedDuration", 3))
                .isEqualTo(values(ScenarioSpace.of(annotation("fixedDuration")).scenarios(), 3));
    }

    @Test
    void theSeedDeterminesTheTries() {
        assertThat(sample("crashes", 4)).isEqualTo(sample("crashes", 4));
    }

    @Test
    void aChangedScenarioHasDerivedDeadlinesInsteadOfTheGeneratedOnes() {
        Scenario late = echo().checks(Checks.defaults().withRecovery(Duration.ofNanos(1)))
                .build();
        RunningProperty property = property("defaults");

        assertThat(attempt(property, late, scenario -> Simulations.check(scenario, 1)))
                .isEqualTo(Status.FALSIFIED);
        assertThat(attempt(
                        property,
                        late,
                        scenario -> assertThat(Simulations.check(
                                                scenario.toBuilder().nodes(4).build(), 1)
                                        .verdicts())
                                .containsKey("recovery")))
                .isEqualTo(Status.SATISFIED);
        assertThat(property.omissions().lines()).isEmpty();
    }

    @Test
    void aChangedScenarioIsStillCheckedForProgress() {
        Consumer<Scenario> body =
                scenario -> Simulations.check(scenario.toBuilder().nodes(3).build(), 1);
        String rest =
                ", nodes: 5, duration: 100s, checks: {watchdog: null}, workload: {closedLoop: {thinkTime: 500ms}}}";

        assertThat(List.of("raft", "raft-stalling"))
                .map(protocol -> Scenario.fromYaml("{protocol: " + protocol + rest))
                .map(scenario -> attempt(property("defaults"), scenario, body))
                .containsExactly(Status.SATISFIED, Status.FALSIFIED);
    }

    @Test
    void aPropertyIsCalledOnceWithTheTrueResultOfAnUndecidedRun() {
        List<CheckStatus> seen = new ArrayList<>();
        Consumer<Scenario> body = scenario -> {
            seen.add(Simulations.check(scenario, 1).status());
            assertThat(seen).endsWith(CheckStatus.PASSED);
        };

        assertThat(attempt(property("defaults"), undecided(), body)).isEqualTo(Status.FALSIFIED);
        assertThat(seen).containsExactly(CheckStatus.UNDECIDED);
    }

    @Test
    void aGeneratedFaultNeedNotHappen() {
        Scenario vacant = Scenario.fromYaml(
                "{protocol: raft, nodes: 3, duration: 5s, faults: [crash: {node: previous leader, at: 2s}]}");
        Consumer<Scenario> body =
                scenario -> assertThat(Simulations.check(scenario, 1).status()).isEqualTo(CheckStatus.PASSED);

        assertThat(Runner.run(vacant, 1).status()).isEqualTo(CheckStatus.UNDECIDED);
        assertThat(attempt(property("defaults"), vacant, body)).isEqualTo(Status.SATISFIED);
    }

    @Test
    void aNewNameAndDescriptionKeepTheDeadlines() {
        Scenario late = echo().checks(Checks.defaults().withRecovery(Duration.ofNanos(1)))
                .build();
        Consumer<Scenario> body = scenario -> Simulations.check(
                scenario.toBuilder().name("mine").description("reworded").build(), 1);

        assertThat(attempt(property("defaults"), late, body)).isEqualTo(Status.FALSIFIED);
    }

    @Test
    void aChangeThatDoesNotFitARunOfExplorationDiscardsTheTry() {
        Consumer<Scenario> body = scenario ->
                scenario.toBuilder().fault(Faults.atStart().node(99).crash()).build();

        assertThat(attempt(property("defaults"), echo().build(), body)).isEqualTo(Status.INVALID);
    }

    @Test
    void noOtherFailureOfThePropertyIsDiscarded() {
        AtomicInteger calls = new AtomicInteger();
        List<Consumer<Scenario>> bodies = List.of(
                scenario -> assertThat(Simulations.check(scenario, 1).events()).isZero(),
                scenario -> {
                    RunResult result = Simulations.check(scenario, 1);
                    assertThat(result.status()).isEqualTo(CheckStatus.PASSED);
                    assertThat(result.events()).isZero();
                },
                scenario -> assertThat(Simulations.check(scenario, 1).seed()).isNotEqualTo(calls.incrementAndGet()),
                scenario -> assertThat(Integer.parseInt(scenario.protocol())).isZero());

        assertThat(bodies)
                .map(body -> attempt(property("defaults"), undecided(), body))
                .containsOnly(Status.FALSIFIED);
    }

    private static Scenario undecided() {
        return echo().checks(Checks.defaults().withRecovery(Duration.ofHours(1)))
                .fault(Faults.atStart().node(0).crash())
                .build();
    }

    private static ScenarioBuilder echo() {
        return Scenario.builder("echo").nodes(3).duration(Duration.ofSeconds(3));
    }

    private static Status attempt(RunningProperty property, Scenario scenario, Consumer<Scenario> body) {
        TryExecutor executor = parameters -> {
            try {
                body.accept((Scenario) parameters.get(0));
                return TryExecutionResult.satisfied();
            } catch (AssertionError | RuntimeException e) {
                return TryExecutionResult.falsified(e);
            }
        };
        return new ExploredTry(property)
                .execute(executor, List.of(property.explored().add(scenario)))
                .status();
    }

    private List<Scenario> sample(String name, int count) {
        return values(ExploredSpace.scenarios(annotation(name), property(name)), count);
    }

    private static List<Scenario> values(Arbitrary<Scenario> scenarios, int count) {
        return scenarios.generator(1).stream(new Random(1))
                .limit(count)
                .map(Shrinkable::value)
                .toList();
    }

    private RunningProperty property(String name) {
        return new RunningProperty(new TestDirectory(name, method(name).toString()), method(name), 0);
    }

    private static Simulated annotation(String name) {
        return method(name).getParameters()[0].getAnnotation(Simulated.class);
    }

    private static Method method(String name) {
        return Stream.of(Parameters.class.getMethods())
                .filter(method -> method.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
