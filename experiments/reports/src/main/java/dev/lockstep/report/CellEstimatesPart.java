package dev.lockstep.report;

import dev.lockstep.analysis.CellEstimates;
import dev.lockstep.analysis.Interval;
import dev.lockstep.analysis.QuantileEstimate;
import dev.lockstep.analysis.SweepAnalysis;
import dev.lockstep.comparison.Numbers;
import dev.lockstep.data.FigureText;
import dev.lockstep.sweep.CellResult;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.SweepResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Bootstrap intervals and quantiles of cells. */
final class CellEstimatesPart {

    private CellEstimatesPart() {}

    static SweepPart of(SweepResult result, SweepAnalysis analysis) {
        boolean isBootstrap = analysis.questions().isBootstrap();
        List<Double> shares = analysis.questions().quantiles();
        TextTable table = CellNames.columns(result.plan(), new TextTable().text("measure"))
                .figures("runs")
                .figures("mean")
                .figures("Student's t");
        if (isBootstrap) {
            table.figures("bootstrap");
        }
        shares.forEach(share -> table.figures("quantile " + share));
        List<Object> json = new ArrayList<>();
        for (CellEstimates one : analysis.estimates()) {
            CellResult cell = result.cells().get(one.cell().index());
            Estimate mean = cell.measures().get(one.measure());
            if (mean != null) {
                List<String> row = new ArrayList<>(List.of(one.measure()));
                row.addAll(CellNames.values(result.plan(), one.cell()));
                row.add(Figures.whole(mean.runs()));
                row.addAll(new Row(mean).texts(one, isBootstrap));
                table.row(row.toArray(new String[0]));
                json.add(json(one));
            }
        }
        return new SweepPart("estimates", "Intervals", table, meaning(isBootstrap, shares), List.of(), json);
    }

    private static List<String> meaning(boolean isBootstrap, List<Double> shares) {
        List<String> lines = new ArrayList<>();
        if (isBootstrap) {
            lines.add("95 % intervals of the mean: Student's t, and bootstrap (BCa), which leans to where the runs do");
        }
        if (!shares.isEmpty()) {
            lines.add("quantiles over the seeds, with 95 % intervals from the sorted runs, which take "
                    + String.join(
                            ", ",
                            shares.stream()
                                    .map(share -> QuantileEstimate.runsNeeded(share) + " runs for " + share)
                                    .toList()));
        }
        return lines;
    }

    private static Map<String, Object> json(CellEstimates one) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("cell", one.cell().index());
        json.put("measure", one.measure());
        if (one.bootstrap() != null) {
            json.put("bootstrap", one.bootstrap());
        }
        json.put("quantiles", one.quantiles());
        return json;
    }

    /** Figures with as many digits behind the point as tell the ends of their intervals apart. */
    private record Row(Estimate mean) {

        private static final int MOST_DECIMALS = 6;

        List<String> texts(CellEstimates one, boolean isBootstrap) {
            Double low = mean.low();
            Double high = mean.high();
            List<String> texts = new ArrayList<>();
            texts.add(text(mean.mean()));
            texts.add(text(low == null || high == null ? null : new Interval(low, high)));
            if (isBootstrap) {
                texts.add(text(one.bootstrap()));
            }
            for (QuantileEstimate quantile : one.quantiles()) {
                texts.add(text(quantile.value())
                        + (quantile.interval() == null ? "" : " (" + text(quantile.interval()) + ")"));
            }
            return texts;
        }

        private String text(@Nullable Interval interval) {
            return interval == null ? Figures.NONE : text(interval.low()) + " to " + text(interval.high());
        }

        private String text(double value) {
            Double halfWidth = mean.halfWidth();
            return halfWidth == null || halfWidth == 0
                    ? Numbers.of(value)
                    : FigureText.fixed(value, (int)
                            Math.min(MOST_DECIMALS, Math.max(0, Math.ceil(1 - Math.log10(halfWidth)))));
        }
    }
}
