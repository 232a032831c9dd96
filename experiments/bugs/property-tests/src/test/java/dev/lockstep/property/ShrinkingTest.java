package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.host.DiskFate;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.sampling.FullSample;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScheduledAction;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.shrink.ScenarioText;
import dev.lockstep.shrink.WorkloadSimplifier;
import dev.lockstep.workload.OperationKinds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.Tag;

/** How values shrink, without simulations: by what they are. */
@Tag("ci")
class ShrinkingTest {

    private static final ScenarioSpace SPACE = new ScenarioSpace(
            Protocols.named("raft"),
            List.of(3, 5, 7),
            3,
            Duration.ofSeconds(30),
            8,
            4,
            List.of(FaultKind.values()),
            List.of(LinkOrdering.values()),
            Duration.ofSeconds(8),
            false,
            false,
            List.of(),
            null);

    private static final Arbitrary<Scenario> SCENARIOS = SPACE.scenarios();

    @Property(tries = 10, seed = "1")
    void fixedOptionsThatEnableOperationsGetAWorkload(@ForAll long seed) {
        ScenarioSpace space = new ScenarioSpace(
                Protocols.named("swim"),
                List.of(3),
                1,
                Duration.ofSeconds(10),
                0,
                0,
                List.of(),
                List.of(LinkOrdering.values()),
                null,
                false,
                false,
                List.of("options.extensions.userEvents.enabled=true"),
                null);

        assertThat(OperationKinds.usedBy(draw(space.scenarios(), seed).value().workload()))
                .isNotEmpty()
                .doesNotContain(OperationKind.GET);
    }

    @Example
    void scenariosHaveTheOptionsAndFaultsOfExploration() {
        List<Scenario> scenarios = LongStream.range(0, 40)
                .mapToObj(seed -> draw(SCENARIOS, seed).value())
                .toList();

        assertThat(scenarios.stream().map(Scenario::options).distinct()).hasSizeGreaterThan(20);
        assertThat(scenarios.stream()
                        .flatMap(scenario -> scenario.faults().faults().stream())
                        .map(FaultKind::of))
                .contains(FaultKind.CRASH, FaultKind.PARTITION, FaultKind.OTHER);
        assertThat(scenarios).allMatch(scenario -> scenario.faults().size() <= SPACE.faults());
        assertThat(scenarios).noneMatch(scenario -> scenario.deployment().clientsGiveUp());
    }

    @FullSample(tries = 200)
    @Property(tries = 100, seed = "1")
    void everyDrawnScenarioIsValidAndHealsInTime(@ForAll long seed) {
        requireSound(draw(SCENARIOS, seed).value());
    }

    @Tag("slow")
    @Tag("full")
    @FullSample(tries = 10)
    @Property(tries = 2, seed = "1")
    void everyScenarioOnTheWayDownIsValidHealsInTimeAndIsSimpler(@ForAll long seed) {
        Random random = new Random(seed);
        Shrinkable<Scenario> current = draw(SCENARIOS, seed);
        List<Shrinkable<Scenario>> simpler = shuffled(current.shrink(), random);
        while (!simpler.isEmpty()) {
            for (Shrinkable<Scenario> candidate :
                    simpler.subList(0, Math.min(SampleSize.either(4, 10), simpler.size()))) {
                requireSound(candidate.value());
                assertThat(candidate.distance()).isLessThan(current.distance());
            }
            current = simpler.get(0);
            simpler = shuffled(current.shrink(), random);
        }
    }

    @FullSample(tries = 50)
    @Property(tries = 15, seed = "1")
    void whatEveryScenarioCausesShrinksToOneInWhichNothingHappens(@ForAll long seed) {
        Scenario simplest = shrunk(draw(SCENARIOS, seed), scenario -> true);

        assertThat(simplest.faults()).isEqualTo(FaultPlan.NONE);
        assertThat(simplest.administration()).isEmpty();
        assertThat(simplest.cluster()).isEqualTo(new Cluster(3, 1));
        if (!simplest.network().equals(NetworkConfig.defaults())) {
            Scenario plain =
                    simplest.toBuilder().network(NetworkConfig.defaults()).build();
            assertThat(new FaultModel(simplest).admits(plain))
                    .as("a faster network stays only if the default one would be harsher")
                    .isFalse();
        }
        assertThat(simplest.workload()).isEqualTo(WorkloadSimplifier.PLAIN);
        assertThat(simplest.duration()).isEqualTo(Duration.ofSeconds(10));
    }

