package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.serve.LabServer;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Tests a subject with the command line, as a user would. */
final class Commands {

    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private Commands() {}

    static Report lockstep(String... words) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int exitCode = Verbose.execute(words, stream, stream);
        String text = bytes.toString(StandardCharsets.UTF_8);
        boolean isUndecided = text.contains("has no verdict") && !text.contains("a check threw");
        assertThat(exitCode).as(text).isIn(isUndecided ? List.of(2) : List.of(0, 1, 4));
        return isUndecided || exitCode == 4 ? Report.withoutVerdict(text) : new Report(exitCode == 1, text);
    }

    static Report run(Subject subject, String... options) {
        return lockstep(concat(options, "run", subject.file(), subject.threshold(), subject.out()));
    }

    static Report groups(Subject subject) {
        Scenario one = subject.scenario();
        return run(subject, "--set=groups=2", "--set=nodes=" + 2 * one.nodes(), "--set=clients=" + 2 * one.clients());
    }

    static Report real(String command, Subject subject) {
        return lockstep(
                command, subject.file(), "--warm-up=1ms", "--no-sampling", "--no-leak-check", subject.threshold());
    }

    static Report calibrate(Subject subject) {
        return lockstep(concat(
                settings(subject, "nodes", "options", "network"),
                "calibrate",
                subject.scenario().protocol(),
                "--stage=50ms",
                "--name=" + subject.path("costs.yaml"),
                "--storage=" + subject.directory()));
    }

    /** Only the second cell has the size of the subject. */
    static Report sweep(Subject subject, String out, String... options) {
        int nodes = subject.scenario().nodes();
        return lockstep(concat(
                options,
                "sweep",
                subject.file(),
                "--set=nodes=" + (nodes + 1) + "," + nodes,
                "--seeds=1..2",
                subject.threshold(),
                "--out=" + subject.path(out)));
    }

    static Report resumedSweep(Subject subject) {
        sweep(subject, "out");
        return sweep(subject, "out", "--resume");
    }

    static Report mergedSweep(Subject subject) {
        sweep(subject, "a", "--shard=1/2");
        sweep(subject, "b", "--shard=2/2");
        return lockstep("merge", subject.path("a"), subject.path("b"), subject.threshold(), subject.out());
    }

    static Report compareStored(Subject subject) throws Exception {
        withDefect(Defect.NONE, () -> sweep(subject, "before"));
        sweep(subject, "after");
        return lockstep("compare", "--stored", subject.path("before"), subject.path("after"));
    }

    /** Only the scaling experiment has the size of the subject, and only the capacity experiment has a high load. */
    static Subject scorecardEnvironment(Subject subject) {
        return subject.steady().with("nodes=" + (subject.scenario().nodes() + 1), "costs.receiveMessage=1ms");
    }

    /** The second column of a scorecard: another test protocol that is correct and cheap to simulate. */
    static String partner(Subject subject) {
        return subject.scenario().protocol().equals("canary-register") ? "canary" : "canary-register";
    }

    static Report scorecard(Subject subject) {
        return lockstep(
                "compare",
                subject.scenario().protocol(),
                partner(subject),
                "--scenario=" + scorecardEnvironment(subject).file(),
                "--sizes=" + subject.scenario().nodes(),
                "--seeds=1..2",
                "--json");
    }

    static Report saturate(Subject subject) {
        return lockstep(
                "saturate", subject.steady().file(), "--seeds=1", "--most=250", "--precision=25%", subject.threshold());
    }

    static Report tune(Subject subject) {
        return lockstep(
                "tune",
                subject.file(),
                "--minimize=messages",
                "--over=shuffleTies=false,true",
                "--seeds=1..3",
                "--subject-to=" + subject.bound());
    }

    /** The longest runs last as long as the subject, and only the smallest has its size. */
    static Report growth(Subject subject) {
        return lockstep(concat(
                settings(subject, "nodes", "clients", "options", "workload"),
                "bench",
                "--growth",
                "--protocol=" + subject.scenario().protocol(),
                "--condition=calm",
                "--links=datagram",
                "--set=duration=" + subject.scenario().duration().toMillis() / 10 + "ms"));
    }

    static Report saveBaseline(Subject subject) {
        return lockstep("baseline", "save", subject.path("baseline.json"), "--suite", subject.suite(), "--seeds=1..5");
    }

    static Report compareBaseline(Subject subject) throws Exception {
        Report saved = withDefect(Defect.NONE, () -> saveBaseline(subject));
        assertThat(saved.failed()).as(saved.text()).isFalse();
        return lockstep("baseline", "compare", subject.path("baseline.json"));
    }

    static Report explore(Subject subject, String out, String... options) {
        return lockstep(
                concat(options, "explore", subject.file(), "--jobs=1", "--cover=none", "--out=" + subject.path(out)));
    }

    static Report mergedExploration(Subject subject) {
        explore(subject, "a", "--seeds=1..4", "--shard=1/2");
        explore(subject, "b", "--seeds=1..4", "--shard=2/2");
        return lockstep("merge", subject.path("a"), subject.path("b"), subject.out());
    }

    /** Explores a protocol from its name, for which the command builds the scenario. */
    static Report exploreByName(Subject subject, String... options) throws Exception {
        String protocol = subject.scenario().protocol();
        return withDefectOf(subject, () -> lockstep(concat(options, "explore", protocol, "--jobs=1", subject.out())));
    }

    /** Runs a command on the capsule of the subject. Without a failure, there is nothing to run it on. */
    static Report onCapsule(Subject subject, Function<Path, Report> command) {
        return JavaCalls.capsule(subject)
                .map(capsule -> command.apply(capsule.write(subject.directory().resolve("capsules"))))
                .orElse(JavaCalls.NO_CAPSULE);
    }

    static Report serve(Subject subject) throws Exception {
        LockstepMapper json = LockstepMapper.json();
        Map<String, String> fields = new LinkedHashMap<>();
        json.toTree(subject.scenario())
                .properties()
                .forEach(field -> fields.put(field.getKey(), field.getValue().toString()));
        String body = json.write(
                Map.of("scenario", "raft-quorums", "fields", fields, "thresholds", List.of(subject.bound())));
        try (LabServer server = new LabServer(
                new LabServer.Settings("127.0.0.1", 0, null, 1, null), List.of(), Map.of(), complaint -> {})) {
            URI api = URI.create("http://127.0.0.1:" + server.port() + "/api/");
            HttpRequest request = HttpRequest.newBuilder(api.resolve("start?token=" + server.token()))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(body))
                    .build();
            while (true) {
                JsonNode job = json.readTree(CLIENT.send(request, HttpResponse.BodyHandlers.ofString())
                        .body());
                String state = job.path("state").asString("");
                if (!List.of("WAITING", "RUNNING").contains(state)) {
                    assertThat(state).as(job.toString()).isIn("HELD", "FAILED", "UNDECIDED");
                    URI page = api.resolve(job.get("report").asString() + "&token=" + server.token());
                    String report = CLIENT.send(
                                    HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofString())
                            .body();
                    return new Report(state.equals("FAILED"), job + report, !state.equals("UNDECIDED"));
                }
                request = HttpRequest.newBuilder(api.resolve(
                                "job?from=1000&id=" + job.get("id").asString("") + "&token=" + server.token()))
                        .build();
            }
        }
    }

    /** Gives every canary the defect of the subject, for entry points that take no options. */
    static Report withDefectOf(Subject subject, Callable<Report> test) throws Exception {
        return withDefect(
                subject.scenario().options() instanceof CanaryProtocol.Options options ? options.defect() : Defect.NONE,
                test);
    }

    static Report withDefect(Defect defect, Callable<Report> test) throws Exception {
        System.setProperty(CanaryProtocol.DEFECT, defect.name());
        try {
            return test.call();
        } finally {
            System.clearProperty(CanaryProtocol.DEFECT);
        }
    }

    /** Fields of the scenario as {@code --set} options, for commands that take no scenario. */
    private static String[] settings(Subject subject, String... fields) {
        JsonNode tree = LockstepMapper.json().toTree(subject.scenario());
        return Stream.of(fields)
                .map(field -> "--set=" + field + "=" + tree.get(field))
                .toArray(String[]::new);
    }

    private static String[] concat(String[] last, String... first) {
        return Stream.concat(Stream.of(first), Stream.of(last)).toArray(String[]::new);
    }
}
