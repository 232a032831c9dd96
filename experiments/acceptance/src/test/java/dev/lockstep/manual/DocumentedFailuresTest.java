package dev.lockstep.manual;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the violations that the guide quotes with real runs, including their numbers, which {@link ManualTest} ignores. */
class DocumentedFailuresTest {

    private static final Page MEMBERSHIP = Page.read(Path.of("../../docs/guide/raft-bug.md"));
    private static final Page LEASES = Page.read(Path.of("../../docs/guide/scenario.md"));
    private static final int FAILING_SEED = seedOf(MEMBERSHIP);
    private static final int TRIALS = 100;

    @Test
    void theSeedThatTheGuideNamesViolatesTheInvariantOfItsPicture() {
        RunResult result = Runner.run(Scenario.fromYaml(yaml(MEMBERSHIP)), FAILING_SEED);

        assertThat(result.violations())
                .as("name the first seed that fails now in %s", MEMBERSHIP.file())
                .isNotEmpty();
        assertThat(String.join(" ", MEMBERSHIP.prose()))
                .contains("violation of " + result.violations().get(0).invariant());
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void noEarlierSeedFailsAndTheFixPassesEveryTrial() {
        Scenario buggy = Scenario.fromYaml(yaml(MEMBERSHIP));
        Scenario fixed = Scenario.fromYaml(yaml(MEMBERSHIP).replace("ownTermFirst: false", "ownTermFirst: true"));

        assertThat(MEMBERSHIP.lines())
                .anyMatch(line -> line.startsWith("lockstep run membership.yaml --seeds 1.." + TRIALS + " "));
        for (int seed = 1; seed < FAILING_SEED; seed++) {
            assertPassed(Runner.run(buggy, seed));
        }
        for (int seed = 1; seed <= TRIALS; seed++) {
            assertPassed(Runner.run(fixed, seed));
        }
    }

    @Test
    void theGuideQuotesTheViolationOfItsScenario() {
        String violation = Runner.run(Scenario.fromYaml(yaml(LEASES)), 1)
                .violations()
                .get(0)
                .text();

        assertThat(String.join("\n", LEASES.lines()).replace("\n  ↪", ""))
                .contains(violation.substring(0, violation.indexOf("%:")) + "%: ...");
    }

    private static int seedOf(Page page) {
        Matcher named = Pattern.compile("Seed (\\d+) ").matcher(String.join(" ", page.prose()));
        assertThat(named.find()).as("%s names a seed", page.file()).isTrue();
        return Integer.parseInt(named.group(1));
    }

    private static String yaml(Page page) {
        return page.blocks().stream()
                .filter(block -> block.language().equals("yaml"))
                .map(block -> String.join("\n", block.lines()))
                .findFirst()
                .orElseThrow();
    }
}
