package dev.lockstep.study.calibration;

import dev.lockstep.calibration.fit.FitResult;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Tone;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameBuilder;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.results.Wrapping;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.apache.commons.math3.stat.StatUtils;

/** Formats a fit to benchmark results. */
@Internal
public final class FitReport {

    /** With more points, the others usually cover what one point determines. */
    private static final int FEW_POINTS = 6;

    /** The column in which the text of a labelled line begins. */
    private static final int INDENT = 13;

    private FitReport() {}

    /** Returns the outcome. A poor fit is a reservation, because the model is still written. */
    public static Outcome of(FitResult result) {
        Outcome outcome = new Outcome("Fitted costs").json(() -> result);
        outcome.answer(
                "parameters",
                Frame.rowsOf(result.parameters())
                        .label("parameter", FitResult.ParameterRange::name)
                        .number("best", "best fit (us)", one -> one.nanos().best() / 1e3)
                        .number("low", "range of fits from", one -> one.nanos().min() / 1e3)
                        .number("high", "to", one -> one.nanos().max() / 1e3)
                        .text("determined", "determined", one -> one.isDetermined() ? "yes" : "no")
                        .build());
        outcome.answer(
                "fitted",
                points("fitted", result.fitted())
                        .number("leaveOneOutError", "if left out", FitResult.Point::leaveOneOutError)
                        .build());
        outcome.answer(
                "heldOut",
                ranges(
                        points("held out", result.heldOut()),
                        FitResult.Point::simulated,
                        point -> result.covers(point.benchmark())));
        outcome.answer(
                "unmeasured",
                ranges(
                        Frame.rowsOf(result.unmeasured())
                                .label("not measured", open -> open.benchmark().description())
                                .number(
                                        "predicted",
                                        "predicted (op/s)",
                                        open -> open.simulated().best()),
                        open -> open.simulated(),
                        open -> result.covers(open.benchmark())));
        outcome.summary()
                .answer(conclusions(result).stream()
                        .flatMap(line -> Wrapping.of(line, INDENT).stream())
                        .toList());
        if (!result.isPoor()) {
            return outcome.passed(
                    "fitted " + NumberFormats.counted(result.fitted().size(), "point"));
        }
        FitResult.Point worst = Collections.max(result.fitted(), Comparator.comparingDouble(FitResult.Point::error));
        long missed = result.fitted().stream()
                .filter(point -> point.error() > FitResult.POOR_ERROR)
                .count();
        outcome.summary()
                .findings(
                        List.of(
                                "Check that all points come from one cluster, and that the scenario has its settings and bandwidth."));
        return outcome.reservation("POOR FIT: the model misses " + missed + " of "
                + result.fitted().size() + " points, " + worst.source() + " by " + factor(worst.error())
                + "; predictions may be as far off");
    }

    private static FrameBuilder<FitResult.Point> points(String use, List<FitResult.Point> points) {
        return Frame.rowsOf(points)
                .label(use, point -> point.benchmark().description())
                .number("measured", "measured (op/s)", point -> LowerBound.when(point.isLowerBound(), point.measured()))
                .number("simulated", "simulated", point -> point.simulated().best())
                .number("error", "error (factor)", FitResult.Point::error);
    }

    private static <T> Frame ranges(FrameBuilder<T> table, Function<T, FitResult.Range> range, Predicate<T> isFitted) {
        return table.number(
                        "low",
                        "range of fits from",
                        row -> isFitted.test(row)
                                ? range.apply(row).min()
                                : new Frame.Text("size not fitted", Tone.PLAIN))
                .number(
                        "high",
                        "to",
                        row -> isFitted.test(row) ? range.apply(row).max() : null)
                .build();
    }

    private static List<String> conclusions(FitResult result) {
        List<String> lines = new ArrayList<>();
        List<FitResult.Point> exact = withoutLowerBounds(result.fitted());
        lines.add("error        leave-one-out: "
                + errors(exact, point -> Objects.requireNonNull(point.leaveOneOutError())));
        long distinct =
                exact.stream().map(FitResult.Point::benchmark).distinct().count();
        if (distinct <= FEW_POINTS) {
            lines.add("             With " + distinct
                    + " points, each is the main evidence for some cost, so this mostly rates the initial guesses.");
            lines.add("             To test the model, measure another point and mark it held-out.");
        }
        List<FitResult.Point> heldOut = withoutLowerBounds(result.heldOut());
        if (!heldOut.isEmpty()) {
            List<FitResult.Point> ranged = heldOut.stream()
                    .filter(point -> result.covers(point.benchmark()))
                    .toList();
            long inside = ranged.stream()
                    .filter(point -> point.simulated().min() <= point.measured()
                            && point.measured() <= point.simulated().max())
                    .count();
            lines.add("held out     " + errors(heldOut, FitResult.Point::error)
                    + (ranged.isEmpty() ? "" : "; " + inside + " of " + ranged.size() + " in the range of fits")
                    + (heldOut.size() < result.heldOut().size() ? "; lower bounds are not counted" : ""));
        }
        lines.add("ranges       span "
                + ReportNumbers.counted(result.model().alternatives().size() + 1L, "equally good fit")
                + ", and omit the model's own error. Percentiles are not fitted");
        if (!result.unmeasured().isEmpty()) {
            lines.add("measure next " + result.unmeasured().get(0).benchmark().description()
                    + ", where the fits disagree most");
        }
        result.warnings().forEach(warning -> lines.add("warning      " + warning));
        return lines;
    }

    private static List<FitResult.Point> withoutLowerBounds(List<FitResult.Point> points) {
        return points.stream().filter(point -> !point.isLowerBound()).toList();
    }

    private static String errors(List<FitResult.Point> points, ToDoubleFunction<FitResult.Point> error) {
        double[] errors = points.stream().mapToDouble(error).toArray();
        return "median " + factor(StatUtils.percentile(errors, 50)) + ", worst " + factor(StatUtils.max(errors));
    }

    private static String factor(double error) {
        return ReportNumbers.hundredths(error) + "x";
    }
}
