package dev.lockstep.cost;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.execution.ChildJvm;
import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Measures costs in a sequence of fresh JVMs. JIT compilation and code layout can make two JVMs differ by several
 * percent on the same code, and repeated runs in one JVM cannot distinguish that from a regression. Each JVM therefore
 * counts as one observation.
 */
public final class CostProcesses {

    private static final long BYTES_PER_MEGABYTE = 1 << 20;

    /** Long enough to compile the hot code, because background compilation is disabled. */
    private static final double WARM_UP_SECONDS = 3;

    private static final double MEASURED_SECONDS = 3;

    private CostProcesses() {}

    /**
     * Measures the cost of simulating scenarios.
     *
     * @param scenarios the scenarios, named after their cases
     * @param seed the seed of every run
     * @param count the number of JVMs
     * @param progress receives the number of JVMs that have finished
     * @throws IllegalStateException if a JVM fails; its standard error shows the cause
     */
    public static Costs measure(List<Scenario> scenarios, long seed, int count, IntConsumer progress) {
        return measure(
                new CostRequest(
                        scenarios.stream().map(LockstepMapper.json()::toTree).toList(),
                        seed,
                        WARM_UP_SECONDS,
                        MEASURED_SECONDS),
                count,
                progress);
    }

    static Costs measure(CostRequest request, int count, IntConsumer progress) {
        byte[] text = LockstepMapper.json().write(request).getBytes(StandardCharsets.UTF_8);
        List<ProcessCosts> processes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            processes.add(measureOnce(text));
            progress.accept(processes.size());
        }
        return Costs.of(processes);
    }

    private static ProcessCosts measureOnce(byte[] request) {
        try {
            Process process = ChildJvm.builder(command())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            try {
                try (OutputStream in = process.getOutputStream()) {
                    in.write(request);
                }
                String response = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                int exitCode = process.waitFor();
                if (exitCode != 0) {
                    throw new IllegalStateException("the measurement JVM exited with code " + exitCode);
                }
                return LockstepMapper.json().read(response, ProcessCosts.class);
            } finally {
                process.destroy();
            }
        } catch (IOException e) {
            throw new IllegalStateException("cannot run the measurement JVM", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while measuring costs", e);
        }
    }

    /**
     * Returns the command line. Its fixed options minimize the variation between JVMs, however this JVM was started.
     */
    private static List<String> command() {
        long megabytes = Math.max(1_024, Runtime.getRuntime().maxMemory() / BYTES_PER_MEGABYTE);
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                // Makes JIT compilation less dependent on machine load.
                "-Xbatch",
                // Collects on separate threads, whose CPU time is not measured.
                "-XX:+UseParallelGC",
                "-Xms512m",
                "-Xmn384m",
                "-Xmx" + megabytes + "m",
                "-cp",
                ChildJvm.classPath(),
                CostProcess.class.getName());
    }
}
