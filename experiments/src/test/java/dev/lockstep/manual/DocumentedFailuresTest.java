package dev.lockstep.manual;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the violations that the README and the tutorial quote with real runs, including their numbers, which {@link ManualTest} ignores. */
class DocumentedFailuresTest {

    private static final Page README = Page.read(Path.of("../README.md"));
    private static final Page TUTORIAL = Page.read(Path.of("../docs/guide/tutorial.md"));
    private static final int FAILING_SEED = 81;
    private static final int TRIALS = 100;

    @Test
    void theReadmeQuotesTheViolationOfItsScenario() {
        RunResult result = Runner.run(Scenario.fromYaml(yaml(README)), FAILING_SEED);

        assertThat(README.lines())
                .contains("seed " + FAILING_SEED + ": "
                        + result.violations().get(0).text());
    }

    @Test
    @Tag("slow")
    void noEarlierSeedFailsAndTheFixPassesEveryTrial() {
        Scenario buggy = Scenario.fromYaml(yaml(README));
        Scenario fixed = Scenario.fromYaml(yaml(README).replace("ownTermFirst: false", "ownTermFirst: true"));

        assertThat(README.lines()).contains("./lockstep run membership.yaml --trials " + TRIALS);
        for (int seed = 1; seed < FAILING_SEED; seed++) {
            assertPassed(Runner.run(buggy, seed));
        }
        for (int seed = 1; seed <= TRIALS; seed++) {
            assertThat(Runner.run(fixed, seed).status()).as("seed %d", seed).isEqualTo(CheckStatus.PASSED);
        }
    }

    @Test
    void theTutorialQuotesTheViolationOfItsScenario() {
        String violation = Runner.run(Scenario.fromYaml(yaml(TUTORIAL)), 1)
                .violations()
                .get(0)
                .text();

        assertThat(TUTORIAL.lines()).contains(violation.substring(0, violation.indexOf(';')) + "; ...");
    }

    private static String yaml(Page page) {
        return page.blocks().stream()
                .filter(block -> block.language().equals("yaml"))
                .map(block -> String.join("\n", block.lines()))
                .findFirst()
                .orElseThrow();
    }
}
