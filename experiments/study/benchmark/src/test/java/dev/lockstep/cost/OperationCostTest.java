package dev.lockstep.cost;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Guards the events and the allocation of an operation, which are repeatable in an interpreter-only JVM. CPU time depends
 * on the host: {@code baseline compare --repeat} checks that.
 */
@Tag("slow")
class OperationCostTest {
    /** Allocation differs a little between JDKs. */
    private static final double ALLOWED = 1.13;

    @ParameterizedTest
    @CsvSource({"raft, 5, false, 11.54, 1490", "raft, 5, auto, 11.54, 2047", "pbft, 4, auto, 35.05, 9405"})
    void anOperationTakesNoMoreEventsAndMemoryThanItDid(
            String protocol, int nodes, String linearizability, double events, double bytes) throws IOException {
        String cluster =
                "protocol: " + protocol + ", nodes: " + nodes + ", checks: {linearizability: " + linearizability + "}";

        OperationCost cost = OperationCost.of(cluster);

        assertThat(cost.events()).as("events").isLessThan(events);
        assertThat(cost.bytes()).as("bytes").isLessThan(bytes * ALLOWED);
    }
}
