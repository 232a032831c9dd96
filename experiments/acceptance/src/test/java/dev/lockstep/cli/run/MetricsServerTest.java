package dev.lockstep.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceSample;
import dev.lockstep.realtime.Threads;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Scenario;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class MetricsServerTest {
    @Test
    void theHeapAfterACollectionIsToldUntilTheNext() {
        LatencySummary none = new LatencySummary(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
        try (MetricsServer metrics = new MetricsServer(InetAddress.getLoopbackAddress(), 0)) {
            metrics.show(new ResourceSample(1, Map.of(ResourceFigure.HEAP_AFTER_COLLECTION, 42.0)), none);
            metrics.show(new ResourceSample(2, Map.of(ResourceFigure.HEAP_USED, 99.0)), none);

            assertThat(metrics.text()).contains("lockstep_heap_after_collection_bytes 4.4040192E7");
        }
    }

    @Test
    void everyValueHasANameInBaseUnits() {
        Map<ResourceFigure, Double> figures = new EnumMap<>(ResourceFigure.class);
        List.of(ResourceFigure.values()).forEach(figure -> figures.put(figure, 2.0));
        try (MetricsServer metrics = new MetricsServer(InetAddress.getLoopbackAddress(), 0)) {
            metrics.show(new ResourceSample(1, figures), new LatencySummary(1, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2));
            List<String> lines = metrics.text().lines().toList();

            assertThat(lines)
                    .doesNotHaveDuplicates()
                    .contains(
                            "lockstep_latency_p99_seconds 0.002",
                            "lockstep_heap_used_bytes 2097152.0",
                            "lockstep_allocated_bytes_per_second 2097152.0",
                            "lockstep_paused_ratio 0.002",
                            "lockstep_received_bytes_per_second 2097152.0",
                            "lockstep_connections 2.0",
                            "lockstep_sync_latency_seconds 0.002",
                            "lockstep_operation_cpu_seconds 2.0E-6");
            assertThat(lines).noneMatch(line -> line.matches("# HELP \\w+_(ms|us|mib)(_\\w+)? .*"));
        }
    }

    @Test
    void aRunTellsWhatItHasDoneSoFar() throws Exception {
        Scenario scenario = Catalog.named("echo-test").orElseThrow().scenario().toBuilder()
                .duration(Duration.ofMinutes(1))
                .build();
        RealRun run = new RealRun(scenario, 1, Threads.perReplica(), Duration.ZERO);
        try (MetricsServer metrics = new MetricsServer(InetAddress.getLoopbackAddress(), 0)) {
            metrics.follow(run);
            Supplier<LatencySummary> latency = run.followLatency();
            run.onSample(sample -> {
                metrics.show(sample, latency.get());
                if (run.operations().succeeded() > 0) {
                    run.stop();
                }
            });
            assertThatThrownBy(() -> new MetricsServer(InetAddress.getLoopbackAddress(), metrics.port()))
                    .isInstanceOf(InvalidInputException.class)
                    .hasMessageStartingWith("--metrics-port " + metrics.port() + " cannot be used: ");
            long succeeded = run.execute((now, end, events) -> {})
                    .asRunResult()
                    .operations()
                    .succeeded();

            HttpResponse<String> answer = HttpClient.newHttpClient()
                    .send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + metrics.port() + "/metrics"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
            assertThat(answer.headers().firstValue("Content-Type"))
                    .hasValueSatisfying(type -> assertThat(type).startsWith("text/plain; version=0.0.4"));
            assertThat(answer.body())
                    .contains("# TYPE lockstep_operations_succeeded_total counter\nlockstep_operations_succeeded_total "
                            + (double) succeeded)
                    .contains("# TYPE lockstep_heap_used_bytes gauge\nlockstep_heap_used_bytes ");
        }
    }

    @Test
    void theDashboardHasEachFigure() throws Exception {
        List<String> queries = LockstepMapper.json()
                .readTree(Files.readString(Path.of("../../docs/examples/grafana-dashboard.json")))
                .findValuesAsString("expr");
        assertThat(ResourceFigure.values())
                .allMatch(figure -> queries.contains(
                        "lockstep_" + PrometheusGauge.of(figure).name()));
    }
}
