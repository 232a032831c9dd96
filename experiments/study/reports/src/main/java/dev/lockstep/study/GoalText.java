package dev.lockstep.study;

import dev.lockstep.metric.MetricLabel;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.ShellWords;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.EstimateText;
import dev.lockstep.sweep.RunFigures;
import dev.lockstep.threshold.ThresholdMeasure;
import dev.lockstep.tuning.Goal;
import dev.lockstep.tuning.Hints;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The wording that diagnosis and tuning share: values with their units, gains, and changes. */
public final class GoalText {

    public static final String UNCHANGED = "unchanged scenario";
    public static final Metric GAIN = Metric.number("gainPercent", "").titled("gain (%)");
    public static final double PERCENT = 100;

    private GoalText() {}

    /** Returns the goal as an instruction, such as {@code maximize throughput}. */
    public static String of(Goal goal) {
        return (goal.isMaximized() ? "maximize " : "minimize ") + goal.name();
    }

    /** Returns the metrics that a table of the goal and some others shows. */
    public static List<String> metrics(Goal goal, List<String> others) {
        ThresholdMeasure measure = goal.measure();
        return Stream.concat(
                        Stream.of(measure == null ? RunFigures.OPERATIONS_PER_SECOND : measure.figure()),
                        others.stream())
                .toList();
    }

    public static MetricLabel label(Goal goal, Scenario scenario) {
        ThresholdMeasure measure = goal.measure();
        return measure == null
                ? new MetricLabel("highest passing rate", "op/s")
                : MetricLabel.of(MetricRegistry.of(scenario), measure.figure());
    }

    /** Formats a relative gain for a sentence, such as {@code gains 12.3 % ± 0.4 %}. */
    public static String gain(Estimate gain) {
        return (gain.mean() >= 0 ? "gains " : "loses ")
                + EstimateText.spelledOut(inPermille(gain), PERCENT, " %").replaceFirst("^-", "");
    }

    /** Returns a relative gain for the column {@link #GAIN}. */
    public static @Nullable Estimate percent(@Nullable Estimate gain) {
        return gain == null ? null : inPermille(gain).times(PERCENT);
    }

    /** Paired runs can resolve far less than 0.1 %, which no decision depends on. */
    private static Estimate inPermille(Estimate gain) {
        Double halfWidth = gain.halfWidth();
        double rounded = inPermille(gain.mean());
        // nothing falls by more than 100 %, so a bound stops short of it
        double mean = gain.bound() != null && Math.abs(rounded) == 1 ? 0.999 * rounded : rounded;
        return new Estimate(gain.runs(), mean, null, halfWidth == null ? null : (Double) inPermille(halfWidth))
                .marked(gain.bound(), gain.unreliable());
    }

    private static double inPermille(double fraction) {
        return Math.rint(1000 * fraction) / 1000;
    }

    /** Returns assignments as the options of a command, or alone for Java. */
    public static String change(List<String> assignments, Hints hints) {
        return hints.of(
                ShellWords.join(assignments.stream()
                        .flatMap(assignment -> Stream.of("--set", assignment))
                        .toList()),
                ShellWords.join(assignments));
    }
}
