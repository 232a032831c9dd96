package dev.lockstep.views.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Properties;

/**
 * Apache ECharts, the browser charting library, loaded from its WebJar.
 *
 * @param version the library version
 * @param script the JavaScript source, starting with its licence notice
 */
record ChartLibrary(String version, String script) {

    /** Our scripts that run both in a browser and in Rhino, in the order of loading. */
    static final List<String> SHARED_SCRIPTS = List.of(
            "chart-axes.js", "chart-series.js", "chart-maps.js", "chart-grey.js", "chart-export.js", "charts.js");

    private static final String PROPERTIES = "META-INF/maven/org.webjars/echarts/pom.properties";
    private static final String SCRIPT = "META-INF/resources/webjars/echarts/VERSION/echarts.min.js";

    /** Loads the library, which is about a megabyte. */
    static ChartLibrary load() {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(resource(PROPERTIES)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String version = properties.getProperty("version");
        return new ChartLibrary(version, resource(SCRIPT.replace("VERSION", version)));
    }

    /** Reads a text resource from the class path. */
    static String resource(String name) {
        try (InputStream stream = ChartLibrary.class.getClassLoader().getResourceAsStream(name)) {
            if (stream == null) {
                throw new IllegalStateException("resource=" + name + " must be on the class path");
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