    @FullSample(tries = 50)
    @Property(tries = 15, seed = "1")
    void whatOneKindOfFaultCausesShrinksToOneShortFaultOfThatKind(@ForAll long seed) {
        Predicate<Scenario> fails = scenario -> scenario.faults().faults().stream()
                .anyMatch(fault -> fault instanceof NodeFault.Crash crash && crash.disk() != DiskFate.KEEP);
        Shrinkable<Scenario> drawn = draw(SCENARIOS, seed);

        if (fails.test(drawn.value())) {
            assertThat(shrunk(drawn, fails).faults().toString())
                    .matches("crash node \\d at (\\ds|\\d0*[mu]s), restart after (1s|\\d0*[mu]s), disk LOSE_UNSYNCED");
        }
    }

    @FullSample(tries = 50)
    @Property(tries = 15, seed = "1")
    void whatOneActionCausesShrinksToThatAction(@ForAll long seed) {
        Shrinkable<Scenario> drawn = draw(SCENARIOS, seed);
        List<ScheduledAction> actions = drawn.value().administration();

        if (!actions.isEmpty()) {
            ScheduledAction last = actions.getLast();
            assertThat(shrunk(drawn, scenario -> scenario.administration().contains(last))
                            .administration())
                    .containsExactly(last);
        }
    }

    @FullSample(tries = 50)
    @Property(tries = 15, seed = "1")
    void plansNetworksAndWorkloadsShrinkByThemselves(@ForAll long seed) {
        assertThat(shrunk(draw(SPACE.faultPlans(), seed), plan -> true)).isEqualTo(FaultPlan.NONE);
        assertThat(shrunk(draw(SPACE.networks(), seed), network -> true)).isEqualTo(NetworkConfig.defaults());
        assertThat(shrunk(draw(SPACE.workloads(), seed), workload -> true)).isEqualTo(WorkloadSimplifier.PLAIN);
        assertThat(shrunk(draw(SPACE.clusters(), seed), cluster -> true)).isEqualTo(new Cluster(3, 1));
    }

    @FullSample(tries = 50)
    @Property(tries = 15, seed = "1")
    void plansOnTheirOwnFitTheSmallestCluster(@ForAll long seed) {
        draw(SPACE.faultPlans(), seed)
                .value()
                .validate(
                        new Cluster(3, 0), List.of("leader", "previous leader", "follower"), new Behaviours(List.of()));
    }

    @FullSample(tries = 50)
    @Property(tries = 15, seed = "1")
    void scenariosReadBackFromTheirText(@ForAll long seed) {
        Scenario scenario = draw(SCENARIOS, seed).value();

        assertThat(Scenario.fromYaml(ScenarioText.of(scenario)).toBuilder()
                        .name(scenario.name())
                        .build())
                .isEqualTo(scenario);
    }

    private static void requireSound(Scenario scenario) {
        scenario.validated();
        for (Fault fault : scenario.faults().faults()) {
            assertThat(FaultType.span(fault)).as(fault.text()).isNotNull();
            assertThat(fault.at().plus(FaultType.span(fault)).plusSeconds(8)).isLessThan(scenario.duration());
        }
    }

    /** Some of the values, in any order. */
    private static <T> List<T> shuffled(Stream<T> values, Random random) {
        List<T> shuffled = values.limit(40).collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(shuffled, random);
        return shuffled;
    }

    private static <T> Shrinkable<T> draw(Arbitrary<T> arbitrary, long seed) {
        return arbitrary.generator(1_000).next(new Random(seed));
    }

    /** Takes the first simpler value that fails, again and again. */
    static <T> T shrunk(Shrinkable<T> drawn, Predicate<T> fails) {
        Shrinkable<T> current = drawn;
        Optional<Shrinkable<T>> next = Optional.of(drawn);
        while (next.isPresent()) {
            current = next.get();
            next = current.shrink()
                    .filter(simpler -> fails.test(simpler.value()))
                    .findFirst();
        }
        return current.value();
    }
}
