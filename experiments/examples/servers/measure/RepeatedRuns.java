import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs many seeds of a scenario in one JVM. The script {@code run} in this directory calls it. */
public final class RepeatedRuns {
    private static final int ROWS = 10;
    private static final double MIB = 1 << 20;

    private RepeatedRuns() {}

    /** Takes {@code FILE RUNS WORKERS [PATH=VALUE...]}. With 0 workers, measures resources instead of fingerprints. */
    public static void main(String[] arguments) throws Exception {
        Path file = Path.of(arguments[0]);
        Scenario scenario = ScenarioTree.parse(Files.readString(file))
                .readFrom(file)
                .with(List.of(arguments).subList(3, arguments.length))
                .bind();
        int runs = Integer.parseInt(arguments[1]);
        int workers = Integer.parseInt(arguments[2]);
        if (workers == 0) {
            printResources(scenario, runs);
        } else {
            printFingerprints(scenario, runs, workers);
        }
    }

    /** Several workers start at the last seed, so that each seed has other predecessors than with one worker. */
    private static void printFingerprints(Scenario scenario, int seeds, int workers) throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(workers);
        try {
            Map<Integer, Future<String>> outcomes = new TreeMap<>();
            for (int i = 0; i < seeds; i++) {
                int seed = workers == 1 ? i + 1 : seeds - i;
                outcomes.put(seed, pool.submit(() -> outcome(Runner.run(scenario, seed))));
            }
            for (Future<String> outcome : outcomes.values()) {
                System.out.println(outcome.get());
            }
        } finally {
            pool.shutdownNow();
        }
    }

    private static String outcome(RunResult result) {
        return result.seed() + " " + result.fingerprint() + " " + result.status();
    }

    /** Prints the speed of each batch of runs, and what remains in use after a full collection. */
    private static void printResources(Scenario scenario, int runs) throws IOException {
        System.out.println(
                "runs  virtual s/CPU s  op/s  heap MiB  metaspace MiB  direct MiB (before GC)  threads  resident MiB");
        int batch = Math.max(1, runs / ROWS);
        for (int done = 0; done < runs; ) {
            long startNanos = processCpuNanos();
            double virtualSeconds = 0;
            double rate = 0;
            int count = Math.min(batch, runs - done);
            for (int i = 0; i < count; i++) {
                RunResult result = Runner.run(scenario, ++done);
                virtualSeconds += result.virtualSeconds();
                rate += result.wholeRunOperationsPerSecond() / count;
            }
            double speed = virtualSeconds * 1e9 / (processCpuNanos() - startNanos);
            long directBytes = directBytes();
            System.gc();
            System.out.printf(
                    "%4d  %15.0f  %4.1f  %8.1f  %13.1f  %22.1f  %7d  %12s%n",
                    done,
                    speed,
                    rate,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / MIB,
                    metaspaceBytes() / MIB,
                    directBytes / MIB,
                    ManagementFactory.getThreadMXBean().getThreadCount(),
                    residentMebibytes());
        }
    }

    /** Includes the compilers and the garbage collector. */
    private static long processCpuNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }

    private static String residentMebibytes() throws IOException {
        Path status = Path.of("/proc/self/status");
        for (String line : Files.exists(status) ? Files.readAllLines(status) : List.<String>of()) {
            if (line.startsWith("VmRSS:")) {
                return Long.toString(Long.parseLong(line.replaceAll("\\D", "")) / 1024);
            }
        }
        return "unknown";
    }

    private static long metaspaceBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals("Metaspace"))
                .mapToLong(pool -> pool.getUsage().getUsed())
                .sum();
    }

    private static long directBytes() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
    }
}
