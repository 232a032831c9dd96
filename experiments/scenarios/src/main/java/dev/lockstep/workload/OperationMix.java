package dev.lockstep.workload;

import dev.lockstep.data.ByteSize;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.data.Share;
import dev.lockstep.node.Internal;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * What clients ask for. In text it may also be the name of one of the {@link #presets()}, such as {@code YCSB_A}.
 *
 * @param keys the keys and how they are chosen
 * @param readShare share of operations that read, from 0 to 1
 * @param writes the kinds of the other operations
 * @param valueSize size of a written value, where its text does not need more
 * @param preloaded true if each key has a record of {@code valueSize} when the run begins, unless the scenario has its own
 *     {@link Preload}; otherwise null
 */
public record OperationMix(
        Keys keys,
        @Share double readShare,
        WriteMix writes,
        ValueSize valueSize,
        @Nullable Boolean preloaded) {

    /** Operations that expect no preloaded records. */
    public OperationMix(Keys keys, double readShare, WriteMix writes, ValueSize valueSize) {
        this(keys, readShare, writes, valueSize, null);
    }

    /** Half reads, half puts of 100 bytes. */
    public static OperationMix defaults() {
        return new OperationMix(Keys.defaults(), 0.5, WriteMix.defaults(), new ValueSize.Fixed(new ByteSize(100)));
    }

    /** The mixes that have names: the core workloads of YCSB. */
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
            if (fixed.size().bytes() * keys.count() > Preload.MOST_BYTES) {
                throw new IllegalArgumentException(
                        "preloaded=true must not be set with more than 1024GiB of values: keys.count=" + keys.count()
                                + ", valueSize=" + fixed.size());
            }
        }
        if (!(readShare >= 0 && readShare <= 1)) {
            throw new IllegalArgumentException("readShare=" + readShare + " must be between 0 and 1");
        }
    }

    /** Checks that each group gets keys of its own. */
    void requireGroups(int groups) {
        if (keys.count() < groups) {
            throw new IllegalArgumentException(
                    "workload: keys.count=" + keys.count() + " must be at least groups=" + groups);
        }
        if (writes.insert() > 0) {
            throw new IllegalArgumentException("workload: writes.insert=" + writes.insert() + " must be 0 with groups="
                    + groups + ": new keys would belong to none of them");
        }
    }

    /** A copy in which this fraction of the operations are reads. */
    public OperationMix withReadShare(double fraction) {
        return new OperationMix(keys, fraction, writes, valueSize, preloaded);
    }

    /** A copy whose keys do or do not have records when the run begins. */
    public OperationMix withPreloaded(boolean isPreloaded) {
        return new OperationMix(keys, readShare, writes, valueSize, isPreloaded);
    }

    /** A copy without reads. */
    public OperationMix writesOnly() {
        return withReadShare(0);
    }

    /** A copy that writes values of this size. */
    public OperationMix withValueBytes(long bytes) {
        return new OperationMix(keys, readShare, writes, new ValueSize.Fixed(new ByteSize(bytes)), preloaded);
    }

    /** A copy with this relative weight of puts among the writes. Default: 1. */
    public OperationMix withPuts(double weight) {
        return withWeight("put", weight);
    }

    /** A copy with this relative weight of appends among the writes. Default: 0. */
    public OperationMix withAppends(double weight) {
        return withWeight("append", weight);
    }

    /** A copy with this relative weight of compare-and-sets among the writes. Default: 0. */
    public OperationMix withCompareAndSets(double weight) {
        return withWeight("compareAndSet", weight);
    }

    /** A copy with this relative weight of deletes among the writes. Default: 0. */
    public OperationMix withDeletes(double weight) {
        return withWeight("delete", weight);
    }

    /** A copy with this relative weight of inserts of new keys among the writes. Default: 0. */
    public OperationMix withInserts(double weight) {
        return withWeight("insert", weight);
    }

    private OperationMix withWeight(String kind, double weight) {
        return new OperationMix(keys, readShare, RecordCopy.with(writes, kind, weight), valueSize, preloaded);
    }
}
