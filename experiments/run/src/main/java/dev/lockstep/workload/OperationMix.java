package dev.lockstep.workload;

import dev.lockstep.data.ByteSize;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.data.Share;
import dev.lockstep.node.Internal;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The mix of operations that clients invoke. In YAML and JSON it may also be the name of one of the {@link #presets()},
 * such as {@code YCSB_A}.
 *
 * @param keys the key space and its distribution
 * @param readShare the fraction of operations that are reads, from 0 to 1
 * @param writes the relative weights of the kinds of write
 * @param valueSize the size of a written value, or a {@code uniform}, {@code exponential}, {@code logNormal} or
 *     {@code mixture} distribution. A value is never smaller than its unique text
 * @param preloaded true if every key has a record of {@code valueSize}, which must be constant, when the run begins;
 *     otherwise null. The {@code preload} of a scenario replaces these records
 */
public record OperationMix(
        Keys keys,
        @Share double readShare,
        WriteMix writes,
        ValueSize valueSize,
        @Nullable Boolean preloaded) {

    /** Creates a mix without preloaded records. */
    public OperationMix(Keys keys, double readShare, WriteMix writes, ValueSize valueSize) {
        this(keys, readShare, writes, valueSize, null);
    }

    /** Returns the default mix: half reads and half 100-byte puts. */
    public static OperationMix defaults() {
        return new OperationMix(Keys.defaults(), 0.5, WriteMix.defaults(), new ValueSize.Fixed(new ByteSize(100)));
    }

    /** Returns the named mixes, which are the YCSB core workloads. */
    public static SortedMap<String, OperationMix> presets() {
        return Ycsb.mixes();
    }

    /** Checks the fraction of reads, and that the keys can be preloaded. */
    @Internal
    public OperationMix {
        preloaded = Boolean.TRUE.equals(preloaded) ? preloaded : null;
        if (preloaded != null) {
            if (!(valueSize instanceof ValueSize.Fixed fixed)) {
                throw new IllegalArgumentException(
                        "preloaded=true must not be set with a distribution as valueSize; use the scenario's preload field");
            }
            if (fixed.size().bytes() * keys.count() > Preload.MAX_BYTES) {
                throw new IllegalArgumentException(
                        "preloaded=true must not be set with more than 1024GiB of values: keys.count=" + keys.count()
                                + ", valueSize=" + fixed.size());
            }
        }
        if (!(readShare >= 0 && readShare <= 1)) {
            throw new IllegalArgumentException("readShare=" + readShare + " must be between 0 and 1");
        }
    }

    /** Checks that the keys can be divided among the groups. */
    void requireGroups(int groups) {
        if (keys.count() < groups) {
            throw new IllegalArgumentException("workload: keys.count=" + keys.count() + " must be at least groups="
                    + groups + " with routing=CLIENT");
        }
        if (writes.insert() > 0) {
            throw new IllegalArgumentException("workload: writes.insert=" + writes.insert() + " must be 0 with groups="
                    + groups + " and routing=CLIENT: new keys would belong to none of them");
        }
    }

    /** Returns a copy with the given fraction of reads. */
    public OperationMix withReadShare(double fraction) {
        return new OperationMix(keys, fraction, writes, valueSize, preloaded);
    }

    /** Returns a copy with preloading enabled or disabled. */
    public OperationMix withPreloaded(boolean isPreloaded) {
        return new OperationMix(keys, readShare, writes, valueSize, isPreloaded);
    }

    /** Returns a copy without reads. */
    public OperationMix writesOnly() {
        return withReadShare(0);
    }

    /** Returns a copy that writes values of the given size. */
    public OperationMix withValueBytes(long bytes) {
        return new OperationMix(keys, readShare, writes, new ValueSize.Fixed(new ByteSize(bytes)), preloaded);
    }

    /** Returns a copy with the given weight of puts among the writes. The default is 1. */
    public OperationMix withPuts(double weight) {
        return withWeight("put", weight);
    }

    /** Returns a copy with the given weight of appends among the writes. The default is 0. */
    public OperationMix withAppends(double weight) {
        return withWeight("append", weight);
    }

    /** Returns a copy with the given weight of compare-and-sets among the writes. The default is 0. */
    public OperationMix withCompareAndSets(double weight) {
        return withWeight("compareAndSet", weight);
    }

    /** Returns a copy with the given weight of deletes among the writes. The default is 0. */
    public OperationMix withDeletes(double weight) {
        return withWeight("delete", weight);
    }

    /** Returns a copy with the given weight of inserts of new keys among the writes. The default is 0. */
    public OperationMix withInserts(double weight) {
        return withWeight("insert", weight);
    }

    private OperationMix withWeight(String kind, double weight) {
        return new OperationMix(keys, readShare, RecordCopy.with(writes, kind, weight), valueSize, preloaded);
    }
}
