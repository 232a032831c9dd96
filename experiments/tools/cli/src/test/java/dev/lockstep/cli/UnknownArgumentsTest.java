package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.shared.ExitCode;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnknownArgumentsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run raft --nodes 7 --seed 3 | nodes",
                "run --latency=50ms raft | network.latency",
                "real raft --value-size 1kB | workload.valueSize",
                "run raft --heartbeat-interval 50ms | options.heartbeatInterval",
                "run raft --network.latency 5ms | network.latency",
                "run raft --partition 2s-4s | faults",
                "run raft nodes=5 | nodes",
                "compare raft pbft nodes=4 | nodes",
                "compare raft pbft --nodes 4 | nodes"
            })
    void aFieldOfTheScenarioPointsToSet(String typed, String path) {
        assertThat(refusal(typed)).contains("--set " + path + "=...");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run --jsno raft | --jsno is unknown; did you mean --json?",
                "run raft --duraton 1s | did you mean --duration?",
                "run raft --zone red | '--zone'",
                "replay a.json --nodes 3 | '--nodes'",
                "baseline check base.json | command=check is unknown",
                "baseline save before --history none | name it before.json"
            })
    void anyOtherMistakeIsNamed(String typed, String message) {
        assertThat(refusal(typed)).contains(message).doesNotContain("--set ");
    }

    @Test
    void aListOfProtocolsAsTheOperandPointsToSet() {
        assertThat(refusal("run raft,pbft")).contains("write raft --set protocol=raft,pbft");
    }

    @Test
    void aBaselineMustNotBeNamedAfterAScenario() {
        assertThat(refusal("baseline save gossip --history none"))
                .contains("NAME gossip is a scenario")
                .contains("baseline save gossip.json gossip");
    }

    @Test
    void aCommaSeparatesMetrics() {
        assertThat(refusal("run raft --history none --measure throughput,nonsense"))
                .contains("--measure nonsense is unknown");
    }

    private static String refusal(String line) {
        CapturedOutput text = new CapturedOutput();
        PrintStream stream = new PrintStream(text, true, StandardCharsets.UTF_8);
        assertThat(Lockstep.execute(line.split(" "), stream, stream)).isEqualTo(ExitCode.BAD_INPUT);
        return text.toString(StandardCharsets.UTF_8);
    }
}
