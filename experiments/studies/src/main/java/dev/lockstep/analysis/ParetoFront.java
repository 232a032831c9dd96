package dev.lockstep.analysis;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Estimate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;

/**
 * The cells that no other one outdoes: whoever is better in one objective is worse in the other.
 *
 * @param first the first objective
 * @param second the second one
 * @param points the cells that have both, from the best in the first objective to the worst
 * @param warnings directions that were assumed, and cells that lack values
 */
public record ParetoFront(Objective first, Objective second, List<Point> points, List<String> warnings) {

    /** Copies the lists. */
    public ParetoFront {
        points = List.copyOf(points);
        warnings = List.copyOf(warnings);
    }

    /** Where a cell is. */
    public enum Place {
        /** No cell is as good in one objective and better in the other. */
        FRONT,
        /** No cell is significantly better, but one has better means, or some runs of this one lack a value. */
        PERHAPS,
        /** Another one is better for certain. */
        BEHIND
    }

    /**
     * A cell.
     *
     * @param cell the cell
     * @param first its mean in the first objective
     * @param second its mean in the second one
     * @param place where it is
     */
    public record Point(Cell cell, Estimate first, Estimate second, Place place) {}

    /**
     * Reads the two objectives.
     *
     * @throws InvalidInputException if there are not two, or one is no measure
     */
    static List<Objective> objectives(List<String> names, MetricRegistry metrics) {
        String asker = "--pareto " + String.join(",", names);
        List<Objective> objectives = names.stream()
                .map(name -> Objective.parse(asker, name, metrics))
                .toList();
        if (objectives.stream().map(one -> one.measure().figure()).distinct().count() != 2 || names.size() != 2) {
            throw new InvalidInputException(asker + " must name two metrics, such as throughput,latency.p99");
        }
        return objectives;
    }

    static ParetoFront of(List<Objective> objectives, List<Cell> cells, Samples samples) {
        Objective first = objectives.get(0);
        Objective second = objectives.get(1);
        List<Point> points = new ArrayList<>();
        for (Cell cell : cells) {
            double[] firsts = samples.values(cell, first.measure());
            double[] seconds = samples.values(cell, second.measure());
            if (firsts.length > 0 && seconds.length > 0) {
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
            // those before are as good in the first objective; the last of the front is the best of them in the second
            boolean isComplete = Math.min(point.first().runs(), point.second().runs()) == samples.runs(point.cell());
            if (isComplete && (front.isEmpty() || isBetter(second, point, front.get(front.size() - 1)))) {
                front.add(point);
                placed.add(point);
            } else {
                boolean isBehind = front.stream()
                        .filter(other -> !isBetter(second, point, other))
                        .anyMatch(other -> isOutdone(objectives, point.cell(), other.cell(), samples));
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
                int present = samples.values(cell, objective.measure()).length;
                if (samples.runs(cell) > present) {
                    warnings.add(cell.text() + " is not on the front: " + name + " has a value in " + present + " of "
                            + samples.runs(cell) + " runs");
                }
            }
        }
        cells.stream()
                .filter(cell -> samples.runs(cell) == 0)
                .forEach(cell ->
                        warnings.add(cell.text() + " is not on the front: no run ended without a failed check"));
        return warnings;
    }

    private static boolean isBetter(Objective second, Point point, Point other) {
        return second.cost(point.second().mean()) < second.cost(other.second().mean());
    }

    /** Whether another cell is better in an objective, by an interval over the seeds that both have. */
    private static boolean isOutdone(List<Objective> objectives, Cell cell, Cell other, Samples samples) {
        return objectives.stream().anyMatch(objective -> {
            double[][] values = samples.paired(List.of(cell, other), objective.measure());
            SummaryStatistics gain = new SummaryStatistics();
            for (int seed = 0; seed < values[0].length; seed++) {
                gain.addValue(objective.cost(values[0][seed]) - objective.cost(values[1][seed]));
            }
            Double low = gain.getN() == 0 ? null : Estimate.of(gain).low();
            return low != null && low > 0;
        });
    }

    private static Estimate estimate(double[] values) {
        SummaryStatistics sample = new SummaryStatistics();
        for (double value : values) {
            sample.addValue(value);
        }
        return Estimate.of(sample);
    }
}
