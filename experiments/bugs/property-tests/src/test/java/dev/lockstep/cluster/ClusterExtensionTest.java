package dev.lockstep.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lockstep.host.DiskFate;
import dev.lockstep.scenario.Scenario;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs tests that are meant to fail, as a build would. */
class ClusterExtensionTest {

    @TempDir
    Path diagrams;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @Test
    void aFailingSeedIsReportedWithADiagramAndItsRerunCommand() {
        TestExecutionSummary summary = run("failsWithSeed3", Map.of());

        assertThat(summary.getTestsSucceededCount()).isEqualTo(2);
        assertThat(summary.getTestsFailedCount()).isEqualTo(1);
        assertThat(summary.getTestsSkippedCount()).isEqualTo(2);
        Path diagram = diagrams.resolve("Samples.failsWithSeed3/seed-3.html");
        assertThat(diagram).content().contains("seed 3");
        assertThat(printed())
                .contains("failed with seed 3", "becomes leader", "diagram  " + diagram, "add seed = 3")
                .containsPattern("rerun +mvn .*Samples#failsWithSeed3.* \"?-Dlockstep.seed=3");
    }

    @Test
    void propertiesOverrideTheSeeds() {
        TestExecutionSummary only = run("failsWithSeed3", Map.of("lockstep.seed", "3"));
        assertThat(only.getTestsStartedCount()).isEqualTo(1);
        assertThat(only.getTestsFailedCount()).isEqualTo(1);
        assertThat(run("failsWithSeed3", Map.of("lockstep.seeds", "2")).getTestsSucceededCount())
                .isEqualTo(2);
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({
        "swallowsAViolation, violation of stored-stays",
        "abortsAfterAViolation, violation of stored-stays",
        "readsAStaleValue, violation of linearizability",
        "neverClosesItsOwnCluster, violation of linearizability",
        "hasNoSeeds, seeds=0 must be at least 1",
        "namesNoProtocol, static Scenario scenario()",
        "namesAnUnknownProtocol, protocol=paxos must be one of",
        "namesAMissingFile, missing.yaml"
    })
    void theseTestsFail(String test, String message) {
        assertThat(run(test, Map.of()).getFailures())
                .singleElement()
                .satisfies(failure -> assertThat(failure.getException()).hasMessageContaining(message));
    }

    @Test
    void aViolationInAPlainTestThatNeverClosesItsClusterFailsTheTestRun() {
        assertThatThrownBy(() -> run("isPlainAndNeverCloses", Map.of()))
                .hasMessageContainingAll("Samples.isPlainAndNeverCloses did not close", "violation of linearizability");
    }

    @Test
    void faultsAndRulesWithoutEffectAreReportedOnce() {
        assertThat(run("hasNoEffect", Map.of()).getTestsSucceededCount()).isEqualTo(2);
        assertThat(printed().lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("2 of 2 seeds: no effect: restart node 0"),
                        line -> assertThat(line).contains("2 of 2 seeds: no effect: drop messages of kind TimeoutNow"));
    }

    private TestExecutionSummary run(String test, Map<String, String> properties) {
        var method = ReflectionSupport.findMethods(
                        Samples.class, found -> found.getName().equals(test), HierarchyTraversalMode.TOP_DOWN)
                .get(0);
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectMethod(Samples.class, method))
                .filters(EngineFilter.includeEngines("junit-jupiter"))
                .enableImplicitConfigurationParameters(false)
                .configurationParameters(properties)
                .build();
        SummaryGeneratingListener summary = new SummaryGeneratingListener();
        PrintStream before = System.out;
        System.setProperty("lockstep.capsules", diagrams.toString());
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            LauncherFactory.create().execute(request, summary);
        } finally {
            System.setOut(before);
            System.clearProperty("lockstep.capsules");
        }
        return summary.getSummary();
    }

    private String printed() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    static class Samples {

        static Scenario falselyLinearizable() {
            return Scenario.fromYaml("{protocol: anti-entropy, checks: {linearizability: true}}");
        }

        @ClusterTest(protocol = "raft", seeds = 5)
        void failsWithSeed3(TestCluster cluster) {
            cluster.awaitLeader();
            assertNotEquals(3, cluster.seed());
        }

        @ClusterTest(protocol = "raft-hasty", nodes = 3)
        void swallowsAViolation(TestCluster cluster) {
            cluster.put("x", "1");
            cluster.crash(cluster.awaitLeader(), DiskFate.LOSE_UNSYNCED);
            assertThat(catchThrowable(cluster::heal)).isNotNull();
            assertThat(catchThrowable(() -> cluster.runFor(Duration.ofSeconds(1))))
                    .isNotNull();
            assertThat(catchThrowable(cluster::close)).isNotNull();
        }

        @ClusterTest(protocol = "raft-hasty", nodes = 3)
        void abortsAfterAViolation(TestCluster cluster) {
            swallowsAViolation(cluster);
            assumeTrue(false);
        }

        @ClusterTest(scenario = "falselyLinearizable")
        void readsAStaleValue(TestCluster cluster) {
            cluster.replicas().forEach(cluster::isolate);
            cluster.client(0).put("x", "1");
            cluster.runFor(Duration.ofSeconds(1));
            cluster.client(1).get("x");
        }

        @ClusterTest
        void neverClosesItsOwnCluster() {
            readsAStaleValue(TestCluster.start(falselyLinearizable()));
        }

        @Test
        void isPlainAndNeverCloses() {
            neverClosesItsOwnCluster();
        }

        @ClusterTest(protocol = "raft", seeds = 2)
        void hasNoEffect(TestCluster cluster) {
            cluster.restart(0);
            cluster.messages().ofKind("TimeoutNow").drop();
            cluster.awaitLeader();
        }

        @ClusterTest(protocol = "raft", seeds = 0)
        void hasNoSeeds(TestCluster cluster) {}

        @ClusterTest
        void namesNoProtocol(TestCluster cluster) {}

        @ClusterTest(protocol = "paxos")
        void namesAnUnknownProtocol(TestCluster cluster) {}

        @ClusterTest(scenario = "missing.yaml")
        void namesAMissingFile(TestCluster cluster) {}
    }
}
