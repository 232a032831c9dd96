package dev.lockstep.cli.run;

import com.google.common.net.InetAddresses;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceSample;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.serve.PrometheusText;
import dev.lockstep.threshold.WindowWatch;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves the live metrics of a run in the Prometheus text format. */
final class MetricsServer implements AutoCloseable {

    private static final int OK = 200;

    private final HttpServer server;
    private volatile Supplier<OperationCounts> counts = () -> new OperationCounts(0, 0, 0, 0, 0);
    private volatile Map<ResourceFigure, Double> figures = Map.of();
    private volatile @Nullable LatencySummary latency;
    private volatile Supplier<Map<String, Boolean>> thresholds = Map::of;

    /**
     * Starts serving {@code /metrics}.
     *
     * @param port the port, or 0 for any free port
     * @throws InvalidInputException if the port cannot be bound
     */
    MetricsServer(InetAddress address, int port) {
        try {
            server = HttpServer.create(new InetSocketAddress(address, port), 0);
        } catch (IOException | IllegalArgumentException e) {
            throw new InvalidInputException("--metrics-port " + port + " cannot be used: " + e.getMessage(), e);
        }
        server.createContext("/metrics", this::respond);

        server.start();
    }

    /** Starts reporting the operation counts of the given run. */
    void follow(RealRun run) {
        counts = run::operations;
    }

    /** Starts reporting the state of the windowed thresholds. */
    void follow(WindowWatch windows) {
        thresholds = windows::crossedNow;
    }

    /** Freezes the current counts and releases the reference to the run. */
    void freeze() {
        OperationCounts last = counts.get();
        counts = () -> last;
    }

    /** Publishes the latest one-second sample. */
    void show(ResourceSample sample, LatencySummary ofSecond) {
        Map<ResourceFigure, Double> latest = new EnumMap<>(ResourceFigure.class);
        // carry these values forward: they appear only in samples that include a garbage collection, which most scrapes
        // would miss
        latest.computeIfAbsent(ResourceFigure.HEAP_AFTER_COLLECTION, figures::get);
        latest.computeIfAbsent(ResourceFigure.LIVE_HEAP, figures::get);
        latest.computeIfAbsent(ResourceFigure.RETAINED_HEAP, figures::get);
        latest.putAll(sample.figures());
        figures = latest;
        latency = ofSecond;
    }

    String url() {
        return "http://" + InetAddresses.toUriString(server.getAddress().getAddress()) + ":" + port() + "/metrics";
    }

    int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        byte[] text = text().getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", PrometheusText.TYPE);
        exchange.sendResponseHeaders(OK, text.length);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(text);
        }
    }

    String text() {
        PrometheusText text = new PrometheusText();
        OperationCounts operations = counts.get();
        text.add("operations_invoked_total", "counter", "operations invoked by clients", operations.invoked());
        text.add("operations_succeeded_total", "counter", "operations that succeeded", operations.succeeded());
        text.add("operations_failed_total", "counter", "operations that failed", operations.failed());
        text.add("operations_abandoned_total", "counter", "operations abandoned by clients", operations.abandoned());
        text.add("operations_pending", "gauge", "operations in flight", operations.pending());
        LatencySummary recent = latency;
        if (recent != null && recent.count() > 0) {
            PrometheusGauge.ofMillis("latency_p50", "median latency in the last second")
                    .addTo(text, recent.p50Millis());
            PrometheusGauge.ofMillis("latency_p99", "99th percentile of latency in the last second")
                    .addTo(text, recent.p99Millis());
        }
        figures.forEach((figure, value) -> PrometheusGauge.of(figure).addTo(text, value));
        Map<String, Boolean> states = thresholds.get();
        if (!states.isEmpty()) {
            text.head("threshold_crossed", "gauge", "1 if the latest window crossed the threshold");
            states.forEach((threshold, isCrossed) -> text.value(
                    "threshold_crossed", "{" + PrometheusText.label("threshold", threshold) + "}", isCrossed ? 1 : 0));
        }
        return text.toString();
    }
}
