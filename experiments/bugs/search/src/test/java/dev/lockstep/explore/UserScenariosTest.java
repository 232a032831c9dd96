package dev.lockstep.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.explore.hunt.Explorations;
import dev.lockstep.explore.hunt.Hunt;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.Workload;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Correct protocols in the environments that users describe. */
class UserScenariosTest {

    static Stream<String> files() {
        return Stream.of(
                "anti-entropy-lossy",
                "broadcast-slow-cpu",
                "pbft-regions",
                "pbft-slow-signatures",
                "raft-groups",
                "raft-hard-disk",
                "raft-long-timeouts",
                "raft-lossy-pair",
                "raft-machines",
                "raft-narrow-links",
                "raft-single-node",
                "raft-slow-cpu",
                "swim-regions");
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("files")
    void generatedRunsStayInsideTheFaultModel(String name) throws IOException {
        HuntPlan plan = plan(name, SampleSize.scaled(4));
        boolean ownTimeoutsFit = new FaultModel(plan.scenario()).timeoutsCover(4);
        for (Scenario scenario : Explorations.generate(plan)) {
            FaultPlan faults = Runner.prepare(scenario, 1).resolvedFaults();
            assertThat(new FaultModel(scenario.toBuilder().faults(faults).build()).violated())
                    .allMatch(violated -> violated == FaultModel.Assumption.TIMEOUTS && !ownTimeoutsFit);
        }
    }

    @Tag("slow")
    @Tag("full")
    @ParameterizedTest
    @MethodSource("files")
    void explorationRaisesNoFalseAlarmAndDecidesLiveness(String name) throws IOException {
        Hunt hunt = Explorations.run(plan(name, 8));

        assertThat(hunt.findings())
                .extracting(finding -> finding.capsule().violation())
                .isEmpty();
        assertThat(hunt.checks().checks())
                .filteredOn(check -> check.runs().passed() > 4)
                .extracting(CheckSummary.Total::name)
                .containsAnyOf("recovery", "views-converge", "replicas-become-equal", "has-neighbours");
    }

    @Tag("ci")
    @Test
    void theLastRequestsOfAQuietRunReachEveryGroup() throws IOException {
        List<Workload> lastPhases = new ArrayList<>();
        for (Scenario scenario : Explorations.generate(plan("raft-machines", 8))) {
            if (scenario.checks().liveness() == null && scenario.workload() instanceof Phases load) {
                Script last = (Script) load.phases().getLast();
                assertThat(last.operations().stream()
                                .map(operation -> operation.client() % scenario.groups())
                                .distinct())
                        .hasSize(scenario.groups());
                lastPhases.add(last);
            }
        }
        assertThat(lastPhases).isNotEmpty();
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anOptionalPartOfACheckPassesInTheRunsThatIncludeIt(int groups) {
        String yaml = "{protocol: raft, groups: " + groups
                + ", nodes: 6, clients: 2, duration: 40s, checks: {synchronousHop: 20ms}, workload: {openLoop: {rate: 20}}}";

        assertThat(Explorations.run(Explorations.plan(yaml, StrategyName.RANDOM, 2))
                        .checks()
                        .checks())
                .filteredOn(check -> check.runs().passed() == 2)
                .extracting(CheckSummary.Total::name)
                .contains("raft-safety", "leader-has-followers", "reads-are-current", "convergence");
    }

    private static HuntPlan plan(String name, int seeds) throws IOException {
        try (InputStream file = UserScenariosTest.class.getResourceAsStream(name + ".yaml")) {
            return Explorations.plan(
                    new String(file.readAllBytes(), StandardCharsets.UTF_8), StrategyName.GUIDED, seeds);
        }
    }
}
