package dev.lockstep.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.Metrics;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Compares the etcd preset with the output of measure_etcd.py, and prints the rows of docs/evidence/validation-etcd-connections.md. */
@Tag("validation")
class LargeWritesTest {

    private static final double TARGET_FACTOR = 1.5;

    @ParameterizedTest
    @CsvFileSource(resources = "etcd-large-writes.csv", numLinesToSkip = 1)
    void theMedianLatencyIsCloseToThatOfEtcd(ArgumentsAccessor row) {
        Cell cell = new Cell(row.getString(0), row.getInteger(1), row.getDouble(2), row.getInteger(3));
        Millis real = new Millis(parse(row.getString(7)), parse(row.getString(8)));

        Millis simulated = cell.simulate();

        System.out.printf(Locale.ROOT, "| %s | %s | %s | %.2f |%n", cell, real, simulated, simulated.p50 / real.p50);
        assertThat(simulated.p50).isBetween(real.p50 / TARGET_FACTOR, real.p50 * TARGET_FACTOR);
    }

    private static double parse(String millis) {
        return millis.equals("inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(millis);
    }

    /** Percentiles of latency, in which a failed write counts as infinite. */
    private record Millis(double p50, double p90) {

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%,.0f (%,.0f)", p50, p90).replace("Infinity", "fails");
        }
    }

    private record Cell(String via, int rttMillis, double loss, int valueBytes) {

        /** As in the measurement, only the links between members lose packets. */
        Millis simulate() {
            String yaml = String.join(
                    "\n",
                    "preset: etcd-3.4",
                    "nodes: 3",
                    "clients: 1",
                    "rtt: " + rttMillis + "ms",
                    "options: {initialState: {term: 1, leader: " + (via.equals("leader") ? 0 : 1) + "}}",
                    "workload: {openLoop: {rate: 0.7, operations: {readShare: 0, valueSize: " + valueBytes + "B}}}",
                    loss == 0
                            ? ""
                            : "faults: [{degrade: {at: 0s, from: [0, 1, 2], to: [0, 1, 2], loss: " + loss + "}}]",
                    "duration: 10m");
            RunResult result = Runner.run(Scenario.fromYaml(yaml), 1);
            return new Millis(
                    Metrics.value(result, Metrics.LATENCY_P50).orElseThrow(),
                    Metrics.value(result, Metrics.LATENCY_P90).orElseThrow());
        }

        @Override
        public String toString() {
            return via + " | " + rttMillis + " | " + 100 * loss + " | " + valueBytes / 1_000;
        }
    }
}
