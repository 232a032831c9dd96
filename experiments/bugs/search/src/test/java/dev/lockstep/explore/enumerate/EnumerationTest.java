package dev.lockstep.explore.enumerate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.coverage.CombinationCoverage;
import dev.lockstep.coverage.CoverageSummary;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.Steps;
import dev.lockstep.explore.Tried;
import dev.lockstep.explore.generate.ClusterGenerator;
import dev.lockstep.explore.hunt.Explorations;
import dev.lockstep.explore.hunt.Hunt;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.fault.FaultType;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Seeds;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class EnumerationTest {

    private static final ClusterGenerator REGISTER = new ClusterGenerator(StartingPoint.of("register"), Pins.NONE);
    private static final Set<FaultType> ALL_KINDS = EnumSet.allOf(FaultType.class);

    @Test
    void aProtocolThatDeclaresNothingGetsTheGenericFaults() {
        assertThat(new Enumeration(REGISTER, null).coverage().singles().unreached())
                .contains(
                        "no fault",
                        "crash (TORN_TAIL) on all replicas",
                        "oneWay (outgoing) on replica 0 with a client",
                        "trigger on the cluster")
                .noneMatch(name -> name.matches(".*(permanent|byzantine|WIPE|diskFull|kill).*"));
    }

    @Test
    void declarationsAddRolesBehavioursPermanentFaultsAndBoundaryValues() {
        Scenario pbft = StartingPoint.of("pbft");
        CombinationCoverage coverage = new Enumeration(new ClusterGenerator(pbft, Pins.NONE), null).coverage();

        assertThat(pbft.deployment().behaviours())
                .filteredOn(behaviour -> !behaviour.isForClients())
                .isNotEmpty()
                .allSatisfy(behaviour -> assertThat(coverage.singles().unreached())
                        .contains(
                                "byzantine (" + behaviour.name() + ") on follower",
                                "permanent byzantine (" + behaviour.name() + ") on primary with a client"));
        assertThat(coverage.values())
                .filteredOn(name -> name.startsWith("options.log.checkpointInterval"))
                .containsExactlyInAnyOrder("options.log.checkpointInterval=1", "options.log.checkpointInterval=32");
    }

    @Test
    void theFirstRunHasNoFaultAndAllSingleFaultsPrecedeThePairs() {
        Enumeration enumeration = new Enumeration(REGISTER, null);

        assertThat(advance(enumeration, 0, 1, ALL_KINDS).singles().reached()).containsExactly("no fault");
        CombinationCoverage coverage =
                advance(enumeration, 1, enumeration.coverage().singles().total(), ALL_KINDS);
        assertThat(coverage.singles().unreached()).isEmpty();
        assertThat(coverage.pairs().tried()).isZero();
    }

    @Test
    void aFaultWithoutEffectStaysUntried() {
        CombinationCoverage coverage =
                advance(new Enumeration(REGISTER, null), 0, 400, EnumSet.complementOf(EnumSet.of(FaultType.PAUSE)));

        assertThat(coverage.singles().unreached()).hasSize(3).allMatch(name -> name.startsWith("pause"));
        assertThat(coverage.untriedNames(2, 1_000)).isNotEmpty().allMatch(name -> name.contains("pause"));
    }

    @Test
    void shardsMergeAndResumeWithoutRepeatingWhatWasTried() {
        CoverageSummary first =
                CoverageSummary.EMPTY.withCombinations(advance(new Enumeration(REGISTER, null), 0, 150, ALL_KINDS));
        CoverageSummary second =
                CoverageSummary.EMPTY.withCombinations(advance(new Enumeration(REGISTER, null), 200, 350, ALL_KINDS));
        CombinationCoverage merged = LockstepMapper.json()
                .read(LockstepMapper.json().write(first.plus(second)), CoverageSummary.class)
                .combinations();

        Enumeration resumed = new Enumeration(REGISTER, merged);

        assertThat(merged.triples().tried())
                .isGreaterThan(first.combinations().triples().tried())
                .isGreaterThan(second.combinations().triples().tried());
        assertThat(resumed.hasSingles()).isFalse();
        assertThat(resumed.coverage()).isEqualTo(merged);
    }

    @Tag("ci")
    @Test
    void aSmallBudgetReportsHowFarItGotWithAnyNumberOfJobs() {
        List<Hunt> hunts = Stream.of(1, 3)
                .map(jobs -> Explorations.run(new HuntPlan(
                        StartingPoint.of("register"),
                        Pins.NONE,
                        StrategyName.SHORT,
                        Seeds.range(1, 30),
                        null,
                        1,
                        0,
                        jobs)))
                .toList();

        CoverageSummary.Items singles = hunts.get(0).coverage().combinations().singles();
        assertThat(singles.reached()).hasSizeBetween(4, 29);
        assertThat(singles.unreached()).isNotEmpty();
        assertThat(hunts.get(1).coverage()).isEqualTo(hunts.get(0).coverage());
        assertThat(hunts.get(1).events()).isEqualTo(hunts.get(0).events());
    }

    /** Plans runs, and reports them as finished without executing them. */
    private static CombinationCoverage advance(
            Enumeration enumeration, int fromSeed, int toSeed, Set<FaultType> effective) {
        Tried tried =
                new Tried(Scenario.builder("register").build(), 0, 0, 0, Set.of(), Steps.NONE, effective, null, null);
        for (int seed = fromSeed; seed < toSeed; seed++) {
            enumeration.next(seed, Steps.NONE.counts()).feedback().accept(tried);
        }
        return enumeration.coverage();
    }
}
