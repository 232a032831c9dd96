package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailureReportTest {

    private static final List<String> STALL = List.of(
            " 1.000 s  node 0 crashes",
            " 2.000 s  node 1 crashes",
            "12.000 s  liveness is violated",
            "",
            "progress stopped at 2.000 s; the state at 12.000 s:",
            "waiting clients:",
            "  client 3: 1 pending",
            "faults in effect:",
            "  1.000 s: node 0 crashes",
            "  2.000 s: node 1 crashes");

    @Test
    void anAbridgedStallShowsTheViolationAndWhoWaits() {
        assertThat(Abridge.trace(STALL, 5, "report"))
                .containsExactly(
                        STALL.get(2),
                        STALL.get(4),
                        STALL.get(5),
                        STALL.get(6),
                        "         ... 5 more lines in the report");
    }

    @Test
    void everyLimitKeepsTheViolationAndNoEmptySection() {
        for (int limit = 2; limit <= STALL.size(); limit++) {
            List<String> shown = Abridge.trace(STALL, limit, "report");

            assertThat(shown).hasSizeLessThanOrEqualTo(limit).contains(STALL.get(2));
            assertThat(shown.get(shown.size() - 2)).doesNotEndWith(":");
        }
    }

    @Test
    void aLongFaultIsBrokenBetweenWords() {
        String fault = "delay AppendEntries from node 1 to node 2, ".repeat(5).strip();

        List<String> lines = Abridge.indented(fault);

        assertThat(lines).hasSize(3).allMatch(line -> line.length() <= 100);
        assertThat(Abridge.oneLine(String.join(" ", lines))).isEqualTo(fault);
    }

    @Test
    void theSampleHasTheScenarioAndSeedOfTheCapsule() {
        Scenario drawn = Scenario.fromYaml("{protocol: echo, duration: 60s}");
        Scenario shrunk = Scenario.fromYaml("{protocol: echo, duration: 3s}");
        ViolationError error = new ViolationError(shrunk, 62, new Violation("x", "broken", 1, 0, 0));

        assertThat(ShrunkRuns.Continued.of(error, List.of(46L, drawn, "a"), 1, 46)
                        .parameters())
                .containsExactly(62L, shrunk, "a");
        assertThat(ShrunkRuns.Continued.of(error, List.of(drawn, 46L, 46L), 0, 46)
                        .parameters())
                .containsExactly(shrunk, 46L, 46L, "shrunk to a run with seed 62");
    }
}
