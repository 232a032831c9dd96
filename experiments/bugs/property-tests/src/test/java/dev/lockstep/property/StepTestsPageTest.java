package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.cluster.ClusterTest;
import dev.lockstep.cluster.MessageRule;
import dev.lockstep.cluster.TestCluster;
import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.state.Action;
import net.jqwik.api.state.ActionChain;
import org.junit.jupiter.api.Test;

/** Runs the samples of the manual's page on step tests. */
class StepTestsPageTest {

    @ClusterTest(protocol = "raft", nodes = 3, seeds = 20)
    void aWriteSurvivesAnIsolatedLeader(TestCluster cluster) {
        cluster.put("x", "1");
        int leader = cluster.awaitLeader();
        cluster.isolate(leader);
        cluster.awaitLeaderOtherThan(leader);
        assertEquals("1", cluster.get("x"));
    }

    @Test
    void aClusterWorksWithoutTheAnnotation() {
        try (TestCluster cluster = TestCluster.start("pbft", 4)) {
            cluster.put("x", "1");
            cluster.crash(cluster.awaitLeader());
            assertTrue(cluster.compareAndSet("x", "1", "2"));
        }
    }

    @ClusterTest(protocol = "raft", seeds = 3)
    void aPutWaitsForHeldAcknowledgements(TestCluster cluster) {
        int leader = cluster.awaitLeader();
        MessageRule acks = cluster.messages().to(leader).ofKind("Appended").hold();
        var put = cluster.putAsync("x", "1");
        assertFalse(put.succeedsWithin(Duration.ofMillis(500)));
        acks.release();
        put.await();
    }

    @Property(tries = 10, seed = "1")
    void raftIsSafe(@ForAll("chains") ActionChain<TestCluster> chain) {
        chain.run();
    }

    @Provide
    Arbitrary<ActionChain<TestCluster>> chains() {
        Action<TestCluster> pause = Action.<TestCluster>builder()
                .describeAs("pause node 0")
                .justMutate(cluster -> cluster.inject(now -> now.node(0).pause(Duration.ofSeconds(3))));
        Scenario scenario = Scenario.builder("raft").nodes(3).build();
        return ClusterActions.of(scenario).chains().withAction(pause);
    }

    @Test
    void everySampleOfThePageIsInThisClass() throws IOException {
        String source = Files.readString(Path.of("src/test/java/dev/lockstep/property/StepTestsPageTest.java"))
                .replace(", seed = \"1\"", "");
        String page = Files.readString(Path.of("../../../docs/reference/step-tests.md"));
        assertThat(Pattern.compile("(?s)```java(.*?)```").matcher(page).results())
                .isNotEmpty()
                .allSatisfy(sample -> assertThat(source).containsIgnoringWhitespaces(sample.group(1)));
    }
}
