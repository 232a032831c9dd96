package dev.lockstep.metric;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import dev.lockstep.measure.recording.UsageGauge;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the readings of replicas into those of rows with labels. A row has the utilization of its busiest replica while that had its
 * labels, or the sum of the bytes. For example, a replica that is 60 % busy as the leader and then 10 % as a follower gives both
 * rows their own value, and not a mixture.
 */
final class LabelledGauge implements UsageGauge {
    /** A replica while it has the labels of a row. */
    private record Stint(int replica, int row) {}

    /** The use by each stint in some time, as busy nanoseconds or bytes, and its length. */
    private static final class Totals {
        final Map<Stint, Double> used = new HashMap<>();
        final Map<Stint, Long> nanos = new HashMap<>();
        Runnable onCorrection = () -> {};
    }

    private final UsageGauge source;
    private final boolean isBytes;
    private final RowKeys keys;
    private final int replicas;
    private final Map<RowKey, Integer> rows = new LinkedHashMap<>();

    /** The gauge of the measurement window, unless the rows are periods. */
    private final @Nullable UsageGauge ofRun;

    private Totals current = new Totals();
    private final Totals inWindow = new Totals();
    private boolean isInWindow;
    private long cutNanos;

    LabelledGauge(UsageGauge ofPeriods, @Nullable UsageGauge ofRun, boolean isBytes, RowKeys keys, int replicas) {
        this.source = ofPeriods;
        this.ofRun = ofRun;
        this.isBytes = isBytes;
        this.keys = keys;
        this.replicas = replicas;
    }

    /** Returns a view of the position of each row in the readings. */
    Map<RowKey, Integer> rows() {
        return Collections.unmodifiableMap(rows);
    }

    /** Notes whether the present is in the measurement window. */
    void enter(long nowNanos, boolean isOpen) {
        if (isOpen != isInWindow && !isBytes) {
            cut(nowNanos);
            isInWindow = isOpen;
        }
    }

    /** Attributes the use until now to the present labels. Call this before any of them changes, and before a reading. */
    void cut(long nowNanos) {
        long nanos = Math.max(0, nowNanos - cutNanos);
        if (nanos == 0 && !isBytes) {
            return;
        }
        cutNanos += nanos;
        List<Stint> stints = IntStream.range(0, replicas)
                .mapToObj(
                        replica -> new Stint(replica, rows.computeIfAbsent(keys.of(replica, ""), first -> rows.size())))
                .toList();
        List<Totals> targets = isInWindow ? List.of(current, inWindow) : List.of(current);
        targets.forEach(totals -> stints.forEach(stint -> totals.nanos.merge(stint, nanos, Long::sum)));
        double[] counted = new double[replicas];
        source.readInto(values -> {
            for (Stint stint : stints) {
                double used = values[stint.replica] * (isBytes ? 1 : nanos);
                targets.forEach(totals -> totals.used.merge(stint, used - counted[stint.replica], Double::sum));
                counted[stint.replica] = used;
            }
            targets.forEach(totals -> totals.onCorrection.run());
        });
    }

    /** Returns the value of each row by its {@linkplain #rows position}, or NaN if it had no replica. */
    @Override
    public double[] read() {
        Totals totals = inWindow.nanos.isEmpty() ? current : inWindow;
        current = new Totals();
        return valuesOf(totals);
    }

    @Override
    public void readInto(Consumer<double[]> row) {
        Totals totals = current;
        row.accept(read());
        if (ofRun == null) {
            totals.onCorrection = () -> row.accept(valuesOf(totals));
        }
    }

    /** A replica that has kept its labels has exactly the value that a row of its own would have. */
    private double[] valuesOf(Totals totals) {
        double[] whole = ofRun == null || isBytes ? null : ofRun.read();
        Multiset<Integer> stints = HashMultiset.create(Iterables.transform(totals.used.keySet(), Stint::replica));
        double[] values = new double[rows.size()];
        Arrays.fill(values, Double.NaN);
        totals.used.forEach((stint, used) -> {
            double others = Double.isNaN(values[stint.row]) ? 0 : values[stint.row];
            if (isBytes) {
                values[stint.row] = others + used;
            } else if (whole != null && stints.count(stint.replica) == 1) {
                values[stint.row] = Math.max(others, whole[stint.replica]);
            } else {
                values[stint.row] = Math.max(others, used / totals.nanos.getOrDefault(stint, 1L));
            }
        });
        return values;
    }
}
