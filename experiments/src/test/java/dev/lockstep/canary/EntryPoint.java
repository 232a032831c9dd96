package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.experiment.Experiment;
import dev.lockstep.experiment.ExperimentResult;
import dev.lockstep.property.PropertyRun;
import dev.lockstep.property.Simulations;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.serve.LabServer;
import dev.lockstep.threshold.Thresholds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Every way to get a verdict from Lockstep. A command that gives one belongs here. */
enum EntryPoint {
    RUN,
    TRIALS,
    GROUPS,
    EXPLORE,
    SWEEP,
    COMPARE,
    EXPERIMENT,
    SATURATE,
    TUNE,
    BENCH,
    BASELINE,
    REAL,
    SERVE,
    JQWIK,
    JAVA_API;

    private static final ThreadLocal<Subject> UNDER_PROPERTY = new ThreadLocal<>();

    /**
     * What is tested.
     *
     * @param bound a threshold on its performance
     * @param directory where files go
     */
    record Subject(Scenario scenario, String bound, Path directory) {

        private String write(String name, Object value) throws IOException {
            return Files.writeString(
                            directory.resolve(name), LockstepMapper.json().write(value))
                    .toString();
        }

        private String suite() throws IOException {
            List<String> lenient = List.of("messages>0");
            return write(
                    "suite.yaml",
                    Map.of(
                            "cases",
                            List.of(Map.of(
                                    "name",
                                    "canary",
                                    "category",
                                    "faults",
                                    "description",
                                    "canary",
                                    "scenario",
                                    scenario,
                                    "target",
                                    lenient,
                                    "acceptable",
                                    lenient,
                                    "critical",
                                    List.of(bound)))));
        }
    }

    /** Whether the entry point signalled a failure, and all that it reported. */
    record Report(boolean failed, String text) {}

    /** Tests a subject as a user would. */
    Report test(Subject subject) throws Exception {
        String file = subject.write("scenario.yaml", subject.scenario);
        String bound = "--threshold=" + subject.bound;
        String out = "--out=" + subject.directory.resolve("out");
        return switch (this) {
            case RUN -> lockstep("run", file, bound, out);
            case TRIALS -> lockstep("run", file, "--trials=3", bound, out);
            case GROUPS ->
                lockstep("run", file, "--set=groups=2", "--set=nodes=" + 2 * subject.scenario.nodes(), bound, out);
            case EXPLORE -> lockstep("explore", file, "--seeds=1..8", "--jobs=1", out);
            case SWEEP -> lockstep("sweep", file, "--set=clients=2,4", "--seeds=1..2", bound, out);
            case COMPARE -> lockstep("compare", file, "--arm=options.defect=NONE", "--seeds=1..5", out);
            case EXPERIMENT -> experiment(subject);
            case SATURATE -> lockstep("saturate", file, "--seeds=1", "--most=400", "--precision=25%", bound);
            case TUNE ->
                lockstep(
                        "tune",
                        file,
                        "--minimize=messages",
                        "--over=options.retry=50ms,60ms",
                        "--seeds=1..3",
                        "--subject-to=" + subject.bound);
            case BENCH -> lockstep("bench", "--suite", subject.suite(), "--seeds=1");
            case BASELINE -> baseline(subject);
            case REAL -> lockstep("real", file, "--warm-up=1ms", "--no-sampling", bound, out);
            case SERVE -> serve(subject);
            case JQWIK -> property(subject);
            case JAVA_API -> grade(subject, Runner.run(subject.scenario, 1));
        };
    }

    private static Report lockstep(String... words) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int exitCode = Lockstep.execute(words, stream, stream);
        String text = bytes.toString(StandardCharsets.UTF_8);
        assertThat(exitCode).as(text).isIn(0, 1);
        return new Report(exitCode == 1, text);
    }

    private static Report experiment(Subject subject) {
        ExperimentResult result = Experiment.of(subject.scenario)
                .seeds(1, 2)
                .saveTo(subject.directory.resolve("out"))
                .run();
        AssertionError failure = catchThrowableOfType(AssertionError.class, result::assertPassed);
        return new Report(failure != null, result.toString());
    }

    private static Report baseline(Subject subject) throws IOException {
        String baseline = subject.directory.resolve("baseline.json").toString();
        System.setProperty(CanaryProtocol.REPAIRED, "true");
        try {
            Report saved = lockstep("baseline", "save", baseline, "--suite", subject.suite(), "--seeds=1..5");
            assertThat(saved.failed).as(saved.text).isFalse();
        } finally {
            System.clearProperty(CanaryProtocol.REPAIRED);
        }
        return lockstep("baseline", "compare", baseline);
    }

    private static Report serve(Subject subject) throws Exception {
        LockstepMapper json = LockstepMapper.json();
        Map<String, String> fields = new LinkedHashMap<>();
        json.toTree(subject.scenario)
                .properties()
                .forEach(field -> fields.put(field.getKey(), field.getValue().toString()));
        String body =
                json.write(Map.of("scenario", "raft-quorums", "fields", fields, "thresholds", List.of(subject.bound)));
        HttpClient client = HttpClient.newHttpClient();
        try (LabServer server = new LabServer(new LabServer.Settings("127.0.0.1", 0, null, 1, null), complaint -> {})) {
            URI api = URI.create("http://127.0.0.1:" + server.port() + "/api/");
            HttpRequest request = HttpRequest.newBuilder(api.resolve("start"))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(body))
                    .build();
            while (true) {
                JsonNode job = json.readTree(client.send(request, HttpResponse.BodyHandlers.ofString())
                        .body());
                String state = job.path("state").asText();
                if (!List.of("WAITING", "RUNNING").contains(state)) {
                    assertThat(state).as(job.toString()).isIn("HELD", "FAILED");
                    return new Report(state.equals("FAILED"), job.toString());
                }
                request = HttpRequest.newBuilder(
                                api.resolve("job?from=1000&id=" + job.get("id").asText()))
                        .build();
            }
        }
    }

    private static Report property(Subject subject) {
        UNDER_PROPERTY.set(subject);
        try {
            PropertyRun run = PropertyRun.of(AnySeed.class, subject.directory);
            return new Report(run.failure().isPresent(), run.printed() + run.failure());
        } finally {
            UNDER_PROPERTY.remove();
        }
    }

    private static Report grade(Subject subject, RunResult result) {
        Thresholds thresholds = Thresholds.parse(List.of(subject.bound), List.of());
        thresholds.add(result, "canary");
        return new Report(
                !result.held() || !thresholds.areKept(), LockstepMapper.json().write(result) + thresholds.crossed());
    }

    static final class AnySeed {

        @Property(tries = 3, seed = "1", shrinking = ShrinkingMode.OFF)
        void passes(@ForAll long seed) {
            Subject subject = UNDER_PROPERTY.get();
            assertThat(grade(subject, Simulations.check(subject.scenario, seed)).failed)
                    .as(subject.bound)
                    .isFalse();
        }
    }
}
