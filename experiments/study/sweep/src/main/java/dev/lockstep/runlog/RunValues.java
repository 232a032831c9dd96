package dev.lockstep.runlog;

import com.google.common.collect.Maps;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.Longs;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.CellResult;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.RunFigures;
import dev.lockstep.threshold.RunThreshold;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The metrics of each run of a study, with their marks, in the order in which the runs were added. Not thread-safe. */
public final class RunValues {

    public static final String FAILED = "FAILED";
    public static final String UNDECIDED = "undecided";
    public static final String INVALID = "invalid timings";
    public static final String CROSSED = "crossed threshold";
    public static final String INTERRUPTED = "interrupted";

    /** A run of Raft has about 140 metrics, so this many take up to 40 MB. */
    public static final int MAX_RUNS_WITH_ALL_METRICS = 20_000;

    private final Predicate<String> isChosen;
    private final int maxRunsWithAllMetrics;
    private final Set<String> names = new LinkedHashSet<>();
    private final Map<String, Column> columns = new HashMap<>();
    private final List<@Nullable Cell> cells = new ArrayList<>();
    private final List<String> verdicts = new ArrayList<>();
    private final Map<Integer, Integer> firstRowByCell = new HashMap<>();
    private long[] seeds = {};
    private long[] fingerprints = {};

    /** Creates a table that keeps every metric. */
    public RunValues() {
        this(metric -> true, Integer.MAX_VALUE);
    }

    /** Creates a table that keeps only the chosen metrics once it has more than a number of runs. */
    public RunValues(Predicate<String> isChosen, int maxRunsWithAllMetrics) {
        this.isChosen = isChosen;
        this.maxRunsWithAllMetrics = maxRunsWithAllMetrics;
    }

    /** A view of one run. */
    public final class Run {
        public final long seed;

        /** Empty if the run passed. */
        public final String verdict;

        private final int row;

        private Run(int row) {
            this.row = row;
            this.seed = seeds[row];
            this.verdict = verdicts.get(row);
        }

        /** Returns the cell of a run that was added with one. */
        public Cell cell() {
            return Objects.requireNonNull(cells.get(row));
        }

        /** Returns the fingerprint of a simulated run. */
        public String fingerprint() {
            return HexFormat.of().toHexDigits(fingerprints[row]);
        }

        /**
         * Returns null if the run has no value, or failed a check.
         *
         * @throws InvalidInputException if the metric was not kept
         */
        public @Nullable Measured get(String metric) {
            requireKept(metric, cells.size());
            Column column = columns.get(metric);
            return column == null || verdict.equals(FAILED) ? null : column.get(row);
        }
    }

    /** Returns the word that marks the rows of a run, which is empty if it passed. */
    public static String verdict(Verdict verdict) {
        return verdict.status() == CheckStatus.FAILED ? FAILED : verdict.countsAsUndecided() ? UNDECIDED : "";
    }

    /** Returns the worst word that applies to a run. */
    public static String verdict(Verdict verdict, boolean isInvalid, List<RunThreshold> thresholds) {
        if (verdict.status() == CheckStatus.FAILED) {
            return FAILED;
        } else if (isInvalid) {
            return INVALID;
        }
        return thresholds.stream().anyMatch(RunThreshold::crossed) ? CROSSED : verdict(verdict);
    }

    /** Adds a run that is in no cell, and returns it. */
    public Run of(RunResult result) {
        add(null, result, verdict(result.verdict()), Maps.transformValues(RunFigures.of(result), Measured::of));
        return new Run(cells.size() - 1);
    }

    /** Adds a run of a cell. */
    public void add(Cell cell, RunResult result, String verdict) {
        firstRowByCell.putIfAbsent(cell.index(), cells.size());
        add(cell, result, verdict, Measured.allOf(cell.scenario(), result));
    }

    private void add(@Nullable Cell cell, RunResult result, String verdict, Map<String, Measured> values) {
        int row = cells.size();
        cells.add(cell);
        verdicts.add(verdict);
        seeds = Longs.ensureCapacity(seeds, row + 1, row / 2);
        seeds[row] = result.seed();
        fingerprints = Longs.ensureCapacity(fingerprints, row + 1, row / 2);
        // a run in real time has no fingerprint
        String digits = result.fingerprint();
        boolean isHash = digits.length() <= 2 * Long.BYTES && digits.chars().allMatch(HexFormat::isHexDigit);
        fingerprints[row] = isHash ? HexFormat.fromHexDigitsToLong(digits) : 0;
        if (row == maxRunsWithAllMetrics) {
            columns.keySet().removeIf(isChosen.negate());
        }
        values.forEach((metric, value) -> {
            names.add(metric);
            if (keeps(metric, row + 1)) {
                columns.computeIfAbsent(metric, unseen -> new Column()).set(row, value);
            }
        });
    }

    /** Returns whether a metric is kept in a table of this many runs. */
    public boolean keeps(String metric, long runs) {
        return runs <= maxRunsWithAllMetrics || isChosen.test(metric);
    }

    /** Rejects a metric that is not kept in a table of this many runs. */
    public void requireKept(String metric, long runs) {
        if (!keeps(metric, runs)) {
            throw new InvalidInputException(
                    "metric=" + metric + " must be passed to --measure, or to measure() in Java,"
                            + " for a table of more than " + NumberFormats.integer(maxRunsWithAllMetrics) + " runs");
        }
    }

    /** Returns a view of all runs. */
    public List<Run> runs() {
        return new AbstractList<>() {
            @Override
            public Run get(int row) {
                return new Run(Objects.checkIndex(row, size()));
            }

            @Override
            public int size() {
                return cells.size();
            }
        };
    }

    /** Returns the runs of a cell of a sweep, which are added together and in seed order. */
    public List<Run> runs(CellResult cell) {
        int first = firstRowByCell.getOrDefault(cell.cell().index(), 0);
        return runs().subList(first, first + Math.toIntExact(cell.runs()));
    }

    /** Returns the metrics that some run has reported, including those that are not kept. */
    public Set<String> names() {
        return names;
    }

    /** One metric, unboxed. Few have cliffs, so that array mostly stays empty. */
    private static final class Column {

        private final BitSet present = new BitSet();
        private final BitSet lowerBounds = new BitSet();
        private final BitSet dependsOnLeader = new BitSet();
        private double[] values = {};
        private double[] cliffs = {};

        void set(int row, Measured value) {
            values = Doubles.ensureCapacity(values, row + 1, row / 2);
            values[row] = value.value();
            present.set(row);
            lowerBounds.set(row, value.isLowerBound());
            dependsOnLeader.set(row, value.dependsOnLeader());
            if (value.cliff() != 0) {
                cliffs = Doubles.ensureCapacity(cliffs, row + 1, row / 2);
                cliffs[row] = value.cliff();
            }
        }

        @Nullable
        Measured get(int row) {
            return present.get(row)
                    ? new Measured(
                            values[row],
                            lowerBounds.get(row),
                            row < cliffs.length ? cliffs[row] : 0,
                            dependsOnLeader.get(row))
                    : null;
        }
    }
}
