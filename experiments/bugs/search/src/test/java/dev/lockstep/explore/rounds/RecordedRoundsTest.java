package dev.lockstep.explore.rounds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.explore.Pins;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.hunt.Finding;
import dev.lockstep.explore.hunt.Hunt;
import dev.lockstep.explore.hunt.HuntListener;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.Hunter;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.explore.hunt.Trail;
import dev.lockstep.fault.FaultType;
import dev.lockstep.host.Observer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.scenario.results.EndedRun;
import dev.lockstep.sweep.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
final class RecordedRoundsTest {

    private static Observer responses(List<String> into) {
        return (timeNanos, node, event) -> {
            if (event instanceof ClientEvent) {
                into.add(timeNanos + " " + node + " " + event);
            }
        };
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{protocol: raft}",
                "{protocol: pbft, nodes: 4}",
                "{protocol: raft, groups: 2, nodes: 6, clients: 4}"
            })
    void theRecordedScenarioRepeatsEveryResponseToTheNanosecond(String yaml) {
        for (long seed = 1; seed <= 3; seed++) {
            PlannedRun planned = StrategyName.ROUNDS
                    .on(Scenario.fromYaml(yaml), Pins.NONE)
                    .draft(seed)
                    .builder()
                    .get();
            List<String> live = new ArrayList<>();
            Rounds rounds =
                    new Rounds(planned.scenario(), seed, planned.rounds(), List.of(responses(live)), () -> false);
            EndedRun ended = rounds.play();
            assertThat(ended.verdict().status()).isEqualTo(CheckStatus.PASSED);
            assertThat(ended.checks()).noneMatch(check -> check.reason().contains("outside the fault model"));

            List<String> repeated = new ArrayList<>();
            Runner.prepare(Scenario.fromYaml(rounds.recorded().toYaml()), seed, List.of(responses(repeated)))
                    .check(ProgressListener.NONE);

            assertThat(repeated).hasSizeGreaterThan(100).isEqualTo(live);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{maxDown: {replicas: 1}}",
                "{inMemory: [replicas]}",
                "{faults: [isolate]}",
                "{nodes: [0], faults: [kill, pause]}",
                "{clockDrift: 0.1, faults: [partition, clock]}"
            })
    void theFaultsStayWithinTheFaultModel(String model) {
        Scenario base = Scenario.fromYaml("{protocol: raft, faultModel: %s}".formatted(model));

        List<Scenario> runs = LongStream.rangeClosed(1, 4)
                .mapToObj(StrategyName.ROUNDS.on(base, Pins.NONE)::scenario)
                .toList();

        assertThat(runs).allSatisfy(run -> {
            assertThat(run.faults().faults()).hasSizeGreaterThan(5);
            assertThat(new AllowedFaults(run).exceeding()).isEmpty();
        });
        if (model.contains("clockDrift")) {
            assertThat(runs)
                    .flatMap(run -> run.faults().faults())
                    .map(FaultType::of)
                    .contains(FaultType.CLOCK);
        }
    }

    @Tag("full")
    @Test
    void theRunsHaveManyLeaderChangesAndDoNotDependOnTheNumberOfJobs() {
        Hunt alone = explore(1);

        assertThat(alone.coverage().leaderChanges().count()).isGreaterThan(12 * 8);
        assertThat(alone.coverage().sites().reached()).isNotEmpty();
        assertThat(explore(3).coverage()).isEqualTo(alone.coverage());
    }

    private static Hunt explore(int jobs) {
        HuntPlan plan = new HuntPlan(
                Scenario.fromYaml("{protocol: raft}"),
                Pins.NONE,
                StrategyName.ROUNDS,
                Seeds.range(1, 12),
                null,
                1,
                0,
                jobs,
                null,
                null);
        return Hunter.of(plan, Trail.NONE, new HuntListener() {
                    @Override
                    public void ran(Hunt soFar) {}

                    @Override
                    public void found(Finding finding) {}
                })
                .run();
    }

    @Test
    void aScenarioThatCannotHaveRoundsIsRefusedWithTheReason() {
        assertThatThrownBy(() -> StrategyName.ROUNDS.on(
                        Scenario.fromYaml("{protocol: raft, faultModel: {faults: [slow]}}"), Pins.NONE))
                .hasMessageContaining("faultModel allows no kill");
        assertThatThrownBy(() ->
                        StrategyName.ROUNDS.on(Scenario.fromYaml("{protocol: raft}"), new Pins(List.of("duration=5s"))))
                .hasMessageContaining("planned in advance");
    }
}
