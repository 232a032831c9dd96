package dev.lockstep.cost;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Guards the deterministic costs of an operation. CPU time depends on the host: {@code baseline compare --repeat} checks that. */
@Tag("slow")
class OperationCostTest {
    /** Allocation differs a little between JDKs. */
    private static final double ALLOWED = 1.13;

    @ParameterizedTest
    @CsvSource({"raft, 5, 11.52, 1490", "pbft, 4, 35.04, 9405"})
    void anOperationTakesNoMoreEventsAndMemoryThanItDid(String protocol, int nodes, double events, double bytes)
            throws IOException {
        String cluster = "protocol: " + protocol + ", nodes: " + nodes;

        OperationCost cost = OperationCost.of(cluster);

        assertThat(cost.events()).as("events").isLessThan(events);
        assertThat(cost.bytes()).as("bytes").isLessThan(bytes * ALLOWED);
    }
}
