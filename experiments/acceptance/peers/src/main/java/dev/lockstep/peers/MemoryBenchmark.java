package dev.lockstep.peers;

import dev.lockstep.metric.Metrics;
import dev.lockstep.realtime.Threads;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.Locale;

/** Compares the heap and allocation of a Raft replica on real threads with those of MicroRaft, and with arithmetic. */
public final class MemoryBenchmark {

    static final int WRITES_PER_SECOND = 500;
    static final int WRITES = 5_000;
    static final int KEYS = 1_000;
    static final int SNAPSHOT_EVERY = 2_000;
    static final double MEBIBYTE = 1 << 20;

    /** MicroRaft keeps a tenth of the snapshot interval. */
    private static final int TRAILING_ENTRIES = SNAPSHOT_EVERY / 10;

    private static final int ELECTION_SECONDS = 2;
    private static final double MAX_RATIO = 1.25;

    /** The means over the replicas. Allocation is per write, without the first second of the load. */
    record Footprint(double heapMebibytes, double allocatedBytes) {}

    private MemoryBenchmark() {}

    /** Prints the comparison, and fails if the two sides disagree for large values. */
    public static void main(String[] arguments) throws InterruptedException {
        // warm-up: class loading takes heap, and compilation removes allocations
        MicroRaftCluster.measure(100);
        lockstep(100);
        System.out.printf(
                Locale.ROOT,
                "%-28s %12s %12s %12s %6s%n",
                "per replica",
                "arithmetic",
                "MicroRaft",
                "Lockstep",
                "ratio");
        compare(100);
        if (!compare(10_000)) {
            throw new IllegalStateException("at 10 kB, the sides differ by more than a factor of " + MAX_RATIO);
        }
    }

    /** Prints the rows of one size, and returns whether the sides agree. */
    private static boolean compare(int valueBytes) throws InterruptedException {
        Footprint peer = MicroRaftCluster.measure(valueBytes);
        Footprint own = lockstep(valueBytes);
        boolean heapAgrees = row(
                "heap, " + valueBytes + " B (MiB)",
                liveValues() * valueBytes / MEBIBYTE,
                peer.heapMebibytes,
                own.heapMebibytes);
        return row("allocation, " + valueBytes + " B (B/op)", valueBytes, peer.allocatedBytes, own.allocatedBytes)
                && heapAgrees;
    }

    private static boolean row(String label, double arithmetic, double peer, double own) {
        System.out.printf(
                Locale.ROOT, "%-28s %,12.2f %,12.2f %,12.2f %6.2f%n", label, arithmetic, peer, own, own / peer);
        return Math.max(own / peer, peer / own) <= MAX_RATIO;
    }

    /** Returns the expected values at the end: those in the log, and those that only the last snapshot has. */
    private static double liveValues() {
        int sinceSnapshot = WRITES % SNAPSHOT_EVERY;
        return sinceSnapshot + TRAILING_ENTRIES + distinctKeys(WRITES - sinceSnapshot) - distinctKeys(TRAILING_ENTRIES);
    }

    private static double distinctKeys(int writes) {
        return KEYS * (1 - StrictMath.pow(1 - 1.0 / KEYS, writes));
    }

    private static Footprint lockstep(int valueBytes) {
        int stopSeconds = ELECTION_SECONDS + WRITES / WRITES_PER_SECOND;
        Scenario scenario = ScenarioTree.parse(String.format(
                        Locale.ROOT,
                        """
            protocol: raft
            nodes: 3
            options: {snapshots: {everyEntries: %d, everyLogBytes: 0, trailingEntries: %d}}
            workload:
              openLoop:
                rate: %d
                arrivals: CONSTANT
                start: %ds
                stop: %ds
                operations: {readShare: 0, valueSize: %dB, keys: {count: %d}}
            duration: %dms
            """,
                        SNAPSHOT_EVERY,
                        TRAILING_ENTRIES,
                        WRITES_PER_SECOND,
                        ELECTION_SECONDS,
                        stopSeconds,
                        valueBytes,
                        KEYS,
                        1_000 * stopSeconds + 500))
                .bind();
        RealResult result =
                new RealRun(scenario, 1, Threads.perReplica(), Duration.ofSeconds(ELECTION_SECONDS + 1)).execute();
        if (!result.held()) {
            throw new IllegalStateException("Lockstep failed a check: " + result.violations());
        }
        return new Footprint(
                result.value(Metrics.REPLICA_HEAP).orElseThrow(),
                result.value(Metrics.REPLICA_ALLOCATION_PER_OPERATION).orElseThrow());
    }
}
