package dev.lockstep.views.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.page.Cell;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.FigureNotes;
import dev.lockstep.page.Form;
import dev.lockstep.page.HeatMap;
import dev.lockstep.page.Point;
import dev.lockstep.page.Series;
import dev.lockstep.results.Frame;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.views.chart.DataCharts;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mozilla.javascript.CompilerEnvirons;
import org.mozilla.javascript.Context;
import org.mozilla.javascript.Parser;
import org.mozilla.javascript.ast.AstNode;
import org.mozilla.javascript.ast.FunctionNode;
import org.mozilla.javascript.ast.Loop;
import org.mozilla.javascript.ast.Name;
import org.mozilla.javascript.ast.VariableDeclaration;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class ChartScriptsTest {

    private static final ChartAxis LINEAR = ChartAxis.linear("latency", "ms");
    private static final ChartAxis LOGARITHMIC = ChartAxis.logarithmic("bytes", "");

    @Test
    void theSharedScriptsUseNothingThatRhinoLacksOrGetsWrong() {
        for (String name : ChartLibrary.SHARED_SCRIPTS) {
            assertThat(unsupported(ChartLibrary.resource("dev/lockstep/views/page/" + name)))
                    .as(name)
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "for (let i = 0; i < 2; i++) { if (i) { const a = i; } }",
                "function f() { while (g()) { const a = 1; } }",
                "const f = () => new Intl.NumberFormat();",
                "const f = (a) => a.toLocaleString();",
                "const f = () => document.title;"
            })
    void plantedCodeIsFound(String script) {
        assertThat(unsupported(script)).hasSize(1);
    }

    /** Syntax that Rhino lacks makes its parser throw. */
    private static List<String> unsupported(String script) {
        CompilerEnvirons settings = new CompilerEnvirons();
        settings.setLanguageVersion(Context.VERSION_ECMASCRIPT);
        List<String> found = new ArrayList<>();
        new Parser(settings).parse(script, "script", 1).visit(node -> {
            if (node instanceof VariableDeclaration declaration && declaration.isConst() && isInLoop(node)) {
                found.add("const in a loop, line " + node.getLineno());
            } else if (node instanceof Name name
                    && name.getIdentifier().matches("Intl|toLocale.*|document|window|console")) {
                found.add(name.getIdentifier() + ", line " + node.getLineno());
            }
            return true;
        });
        return found;
    }

    private static boolean isInLoop(AstNode node) {
        AstNode parent = node.getParent();
        return parent != null && !(parent instanceof FunctionNode) && (parent instanceof Loop || isInLoop(parent));
    }

    @Test
    void labelsStayText() throws Exception {
        String label = "a_b 5% & \\ <i>=\"q\" 'r' {a|b} $1 class=\"c\"";
        Chart chart = Chart.of(
                label,
                ChartAxis.linear("x " + label, ""),
                ChartAxis.linear("y " + label, ""),
                List.of(new Series("series " + label, Form.LINE, List.of(Point.of(1, 2)))));

        assertThat(texts(Figures.svg(chart, List.of("problem " + label), List.of("note " + label), 640)))
                .contains("x " + label, "y " + label, "series " + label, "problem " + label)
                .doesNotContain("note " + label);
    }

    @Test
    void longTextsAreWrappedAndLoseNothing() throws Exception {
        List<String> texts = texts(Figures.svg(Figures.wordy().get(0), List.of(Figures.LONG), List.of(), 400));

        assertThat(texts).allMatch(line -> line.length() < Figures.LONG.length());
        // a series, a category, two titles and the problem
        assertThat(matches(Pattern.quote(Figures.LONG.replace(" ", "")), joined(texts)))
                .hasSize(5);
    }

    @Test
    void bothLogarithmicAxesCountWhatTheyOmit() throws Exception {
        List<Point> points = List.of(Point.of(0, 1), Point.of(1, -2), Point.of(2, Double.NaN), Point.of(3, 4));
        List<Series> line = List.of(new Series("a", Form.LINE, points));

        assertThat(svg(Chart.of("", LOGARITHMIC, LINEAR, line)))
                .contains("The logarithmic axis omits 1 point at or below zero.");
        assertThat(svg(Chart.of("", LOGARITHMIC, LOGARITHMIC, line)))
                .contains("The logarithmic axis omits 2 points at or below zero.");
        assertThat(svg(Chart.of("", LINEAR, LINEAR, line))).doesNotContain("omits");
    }

    @Test
    void anIntervalOnXIsHorizontalAndItsLowerBoundPointsRight() {
        Point first = Point.of(2, 1);
        Point second = Point.of(6, 2);
        Chart chart = Chart.of(
                "",
                LINEAR,
                LINEAR,
                List.of(
                        new Series("a", Form.LINE, List.of(first, second)),
                        new Series("a", Form.X_INTERVALS, List.of(first.withInterval(1, 3))),
                        new Series("a", Form.X_LOWER_BOUNDS, List.of(second))));

        List<MatchResult> horizontal = Pattern.compile("points=\"(\\S+) (\\S+) (\\S+) \\2\"")
                .matcher(svg(chart))
                .results()
                .toList();
        assertThat(horizontal)
                .hasSize(2)
                .allMatch(line -> Double.parseDouble(line.group(1)) < Double.parseDouble(line.group(3)));
        assertThat(ChartTable.of(chart).rows())
                .extracting(row -> row.get(1).text())
                .containsExactly("2 (1 to 3)", "above 6");
    }

    @Test
    void gridLinesAreBehindTheData() {
        String svg = svg(Figures.marked(Form.LINE, LOGARITHMIC, LOGARITHMIC));

        assertThat(svg.lastIndexOf("stroke-width=\"0.6\"")).isBetween(0, svg.indexOf("stroke-width=\"1.8\""));
    }

    @Test
    void stepsDifferInTheirDashesAndTheirLegendShowsNoSymbol() {
        String svg = svg(Figures.lines(3, Form.STEP, 4, line -> "line " + line));

        assertThat(matches("stroke-dasharray=\"[^\"]*\"", svg).stream().distinct())
                .hasSize(2);
        assertThat(matches("<path d=\"M[^\"]*A[^>]*>", svg))
                .as("circles")
                .allMatch(circle -> circle.contains("fill-opacity=\"0\""));
    }

    @Test
    void linesWithSymbolsDifferInTheirDashesToo() {
        String svg = svg(Figures.lines(3, Form.LINE, 4, line -> "line " + line));

        assertThat(matches("stroke-dasharray=\"[^\"]*\"", svg).stream().distinct())
                .hasSize(2);
    }

    @Test
    void aColourScaleHasTicksAndSaysIfItIsLogarithmic() throws Exception {
        assertThat(textsOfMap(10, 50)).containsSequence("10", "20", "30", "40", "50", "cost");
        assertThat(textsOfMap(2, 162)).containsSequence("2", "6", "18", "54", "162", "cost, log scale");
    }

    @Test
    void aHeatMapMarksAnUnreliableValueAsItsTableDoes() throws Exception {
        Estimate mean = new Estimate(3, 20, 1.0, 2.0);
        Frame table = Frame.rowsOf(List.of("a", "b"))
                .label("x", name -> name)
                .label("y", _ -> "c")
                .number("cost", "cost", name -> name.equals("a") ? mean : mean.marked(null, Estimate.Unreliable.CLIFF))
                .build();

        HeatMap map =
                DataCharts.heatMap(table, "x", "y", table.metrics().getFirst()).map();

        assertThat(map.table().rows().getFirst()).extracting(Cell::text).endsWith("20", "20*");
        assertThat(texts(ChartScripts.draw(map, new FigureNotes(List.of(), List.of(), List.of()), FigureStyle.DEFAULT)
                        .svg()))
                .contains("20", "20*")
                .anyMatch(text -> text.startsWith("* marks"));
    }

    private static List<String> textsOfMap(double low, double high) throws Exception {
        ChartAxis x = ChartAxis.categories("x", List.of("a", "b"));
        ChartAxis y = ChartAxis.categories("y", List.of("c"));
        HeatMap map = new HeatMap("", x, y, "cost", List.of(List.of(low, high)));
        return texts(ChartScripts.draw(map, new FigureNotes(List.of(), List.of(), List.of()), FigureStyle.DEFAULT)
                .svg());
    }

    @Tag("ci")
    @Test
    void aFigureSaysWhenItHasMoreLinesThanStyles() {
        assertThat(svg(Figures.lines(48, Form.LINE, 1, line -> "" + line))).doesNotContain("look alike");
        assertThat(svg(Figures.lines(49, Form.LINE, 1, line -> "" + line))).contains("too few styles for 49 series");
    }

    private static String svg(Chart chart) {
        return Figures.svg(chart, List.of(), List.of(), 640);
    }

    private static String joined(List<String> texts) {
        return String.join("", texts).replace(" ", "");
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static List<String> texts(String svg) throws Exception {
        NodeList texts = DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(svg)))
                .getElementsByTagName("text");
        return IntStream.range(0, texts.getLength())
                .mapToObj(index -> texts.item(index).getTextContent())
                .toList();
    }
}
