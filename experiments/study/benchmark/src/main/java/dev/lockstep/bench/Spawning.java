package dev.lockstep.bench;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.hosting.DelegatedCpu;
import dev.lockstep.realtime.HeapUse;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The cost of setting up a cluster and starting its nodes on this machine.
 *
 * @param nodes the number of replicas
 * @param seconds the CPU time of the setup
 * @param bytesPerNode the heap in use after the setup, divided by the number of replicas; includes clients, network and
 *     metrics
 */
public record Spawning(int nodes, double seconds, double bytesPerNode) {

    /** The metric name for the CPU time of the setup. */
    private static final String SECONDS = "spawnSeconds";
    /** The metric name for the heap per replica. */
    private static final String BYTES = "heapBytesPerNode";

    /** The number of setups per cluster. The first ones load and compile classes. */
    private static final int REPETITIONS = 3;

    /**
     * Measures each case that belongs to a scaling group, sequentially. Nothing else should run in this JVM meanwhile.
     */
    public static Map<String, Spawning> measure(BenchSuite suite) {
        Map<String, Spawning> measured = new LinkedHashMap<>();
        for (BenchCase one : suite.cases()) {
            if (one.scaling() != null) {
                measured.put(one.name(), of(one.bind()));
            }
        }
        return measured;
    }

    private static Spawning of(Scenario scenario) {
        double min = Double.POSITIVE_INFINITY;
        double bytes = 0;
        for (int time = 1; time <= REPETITIONS; time++) {
            long before = time == REPETITIONS ? HeapUse.live() : 0;
            long start = DelegatedCpu.includingOwnNanos();
            Run run = Runner.prepare(scenario, 1);
            try {
                run.simulation().runUntil(0);
                long nanos = DelegatedCpu.includingOwnNanos() - start;
                min = Math.min(min, nanos / NANOS_PER_SECOND);
                bytes = time == REPETITIONS ? HeapUse.live() - before : 0;
            } finally {
                run.simulation().close();
            }
        }
        return new Spawning(scenario.nodes(), min, bytes / scenario.nodes());
    }

    /** Returns the metrics under the names that thresholds use. */
    Map<String, Double> figures() {
        return Map.of(SECONDS, seconds, BYTES, bytesPerNode);
    }
}
