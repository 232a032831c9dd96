package dev.lockstep.cost;

import com.sun.management.OperatingSystemMXBean;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Prints the CPU time of an operation and of an event by cluster size. */
public final class ClusterSizeBenchmark {

    private static final int EVENTS_PER_ROUND = 2_000_000;
    private static final int ROUNDS = 3;

    private record Round(double cpuNanos, double events, double operations) {}

    private ClusterSizeBenchmark() {}

    public static void main(String[] args) {
        System.out.println("| operation | nodes | events per operation | µs per operation | ns per event |");
        System.out.println("|---|--:|--:|--:|--:|");
        print("Raft write", List.of(5, 101, 1_001), nodes -> writes("raft", nodes, 3 * nodes));
        print("PBFT write", List.of(4, 64, 301), nodes -> writes("pbft", nodes, 2 * nodes * nodes));
        print("rumor", List.of(100, 10_000, 100_000), ClusterSizeBenchmark::rumor);
    }

    /** Twenty writes per second, which are not batched, for about one round. */
    private static Scenario writes(String protocol, int nodes, int eventsPerWrite) {
        int stopMillis = 3_000 + 50 * Math.max(20, EVENTS_PER_ROUND / eventsPerWrite);
        return Scenario.fromYaml("{protocol: " + protocol + ", nodes: " + nodes + ", clients: 1, duration: "
                + (stopMillis + 100) + "ms, workload: {openLoop: {arrivals: CONSTANT, rate: 20, start: 3s, stop: "
                + stopMillis + "ms, operations: {readShare: 0}}}}");
    }

    private static Scenario rumor(int nodes) {
        return Scenario.fromYaml("{protocol: rumor, nodes: " + nodes + ", clients: 0, duration: 20s,"
                + " network: {ordering: DATAGRAM},"
                + " options: {exchange: PUSH_PULL, response: BLIND, removal: NEVER, timing: PERIODIC, period: 1s}}");
    }

    private static void print(String operation, List<Integer> sizes, IntFunction<Scenario> scenarios) {
        sizes.forEach(nodes -> round(scenarios.apply(nodes))); // warm-up
        for (int nodes : sizes) {
            Round median = Stream.generate(() -> round(scenarios.apply(nodes)))
                    .limit(ROUNDS)
                    .sorted(Comparator.comparingDouble(Round::cpuNanos))
                    .toList()
                    .get(ROUNDS / 2);
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %,d | %,.0f | %,.0f | %,.0f |%n",
                    operation,
                    nodes,
                    median.events / median.operations,
                    median.cpuNanos / median.operations / 1e3,
                    median.cpuNanos / median.events);
        }
    }

    private static Round round(Scenario scenario) {
        OperatingSystemMXBean process = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        long startNanos = process.getProcessCpuTime();
        long events = 0;
        long operations = 0;
        for (long seed = 1; events < EVENTS_PER_ROUND; seed++) {
            RunResult result = Runner.run(scenario, seed);
            if (!result.held()) {
                throw new IllegalStateException(result.violations().get(0).text());
            }
            events += result.events();
            operations += scenario.clients() == 0 ? 1 : result.operations().succeeded();
        }
        return new Round(process.getProcessCpuTime() - startNanos, events, operations);
    }
}
