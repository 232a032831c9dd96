package dev.lockstep.gossip.antientropy;

import dev.lockstep.gossip.SpreadTimes;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.SpreadMeasure;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Measures the time until every replica that stayed up has stored a write, or a newer version of its key. A write is
 * right-censored if the run ends or the last replica that lacks it crashes.
 */
final class WriteSpreadMeasure implements SpreadMeasure {
    /** The sampling rate halves with each multiple of this many unfinished writes, which bounds the memory in a partition. */
    private static final int WRITES_PER_HALVING = 16_384;

    private final Cluster cluster;
    private final BitSet up = new BitSet();
    private final Map<String, Key> keys = new LinkedHashMap<>();
    private final SpreadTimes times = new SpreadTimes();
    private LongPredicate window = startNanos -> true;
    private int unfinished;
    private long writesSinceSample;
    private long lastFinishNanos;

    /** A sampled write, which stands for {@code weight} writes. */
    private record Write(long startNanos, long weight, BitSet missing) {}

    private static final class Key {
        /** A replica that is missing for one version is missing for all newer ones. */
        final NavigableMap<Version, Write> pending = new TreeMap<>();

        /** The newest version that is not pending. An older write is obsolete from the start, and is not measured. */
        Version untracked = new Version(Long.MIN_VALUE, 0);

        void untrack(Version version) {
            untracked = version.compareTo(untracked) > 0 ? version : untracked;
        }
    }

    WriteSpreadMeasure(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public void restrictTo(LongPredicate window) {
        this.window = window;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof AntiEntropyEvent.Stored stored) {
            Key key = keys.computeIfAbsent(stored.key(), name -> new Key());
            if (stored.isWrite()) {
                begin(key, stored.version(), timeNanos);
            }
            release(key, key.pending.floorEntry(stored.version()), node, timeNanos);
        } else if (event instanceof NodeLifecycle.Started && cluster.isReplica(node)) {
            up.set(node);
        } else if (event instanceof NodeLifecycle.Crashed && cluster.isReplica(node)) {
            up.clear(node);
            keys.values().forEach(key -> release(key, key.pending.lastEntry(), node, timeNanos));
        }
    }

    private void begin(Key key, Version version, long timeNanos) {
        boolean isMeasured =
                window.test(timeNanos) && version.compareTo(key.untracked) > 0 && !key.pending.containsKey(version);
        writesSinceSample += isMeasured ? 1 : 0;
        if (!isMeasured || writesSinceSample < (1L << (unfinished / WRITES_PER_HALVING))) {
            key.untrack(version);
            return;
        }
        Map.Entry<Version, Write> newer = key.pending.higherEntry(version);
        BitSet missing = newer == null ? up : newer.getValue().missing;
        key.pending.put(version, new Write(timeNanos, writesSinceSample, (BitSet) missing.clone()));
        writesSinceSample = 0;
        unfinished++;
    }

    /** Stops waiting for a replica to store a write and the older ones of its key. */
    private void release(Key key, Map.@Nullable Entry<Version, Write> newest, int node, long timeNanos) {
        for (Map.Entry<Version, Write> entry = newest;
                entry != null && entry.getValue().missing.get(node);
                entry = key.pending.lowerEntry(entry.getKey())) {
            Write write = entry.getValue();
            write.missing.clear(node);
            if (write.missing.isEmpty()) {
                times.add(SpreadTimes.rounded(timeNanos - write.startNanos), up.get(node), write.weight);
                key.pending.remove(entry.getKey());
                key.untrack(entry.getKey());
                unfinished--;
                lastFinishNanos = timeNanos;
            }
        }
    }

    private SpreadTimes timesAt(long endNanos) {
        SpreadTimes all = times.copy();
        for (Key key : keys.values()) {
            key.pending
                    .values()
                    .forEach(write -> all.add(SpreadTimes.rounded(endNanos - write.startNanos), false, write.weight));
        }
        return all;
    }

    @Override
    public Work work(long endNanos) {
        return timesAt(endNanos).work(unfinished == 0 ? lastFinishNanos : UNKNOWN);
    }

    @Override
    public void report(long endNanos, Report report) {
        SpreadTimes all = timesAt(endNanos);
        if (!all.isEmpty()) {
            Number p99 = all.quantileSeconds(0.99);
            report.put("writeSpreadMedianSeconds", all.quantileSeconds(0.5));
            report.put("writeSpreadP99Seconds", p99);
            // under a steady load, the slowest write so far may be in flight by chance
            report.put(
                    "writeSpreadMaxSeconds",
                    LowerBound.when(
                            p99 instanceof LowerBound || all.hasStalled(),
                            all.maxSeconds().doubleValue()));
        }
    }
}
