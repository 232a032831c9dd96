package dev.lockstep.workload;

import dev.lockstep.data.ByteSize;
import dev.lockstep.data.Default;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.InitialRecords;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The initial data of a cluster, stored under the keys {@code k0}, {@code k1} and so on.
 *
 * @param records the number of records, from 0 to 10,000,000; null if {@code size} is set
 * @param size the total size of the values, rounded up to whole records; null if {@code records} is set
 * @param valueSize the size of each value, from 1 byte to 1 GiB
 */
public record Preload(
        @Nullable Integer records,
        @Nullable ByteSize size,
        @Default("1kB") ByteSize valueSize) {

    private static final int MAX_RECORDS = 10_000_000;
    private static final long MAX_VALUE_BYTES = 1L << 30;
    static final long MAX_BYTES = 1L << 40;

    /** Validates the limits, and that exactly one of {@code records} and {@code size} is set. */
    public Preload {
        if ((records == null) == (size == null)) {
            throw new IllegalArgumentException("records or size must be given, but not both");
        }
        if (valueSize.bytes() < 1 || valueSize.bytes() > MAX_VALUE_BYTES) {
            throw new IllegalArgumentException("valueSize=" + valueSize + " must be between 1B and 1GiB");
        }
        long max = Math.min(MAX_RECORDS, MAX_BYTES / valueSize.bytes());
        if (records != null && (records < 0 || records > max)) {
            throw new IllegalArgumentException(
                    "records=" + records + " must be between 0 and " + max + " with valueSize=" + valueSize);
        }
        if (size != null && size.bytes() > max * valueSize.bytes()) {
            throw new IllegalArgumentException(
                    "size=" + size + " must be at most " + new ByteSize(max * valueSize.bytes()) + ", which is " + max
                            + " records of valueSize=" + valueSize);
        }
    }

    /** Returns a preload of {@code records} values of {@code valueBytes} each. */
    public static Preload ofRecords(int records, long valueBytes) {
        return new Preload(records, null, new ByteSize(valueBytes));
    }

    /** Returns a preload with enough values of {@code valueBytes} each to reach {@code totalBytes}. */
    public static Preload ofSize(long totalBytes, long valueBytes) {
        return new Preload(null, new ByteSize(totalBytes), new ByteSize(valueBytes));
    }

    /** Returns the records to load. */
    @Internal
    public InitialRecords initialRecords() {
        long bytes = valueSize.bytes();
        long count = records != null ? records : (Objects.requireNonNull(size).bytes() + bytes - 1) / bytes;
        return InitialRecords.of((int) count, (int) bytes);
    }

    /**
     * Returns the records that a workload expects: all keys of its largest
     * {@linkplain OperationMix#preloaded preloaded} mix.
     */
    @Internal
    public static InitialRecords expectedBy(Workload workload, int groups) {
        InitialRecords max = InitialRecords.NONE;
        Workload load = Renewals.mainLoad(workload);
        for (Workload phase : load instanceof Phases phases ? phases.phases() : List.of(load)) {
            OperationMix mix = operations(phase);
            // Round up, because every group uses the same number of keys.
            int count = Math.ceilDiv(mix.keys().count(), groups) * groups;
            if (mix.preloaded() != null && mix.valueSize() instanceof ValueSize.Fixed fixed && count > max.count()) {
                max = InitialRecords.of(count, (int) fixed.size().bytes());
            }
        }
        return max;
    }

    private static OperationMix operations(Workload phase) {
        if (phase instanceof OpenLoop open) {
            return open.operations();
        }
        if (phase instanceof Trace trace) {
            return trace.operations();
        }
        return phase instanceof ClosedLoop closed ? closed.operations() : OperationMix.defaults();
    }
}
