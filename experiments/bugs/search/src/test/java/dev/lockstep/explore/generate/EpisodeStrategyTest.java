package dev.lockstep.explore.generate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.explore.Pins;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.RegisterProtocol;
import dev.lockstep.explore.Strategy;
import dev.lockstep.explore.hunt.Explorations;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.fault.FaultType;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Verdicts;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Capsule;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

public class EpisodeStrategyTest {

    /** Claims to survive the crash of any minority, but needs replica 0. */
    public static final class UnreplicatedRegister extends RegisterProtocol {
        @Override
        public String name() {
            return "unreplicated-register";
        }

        @Override
        public int quorum(Options options, Cluster cluster) {
            return cluster.replicas() / 2 + 1;
        }
    }

    @Test
    void aStallThatTheHealingHidesFailsWhenProlonged() {
        List<Scenario> prolonged = prolonged(withTrial("crash: {node: 0, at: 1001ms, restartAfter: 999ms}"), 1);

        assertThat(prolonged).hasSize(1);
        assertThat(Runner.run(Scenario.fromYaml(prolonged.get(0).toYaml()), 1).violations())
                .extracting(Violation::invariant)
                .containsExactly("liveness");
    }

    @Test
    void explorationReportsTheProlongedRun() {
        Scenario scenario = withTrial("crash: {node: 0, at: 1001ms, restartAfter: 999ms}");

        Capsule failure =
                Explorations.failure(new PlannedRun(scenario, 1, null, true)).orElseThrow();

        assertThat(Runner.run(failure.resolvedScenario(), 1).violations())
                .extracting(Violation::invariant)
                .containsExactly("liveness");
    }

    @Test
    void theDescriptionOfEpisodesGivesARunNoTrials() {
        String description =
                episodes("protocol: unreplicated-register").plan(1).scenario().description();
        Scenario scenario = withTrial("crash: {node: 0, at: 1001ms, restartAfter: 999ms}").toBuilder()
                .description(description)
                .build();

        assertThat(description).contains("trial");
        assertThat(Explorations.failure(new PlannedRun(scenario, 1))).isEmpty();
    }

    @Tag("ci")
    @Test
    void theGuidedSearchIncludesEpisodes() {
        HuntPlan plan = Explorations.plan("protocol: unreplicated-register", StrategyName.GUIDED, 24);
        Strategy strategy = plan.strategy().on(plan.scenario(), plan.pins());

        assertThat(LongStream.rangeClosed(1, 24)
                        .mapToObj(seed -> strategy.draft(seed).builder().get()))
                .anyMatch(PlannedRun::hasTrials);
    }

    @Test
    void aTrialWithProgressIsNotProlonged() {
        assertThat(prolonged(withTrial("crash: {node: 1, at: 1001ms, restartAfter: 999ms}"), 1))
                .isEmpty();
    }

    @Test
    void aStallWithoutAQuorumIsNotProlonged() {
        Scenario scenario = withTrial(
                "crash: {node: 0, at: 1001ms, restartAfter: 999ms}, crash: {node: 1, at: 1001ms, restartAfter: 999ms}");

        assertThat(prolonged(scenario, 1)).isEmpty();
    }

    @Tag("ci")
    @Test
    void raftOwesNoProgressDuringASnapshotLoop() {
        String yaml = """
                protocol: raft
                nodes: 3
                clients: 3
                duration: 15s
                network: {topology: {mesh: {delay: 15ms}}}
                options:
                  snapshots: {everyEntries: 1, trailingEntries: %d, chunkBytes: 500, windowChunks: 1}
                  requests: {forwarding: true, timeout: 500ms}
                preload: {records: 100, valueSize: 100B}
                workload: {openLoop: {rate: 20, operations: {readShare: 0, keys: {count: 1}}}}
                faults: [crash: {node: follower, at: 1s, restartAfter: 4s}]
                checks: {watchdog: null, liveness: {from: 6s, within: 4s}}
                """;

        assertThat(Runner.run(Scenario.fromYaml(yaml.formatted(0)), 1)
                        .undecided()
                        .toString())
                .contains("one snapshot after another");
        Verdicts.assertPassed(Runner.run(Scenario.fromYaml(yaml.formatted(40)), 1));
    }

    @Test
    void stallsAreFoundInAnyGroup() {
        EpisodeStrategy episodes = episodes("{protocol: unreplicated-register, groups: 2, nodes: 6, clients: 2}");

        assertThat(LongStream.rangeClosed(1, 3)
                        .boxed()
                        .flatMap(seed -> prolonged(episodes.plan(seed).scenario(), seed).stream()
                                .flatMap(run -> Runner.run(run, seed).violations().stream())))
                .extracting(Violation::invariant)
                .containsOnly("liveness");
    }

    @Test
    void pinsAndTheFaultModelAreRespected() {
        EpisodeStrategy episodes =
                episodes("{protocol: raft, faultModel: {except: [crash, isolate]}}", "nodes=5", "administration=[]");

        assertThat(LongStream.rangeClosed(1, 4).mapToObj(episodes::plan).map(PlannedRun::scenario))
                .allSatisfy(scenario -> {
                    assertThat(scenario.nodes()).isEqualTo(5);
                    assertThat(scenario.administration()).isEmpty();
                    assertThat(scenario.faults().faults())
                            .map(FaultType::of)
                            .isNotEmpty()
                            .doesNotContain(FaultType.CRASH, FaultType.ISOLATE);
                });
    }

    @Test
    void episodesNeedAQuorumAndAFreeLoad() {
        assertThat(episodes("protocol: raft").isPossible()).isTrue();
        assertThat(episodes("protocol: swim").isPossible()).isFalse();
        assertThat(episodes("protocol: raft", "workload.openLoop.rate=5").isPossible())
                .isFalse();
    }

    private static EpisodeStrategy episodes(String yaml, String... pins) {
        Scenario base = ScenarioTree.parse(yaml).with(List.of(pins)).bind();
        return new EpisodeStrategy(new ClusterGenerator(base, new Pins(List.of(pins))));
    }

    private static Scenario withTrial(String faults) {
        return Scenario.fromYaml("""
                protocol: unreplicated-register
                nodes: 3
                duration: 3s
                checks: {watchdog: null}
                workload: {phases: [closedLoop: {thinkTime: 50ms, start: 1s, stop: 2s}]}
                faults: [%s, heal: {at: 2s}]
                """.formatted(faults));
    }

    private static List<Scenario> prolonged(Scenario scenario, long seed) {
        Trials trials = new Trials(scenario, seed);
        Verdicts.assertPassed(Runner.prepare(scenario, seed, List.of(trials)).execute(ProgressListener.NONE));
        return trials.prolonged(scenario);
    }
}
