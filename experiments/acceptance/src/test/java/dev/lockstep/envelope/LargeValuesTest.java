package dev.lockstep.envelope;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Verdicts;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.scenario.notes.RunNotes;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Generated clusters whose busiest NIC carries at most half of its rate, and which must drain the backlog of a fault. */
@Tag("slow")
@Tag("full")
class LargeValuesTest {
    private static final int RATE = 20;
    private static final int SECONDS = 110;
    private static final int LAST_SECONDS = 20;

    static Stream<String> scenarios() {
        return IntStream.rangeClosed(1, 120).mapToObj(seed -> scenario(new SplittableRandom(seed)));
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void theBacklogDrains(String yaml) {
        RunResult result = Runner.run(Scenario.fromYaml(yaml), 1);
        double served = result.succeededPerSecond().stream()
                .skip(SECONDS - LAST_SECONDS)
                .mapToLong(Long::longValue)
                .sum();

        if (yaml.contains("DATAGRAM") && result.drops().getOrDefault("QUEUE_FULL", 0L) > 0) {
            assertThat(result.status())
                    .isNotEqualTo(CheckStatus.FAILED); // the copies of a few values overflow a NIC's queue at any load
            assertThat(RunNotes.of(result).all()).anyMatch(note -> note.kind() == RunNote.Kind.FULL_QUEUE);
            return;
        }
        Verdicts.assertPassed(result);
        assertThat(served / LAST_SECONDS).isGreaterThan(0.8 * RATE);
        assertThat(result.operations().pending()).isLessThan(2 * RATE);
    }

    private static String scenario(SplittableRandom random) {
        boolean isRaft = random.nextBoolean();
        int nodes = isRaft ? oneOf(random, 3, 5, 7) : oneOf(random, 4, 4, 7);
        int clients = oneOf(random, 1, 5, 5, 20, 100);
        int kilobytes = oneOf(random, 5, 20, 100, 400, 1000);
        // Raft's leader sends a value to each follower, and PBFT's client to each replica
        double copies = isRaft ? nodes - 1 : Math.max(1, (double) nodes / clients);
        long kilobits = Math.round(8 * RATE * copies * (kilobytes + 0.5 * nodes) / oneOf(random, 0.2, 0.5));
        String options = isRaft
                ? oneOf(
                        random,
                        "",
                        "",
                        "",
                        "giveUpAfter: 800ms",
                        "giveUpAfter: 3s",
                        "reads: {mode: LOG}",
                        "requests: {forwarding: true, timeout: 5s}")
                : oneOf(random, "", "", "clients: {giveUpAfter: 800ms}", "clients: {giveUpAfter: 5s}");
        String network = oneOf(
                random, "", "", "ordering: DATAGRAM", "congestionControl: CUBIC", "topology: {mesh: {delay: 30ms}}");
        String fault = oneOf(
                random,
                "partition: {groups: "
                        + IntStream.range(0, nodes)
                                .mapToObj(node -> "[" + node + "]")
                                .toList(),
                "pause: {node: " + IntStream.rangeClosed(0, nodes / 2).boxed().toList(),
                "crash: {node: " + IntStream.rangeClosed(0, nodes / 2).boxed().toList(),
                "isolate: {node: leader");
        return "{protocol: " + (isRaft ? "raft" : "pbft") + ", nodes: " + nodes + ", clients: " + clients
                + ", options: {" + options
                + "}, network: {bandwidth: {rate: " + kilobits + "kbps}, " + network + "}, workload: {openLoop: {rate: "
                + RATE
                + ", operations: {keys: {count: 100}, readShare: " + oneOf(random, 0.0, 0.0, 0.5, 0.9) + ", valueSize: "
                + kilobytes + "kB}}}, faults: [" + fault
                + ", at: 10s, lasts: 10s}], duration: " + SECONDS + "s}";
    }

    @SafeVarargs
    private static <T> T oneOf(SplittableRandom random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
