package dev.lockstep.cost;

import dev.lockstep.realtime.HeapHistogram;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Prints the live heap after a tenth of a run and at its end. The arguments are the duration and,
 * for each row, further fields of the scenario, such as {@code "protocol: raft, nodes: 3"}. The serial collector needs
 * {@code -XX:MarkSweepAlwaysCompactCount=1}, because it otherwise leaves dead objects in place as arrays of {@code int}.
 */
public final class LongRunBenchmark {

    private static final List<String> PROTOCOLS =
            List.of("raft", "pbft", "gossip", "rumor", "broadcast", "gossipsub", "swim");
    private static final String CHURN =
            "churn: {nodes: 30%, every: {exponential: {mean: 60s}}, lasts: {exponential: {mean: 10s}}}";

    private LongRunBenchmark() {}

    public static void main(String[] args) {
        List<String> rows = args.length > 1
                ? List.of(args).subList(1, args.length)
                : PROTOCOLS.stream()
                        .flatMap(name -> List.of("protocol: " + name, "protocol: " + name + ", " + CHURN).stream())
                        .toList();
        System.out.println("| scenario | early, MB | late, MB | ratio | largest growth, kB |");
        System.out.println("|---|--:|--:|--:|---|");
        for (String row : rows) {
            print(row, args.length > 0 ? args[0] : "10h");
        }
    }

    private static void print(String fields, String duration) {
        Scenario scenario =
                Scenario.fromYaml("{" + fields + ", duration: " + duration + ", workload: {openLoop: {rate: 100}}}");
        List<HeapHistogram> heaps = new ArrayList<>();
        ProgressListener sampler = (nowNanos, endNanos, events) -> {
            if (heaps.size() < 2 && nowNanos >= (heaps.isEmpty() ? endNanos / 10 : endNanos)) {
                heaps.add(HeapHistogram.take().orElseThrow());
            }
        };
        RunResult result = Runner.prepare(scenario, 1).execute(sampler);
        if (!result.held()) {
            throw new IllegalStateException(result.violations().get(0).text());
        }
        double early = heaps.get(0).totalBytes();
        double late = heaps.get(1).totalBytes();
        System.out.printf(
                Locale.ROOT,
                "| %s | %.1f | %.1f | %.2f | %s |%n",
                fields,
                early / 1e6,
                late / 1e6,
                late / early,
                largestGrowth(heaps.get(0), heaps.get(1)));
    }

    private static String largestGrowth(HeapHistogram early, HeapHistogram late) {
        record Growth(String type, long bytes) {}
        return late.bytesByClass().entrySet().stream()
                .map(type -> new Growth(
                        type.getKey(), type.getValue() - early.bytesByClass().getOrDefault(type.getKey(), 0L)))
                .sorted(Comparator.comparingLong(Growth::bytes).reversed())
                .limit(5)
                .map(growth ->
                        HeapHistogram.sourceName(growth.type).replaceAll(".*\\.", "") + " " + growth.bytes / 1000)
                .collect(Collectors.joining(", "));
    }
}
