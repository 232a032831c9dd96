package dev.lockstep.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.recording.Recorder;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.threshold.Thresholds;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class TerminalSessionTest {

    private static final Scenario SCENARIO = Scenario.fromYaml("{protocol: raft, nodes: 3, clients: 1, duration: 3s}");

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @Test
    void textBeforeTheFirstRunIsPrintedAtOnce() {
        session().out().println("preparing");

        assertThat(text()).isEqualToIgnoringNewLines("preparing");
    }

    @Test
    void rowsPrintedBetweenRunsStayWholeAndTogether() {
        TerminalSession session = session();
        for (int seed = 1; seed <= 2; seed++) {
            session.out().print("seed " + seed + ": ");
            session.out().println(session.run(SCENARIO, seed).held());
        }
        session.finish();

        assertThat(text().lines()).startsWith("seed 1: true", "seed 2: true", "all checks held in all runs");
    }

    @Test
    void anAbortedExperimentPrintsItsTextAndACrossedThreshold() {
        TerminalSession session = session("throughput<0");
        session.print(session.run(SCENARIO, 1));
        session.out().println("so far");
        session.abort();

        assertThat(text())
                .containsSubsequence(
                        "A THRESHOLD WAS CROSSED", "all checks held so far", "did not finish", "repeat   ", "so far");
    }

    private TerminalSession session(String... thresholds) {
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        CommandSession session = new CommandSession(new Terminal(out, out));
        return new TerminalSession(
                session,
                SCENARIO,
                null,
                Seeds.parse("1"),
                new RunArtifacts(null, Recorder.none(), List.of(), out, session.reports()),
                Thresholds.parse(List.of(thresholds), MetricRegistry.common()));
    }

    private String text() {
        return printed.toString(StandardCharsets.UTF_8);
    }
}
