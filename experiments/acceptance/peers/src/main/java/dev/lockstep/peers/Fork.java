package dev.lockstep.peers;

import com.sun.management.OperatingSystemMXBean;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures a subject in a new JVM with the options of this one. It reads the CPU time of the process, which includes
 * helper threads, garbage collection and any JIT compilation that remains after the warm-up.
 */
final class Fork {

    /** Runs cycle through these seeds, so that a faster machine meets no run that a slower one does not. */
    private static final int SEEDS = 8;

    private Fork() {}

    /** Starts the JVM, and returns its measured rounds. */
    static List<Round> measure(Subject subject, Effort effort) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Fork.class.getName()));
        command.addAll(List.of(subject.name(), effort.name()));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<Round> rounds = new ArrayList<>();
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.startsWith(Round.PREFIX)) {
                    rounds.add(Round.parse(line));
                } else {
                    System.err.println(line);
                }
            }
        }
        if (process.waitFor() != 0) {
            throw new IllegalStateException(subject + " failed with exit code " + process.exitValue());
        }
        return rounds;
    }

    /** The entry point of the new JVM. Cases take turns, so that all are warm before any is measured. */
    public static void main(String[] arguments) {
        Effort effort = Effort.valueOf(arguments[1]);
        List<Subject.Case> cases = Subject.valueOf(arguments[0]).cases(effort);
        for (int index = -effort.warmUpRounds; index < effort.measuredRounds; index++) {
            for (Subject.Case next : cases) {
                Round round = round(next, effort);
                if (index >= 0) {
                    System.out.println(round.toLine());
                }
            }
        }
    }

    private static Round round(Subject.Case measured, Effort effort) {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        CompilationMXBean jit = ManagementFactory.getCompilationMXBean();
        long jitStart = jit.getTotalCompilationTime();
        long start = system.getProcessCpuTime();
        if (start < 0) {
            throw new IllegalStateException("this JVM does not report the CPU time of its process");
        }
        Work work = Work.NONE;
        long cpuNanos = 0;
        for (int run = 0; cpuNanos < TimeUnit.MILLISECONDS.toNanos(effort.roundMillis); run++) {
            work = work.plus(measured.run().apply(1 + run % SEEDS));
            cpuNanos = system.getProcessCpuTime() - start;
        }
        return new Round(measured.name(), cpuNanos, jit.getTotalCompilationTime() - jitStart, work);
    }
}
