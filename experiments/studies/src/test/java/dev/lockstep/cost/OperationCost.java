package dev.lockstep.cost;

import com.sun.management.ThreadMXBean;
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
 * @param steps CPU time, as so many steps of the {@link CalibrationLoad} take
 */
public record OperationCost(double events, double bytes, double steps) {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int TURNS = 200;
    private static final long TURN_NANOS = 2_000_000;

    /** So many are asked for during all turns. */
    private static final double OPERATIONS = 2_000;

    private static final int STEPS_A_TURN = 1_500;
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
                        JvmClassPath.withAdded(),
                        OperationCost.class.getName(),
                        fields)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (DataInputStream answer = new DataInputStream(process.getInputStream())) {
            return new OperationCost(answer.readDouble(), answer.readDouble(), answer.readDouble());
        }
    }

    /** The run takes turns with the load every few milliseconds, so that whatever else the machine does meets both alike. */
    public static void main(String[] fields) throws IOException {
        Scenario scenario =
                Scenario.fromYaml("{" + fields[0] + ", clients: 20, workload: {openLoop: {start: 3s, rate: 5000}}}");
        Simulation simulation = Runner.prepare(scenario, 1).simulation();
        CalibrationLoad load = new CalibrationLoad();
        simulation.runUntil(LOAD_FROM_NANOS);
        long eventsBefore = simulation.events();
        double bytes = 0;
        double runNanos = 0;
        double loadNanos = 0;
        for (int turn = 1; turn <= TURNS; turn++) {
            long bytesBefore = THREADS.getCurrentThreadAllocatedBytes();
            long beganNanos = THREADS.getCurrentThreadCpuTime();
            simulation.runUntil(LOAD_FROM_NANOS + turn * TURN_NANOS);
            long ranNanos = THREADS.getCurrentThreadCpuTime();
            bytes += THREADS.getCurrentThreadAllocatedBytes() - bytesBefore;
            load.run(STEPS_A_TURN);
            runNanos += ranNanos - beganNanos;
            loadNanos += THREADS.getCurrentThreadCpuTime() - ranNanos;
        }
        try (DataOutputStream answer = new DataOutputStream(System.out)) {
            answer.writeDouble((simulation.events() - eventsBefore) / OPERATIONS);
            answer.writeDouble(bytes / OPERATIONS);
            answer.writeDouble(runNanos / loadNanos * TURNS * STEPS_A_TURN / OPERATIONS);
        }
    }
}
