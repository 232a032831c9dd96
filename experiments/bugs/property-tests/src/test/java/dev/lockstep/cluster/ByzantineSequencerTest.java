package dev.lockstep.cluster;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.explore.Pins;
import dev.lockstep.explore.generate.ClusterGenerator;
import dev.lockstep.explore.generate.EquivocationStrategy;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The generic attacks on a protocol that is built from the kit. */
class ByzantineSequencerTest {

    /** The toy stops at its first conflict, so each run is one trial. */
    private static final int SEEDS = 60;

    private static List<RunResult> runs(int seeds, boolean votesTwice, String faults) {
        Scenario scenario = Scenario.fromYaml("{protocol: sequencer, nodes: 4, duration: 300ms, options: {votesTwice: "
                + votesTwice + "}, workload: {closedLoop: {start: 0s, stop: 20ms}}, faults: " + faults + "}");
        return LongStream.rangeClosed(1, seeds)
                .mapToObj(seed -> Runner.run(scenario, seed))
                .toList();
    }

    private static String sequencerIs(String behaviour) {
        return "[byzantine: {node: 0, at: 0s, behaviour: " + behaviour + "}]";
    }

    private static CheckStatus agreement(RunResult result) {
        return result.checks().stream()
                .filter(check -> check.name().equals("agreement"))
                .map(CheckResult::status)
                .findFirst()
                .orElseThrow();
    }

    @Tag("ci")
    @Test
    void votingTwiceIsHarmlessUntilTheSequencerEquivocates() {
        runs(3, true, "[]").forEach(result -> assertPassed(result));

        assertThat(runs(SEEDS, true, sequencerIs("equivocation")))
                .flatExtracting(RunResult::violations)
                .extracting(Violation::invariant)
                .contains("agreement");
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"equivocation", "structural", "twins"})
    void noAttackBreaksAgreementIfReplicasVoteOnce(String behaviour) {
        assertThat(runs(SEEDS, false, sequencerIs(behaviour)))
                .extracting(ByzantineSequencerTest::agreement)
                .contains(CheckStatus.PASSED)
                .doesNotContain(CheckStatus.FAILED);
    }

    @Test
    void explorationHasRunsWithEquivocationOnlyIfTheProtocolToleratesIt() {
        assertThat(hasEquivocation("{protocol: sequencer}")).isTrue();
        assertThat(hasEquivocation("{protocol: raft}")).isFalse();
    }

    private static boolean hasEquivocation(String scenario) {
        return new EquivocationStrategy(new ClusterGenerator(Scenario.fromYaml(scenario), Pins.NONE)).isPossible();
    }
}
