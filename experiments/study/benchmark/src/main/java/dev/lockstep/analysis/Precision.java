package dev.lockstep.analysis;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.data.NumberText;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.CellSample;
import dev.lockstep.sweep.CellStopping;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.MetricSample;
import dev.lockstep.sweep.Shard;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.threshold.ThresholdMeasure;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A stopping rule that runs seeds in each cell until the mean of a metric reaches a target precision or the seeds are
 * exhausted.
 */
public final class Precision implements CellStopping {

    /** The fewest seeds with which a cell stops. */
    @Internal
    public static final int MIN_SEEDS = SequentialInterval.MIN_SAMPLE_SIZE;

    private static final Pattern FORM = Pattern.compile("([A-Za-z][\\w.]*)[\\s\\p{Z}]*(?:\u00b1|\\+/?-)(.*)");
    private static final double PERCENT = 100;

    private final String text;
    private final ThresholdMeasure measure;
    private final boolean isRelative;
    private final double maxHalfWidth;
    private final SweepPlan plan;
    private final List<Progress> cells;

    private Precision(String text, ThresholdMeasure measure, double maxHalfWidth, boolean isRelative, SweepPlan plan) {
        this.text = text;
        this.measure = measure;
        this.isRelative = isRelative;
        this.maxHalfWidth = maxHalfWidth;
        this.plan = plan;
        this.cells = plan.cells().stream()
                .map(cell -> new Progress(cell, new SequentialInterval(maxHalfWidth, isRelative)))
                .toList();
    }

    /**
     * Parses a target precision, such as {@code latency.p99 ±2%} or {@code throughput +-10}.
     *
     * @throws InvalidInputException if the metric is unknown, the margin is invalid, or the plan is sharded or has too
     *     few seeds
     */
    public static Precision parse(String text, SweepPlan plan, MetricRegistry metrics) {
        String option = "--until " + text;
        Matcher form = FORM.matcher(NumberText.strip(text));
        if (!form.matches() || NumberText.strip(form.group(2)).isEmpty()) {
            throw new InvalidInputException(
                    option + " must be a metric and a margin of error for its mean, such as 'latency.p99 +-2%'");
        }
        ThresholdMeasure measure = ThresholdMeasure.of(option, form.group(1), metrics);
        String width = NumberText.strip(form.group(2));
        boolean isRelative = width.endsWith("%");
        double maxHalfWidth = isRelative ? percent(option, width) : measure.read(option, width);
        if (!(maxHalfWidth > 0)) {
            throw new InvalidInputException(
                    option + ": " + width + " must be above 0, because a confidence interval always has some width");
        }
        if (!plan.shard().equals(Shard.WHOLE)) {
            throw new InvalidInputException(option + " requires all seeds of a cell, but --shard "
                    + plan.shard().text() + " runs only some of them");
        }
        if (plan.seeds().count() < SequentialInterval.MIN_SAMPLE_SIZE) {
            throw new InvalidInputException(String.format(
                    Locale.ROOT,
                    "%s requires at least %d seeds, but has %d: --seeds 1..1000 allows up to 1000 per cell",
                    option,
                    SequentialInterval.MIN_SAMPLE_SIZE,
                    plan.seeds().count()));
        }
        return new Precision(text, measure, maxHalfWidth, isRelative, plan);
    }

    private static double percent(String option, String width) {
        String number = width.substring(0, width.length() - 1);
        BigDecimal percent = NumberText.read(number);
        if (percent == null) {
            throw new InvalidInputException(
                    option + ": " + width + " must be a percentage of the mean, such as 2%" + NumberText.hint(number));
        }
        return percent.doubleValue() / PERCENT;
    }

    @Override
    public boolean isEnough(SweepRun run) {
        Measured value = CellSample.valuesOf(run).get(measure.figure());
        return cells.get(run.cell().index()).addAndTest(value);
    }

    @Internal
    @Override
    public CellStopping restarted() {
        return new Precision(text, measure, maxHalfWidth, isRelative, plan);
    }

    /** Returns report lines that state which cells reached the target. */
    public List<String> outcome() {
        List<Progress> reached = cells.stream().filter(cell -> cell.isReached).toList();
        List<String> lines = new ArrayList<>();
        lines.add(String.format(
                Locale.ROOT,
                "until %s: reached in %,d of %s%s",
                text,
                reached.size(),
                NumberFormats.counted(cells.size(), "cell"),
                reached.isEmpty() ? "" : ", with " + range(reached) + " seeds"));
        lines.addAll(misses());
        return lines;
    }

    /** Returns a line for each cell that stopped short of the precision. */
    public List<String> misses() {
        return cells.stream()
                .filter(cell -> cell.runs > 0 && !cell.isReached)
                .map(cell -> "not reached in " + cell.text())
                .toList();
    }

    private static String range(List<Progress> cells) {
        int min = cells.stream().mapToInt(cell -> cell.runs).min().orElse(0);
        int max = cells.stream().mapToInt(cell -> cell.runs).max().orElse(0);
        return min == max ? "" + min : min + " to " + max;
    }

    /** The sampling state of one cell. */
    private final class Progress {

        private final Cell cell;
        private final SequentialInterval interval;
        private final MetricSample sample = new MetricSample();
        private int runs;
        private boolean isReached;
        private boolean lacksValue;

        private Progress(Cell cell, SequentialInterval interval) {
            this.cell = cell;
            this.interval = interval;
        }

        /**
         * Records a run and returns whether the cell can stop. A cell that has no mean, or only a lower bound, stops after the
         * minimum sample size.
         */
        private boolean addAndTest(@Nullable Measured value) {
            runs++;
            lacksValue |= value == null;
            if (value != null) {
                sample.add(value);
            }
            boolean isNarrow = (value != null && interval.addAndTest(value.value()))
                    || (runs == plan.seeds().count() && interval.isNarrow());
            isReached = isNarrow && !lacksValue && !sample.isLowerBound() && sample.unreliable() == null;
            return isReached || (runs >= SequentialInterval.MIN_SAMPLE_SIZE && (lacksValue || sample.isLowerBound()));
        }

        private String text() {
            String subject = cell.text() + " with " + runs + " seeds: ";
            if (lacksValue) {
                return subject + "a run has no value, so there is no mean";
            } else if (sample.isLowerBound()) {
                return subject + "the mean is only a lower bound";
            } else if (sample.unreliable() != null) {
                return subject + "the interval is unreliable";
            }
            double width = interval.width();
            return subject
                    + (Double.isInfinite(width)
                            ? "no interval"
                            : "±"
                                    + (isRelative
                                            ? String.format(Locale.ROOT, "%.2f%%", PERCENT * width)
                                            : measure.text(width)));
        }
    }
}
