package dev.lockstep.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The guard of speed: what makes an operation dearer by a fifth fails here, whatever else the machine does. */
@Tag("slow")
class OperationCostTest {
    /** Measurements of CPU time lie within 3 % of their middle, on a busy machine as on a quiet one. */
    private static final double ALLOWED = 1.13;

    /** CPU time in steps of the load, which differs between processors and JDKs. The test tells the line for another machine. */
    private static final Map<String, Integer> STEPS = Map.of(
            "raft on AuthenticAMD 25 1 with JDK 17", 255,
            "pbft on AuthenticAMD 25 1 with JDK 17", 725);

    @ParameterizedTest
    @CsvSource({"raft, 5, 11.52, 1490", "pbft, 4, 35.04, 9405"})
    void anOperationTakesNoMoreEventsMemoryAndCpuTimeThanItDid(String protocol, int nodes, double events, double bytes)
            throws IOException {
        String cluster = "protocol: " + protocol + ", nodes: " + nodes;

        OperationCost cost = OperationCost.of(cluster);

        assertThat(cost.events()).as("events").isLessThan(events);
        assertThat(cost.bytes()).as("bytes").isLessThan(bytes * ALLOWED);
        String where = protocol + " on " + processor() + " with JDK "
                + Runtime.version().feature();
        assumeTrue(
                STEPS.containsKey(where), "no CPU time is known: add \"" + where + "\", " + Math.round(cost.steps()));
        double most = STEPS.get(where) * ALLOWED;
        // slower code is slower in a second JVM, too
        double steps =
                cost.steps() < most ? cost.steps() : OperationCost.of(cluster).steps();
        assertThat(steps).as("CPU time").isLessThan(most);
    }

    /** Maker, family and model where Linux tells them. */
    private static String processor() throws IOException {
        Path told = Path.of("/proc/cpuinfo");
        return !Files.isReadable(told)
                ? System.getProperty("os.arch")
                : Files.readAllLines(told).stream()
                        .filter(line -> line.matches("(vendor_id|cpu family|model|CPU implementer|CPU part)\\s*:.*"))
                        .distinct()
                        .map(line -> line.substring(line.indexOf(':') + 1).strip())
                        .collect(Collectors.joining(" "));
    }
}
