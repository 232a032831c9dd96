package dev.lockstep.report;

import dev.lockstep.data.NumberFormats;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.style.Styler.ChartTheme;
import org.knowm.xchart.style.Styler.LegendPosition;
import org.knowm.xchart.style.XYStyler;
import org.knowm.xchart.style.markers.Marker;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** The style shared by all notebook charts. Use it to draw further charts that match. */
public final class ChartStyle {

    /** Fits the text column of a notebook without being scaled. */
    private static final int WIDTH = 900;

    /** The height in pixels, excluding a legend below the plot. */
    static final int HEIGHT = 420;

    /** The number pattern for integer axes. */
    static final String INTEGER_PATTERN = "#,##0";

    static final Color INK = new Color(0x333333);

    /** The colour-blind-safe palette of Okabe and Ito, strongest colour first. */
    private static final List<Color> PALETTE = List.of(
            new Color(0x0072B2),
            new Color(0xD55E00),
            new Color(0x009E73),
            new Color(0xCC79A7),
            new Color(0xE69F00),
            new Color(0x56B4E9));

    /** Series use solid lines on the first pass through the palette, and dashed lines on the second. */
    private static final BasicStroke SOLID = line(1.6f);

    private static final BasicStroke DASHED =
            new BasicStroke(1.6f, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 10, new float[] {7, 4}, 0);

    private ChartStyle() {}

    /** Returns an empty chart of 900 by 420 pixels, with its legend on the right and no point markers. */
    public static XYChart chart(String title, String xTitle, String yTitle) {
        return chart(title, xTitle, yTitle, HEIGHT);
    }

    static XYChart chart(String title, String xTitle, String yTitle, int height) {
        XYChart chart = new XYChartBuilder()
                .width(WIDTH)
                .height(height)
                .theme(ChartTheme.Matlab)
                .title(title)
                .xAxisTitle(xTitle)
                .yAxisTitle(yTitle)
                .build();
        XYStyler style = chart.getStyler();
        style.setChartTitleFont(new Font(Font.SANS_SERIF, Font.BOLD, 14));
        style.setAxisTitleFont(new Font(Font.SANS_SERIF, Font.PLAIN, 13));
        style.setAxisTickLabelsFont(new Font(Font.SANS_SERIF, Font.PLAIN, 12));
        style.setLegendFont(new Font(Font.SANS_SERIF, Font.PLAIN, 12));
        style.setAnnotationTextFont(new Font(Font.SANS_SERIF, Font.BOLD, 12));
        style.setAnnotationTextFontColor(INK);
        style.setChartFontColor(INK);
        style.setChartBackgroundColor(Color.WHITE);
        style.setPlotGridLinesColor(new Color(0xDDDDDD));
        style.setPlotGridLinesStroke(line(0.7f));
        style.setLegendBorderColor(Color.WHITE);
        style.setLegendPosition(LegendPosition.OutsideE);
        style.setSeriesMarkers(new Marker[] {SeriesMarkers.NONE});
        return chart;
    }

    /** Returns the colour for a zero-based series index. The palette repeats after six colours. */
    public static Color color(int series) {
        return PALETTE.get(series % PALETTE.size());
    }

    /** Returns the line style for a zero-based series index. */
    static BasicStroke stroke(int series) {
        return series / PALETTE.size() % 2 == 0 ? SOLID : DASHED;
    }

    /** Formats a fraction as a percentage without trailing zeros: 10%, 0.001%. */
    static String percent(double fraction) {
        BigDecimal percent = BigDecimal.valueOf(fraction).movePointRight(2).round(new MathContext(3));
        return percent.stripTrailingZeros().toPlainString() + "%";
    }

    /** Makes the x axis logarithmic. To save space, only 1, 2 and 5 are labelled in each decade. */
    public static void logarithmicX(XYStyler style) {
        style.setXAxisLogarithmic(true)
                .setXAxisLogarithmicDecadeOnly(false)
                .setXAxisTickLabelsFormattingFunction(ChartStyle::decadeTick);
    }

    static String decadeTick(double value) {
        BigDecimal rounded = BigDecimal.valueOf(value).round(new MathContext(1));
        int digit = rounded.unscaledValue().intValue();
        if (digit != 1 && digit != 2 && digit != 5) {
            return "";
        }
        return rounded.scale() > 0 ? NumberFormats.significant(value, 1) : NumberFormats.integer(rounded.longValue());
    }

    /** Returns a solid stroke of the given width. */
    static BasicStroke line(float width) {
        return new BasicStroke(width, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND);
    }
}
