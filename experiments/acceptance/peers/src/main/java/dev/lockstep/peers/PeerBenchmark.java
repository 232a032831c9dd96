package dev.lockstep.peers;

import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Measures Lockstep's Raft, Kafka's Raft simulation and {@link RaftFloor}, and prints the ratios of their CPU times. */
public final class PeerBenchmark {

    /** The floor bounds Lockstep's cost only if their events and messages per operation differ by at most this. */
    private static final double FLOOR_TOLERANCE = 0.05;

    private static final String HEADER = "%-31s %10s %7s %6s %9s %10s %12s %14s %7s%n";
    private static final String ROW = "%-31s %10.2f %7s %6s %9.0f %10.2f %12.2f %14.2f %7.2f%n";

    private PeerBenchmark() {}

    /** Runs the benchmark. The argument is {@code full}, the default, or {@code quick}. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Effort effort = effort(arguments);
        if (effort == Effort.QUICK) {
            System.out.println("Quick mode has no warm-up: its times and ratios mostly measure JIT compilation.");
        }
        compareWithKafka(effort);
        compareWithFloor(effort);
        System.out.println();
        System.out.println("Times are process CPU, in the median round. Spread is (slowest - fastest round) / median.");
        System.out.println("JIT is elapsed compilation time / CPU time. If it is high, the JVM was not yet warm.");
    }

    private static Effort effort(String[] arguments) {
        String mode = String.join(" ", arguments);
        return switch (mode) {
            case "", "full" -> Effort.FULL;
            case "quick" -> Effort.QUICK;
            default -> throw new IllegalArgumentException("bench.mode=" + mode + " must be full or quick");
        };
    }

    private static void compareWithKafka(Effort effort) throws IOException, InterruptedException {
        printHeader("Five voters, writes only. An operation is a committed entry. Ratio: CPU relative to Lockstep.");
        Map<String, List<Round>> lockstep = measure(Subject.LOCKSTEP_WRITES, effort);
        measure(Subject.KAFKA_WRITES, effort).forEach((name, kafka) -> {
            List<Round> ours = lockstep.getOrDefault(name, List.of());
            printRow(name + ": Lockstep", ours, median(ours));
            printRow(name + ": Kafka", kafka, median(ours));
        });
    }

    private static void compareWithFloor(Effort effort) throws IOException, InterruptedException {
        printHeader("Five servers, 10,000 op/s, half of them reads. Ratio: CPU per operation relative to the floor.");
        List<Round> floor = Fork.measure(Subject.FLOOR_BUSY, effort);
        Round reference = median(floor);
        printRow(reference.caseName(), floor, reference);
        measure(Subject.LOCKSTEP_BUSY, effort).forEach((name, rounds) -> {
            printRow(name, rounds, reference);
            Work work = median(rounds).work();
            requireMatch("events", work.eventsPerOperation(), reference.work().eventsPerOperation());
            requireMatch(
                    "messages", work.messagesPerOperation(), reference.work().messagesPerOperation());
        });
    }

    private static void requireMatch(String what, double lockstep, double floor) {
        if (Math.abs(floor / lockstep - 1) > FLOOR_TOLERANCE) {
            throw new IllegalStateException(String.format(
                    Locale.ROOT,
                    "the floor has %.2f %s per operation and Lockstep %.2f: update RaftFloor",
                    floor,
                    what,
                    lockstep));
        }
    }

    private static Map<String, List<Round>> measure(Subject subject, Effort effort)
            throws IOException, InterruptedException {
        return Fork.measure(subject, effort).stream()
                .collect(Collectors.groupingBy(Round::caseName, LinkedHashMap::new, Collectors.toList()));
    }

    private static Round median(List<Round> rounds) {
        return rounds.stream()
                .sorted(Comparator.comparingDouble(Round::nanosPerOperation))
                .toList()
                .get(rounds.size() / 2);
    }

    private static void printHeader(String title) {
        System.out.printf(Locale.ROOT, "%n%s%n", title);
        System.out.printf(
                Locale.ROOT,
                HEADER,
                "",
                "us/op",
                "spread",
                "JIT",
                "ns/event",
                "events/op",
                "messages/op",
                "entries/batch",
                "ratio");
    }

    private static void printRow(String label, List<Round> rounds, Round reference) {
        Round median = median(rounds);
        System.out.printf(
                Locale.ROOT,
                ROW,
                label,
                median.nanosPerOperation() / 1_000,
                spread(rounds),
                percent(median.jitFraction()),
                median.nanosPerEvent(),
                median.work().eventsPerOperation(),
                median.work().messagesPerOperation(),
                median.work().entriesPerBatch(),
                median.nanosPerOperation() / reference.nanosPerOperation());
    }

    private static String spread(List<Round> rounds) {
        if (rounds.size() == 1) {
            return "-";
        }
        var nanos = rounds.stream().mapToDouble(Round::nanosPerOperation).summaryStatistics();
        return percent((nanos.getMax() - nanos.getMin()) / median(rounds).nanosPerOperation());
    }

    private static String percent(double fraction) {
        return Math.round(100 * fraction) + " %";
    }
}
