package dev.lockstep.gossip.antientropy;

import dev.lockstep.gossip.SpreadTimes;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.SpreadMeasure;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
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

    /** How many of a key's newest writes are tried before its tree is searched. */
    private static final int MAX_LINEAR_STEPS = 3;

    private final Cluster cluster;
    private final BitSet up = new BitSet();
    private final KeyNumbers numbers;
    private final List<Key> keys = new ArrayList<>();
    /** The last pending write of each key. Most updates store this one, and need not read the {@link Key}. */
    private @Nullable Write[] newestByKey = new Write[0];

    private final SpreadTimes times = new SpreadTimes();
    private LongPredicate window = startNanos -> true;
    private int unfinished;
    private long writesSinceSample;
    private long lastFinishNanos;

    /** A sampled write, which stands for {@code weight} writes. */
    private static final class Write {
        final Version version;
        final long startNanos;
        final long weight;
        final BitSet missing;

        /** The preceding pending write of the key. */
        @Nullable
        Write older;

        Write(Version version, long startNanos, long weight, BitSet missing) {
            this.version = version;
            this.startNanos = startNanos;
            this.weight = weight;
            this.missing = missing;
        }
    }

    private static final class Key {
        /** A replica that is missing for one version is missing for all newer ones. */
        final NavigableMap<Version, Write> pending = new TreeMap<>();

        /** The newest version that is not pending. An older write is obsolete from the start, and is not measured. */
        Version untracked = new Version(Long.MIN_VALUE, 0);

        void untrack(Version version) {
            untracked = version.compareTo(untracked) > 0 ? version : untracked;
        }
    }

    WriteSpreadMeasure(Cluster cluster, KeyNumbers numbers) {
        this.cluster = cluster;
        this.numbers = numbers;
    }

    @Override
    public void restrictTo(LongPredicate window) {
        this.window = window;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof AntiEntropyEvent.Stored stored) {
            int key = number(stored.key());
            if (stored.isWrite()) {
                begin(key, stored.version(), timeNanos);
            }
            release(key, newestUpTo(key, stored.version()), node, timeNanos);
        } else if (event instanceof NodeLifecycle.Started && cluster.isReplica(node)) {
            up.set(node);
        } else if (event instanceof NodeLifecycle.Crashed && cluster.isReplica(node)) {
            up.clear(node);
            for (int key = 0; key < keys.size(); key++) {
                release(key, newestByKey[key], node, timeNanos);
            }
        }
    }

    private int number(String name) {
        int number = numbers.number(name);
        while (keys.size() <= number) {
            keys.add(new Key());
        }
        if (number >= newestByKey.length) {
            newestByKey = Arrays.copyOf(newestByKey, 2 * number + 1);
        }
        return number;
    }

    private void begin(int number, Version version, long timeNanos) {
        Key key = keys.get(number);
        boolean isMeasured =
                window.test(timeNanos) && version.compareTo(key.untracked) > 0 && !key.pending.containsKey(version);
        writesSinceSample += isMeasured ? 1 : 0;
        if (!isMeasured || writesSinceSample < (1L << (unfinished / WRITES_PER_HALVING))) {
            key.untrack(version);
            return;
        }
        Map.Entry<Version, Write> newer = key.pending.higherEntry(version);
        BitSet missing = newer == null ? up : newer.getValue().missing;
        Write write = new Write(version, timeNanos, writesSinceSample, (BitSet) missing.clone());
        write.older = newestUpTo(number, version);
        key.pending.put(version, write);
        linkSuccessor(number, version, write);
        writesSinceSample = 0;
        unfinished++;
    }

    /** Stops waiting for a replica to store a write and the older ones of its key. */
    private void release(int key, @Nullable Write newest, int node, long timeNanos) {
        for (Write write = newest; write != null && write.missing.get(node); write = write.older) {
            write.missing.clear(node);
            if (write.missing.isEmpty()) {
                times.add(SpreadTimes.rounded(timeNanos - write.startNanos), up.get(node), write.weight);
                keys.get(key).pending.remove(write.version);
                keys.get(key).untrack(write.version);
                linkSuccessor(key, write.version, write.older);
                unfinished--;
                lastFinishNanos = timeNanos;
            }
        }
    }

    /** Returns the newest pending write that is not newer than a version. */
    private @Nullable Write newestUpTo(int key, Version version) {
        Write write = newestByKey[key];
        for (int step = 0; step < MAX_LINEAR_STEPS; step++) {
            if (write == null || write.version.compareTo(version) <= 0) {
                return write;
            }
            write = write.older;
        }
        Map.Entry<Version, Write> floor = keys.get(key).pending.floorEntry(version);
        return floor == null ? null : floor.getValue();
    }

    /** Sets the link that leads from the newer pending writes to those up to a version. */
    private void linkSuccessor(int key, Version version, @Nullable Write target) {
        Map.Entry<Version, Write> successor = keys.get(key).pending.higherEntry(version);
        if (successor == null) {
            newestByKey[key] = target;
        } else {
            successor.getValue().older = target;
        }
    }

    private SpreadTimes timesAt(long endNanos) {
        SpreadTimes all = times.copy();
        for (Key key : keys) {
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
