package dev.lockstep.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Verdicts;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserDeadlinesTest {

    /** Stands for any invariant that checks only during the run. */
    static class Counting implements Invariant {

        int pending;

        @Override
        public String name() {
            return "all-served";
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            if (event instanceof ClientEvent.Invoked) {
                pending++;
            } else if (event instanceof ClientEvent.Succeeded) {
                pending--;
            }
        }
    }

    static final class AllServed extends Counting {

        @Override
        public void finish(long endNanos) {
            if (pending > 0) {
                throw violation("an operation is still pending");
            }
        }
    }

    /** Echo does not retry, so it loses the request that it sends during the crash. The pause only delays one. */
    private static ScenarioTree checkedBy(Class<?> invariant) {
        return ScenarioTree.parse("""
                protocol: echo
                nodes: 1
                clients: 1
                workload: {script: [{at: 2s, client: 0, kind: GET, key: k0}, {at: 6s, client: 0, kind: GET, key: k0}]}
                faults: [{crash: {node: 0, at: 1s, restartAfter: 2s}}, {pause: {node: 0, at: 5s, lasts: 3s}}]
                checks: {custom: ['%s']}
                duration: 12s
                """.formatted(invariant.getName()));
    }

    @Tag("ci")
    @Test
    void aShrunkRunKeepsItsCauseAndPassesWithAProtocolThatRetries() {
        Scenario failing = checkedBy(AllServed.class).bind();

        Scenario shrunk = new Shrinker(new ShrinkLimits(200, Long.MAX_VALUE, 1))
                .shrink(failing, 1, Runner.run(failing, 1).violations().get(0), ShrinkListener.NONE)
                .capsule()
                .resolvedScenario();

        assertThat(shrunk.faults().size()).isOne();
        assertThat(shrunk.duration()).isLessThan(failing.duration());
        Scenario fixed = Scenario.fromYaml(ScenarioText.of(shrunk).replace("echo", "raft"));
        Verdicts.assertPassed(Runner.run(fixed, 1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            faults=[]                                                                                 | true  | true
            faults=[{pause: {node: 0, at: 1s, lasts: 3s}}]                                            | true  | true
            duration=11s                                                                              | true  | false
            faults=[{pause: {node: 0, at: 6s, lasts: 3s}}]                                            | true  | false
            workload={script: [{at: 7s, client: 0, kind: GET, key: k0}]}                              | true  | false
            faults=[{pause: {node: 0, at: 1s, lasts: 4s}}]                                            | false | false
            faults=[{crash: {node: 0, at: 1s}}]                                                       | false | false
            faults=[{pause: {node: 0, at: 1s, lasts: 2s}}, {isolate: {node: 0, at: 3s, lasts: 2s}}]   | false | false
            """)
    void aCandidateMustLeaveAsMuchTime(String change, boolean suitsDeadline, boolean suitsEndOfRun) {
        assertThat(admits(checkedBy(Counting.class), change)).isEqualTo(suitsDeadline);
        assertThat(admits(checkedBy(AllServed.class), change)).isEqualTo(suitsEndOfRun);
    }

    private static boolean admits(ScenarioTree parent, String change) {
        return ScenarioSimplifier.noHarsherThan(parent.bind())
                .test(parent.with(List.of(change)).bind());
    }
}
