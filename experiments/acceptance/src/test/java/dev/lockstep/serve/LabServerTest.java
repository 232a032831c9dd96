package dev.lockstep.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import com.sun.net.httpserver.HttpServer;
import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.recording.HistoryFiles;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.threshold.Thresholds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

@Timeout(120)
@Tag("ci")
class LabServerTest {

    private static final String LOOPBACK = "127.0.0.1";
    private static final String QUORUMS = "{\"scenario\": \"raft-quorums\", \"fields\": {%s}, \"thresholds\": [%s]}";

    private final HttpClient client = HttpClient.newHttpClient();
    private final List<String> complaints = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder;

    private @Nullable LabServer server;

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
        }
    }

    private LabServer start(@Nullable URI webhook) {
        HistoryFiles history = new HistoryFiles(folder.resolve("history.duckdb"));
        server = new LabServer(
                new LabServer.Settings(LOOPBACK, 0, history, 1, webhook), List.of(), Map.of(), complaints::add);
        return server;
    }

    @Test
    void aRunThatIsStartedIsFollowedAndKept() throws Exception {
        start(null);
        JsonNode ended = ended(post("/api/start", QUORUMS.formatted("\"nodes\": \"5\"", "")));
        assertThat(ended.get("state").stringValue(null)).isEqualTo("HELD");
        assertThat(ended.get("stretches")).hasSize(200);
        JsonNode session = json(get("/api/session?id=" + ended.get("session").stringValue(null)));
        assertThat(session.at("/session/command").stringValue(null)).startsWith("run raft-quorums --set nodes=5");
        assertThat(session.at("/verdict/text")).isEqualTo(ended.at("/verdict/text"));
        String run = session.at("/runs/0").stringValue(null);
        assertThat(get("/report?run=" + run).body())
                .contains("<h1>raft-quorums</h1>", "All runs", "Operations", "lockstep run raft-quorums --set nodes=5");
    }

    @Test
    void everyPathRefusesAMissingOrWrongTokenInTheSameWay() throws Exception {
        start(null);
        List<String> paths =
                List.of("/", "/lab.js", "/metrics", "/report", "/api/sessions", "/api/jobs", "/api/start", "/absent");
        Set<String> answers = new HashSet<>();
        for (String path : paths) {
            for (String wrong : List.of("", token().substring(1), token() + "0")) {
                for (HttpRequest.Builder request : List.of(
                        HttpRequest.newBuilder(address(path)),
                        HttpRequest.newBuilder(address(path + "?token=" + wrong)),
                        HttpRequest.newBuilder(address(path))
                                .headers("Authorization", "Bearer " + wrong, "Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(QUORUMS.formatted("", ""))))) {
                    HttpResponse<String> answer = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
                    assertThat(answer.statusCode()).as(path).isEqualTo(401);
                    answers.add(answer.body());
                }
            }
        }
        assertThat(answers)
                .singleElement()
                .asString()
                .contains("Authorization: Bearer")
                .doesNotContain(token());
        assertThat(json(get("/api/jobs")).get("jobs")).isEmpty();
    }

    @Test
    void theTokenInAUrlIsNotPassedOn() throws Exception {
        start(null);
        String session = ended(post("/api/start", QUORUMS.formatted("", "")))
                .get("session")
                .stringValue(null);

        HttpResponse<String> report = client.send(
                HttpRequest.newBuilder(address("/report?run=" + session + "/0&token=" + token()))
                        .build(),
                HttpResponse.BodyHandlers.ofString());

        assertThat(report.body()).contains("<h1>raft-quorums</h1>").doesNotContain(token());
        assertThat(report.headers().allValues("Referrer-Policy")).containsExactly("no-referrer");
        assertThat(report.headers().allValues("Set-Cookie")).isEmpty();
        assertThat(get("/api/session?id=" + session).body()).doesNotContain(token());
    }

    @Test
    void theTokenIsNewAtEachStartUnlessTheEnvironmentHasOne() {
        LabServer.Settings settings = new LabServer.Settings(LOOPBACK, 0, null, 1, null);
        String chosen = "x".repeat(32);
        try (LabServer other = new LabServer(settings, List.of(), Map.of(), complaints::add);
                LabServer fixed =
                        new LabServer(settings, List.of(), Map.of("LOCKSTEP_SERVE_TOKEN", chosen), complaints::add)) {
            assertThat(start(null).token()).hasSize(48).isNotEqualTo(other.token());
            assertThat(fixed.token()).isEqualTo(chosen);
        }
        assertThatThrownBy(
                        () -> new LabServer(settings, List.of(), Map.of("LOCKSTEP_SERVE_TOKEN", ""), complaints::add))
                .hasMessageContaining("at least 32 characters");
    }

    @Test
    void thePreselectedScenarioHasLoadAndARunEndsWithItsTotals() throws Exception {
        start(null);
        JsonNode scenarios = json(get("/api/scenarios")).get("scenarios");
        assertThat(scenarios.at("/0/hasLoad").booleanValue(false)).isTrue();
        assertThat(scenarios.at("/0/name").stringValue(null)).isEqualTo("raft");
        JsonNode ended = ended(post("/api/start", QUORUMS.formatted("", "")));
        assertThat(ended.get("summary").findValuesAsString("label")).contains("throughput", "p50 latency");
        assertThat(get(ended.get("report").stringValue(null)).body())
                .contains(ended.get("summary").findValuesAsString("value"));
        assertThat(get("/report?run=" + ended.get("session").stringValue(null) + "/0")
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void aRunOnRealThreadsHasAReport() throws Exception {
        String[] real = {
            "real",
            "raft-quorums",
            "--duration",
            "2s",
            "--history",
            folder.resolve("history.duckdb").toString()
        };
        PrintStream ignored = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        Verbose.execute(real, ignored, ignored);
        start(null);
        String session = json(get("/api/sessions")).at("/sessions/0/session").stringValue(null);
        assertThat(get("/report?run=" + session + "/1").body())
                .contains("<h1>raft-quorums on real threads</h1>", "p99 latency (ms)", "JVM total", "raft-safety")
                .contains("lockstep real raft-quorums --duration 2s");
    }

    @Test
    void aRunCanBeStopped() throws Exception {
        start(null);
        JsonNode started = json(post("/api/start", QUORUMS.formatted("\"duration\": \"500h\"", "")));
        post("/api/stop", "{\"id\": \"" + started.get("id").stringValue(null) + "\"}");
        JsonNode ended = ended(started);
        assertThat(ended.get("state").stringValue(null)).isEqualTo("STOPPED");
        assertThat(json(get("/api/alerts")).get("alerts")).isEmpty();
        assertThat(json(get("/api/sessions")).get("sessions"))
                .allSatisfy(session ->
                        assertThat(session.get("exitCode").intValue(0)).isEqualTo(130));
    }

    @Test
    void eachMistakeStandsBesideItsField() throws Exception {
        start(null);
        HttpResponse<String> answer =
                post("/api/start", QUORUMS.formatted("\"nodes\": \"0\", \"network.loss\": \"2\"", "\"latncy<1ms\""));
        assertThat(answer.statusCode()).isEqualTo(422);
        assertThat(json(answer).get("mistakes"))
                .extracting(mistake -> mistake.get("field").stringValue(null))
                .containsExactlyInAnyOrder("nodes", "network.loss", "thresholds");
        assertThat(json(get("/api/jobs")).get("jobs")).isEmpty();
    }

    @Test
    void whatOtherSitesMakeABrowserSendIsTurnedAway() throws Exception {
        start(null);
        assertThat(raw("GET / HTTP/1.1\r\nHost: evil.example\r\n\r\n")).startsWith("HTTP/1.1 421");
        assertThat(raw("GET / HTTP/1.1\r\nHost: localhost:1\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 200");
        String start = "POST /api/start HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n";
        assertThat(raw(start + "Origin: http://evil.example\r\nContent-Type: application/json\r\n\r\n{}"))
                .startsWith("HTTP/1.1 403");
        assertThat(raw(start + "Content-Type: text/plain\r\n\r\n{}")).startsWith("HTTP/1.1 415");
    }

    @Test
    void noPathLeadsToAFile() throws Exception {
        start(null);
        for (String path : List.of("/../../etc/passwd", "/%2e%2e/pom.xml", "/lab.js/../../x", "/api", "//etc/passwd")) {
            assertThat(raw("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"))
                    .as(path)
                    .startsWith("HTTP/1.1 4")
                    .doesNotContain("root:");
        }
        assertThat(get("/report?run=../../x").statusCode()).isEqualTo(404);
    }

    @Test
    void aScenarioFromThePageReadsNoFileElsewhere(@TempDir Path elsewhere) throws Exception {
        start(null);
        Path secret = Files.writeString(elsewhere.resolve("secret.csv"), "secret,1\n");
        for (String file : List.of(
                secret.toString(),
                Path.of("").toAbsolutePath().relativize(secret).toString())) {
            String answer = post("/api/check", QUORUMS.formatted("\"workload\": \"{trace: {csv: " + file + "}}\"", ""))
                    .body();
            assertThat(answer).contains("must be a file inside").doesNotContain("secret,1");
        }
    }

    @Test
    void noFieldReachesAnotherDirectoryOrMaven(@TempDir Path elsewhere) throws Exception {
        start(null);
        String wholeServer = "protocol=server;nodes=1;clients=0;options=";
        for (String fields : List.of(
                wholeServer + "{jars: ['@'], mainClass: A}",
                wholeServer + "{jars: ['@/*'], mainClass: A}",
                wholeServer + "{jars: ['${v}'], variables: {v: '@'}, mainClass: A}",
                wholeServer + "{kinds: {a: {jars: ['@'], mainClass: A}}}",
                wholeServer + "{kinds: {a: {include: '@/a.yaml'}}}",
                wholeServer + "{kinds: {a: {include: zookeeper, nodes: 1}}}",
                wholeServer + "{mainClass: A};overrides=[{nodes: [0], from: 1s, options: {jars: ['@']}}]",
                "preset=etcd;settings=@/a.env",
                "preset=etcd;overrides=[{nodes: [0], settings: '@/a.env'}]",
                "network.topology={regions: {names: [a], csv: '@/a.csv'}}",
                "costs=@/a.yaml",
                "disk=@/a.yaml")) {
            HttpResponse<String> answer = startWith(fields, elsewhere);
            assertThat(answer.statusCode()).as(fields).isEqualTo(422);
            assertThat(answer.body()).as(fields).containsPattern("must be a file (inside|here)");
        }
    }

    @Test
    void aStoppedRunHasItsPartialReportButNoStoredResult() throws Exception {
        start(null);
        HttpResponse<String> started =
                post("/api/start", QUORUMS.formatted("\"duration\": \"9000h\"", "\"latency.p99<1h\""));
        String id = json(started).get("id").stringValue(null);
        JsonNode running;
        do {
            running = json(get("/api/job?id=" + id));
        } while (running.get("stretches").size() < 5);
        post("/api/stop", "{\"id\": \"" + id + "\"}");
        JsonNode ended = ended(started);

        assertThat(running.at("/verdict/text").stringValue(null)).isEqualTo("running");
        assertThat(running.get("summary").toString())
                .contains("latency.p99<1h", "so far")
                .doesNotContain("GOOD");
        assertThat(ended.at("/verdict/text").stringValue(null)).isEqualTo("interrupted");
        stop();
        start(null);
        assertThat(get(ended.get("report").stringValue(null)).body())
                .as("the report after a restart")
                .contains("checks and metrics cover only that time", "all checks held so far", "so far met")
                .doesNotContain("verdict good\"", "reproduce the fingerprint");
        JsonNode sessions = json(get("/api/sessions"));
        assertThat(sessions.at("/sessions/0/runs").intValue(0)).isZero();
        assertThat(sessions.get("verdicts").findValuesAsString("text")).containsExactly("interrupted");
    }

    @Test
    void twoRunsAreComparedWithTheLatenciesOfTheirOwnPages() throws Exception {
        start(null);
        String raft = run("raft", "\"network.latency\": \"10ms\"");
        String pbft = run("pbft", "\"network.latency\": \"10ms\"");

        JsonNode compared = percentiles("/report?run=" + raft + "&with=" + pbft);

        assertThat(compared.findValues("points"))
                .containsExactly(
                        percentiles("/report?run=" + raft).at("/0/points"),
                        percentiles("/report?run=" + pbft).at("/0/points"));
    }

    @Test
    void aComparisonKeepsTheMarksOfARunThatServedNothingAndTheTextOfItsName() throws Exception {
        start(null);
        String served = run("raft", "\"name\": \"<i>a</i>\"");
        String unserved = run("raft", "\"network.loss\": \"100%\"");

        assertThat(get("/report?run=" + served + "&with=" + unserved).body())
                .contains("raft: no check failed, but UNDECIDED", ">undecided<", ">above ")
                .contains("raft has no line of latencies", ">network.loss<", "&lt;i&gt;a&lt;/i&gt; compared with raft")
                .doesNotContain("<i>a");
        assertThat(get("/report?run=" + served + "&with=absent/0").statusCode()).isEqualTo(404);
    }

    /** Runs a protocol for a few seconds, and returns the id of the run. */
    private String run(String protocol, String field) throws Exception {
        String body = "{\"scenario\": \"%s\", \"fields\": {\"duration\": \"4s\", \"workload.rate\": \"50\", %s}}";
        return ended(post("/api/start", body.formatted(protocol, field)))
                        .get("session")
                        .stringValue(null) + "/0";
    }

    private JsonNode percentiles(String report) throws Exception {
        String charts = get(report).body().replaceFirst("(?s).*id=\"charts\">(.*?)</script>.*", "$1");
        return LockstepMapper.json()
                .readTree(charts)
                .valueStream()
                .filter(chart -> chart.get("title").asString("").equals("Latency by percentile"))
                .findFirst()
                .orElseThrow()
                .get("series");
    }

    @Test
    void aWindowedThresholdIsDeliveredOnceAndItsAlertCanBeDismissed() throws Exception {
        BlockingQueue<JsonNode> delivered = new LinkedBlockingQueue<>();
        HttpServer hook = HttpServer.create(new InetSocketAddress(InetAddress.getByName(LOOPBACK), 0), 0);
        hook.createContext("/hook", exchange -> {
            try (exchange) {
                String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                ObjectNode request = (ObjectNode) LockstepMapper.json().readTree(body);
                delivered.add(request.put("method", exchange.getRequestMethod())
                        .put("type", exchange.getRequestHeaders().getFirst("Content-Type")));
                exchange.sendResponseHeaders(204, -1);
            }
        });
        hook.start();
        try {
            start(URI.create("http://" + LOOPBACK + ":" + hook.getAddress().getPort() + "/hook"));

            JsonNode ended = ended(post("/api/start", QUORUMS.formatted("", "\"latency.p99<1us over 2s\"")));
            JsonNode request = delivered.take();
            // the only worker has raised all alerts of the first run before it starts another
            ended(post("/api/start", QUORUMS.formatted("", "")));

            assertThat(ended.at("/verdict/text").stringValue(null)).isEqualTo("threshold crossed");
            assertThat(request.get("method").stringValue(null)).isEqualTo("POST");
            assertThat(request.get("type").stringValue(null)).isEqualTo("application/json");
            assertThat(request.at("/alert/session")).isEqualTo(ended.get("session"));
            assertThat(json(get("/api/alerts")).get("alerts")).containsExactly(request.get("alert"));
            assertThat(get("/metrics").body())
                    .contains("lockstep_alerts_total 1.0", "lockstep_webhook_failures_total 0.0");
            post("/api/dismiss", "{\"id\": " + ended.get("id") + "}");
            assertThat(json(get("/api/alerts")).get("alerts")).isEmpty();
        } finally {
            hook.stop(0);
        }
    }

    @Test
    void aJobIsConfinedEvenIfValidationDidNotSeeItsFiles(@TempDir Path elsewhere) {
        Scenario scenario = Scenario.fromYaml(
                "{protocol: server, options: {kinds: {a: {jars: ['" + elsewhere + "'], mainClass: A}}}}");
        try (Jobs jobs = new Jobs(null, 1, List.of(), new Alerts(null, complaints::add), complaints::add)) {
            Job job = jobs.start(
                    scenario,
                    new ScenarioForm.Checked(
                            new ScenarioForm.RunRequest("server", Map.of(), null, null),
                            scenario,
                            1,
                            Thresholds.none(),
                            List.of(),
                            Map.of()));
            while (!job.isOver()) {
                Thread.onSpinWait();
            }
            assertThat(job.view(0).messages().toString()).contains("must be a file inside");
        }
    }

    /** Starts a run with assignments in which {@code @} stands for a directory. */
    private HttpResponse<String> startWith(String assignments, Path directory) throws Exception {
        Map<String, String> fields =
                Splitter.on(';').withKeyValueSeparator('=').split(assignments.replace("@", directory.toString()));
        return post("/api/start", LockstepMapper.json().write(Map.of("scenario", "raft", "fields", fields)));
    }

    @Test
    void errorsDoNotQuoteFilesInTheWorkingDirectory() throws Exception {
        start(null);
        Path file = Files.createTempFile(Path.of("target"), "notes", ".yaml");
        try {
            Files.writeString(file, "costs: {confidential: 1}\n");
            for (String field : List.of("\"workload\": \"{trace: {csv: %s}}\"", "\"costs\": \"%s\"")) {
                String fields = field.formatted("target/" + file.getFileName());
                assertThat(post("/api/check", QUORUMS.formatted(fields, "")).body())
                        .contains("is invalid with target/" + file.getFileName())
                        .doesNotContain("confidential");
            }
        } finally {
            Files.delete(file);
        }
    }

    @Test
    void aBodyThatIsTooLargeIsRefusedAndTheServerLives() throws Exception {
        start(null);
        assertThat(post("/api/start", " ".repeat(RequestGuard.MAX_BYTES + 1)).statusCode())
                .isEqualTo(413);
        assertThat(post("/api/start", "{\"scenario\": 7").statusCode()).isEqualTo(422);
        assertThat(get("/").statusCode()).isEqualTo(200);
    }

    @Test
    void aHistoryThatAnotherProcessUsesIsToldAndRunsGoOn() throws Exception {
        start(null);
        Path lock = new HistoryFiles(folder.resolve("history.duckdb")).lock();
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.lock();
            HttpResponse<String> answer = get("/api/sessions");
            assertThat(answer.statusCode()).isEqualTo(503);
            assertThat(answer.body()).contains("is still locked by another process");
            assertThat(ended(post("/api/start", QUORUMS.formatted("", "")))
                            .get("state")
                            .stringValue(null))
                    .isEqualTo("HELD");
        }
        assertThat(json(get("/api/sessions")).get("sessions")).hasSize(1);
    }

    @Test
    void aThresholdThatIsCrossedIsToldToTheWebhook() throws Exception {
        BlockingQueue<String> told = new LinkedBlockingQueue<>();
        HttpServer hook = HttpServer.create(new InetSocketAddress(InetAddress.getByName(LOOPBACK), 0), 0);
        hook.createContext("/", exchange -> {
            told.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(500, -1);
            exchange.close();
        });
        hook.start();
        try {
            start(URI.create("http://" + LOOPBACK + ":" + hook.getAddress().getPort() + "/hook"));
            JsonNode ended = ended(post("/api/start", QUORUMS.formatted("", "\"latency.p99<1us\"")));
            assertThat(ended.get("state").stringValue(null)).isEqualTo("FAILED");
            assertThat(ended.at("/alerts/0").stringValue(null)).startsWith("latency.p99<1us CROSSED");
            assertThat(told.take())
                    .contains("raft-quorums, seed 1: latency.p99&lt;1us CROSSED", "[\"latency.p99<1us CROSSED");
            while (complaints.isEmpty()) {
                Thread.onSpinWait();
            }
            assertThat(complaints).singleElement().asString().contains("did not receive an alert: HTTP status 500");
            assertThat(get("/metrics").body())
                    .contains(
                            "lockstep_alerts_total 1.0",
                            "lockstep_runs_started_total 1.0",
                            "lockstep_webhook_failures_total 1.0");
            assertThat(get("/report?run=" + ended.get("session").stringValue(null) + "/0")
                            .body())
                    .contains("A THRESHOLD WAS CROSSED", "--threshold");
        } finally {
            hook.stop(0);
        }
    }

    @Test
    void aPortThatIsInUseIsRefused() {
        LabServer first = start(null);
        assertThatThrownBy(() -> new LabServer(
                        new LabServer.Settings(LOOPBACK, first.port(), null, 1, null),
                        List.of(),
                        Map.of(),
                        complaints::add))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining("port=" + first.port() + " must be free");
    }

    /** Asks again and again until a run is over. */
    private JsonNode ended(HttpResponse<String> started) throws Exception {
        assertThat(started.statusCode()).as(started.body()).isEqualTo(200);
        return ended(json(started));
    }

    private JsonNode ended(JsonNode started) throws Exception {
        JsonNode job = started;
        while (List.of("WAITING", "RUNNING").contains(job.get("state").stringValue(null))) {
            job = json(get("/api/job?id=" + started.get("id").stringValue(null)));
        }
        return job;
    }

    private HttpResponse<String> get(String path) throws Exception {
        return client.send(authorized(path).build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> post(String path, String body) throws Exception {
        return client.send(
                authorized(path)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private HttpRequest.Builder authorized(String path) {
        return HttpRequest.newBuilder(address(path)).header("Authorization", "Bearer " + token());
    }

    private String token() {
        assertThat(server).isNotNull();
        return server.token();
    }

    private URI address(String path) {
        return URI.create("http://" + LOOPBACK + ":" + port() + path);
    }

    private int port() {
        assertThat(server).isNotNull();
        return server.port();
    }

    /** What a client of HTTP would mend before it is sent. */
    private String raw(String request) throws IOException {
        try (Socket socket = new Socket(LOOPBACK, port())) {
            socket.getOutputStream()
                    .write(request.replaceFirst("\r\n", "\r\nAuthorization: Bearer " + token() + "\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();
            ByteArrayOutputStream answer = new CapturedOutput();
            socket.getInputStream().transferTo(answer);
            return answer.toString(StandardCharsets.UTF_8);
        }
    }

    private static JsonNode json(HttpResponse<String> answer) {
        return LockstepMapper.json().readTree(answer.body());
    }
}
