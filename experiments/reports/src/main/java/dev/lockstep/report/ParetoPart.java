package dev.lockstep.report;

import dev.lockstep.analysis.ParetoFront;
import dev.lockstep.comparison.Numbers;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Series;
import dev.lockstep.sweep.SweepPlan;
import java.util.ArrayList;
import java.util.List;

/** The cells that none outdoes in two objectives. */
final class ParetoPart {

    private ParetoPart() {}

    static SweepPart of(SweepPlan plan, ParetoFront front) {
        String first = front.first().measure().name();
        String second = front.second().measure().name();
        TextTable table = CellNames.columns(plan, new TextTable())
                .figures(first)
                .figures(second)
                .text("front");
        for (ParetoFront.Point point : front.points()) {
            if (point.place() != ParetoFront.Place.BEHIND) {
                List<String> row = new ArrayList<>(CellNames.values(plan, point.cell()));
                row.add(point.first().text(Numbers::of));
                row.add(point.second().text(Numbers::of));
                row.add(point.place() == ParetoFront.Place.FRONT ? "yes" : "perhaps");
                table.row(row.toArray(new String[0]));
            }
        }
        List<String> lines = new ArrayList<>();
        lines.add("front: no cell has both " + front.first().text() + " and "
                + front.second().text());
        if (!on(front, ParetoFront.Place.PERHAPS).isEmpty()) {
            lines.add(
                    "perhaps: not significantly dominated (95 %, seed by seed), but has worse means or missing values");
        }
        lines.addAll(Warnings.lines(front.warnings()));
        return new SweepPart("pareto", "Pareto front", table, lines, List.of(chart(front, first, second)), front);
    }

    private static Chart chart(ParetoFront front, String first, String second) {
        List<Series> series = new ArrayList<>();
        series.add(new Series("not outdone", Form.LINE, points(on(front, ParetoFront.Place.FRONT))));
        for (ParetoFront.Place place : List.of(ParetoFront.Place.PERHAPS, ParetoFront.Place.BEHIND)) {
            if (!on(front, place).isEmpty()) {
                String name = place == ParetoFront.Place.PERHAPS ? "perhaps" : "outdone";
                series.add(new Series(name, Form.POINTS, points(on(front, place))));
            }
        }
        return Chart.of(second + " over " + first, ChartAxis.linear(first, ""), ChartAxis.linear(second, ""), series);
    }

    private static List<Point> points(List<ParetoFront.Point> points) {
        return points.stream()
                .map(point -> Point.of(point.first().mean(), point.second().mean()))
                .toList();
    }

    private static List<ParetoFront.Point> on(ParetoFront front, ParetoFront.Place place) {
        return front.points().stream().filter(point -> point.place() == place).toList();
    }
}
