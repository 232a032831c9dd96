package dev.lockstep.study.real;

import com.google.common.html.HtmlEscapers;
import dev.lockstep.node.Internal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import one.convert.Arguments;
import one.convert.FlameGraph;

/** Renders CPU and allocation flame graphs into one self-contained HTML file, using async-profiler's converter. */
@Internal
public final class FlameGraphs {

    private static final String HEAD = """
        <!DOCTYPE html>
        <html lang="en">
        <meta charset="utf-8">
        <style>body { margin: 0; font: 15px system-ui, sans-serif } p { margin: 10px } iframe { width: 100%; border: 0 }</style>
        <script>function fit(frame) { frame.height = frame.contentDocument.documentElement.scrollHeight + 30 }</script>
        """;

    private FlameGraphs() {}

    /** Returns the HTML for the named run, given collapsed stacks and their weights. */
    public static String html(String name, Map<String, Long> running, Map<String, Long> allocatedBytes) {
        return HEAD + "<title>" + escaped(name) + ": flame graphs</title>\n<p>" + escaped(name)
                + " on real threads. Stacks are grouped by thread type at the bottom; click to zoom. Time in the kernel, the compiler and the collector is not sampled.</p>\n"
                + graph("CPU: samples of Java code", running) + graph("Allocation: bytes", allocatedBytes)
                + "</html>\n";
    }

    private static String graph(String title, Map<String, Long> stacks) {
        if (stacks.isEmpty()) {
            return "<p>" + title + ". The flight recorder took no sample.</p>\n";
        }
        StringBuilder collapsed = new StringBuilder();
        stacks.forEach((stack, weight) ->
                collapsed.append(stack).append(' ').append(weight).append('\n'));
        FlameGraph graph = new FlameGraph(new Arguments("--title", title, "--output", "html"));
        ByteArrayOutputStream page = new ByteArrayOutputStream();
        try {
            graph.parseCollapsed(new StringReader(collapsed.toString()));
            graph.dump(page);
        } catch (IOException e) {
            throw new UncheckedIOException("in memory", e);
        }
        return "<iframe title=\"" + title + "\" onload=\"fit(this)\" srcdoc=\""
                + escaped(page.toString(StandardCharsets.UTF_8)) + "\"></iframe>\n";
    }

    private static String escaped(String text) {
        return HtmlEscapers.htmlEscaper().escape(text);
    }
}
