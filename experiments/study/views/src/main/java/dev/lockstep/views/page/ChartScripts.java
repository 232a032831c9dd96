package dev.lockstep.views.page;

import com.google.common.base.Suppliers;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.FigureNotes;
import dev.lockstep.page.HeatMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.mozilla.javascript.Context;
import org.mozilla.javascript.ContextFactory;
import org.mozilla.javascript.Scriptable;
import org.mozilla.javascript.ScriptableObject;

/** Draws a {@link Chart} as SVG, by running ECharts and the scripts of a page in Rhino. */
public final class ChartScripts {

    /** ECharts takes this for a server. It needs no timer, because nothing is animated. */
    private static final String HOST = "var global = this; function setTimeout() {} function clearTimeout() {}";

    private static final Supplier<Scriptable> SCOPE = Suppliers.memoize(ChartScripts::load);

    private ChartScripts() {}

    /** A figure, with the notes that it has in its description instead of its picture. */
    public record Drawing(String svg, List<String> notes) {}

    /**
     * Draws a {@link Chart} or a {@link HeatMap}. All calls share one scope.
     *
     * @throws InvalidInputException if the texts leave no room for the data
     */
    public static synchronized Drawing draw(Block chart, FigureNotes text, FigureStyle style) {
        Object data =
                chart instanceof HeatMap map ? new MapData(map) : ChartData.of(Downsampling.forPlot((Chart) chart));
        String json = HtmlText.json(Map.of("chart", data, "text", text, "style", style));
        Scriptable scope = SCOPE.get();
        try (Context context = enter()) {
            List<?> parts = (List<?>) ScriptableObject.callMethod(context, scope, "savedFigure", new Object[] {json});
            if (parts.isEmpty()) {
                throw new InvalidInputException(
                        "size=" + style.width() + "x" + style.height()
                                + " must leave room for the data beside the titles, labels and legend: enlarge it, or shorten or omit some");
            }
            // ECharts numbers its drawings, which would make a file depend on the figures before it
            return new Drawing(
                    parts.get(0).toString().replaceAll("(id=\"|=\"url\\(#)zr\\d+-", "$1zr-"),
                    parts.stream().skip(1).map(Object::toString).toList());
        }
    }

    /** A factory of its own is independent of how the user's program has configured Rhino. */
    private static Context enter() {
        Context context = new ContextFactory().enterContext();
        context.setLanguageVersion(Context.VERSION_ECMASCRIPT);
        context.setInterpretedMode(true);
        return context;
    }

    /** The scope gives scripts no access to Java. */
    private static Scriptable load() {
        // Rhino finds its regular expressions through the thread's class loader, which in a pool may be another
        Thread thread = Thread.currentThread();
        ClassLoader usual = thread.getContextClassLoader();
        thread.setContextClassLoader(ChartScripts.class.getClassLoader());
        try (Context context = enter()) {
            Scriptable scope = context.initSafeStandardObjects();
            context.evaluateString(scope, HOST, "host", 1, null);
            context.evaluateString(scope, ChartLibrary.load().script(), "echarts", 1, null);
            for (String name : ChartLibrary.SHARED_SCRIPTS) {
                context.evaluateString(scope, ChartLibrary.resource("dev/lockstep/views/page/" + name), name, 1, null);
            }
            return scope;
        } finally {
            thread.setContextClassLoader(usual);
        }
    }
}
