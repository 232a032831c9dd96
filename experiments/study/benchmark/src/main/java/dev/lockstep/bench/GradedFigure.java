package dev.lockstep.bench;

import dev.lockstep.metric.Relation;
import dev.lockstep.threshold.BoundedFigure;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The worst observed value of a metric in a case, together with its bound for each grade.
 *
 * @param measure the metric name used in the thresholds
 * @param value the worst value over all runs; null if any run lacked the metric
 * @param relation the direction of the bounds, strict or not: {@code at most}, {@code at least} or {@code exactly}
 * @param target the bound of the target grade, or null if there is none
 * @param acceptable the bound of the acceptable grade, or null if there is none
 * @param critical the bound of the critical grade, or null if there is none
 * @param text the formatted value, such as {@code 1.36 s}
 * @param bounds the formatted bound of each grade. The best one has the relation too, as in {@code at most 2.1 s}
 */
public record GradedFigure(
        String measure,
        @Nullable Double value,
        String relation,
        @Nullable Double target,
        @Nullable Double acceptable,
        @Nullable Double critical,
        String text,
        Map<Grade, String> bounds) {

    /** Merges the bounds of all grades into one row per metric and relation, in order of first appearance. */
    static List<GradedFigure> of(Map<Grade, List<BoundedFigure>> byGrade) {
        Map<String, Map<Grade, BoundedFigure>> rows = new LinkedHashMap<>();
        byGrade.forEach((grade, metrics) -> metrics.forEach(
                metric -> rows.computeIfAbsent(metric.measure() + direction(metric), key -> new EnumMap<>(Grade.class))
                        .put(grade, metric)));
        List<GradedFigure> graded = new ArrayList<>();
        rows.values().forEach(row -> graded.add(graded(row)));
        return graded;
    }

    private static GradedFigure graded(Map<Grade, BoundedFigure> row) {
        BoundedFigure best = row.values().iterator().next();
        Map<Grade, String> bounds = new EnumMap<>(Grade.class);
        row.forEach((grade, metric) ->
                bounds.put(grade, (bounds.isEmpty() ? metric.relation() + " " : "") + metric.boundText()));
        return new GradedFigure(
                best.measure(),
                best.value(),
                direction(best),
                bound(row, Grade.TARGET),
                bound(row, Grade.ACCEPTABLE),
                bound(row, Grade.CRITICAL),
                best.valueText(),
                bounds);
    }

    private static String direction(BoundedFigure figure) {
        if (figure.relation().equals(Relation.BELOW.words())) {
            return Relation.AT_MOST.words();
        }
        return figure.relation().equals(Relation.ABOVE.words()) ? Relation.AT_LEAST.words() : figure.relation();
    }

    private static @Nullable Double bound(Map<Grade, BoundedFigure> row, Grade grade) {
        BoundedFigure metric = row.get(grade);
        return metric == null ? null : metric.bound();
    }
}
