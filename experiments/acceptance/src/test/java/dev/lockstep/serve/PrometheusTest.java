package dev.lockstep.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A real Prometheus scrapes a run in progress, with the configuration that the manual gives. Both listen only on loopback. */
@Tag("slow")
@Tag("full")
@Timeout(120)
class PrometheusTest {

    private static final String LOOPBACK = "127.0.0.1";
    private static final String THRESHOLD = "latency.p99<1us over 2s";

    /** The name has the characters that a label must escape. */
    private static final String NAME = "a\"b\\c";

    private static final String CONFIGURATION = """
        global: {scrape_interval: 1s}
        scrape_configs:
          - job_name: lockstep
            authorization: {credentials: "%1$s"}
            static_configs: [{targets: ["%2$s"]}]
          - job_name: without-token
            static_configs: [{targets: ["%2$s"]}]
        """;

    private final HttpClient client = HttpClient.newHttpClient();

    @TempDir
    private Path folder;

    @Test
    void itScrapesEveryMetricOfARunButOnlyWithTheToken() throws Exception {
        try (LabServer server =
                new LabServer(new LabServer.Settings(LOOPBACK, 0, null, 1, null), List.of(), Map.of(), _ -> {})) {
            String target = LOOPBACK + ":" + server.port();
            Path file = Files.writeString(
                    folder.resolve("prometheus.yml"), CONFIGURATION.formatted(server.token(), target));
            Process prometheus = startPrometheus(file);
            try {
                URI api = URI.create("http://" + addressOf(prometheus) + "/api/v1/");
                startRun(URI.create("http://" + target + "/api/start?token=" + server.token()));

                JsonNode crossed = await(api, "lockstep_run_threshold_crossed == 1");

                assertThat(crossed.at("/0/metric/threshold").asString("")).isEqualTo(THRESHOLD);
                assertThat(crossed.at("/0/metric/scenario").asString("")).isEqualTo(NAME);
                assertThat(await(api, "lockstep_run_latency_p99_seconds > 0 < 1"))
                        .hasSize(1);
                assertThat(await(api, "{__name__=~'lockstep_.*'}").findValuesAsString("__name__"))
                        .containsExactlyInAnyOrder(
                                "lockstep_runs_started_total",
                                "lockstep_alerts_total",
                                "lockstep_webhook_failures_total",
                                "lockstep_run_progress_ratio",
                                "lockstep_run_operations_per_second",
                                "lockstep_run_latency_p99_seconds",
                                "lockstep_run_threshold_crossed",
                                "lockstep_heap_used_bytes");
                assertThat(await(api, "up{job='without-token'}")
                                .at("/0/value/1")
                                .asString(""))
                        .isEqualTo("0");
            } finally {
                prometheus.destroyForcibly().waitFor();
            }
        }
    }

    private Process startPrometheus(Path configuration) {
        try {
            return new ProcessBuilder(
                            "prometheus",
                            "--config.file=" + configuration,
                            "--storage.tsdb.path=" + folder.resolve("data"),
                            "--web.listen-address=" + LOOPBACK + ":0")
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException e) {
            return Assumptions.abort("there is no prometheus on the PATH; on Debian: apt-get install prometheus");
        }
    }

    /** Reads the log until Prometheus has named the port that it chose. */
    private static String addressOf(Process prometheus) throws IOException {
        BufferedReader log = prometheus.inputReader(StandardCharsets.UTF_8);
        Pattern listening = Pattern.compile("address=(127\\.0\\.0\\.1:[1-9]\\d*)");
        StringBuilder lines = new StringBuilder();
        for (String line = log.readLine(); line != null; line = log.readLine()) {
            Matcher address = listening.matcher(line);
            if (address.find()) {
                return address.group(1);
            }
            lines.append(line).append('\n');
        }
        throw new AssertionError("Prometheus did not start:\n" + lines);
    }

    private void startRun(URI start) throws Exception {
        Map<String, String> fields = Map.of("duration", "9000h", "name", "'" + NAME + "'");
        String body = LockstepMapper.json()
                .write(Map.of("scenario", "raft-quorums", "fields", fields, "thresholds", List.of(THRESHOLD)));
        HttpRequest request = HttpRequest.newBuilder(start)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    /** Repeats a query until it has a result. */
    private JsonNode await(URI api, String query) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        api.resolve("query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8)))
                .build();
        while (true) {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            // until it has started, Prometheus responds with 503
            if (response.statusCode() != 503) {
                assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
                JsonNode result =
                        LockstepMapper.json().readTree(response.body()).at("/data/result");
                if (!result.isEmpty()) {
                    return result;
                }
            }
        }
    }
}
