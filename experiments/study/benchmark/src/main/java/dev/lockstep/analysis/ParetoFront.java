package dev.lockstep.analysis;

import dev.lockstep.comparison.Difference;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.MetricSample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The Pareto front of a sweep: the cells that no other cell dominates in two objectives.
 *
 * @param first the first objective
 * @param second the second objective
 * @param points the cells with values for both objectives, from best to worst in the first
 * @param warnings messages about assumed directions and cells with missing values
 */
public record ParetoFront(Objective first, Objective second, List<Point> points, List<String> warnings) {

    public ParetoFront {
        points = List.copyOf(points);
        warnings = List.copyOf(warnings);
    }

    /** The position of a cell relative to the front. */
    public enum Place {
        /** No other cell is at least as good in one objective and better in the other. */
        FRONT,
        /**
         * No other cell is significantly better, but either one has better means or some runs of this cell have only a lower bound.
         */
        PERHAPS,
        /** Another cell dominates this one by a significant margin. */
        BEHIND
    }

    /**
     * A cell in objective space.
     *
     * @param cell the cell
     * @param first the estimate of the first objective
     * @param second the estimate of the second objective
     * @param place the cell's position relative to the front
     */
    public record Point(Cell cell, Estimate first, Estimate second, Place place) {}

    /**
     * Parses the two objectives.
     *
     * @throws InvalidInputException unless the names denote exactly two distinct metrics
     */
    static List<Objective> objectives(List<String> names, MetricRegistry metrics) {
        String option = "--pareto " + String.join(",", names);
        List<Objective> objectives = names.stream()
                .map(name -> Objective.parse(option, name, metrics))
                .toList();
        if (objectives.stream().map(one -> one.measure().figure()).distinct().count() != 2 || names.size() != 2) {
            throw new InvalidInputException(option + " must name two metrics, such as throughput,latency.p99");
        }
        return objectives;
    }

    static ParetoFront of(List<Objective> objectives, List<Cell> cells, Samples samples) {
        Objective first = objectives.get(0);
        Objective second = objectives.get(1);
        List<Point> points = new ArrayList<>();
        for (Cell cell : cells) {
            List<Measured> firsts = samples.of(cell, first.measure());
            List<Measured> seconds = samples.of(cell, second.measure());
            if (!firsts.isEmpty() && !seconds.isEmpty()) {
                points.add(new Point(cell, estimate(firsts), estimate(seconds), Place.FRONT));
            }
        }
        Comparator<Point> byFirst =
                Comparator.comparingDouble(point -> first.cost(point.first().mean()));
        points.sort(
                byFirst.thenComparingDouble(point -> second.cost(point.second().mean())));
        List<Point> placed = new ArrayList<>();
        List<Point> front = new ArrayList<>();
        for (Point point : points) {
            // Earlier points are at least as good in the first objective; of those, the last point on the front is best
            // in the second.

            boolean isExact = !point.first().isLowerBound() && !point.second().isLowerBound();
            if (isExact && (front.isEmpty() || isBetter(second, point, front.getLast()))) {
                front.add(point);
                placed.add(point);
            } else {
                boolean isBehind = !mayBeBetter(first, point.first())
                        && !mayBeBetter(second, point.second())
                        && front.stream()
                                .filter(other -> !isBetter(second, point, other))
                                .anyMatch(other -> isDominated(objectives, point.cell(), other.cell(), samples));
                placed.add(new Point(
                        point.cell(), point.first(), point.second(), isBehind ? Place.BEHIND : Place.PERHAPS));
            }
        }
        return new ParetoFront(first, second, placed, warnings(objectives, cells, samples));
    }

    private static List<String> warnings(List<Objective> objectives, List<Cell> cells, Samples samples) {
        List<String> warnings = new ArrayList<>();
        for (Objective objective : objectives) {
            String name = objective.measure().name();
            if (objective.isAssumed()) {
                warnings.add(name + " has no registered direction, so it is minimized; write +" + name + " or -" + name
                        + " to choose");
            }
            for (Cell cell : cells) {
                List<Measured> values = samples.of(cell, objective.measure());
                if (values.stream().anyMatch(Measured::isLowerBound)) {
                    warnings.add(cell.text() + " is not on the front: " + name + " is only a lower bound");
                }
                int present = samples.coverage(cell, objective.measure());
                if (samples.runs(cell) > present) {
                    warnings.add(cell.text() + " is not on the front: " + name + " has a value in " + present + " of "
                            + NumberFormats.counted(samples.runs(cell), "run"));
                }
            }
        }
        cells.stream()
                .filter(cell -> samples.runs(cell) == 0)
                .forEach(cell -> warnings.add(cell.text() + " is not on the front: no run has finished"));
        return warnings;
    }

    private static boolean mayBeBetter(Objective objective, Estimate estimate) {
        return estimate.isLowerBound() && objective.cost(1) < objective.cost(0);
    }

    private static boolean isBetter(Objective second, Point point, Point other) {
        return second.cost(point.second().mean()) < second.cost(other.second().mean());
    }

    /**
     * Returns whether {@code other} is significantly better in some objective, by a paired confidence interval over the
     * common seeds.
     */
    private static boolean isDominated(List<Objective> objectives, Cell cell, Cell other, Samples samples) {
        return objectives.stream().anyMatch(objective -> {
            List<List<Measured>> values = samples.paired(List.of(cell, other), objective.measure());
            if (values.get(0).isEmpty()) {
                return false;
            }
            Difference difference =
                    Difference.ofObservations(objective.measure().figure(), "", values.get(0), values.get(1));
            return difference.isSignificant()
                    && objective.cost(difference.other()) < objective.cost(difference.first());
        });
    }

    private static Estimate estimate(List<Measured> values) {
        return MetricSample.of(values).estimate(Metric.Unit.NUMBER);
    }
}
