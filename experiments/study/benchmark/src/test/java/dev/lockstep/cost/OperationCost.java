package dev.lockstep.cost;

import com.sun.management.ThreadMXBean;
import dev.lockstep.execution.ChildJvm;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;

/**
 * What an operation of a busy cluster costs the machine, measured in a JVM of its own that compiles nothing. What a compiler makes of
 * the same code differs from one JVM to the next, and it takes objects away or not; the interpreter always does the same.
 *
 * @param events events of the simulation
 * @param bytes what is allocated
 */
public record OperationCost(double events, double bytes) {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final long MEASURED_NANOS = 400_000_000;

    /** The number of operations invoked in that time. */
    private static final double OPERATIONS = 2_000;

    private static final long LOAD_FROM_NANOS = 3_100_000_000L;

    /** Measures a cluster that these fields of a scenario describe. */
    static OperationCost of(String fields) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(
                        java,
                        "-Xint",
                        "-XX:+UseSerialGC",
                        "-Xmx1g",
                        "-Xmn16m",
                        "-cp",
                        ChildJvm.classPath(),
                        OperationCost.class.getName(),
                        fields)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (DataInputStream answer = new DataInputStream(process.getInputStream())) {
            return new OperationCost(answer.readDouble(), answer.readDouble());
        }
    }

    /** Writes the costs to standard output. */
    public static void main(String[] fields) throws IOException {
        Scenario scenario =
                Scenario.fromYaml("{" + fields[0] + ", clients: 20, workload: {openLoop: {start: 3s, rate: 5000}}}");
        Simulation simulation = Runner.prepare(scenario, 1).simulation();

        simulation.runUntil(LOAD_FROM_NANOS);
        long eventsBefore = simulation.events();
        long bytesBefore = THREADS.getCurrentThreadAllocatedBytes();
        simulation.runUntil(LOAD_FROM_NANOS + MEASURED_NANOS);
        long bytes = THREADS.getCurrentThreadAllocatedBytes() - bytesBefore;
        try (DataOutputStream answer = new DataOutputStream(System.out)) {
            answer.writeDouble((simulation.events() - eventsBefore) / OPERATIONS);
            answer.writeDouble(bytes / OPERATIONS);
        }
    }
}
