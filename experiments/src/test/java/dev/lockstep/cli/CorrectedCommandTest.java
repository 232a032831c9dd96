package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CorrectedCommandTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run raft --nodes 7 --rate 50 --seed 3 | run raft --set nodes=7 --set workload.rate=50 --seed 3",
                "run --latency=50ms raft --loss 1% | run --set network.latency=50ms raft --set network.loss=1%",
                "real raft --value-size 1kB | real raft --set workload.valueSize=1kB",
                "run raft --heartbeat-interval 50ms | run raft --set options.heartbeatInterval=50ms",
                "run raft --network.latency 5ms --node 3 | run raft --set network.latency=5ms --set nodes=3",
                "run raft --format json | run raft --json",
                "run raft nodes=5 | run raft --set nodes=5",
                "compare raft pbft nodes=4 | compare raft pbft --set nodes=4",
                "compare raft pbft --nodes 4 | compare raft pbft --set nodes=4",
                "sweep raft --vary nodes=3,5 --html a.html | sweep raft --set nodes=3,5 --report a.html",
                "sweep raft --metrics latency.p99,throughput | sweep raft --measure latency.p99,throughput",
                "run raft --assert p99<50ms | run raft --threshold p99<50ms",
                "tune raft --param nodes=3..7 --minimize p99 | tune raft --over nodes=3..7 --minimize p99",
                "sweep raft --where nodes>3 | sweep raft --constraint nodes>3",
                "run --jsno raft --dur 2s | run --json raft --duration 2s",
                "baseline raft --rate 5 | baseline save baseline.json raft --set workload.rate=5",
                "baseline raft --out base.json --seeds 2 | baseline save base.json raft --seeds 2"
            })
    void theRefusalEndsInTheCorrectedCommand(String typed, String corrected) {
        assertThat(refusal(typed).strip()).endsWith("; use: " + CommandLines.of(List.of(corrected.split(" "))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run raft --nodes 7 --colour red | --colour is unknown; the options are --set, ",
                "run pbft --heartbeat-interval 50ms | --heartbeat-interval is unknown; the options are",
                "sweep raft --csv out.txt | the options are",
                "run raft --label env=test | --label is unknown; the options are",
                "run raft --duraton 1s --duration 2s | did you mean --duration?",
                "run raft --timeout 1s | costs.timeout=... or ",
                "run raft --partition 2s-4s | --set \"faults=[{partition: {at: ",
                "run raft --fault pause@3s | --set \"faults=[{pause: {node: ",
                "run raft --fault | --set \"faults=[{crash: {node: ",
                "replay a.json --nodes 3 | --nodes is unknown; the options are",
                "run raft,pbft | write raft --set protocol=raft,pbft",
                "baseline check base.json | command=check is unknown",
                "baseline save before --history none | name it before.json"
            })
    void noCommandIsPrintedUnlessEveryMistakeIsCorrected(String typed, String message) {
        assertThat(refusal(typed)).contains(message).doesNotContain("; use: ");
    }

    @Test
    void aBaselineThatIsNamedAfterAScenarioSaysThatItIsOfTheSuite() {
        assertThat(refusal("baseline save gossip --history none"))
                .contains("of the standard suite")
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
