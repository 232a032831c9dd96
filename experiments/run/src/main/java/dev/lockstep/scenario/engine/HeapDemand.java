package dev.lockstep.scenario.engine;

import dev.lockstep.data.DurationText;
import dev.lockstep.execution.HeapWatch;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.KeyChoice;
import dev.lockstep.workload.KeyOwnership;
import dev.lockstep.workload.Keys;
import dev.lockstep.workload.OperationMix;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what fills the heap of a run, from the nodes, keys and unanswered requests that it has at the moment. */
public final class HeapDemand {
    /** A request at its client, in a queue and in the checks. */
    private static final double BYTES_PER_REQUEST = 400;

    private static final double BYTES_PER_KEY_IN_CHECKS = 400;
    private static final double BYTES_PER_KEY_IN_REPLICA = 100;

    /** All replicas share the preloaded records until they are written. */
    private static final double BYTES_PER_PRELOADED_RECORD = 10;

    /** The estimates are rough, so one that reaches this fraction of the heap can explain its exhaustion. */
    private static final double MIN_FRACTION = 0.15;

    private final Scenario scenario;
    private final ClusterMemory cluster;
    private final long heapBytes;
    private final Optional<String> fault;

    private record Part(double bytes, String text) {}

    public HeapDemand(Scenario scenario, long heapBytes) {
        this.scenario = scenario;
        this.cluster = new ClusterMemory(scenario, heapBytes);
        this.heapBytes = heapBytes;
        this.fault = cluster.likelyCause();
    }

    /** Returns the cause to name if the heap runs out before the first event. */
    public String causeInSetUp() {
        Part largest = largest(nodes(), preloaded(), keyTables());
        return largest.bytes >= MIN_FRACTION * heapBytes ? largest.text : HeapWatch.SCENARIO_CAUSES;
    }

    /** Returns the cause to name if the heap runs out at this time of the run. */
    public String causeAt(long nowNanos, OperationCounts operations) {
        String time = DurationText.format(Duration.ofMillis(nowNanos / 1_000_000));
        Part load = new Part(
                BYTES_PER_REQUEST * operations.pending(),
                "the load, of which " + grouped(operations.pending()) + " requests were unanswered after " + time);
        Part largest = largest(nodes(), preloaded(), keyTables(), keys(operations.succeeded()), load);
        return fault.orElse(
                largest.bytes >= MIN_FRACTION * heapBytes
                        ? largest.text
                        : "what the nodes and checks have kept from " + grouped(operations.invoked())
                                + " requests in " + time + " of duration="
                                + DurationText.format(scenario.duration()));
    }

    private static Part largest(Part... parts) {
        return Stream.of(parts).max(Comparator.comparingDouble(Part::bytes)).orElseThrow();
    }

    private Part nodes() {
        return new Part(
                cluster.ampleBytes() / 2,
                "the size of the cluster, nodes=" + scenario.nodes() + " and clients=" + scenario.clients());
    }

    private Part preloaded() {
        int records = scenario.initialRecords().count();
        return new Part(BYTES_PER_PRELOADED_RECORD * records, "the number of preloaded records, " + grouped(records));
    }

    private Part keyTables() {
        List<Keys> all =
                KeyOwnership.mixes(scenario.workload()).map(OperationMix::keys).toList();
        return new Part(
                all.stream().mapToDouble(HeapDemand::tableBytes).sum(),
                "the number of keys, keys.count="
                        + all.stream().mapToInt(Keys::count).max().orElse(0));
    }

    /** A load has a reference for each key, used or not, and a skewed one also a probability. */
    private static double tableBytes(Keys keys) {
        boolean isSkewed = keys.choice() == KeyChoice.ZIPFIAN || keys.choice() == KeyChoice.LATEST;
        return (double) keys.count() * (Integer.BYTES + (isSkewed ? Double.BYTES : 0));
    }

    private Part keys(long answered) {
        long keys = (long) KeyOwnership.mixes(scenario.workload())
                .mapToDouble(mix -> storedKeys(mix, answered))
                .max()
                .orElse(0);
        int replicas = scenario.nodes() / scenario.groups();
        return new Part(
                keys * (BYTES_PER_KEY_IN_CHECKS + BYTES_PER_KEY_IN_REPLICA * replicas),
                "the number of keys, of which each of " + replicas + " replicas stores up to " + grouped(keys));
    }

    private static double storedKeys(OperationMix mix, long answered) {
        double writes = answered * (1 - mix.readShare());
        double existing = Math.min(mix.keys().count(), writes);
        return existing + (mix.writes().insert() > 0 ? writes : 0);
    }

    private static String grouped(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }
}
