package org.example.microraft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import io.microraft.RaftNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The runs in the folder found fail on the releases that have the bug, and hold on the others. */
class FoundBugsTest {

    @ParameterizedTest
    @CsvSource({
        "half-of-the-voters-commit, 1, 0.5 0.7 0.9",
        "removed-leader-votes, 1, 0.5 0.7 0.9",
        "removed-leader-loses-a-write, 34, 0.5 0.7 0.9",
        "snapshot-without-leader, 1315, 0.5 0.7 0.9",
        "leader-with-half-a-snapshot, 1, 0.5 0.7 0.9",
        "snapshot-over-member-change, 1, 0.5 0.7",
        "answers-of-an-earlier-term, 4, 0.5 0.7",
        "writes-that-fail, 1, 0.5 0.7",
    })
    void aScenarioFailsOnlyInTheAffectedReleases(String name, long seed, String releases) throws IOException {
        RunResult result = run(name, seed);

        assertThat(result.status())
                .as("%s", result.checks())
                .isEqualTo(releases.contains(release()) ? CheckStatus.FAILED : CheckStatus.PASSED);
    }

    @ParameterizedTest
    @CsvSource("removal-that-never-ends, 1")
    void aRemovalEndsInTheReleaseThatFixesTheLoop(String name, long seed) throws IOException {
        Assumptions.assumeTrue(release().equals("0.9"), "the run would never end");

        RunResult result = run(name, seed);

        assertThat(result.status()).as("%s", result.checks()).isEqualTo(CheckStatus.PASSED);
    }

    private static RunResult run(String name, long seed) throws IOException {
        return Runner.run(Scenario.fromYaml(Files.readString(Path.of("found", name + ".yaml"))), seed);
    }

    /** Out of the name of the library's jar. */
    private static String release() {
        String jar = RaftNode.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
        return jar.replaceAll(".*microraft-(.*)\\.jar", "$1");
    }
}
