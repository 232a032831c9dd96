package dev.lockstep.explore.generate;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.generate.ShortRun.Setting;
import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.scenario.NodeOverride;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShortRunGeneratorTest {

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "pbft", "swim"})
    void sampledRunsAreSmallAndStayWithinTheFaultModel(String protocol) {
        ClusterGenerator clusters = new ClusterGenerator(StartingPoint.of(protocol), Pins.NONE);
        for (long seed : SampleSize.seeds(150)) {
            ShortRunGenerator generator = new ShortRunGenerator(clusters, new KeyedDraw(seed, "test", "cluster", 0));
            Scenario scenario = generator.scenario(generator.sample(seed), seed, ImmutableSortedMap.of());

            assertThat(scenario.nodes()).isLessThanOrEqualTo(10);
            assertThat(new FaultModel(scenario).violated()).as("seed %d", seed).isEmpty();
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"0.1, false", "0.9, true", "1, true"})
    void aSlowClockOfAnIsolatedLeaderCausesAStaleReadOnlyBeyondTheBoundOfItsLease(double drift, boolean isStale) {
        List<String> pins = List.of(
                "options.reads.mode=LEASE", "options.reads.clockDriftBound=0.1", "faultModel.clockDrift=" + drift);
        ClusterGenerator clusters = new ClusterGenerator(
                ScenarioTree.of(StartingPoint.of("raft")).with(pins).bind(), new Pins(pins));

        Optional<Violation> first = LongStream.range(0, 30)
                .mapToObj(seed -> Runner.run(slowWhileIsolated(clusters, seed), seed))
                .flatMap(result -> result.violations().stream())
                .findFirst();

        assertThat(first.map(violation -> violation.detail().contains("stale read")))
                .isEqualTo(isStale ? Optional.of(true) : Optional.empty());
    }

    private static Scenario slowWhileIsolated(ClusterGenerator clusters, long seed) {
        ShortRunGenerator generator = ShortRunGenerator.ordinary(clusters, new KeyedDraw(seed, "test", "cluster", 0));
        List<ShortRun.Step> steps = generator.variants().stream()
                .filter(variant -> variant.name().equals("clock (slow while isolated)"))
                .map(ShortRun.Step::new)
                .toList();
        assertThat(steps).hasSize(1);
        return generator.scenario(ShortRun.only(steps), seed, ImmutableSortedMap.of());
    }

    @Test
    void theLoadTheMembershipAndLiveOptionsChangeDuringARun() {
        ClusterGenerator clusters = new ClusterGenerator(StartingPoint.of("raft"), Pins.NONE);
        ShortRunGenerator generator = new ShortRunGenerator(clusters, new KeyedDraw(1, "test", "cluster", 0));
        ShortRun run = new ShortRun(
                generator.variants().stream()
                        .skip(5)
                        .limit(3)
                        .map(ShortRun.Step::new)
                        .toList(),
                Map.of(
                        Setting.LOAD,
                        ShortLoad.Shape.CHANGING,
                        Setting.ADMINISTRATION,
                        true,
                        Setting.LIVE_OPTIONS,
                        true));

        Scenario scenario = generator.scenario(run, 1, ImmutableSortedMap.of());

        assertThat(((Phases) scenario.workload()).phases())
                .filteredOn(Workload::isOpen)
                .hasSizeGreaterThan(2);
        assertThat(scenario.administration()).isNotEmpty();
        assertThat(scenario.overrides()).anyMatch(NodeOverride::appliesLive);
    }

    @ParameterizedTest
    @ValueSource(strings = {"options.replication.batchDelay=1ms", "options.replication={batchDelay: 1ms}"})
    void aPinnedOptionDoesNotChangeDuringARun(String pin) {
        Scenario base =
                ScenarioTree.of(StartingPoint.of("raft")).with(List.of(pin)).bind();

        assertThat(OptionGenerator.liveOptions(new ClusterGenerator(base, new Pins(List.of(pin))), base.deployment()))
                .isEmpty();
    }
}
