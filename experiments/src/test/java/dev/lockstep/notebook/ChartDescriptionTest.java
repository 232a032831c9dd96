package dev.lockstep.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.Color;
import java.awt.Font;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.knowm.xchart.AnnotationText;
import org.knowm.xchart.HeatMapChart;
import org.knowm.xchart.XYChart;

class ChartDescriptionTest {

    private static final double[] X = {1, 2, 3};
    private static final double[] Y = {10, 20, 30};

    @Test
    void dataLabelsAnnotationsAxesAndColoursChangeTheDescription() {
        assertThat(List.of(
                        after(chart -> {}),
                        after(chart -> chart.updateXYSeries("raft", X, new double[] {10, 20.01, 30}, null)),
                        after(chart -> chart.updateXYSeries("raft", X, Y, new double[] {0, 1, 0})),
                        after(chart -> chart.addSeries("pbft", X, Y)),
                        after(chart -> chart.setYAxisTitle("latency, s")),
                        after(chart -> chart.addAnnotation(new AnnotationText("crash", 2, 20, false))),
                        after(chart -> chart.addAnnotation(new AnnotationText("pause", 2, 20, false))),
                        after(chart -> chart.getStyler().setYAxisMax(25.0)),
                        after(chart -> chart.getStyler().setYAxisLogarithmic(true)),
                        after(chart -> chart.getSeries("raft").setLineColor(Color.RED))))
                .doesNotHaveDuplicates();
    }

    @Test
    void theValuesOfAHeatMapChangeTheDescription() {
        assertThat(heatMap(1)).isEqualTo(heatMap(1)).isNotEqualTo(heatMap(2));
    }

    @Test
    void fontsAndTheLocaleDoNotChangeTheDescription() {
        Font font = new Font(Font.SERIF, Font.BOLD, 30);

        assertThat(after(chart -> chart.getStyler().setLocale(Locale.GERMANY).setLegendFont(font)))
                .isEqualTo(after(chart -> {}));
    }

    private static String after(Consumer<XYChart> change) {
        XYChart chart = new XYChart(900, 420);
        chart.addSeries("raft", X, Y);
        change.accept(chart);
        return ChartDescription.of(chart);
    }

    private static String heatMap(int value) {
        HeatMapChart chart = new HeatMapChart(900, 420);
        chart.addSeries("latency", List.of(3), List.of(5), Collections.singletonList(new Number[] {0, 0, value}));
        return ChartDescription.of(chart);
    }
}
