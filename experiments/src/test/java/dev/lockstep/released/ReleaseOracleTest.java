package dev.lockstep.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Sets;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.explore.HuntFile;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.released.Program.Outcome;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.shrink.LastingReplay;
import dev.lockstep.stored.Project;
import dev.lockstep.sweep.StoredRun;
import dev.lockstep.sweep.StoredSweep;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Gives generated scenarios to an earlier release and to this code, which must agree if it uses that release's revision. */
@Tag("slow")
@Tag("full")
@Tag("releases")
@EnabledIfSystemProperty(named = "releases", matches = ".+", disabledReason = ".ci/run releases builds them")
@ParameterizedClass
@MethodSource("releases")
class ReleaseOracleTest {
    private static final String REVISION = "runtimeRevision";
    private static final int RECORDED_RUNS = 40;

    /** The metrics that a result has outside its measures. */
    private static final Map<String, String> METRICS_OF_FIELDS = Map.of(
            "/faultImpacts/recoverySeconds", "recoveryMaxSeconds",
            "/degradation", "throughputDegradationShare",
            "/degradation/throughputShare", "throughputDegradationShare",
            "/degradation/latencyShare", "latencyDegradationShare");

    private final String commit;
    private final int firstRevision;
    private final int latestRevision;

    @TempDir
    private static Path directory;

    private static Program release;
    private static Program current;

    /** The release introduced the revisions from the first to the latest. */
    ReleaseOracleTest(String commit, int firstRevision, int latestRevision) {
        this.commit = commit;
        this.firstRevision = firstRevision;
        this.latestRevision = latestRevision;
    }

    /** The property {@code release} selects one of them. */
    static Stream<Arguments> releases() {
        return Stream.of(
                        Arguments.of("df2b22c", 1, 4),
                        Arguments.of("72a7814", 5, 5),
                        Arguments.of("97b98fb04", 6, 6),
                        Arguments.of("f70e39b19", 7, 7),
                        Arguments.of("149ff8f94", 8, 8))
                .filter(one -> String.valueOf(one.get()[0]).startsWith(System.getProperty("release", "")));
    }

    @BeforeAll
    static void startCurrent() throws IOException {
        // the values of lease renewals contain a space
        Project.compileServer(directory, source -> source.replace("split(\" \", -1)", "split(\" \", 3)"));
        current = new Program(System.getProperty("java.class.path"), directory, Duration.ofMinutes(5));
    }

    @BeforeParameterizedClassInvocation
    static void startRelease(String commit) throws IOException {
        Path classPath = Path.of(System.getProperty("releases"), commit, "target/lockstep/class-path");
        release = new Program(Files.readString(classPath).strip(), directory, Duration.ofMinutes(2));
    }

    /** The tests share the working directory of the JVMs, and none may resume or replay the files of another. */
    @AfterEach
    void deleteResults() throws IOException {
        try (DirectoryStream<Path> results =
                Files.newDirectoryStream(directory, "{capsule,sweep,hunt,lockstep,baseline,history}-*")) {
            for (Path result : results) {
                MoreFiles.deleteRecursively(result, RecursiveDeleteOption.ALLOW_INSECURE);
            }
        }
    }

    @AfterParameterizedClassInvocation
    static void stopRelease() {
        release.close();
    }

    @AfterAll
    static void stopCurrent() {
        current.close();
    }

    @Test
    void aScenarioWithARevisionGivesTheRunOfItsRelease() throws Exception {
        List<String> sample = new ArrayList<>();
        forScenarios(500, (scenario, seed) -> {
            int older = (int) (seed / 2 % (latestRevision - firstRevision + 1));
            String yaml = save(seed, scenario.put(REVISION, latestRevision - (seed % 2 == 0 ? older : 0)));
            String command = "run " + yaml + " --json --parallel 1 --seed " + seed;
            Outcome before = release.execute(command);
            if (!before.hasVerdict()) {
                return Optional.empty();
            }
            if (sample.size() < RECORDED_RUNS && !scenario.path("options").has("jars")) {
                sample.add(seed + " " + before.json().path("fingerprint").asText() + " " + before.exitCode() + " "
                        + scenario);
            }
            return Optional.of(() -> assertSameRun(before, current.execute(command)));
        });
        Files.write(Path.of("target", "runs-" + commit + ".txt"), sample);
    }

    @Test
    void aGenerousBoundThatAHealthyRunMetIsStillMet() throws Exception {
        assumeTrue(
                latestRevision >= 6,
                "earlier releases took a lower bound for the value, and so met bounds that they could not show");
        forScenarios(100, (scenario, seed) -> {
            String command = "sweep " + save(seed, GenerousBounds.withoutFaults(scenario)) + " --seeds " + seed;
            if (release.execute(command + " --out sweep-" + seed).exitCode() != 0) {
                return Optional.empty();
            }
            String bounds = GenerousBounds.options(
                    runs(directory.resolve("sweep-" + seed)).get(0));
            if (bounds.isEmpty() || release.execute(command + bounds).exitCode() != 0) {
                return Optional.empty();
            }
            return Optional.of(() -> {
                String out = "sweep-current-" + seed;
                Outcome unbounded = current.execute(command + " --out " + out);
                assertThat(unbounded.exitCode()).as(unbounded.err()).isZero();
                StoredRun rerun = runs(directory.resolve(out)).get(0);
                for (String options : List.of(
                        bounds + " --set " + REVISION + "=" + latestRevision,
                        GenerousBounds.forAnotherRun(bounds, scenario, rerun))) {
                    Outcome now = current.execute(command + options + " --json");
                    assertThat(now.exitCode()).as("%s: %s", options, now.err()).isZero();
                }
            });
        });
    }

    @Test
    void aRunThatPassedOnASlowOrLossyNetworkStillPasses() throws Exception {
        assumeMeasurementWindow();
        forScenarios(SlowNetworks::generate, 200, (scenario, seed) -> {
            String command = "run " + save(seed, scenario.put(REVISION, latestRevision)) + " --json --seed " + seed;
            Outcome before = release.execute(command);
            if (!hasPassed(before)) {
                return Optional.empty();
            }
            return Optional.of(() -> {
                Outcome now = current.execute(command);
                assertSameRun(before, now);
                if (!hasPassed(now)) {
                    System.out.println("lost pass of " + commit + ": seed " + seed + " " + scenario + "\n  "
                            + now.json().path("undecided"));
                    assertThat(SlowNetworks.mayBeUndecided(scenario, now.json()))
                            .as("may be undecided")
                            .isTrue();
                }
            });
        });
    }

    @Test
    void aBaselineOnSuchANetworkPassesUntilTheNetworkGetsSlower() throws Exception {
        assumeMeasurementWindow();
        forScenarios(SlowNetworks::generate, 60, (scenario, seed) -> {
            String file = "baseline-" + seed + ".json";
            if (release.execute("baseline save " + file + " --seeds " + seed + " --suite " + saveSuite(seed, scenario))
                            .exitCode()
                    != 0) {
                return Optional.empty();
            }
            return Optional.of(() -> {
                Outcome same = current.execute("baseline compare " + file);
                assertThat(same.out() + same.err())
                        .contains("1 of 1 cases have unchanged fingerprints; no case is worse");
                assertThat(same.exitCode()).as(same.out()).isZero();

                JsonNode slower = ScenarioTree.of(scenario)
                        .with(List.of("network.topology.mesh.delay=3s"))
                        .toJson();
                Outcome worse =
                        current.execute("baseline compare " + file + " --json --suite " + saveSuite(seed, slower));
                assertThat(worse.exitCode()).as(worse.err()).isOne();
                assertThat(worse.json().path("regression").asBoolean()).isTrue();
            });
        });
    }

    @Test
    void aTrendOnSuchANetworkContinues() throws Exception {
        assumeMeasurementWindow();
        String history = " --json --history history-" + commit + ".duckdb";
        forScenarios(SlowNetworks::generate, 30, (scenario, seed) -> {
            String command = "run " + save(seed, scenario) + " --seed " + seed + history;
            assertThat(release.execute(command).hasVerdict()).as(command).isTrue();
            return Optional.of(() -> {
                current.execute(command);
                save(seed, scenario.put(REVISION, latestRevision));
                current.execute(command);
            });
        });

        JsonNode trends = current.execute("history trends" + history).json().path("trends");
        assertThat(trends).hasSize(SampleSize.scaled(30)).allSatisfy(trend -> {
            int runs = 0;
            for (JsonNode point : trend.path("points")) {
                runs += point.path("runs").asInt();
                for (String metric : List.of("operationsPerSecond", "latencyP50Millis", "availability")) {
                    assertThat(point.path("means").has(metric)
                                    && !point.path("partial").has(metric))
                            .as("every run has %s", metric)
                            .isTrue();
                }
            }
            assertThat(runs).isEqualTo(3);
        });
    }

    private void assumeMeasurementWindow() {
        assumeTrue(latestRevision >= 6, "earlier releases measured whole runs");
    }

    private static boolean hasPassed(Outcome run) {
        return run.exitCode() == 0 && run.json().path("undecided").isEmpty();
    }

    private static String saveSuite(long seed, JsonNode scenario) throws IOException {
        return save(
                seed,
                LockstepMapper.yaml()
                        .readTree(
                                "cases: [{name: slow, category: network, target: [], acceptable: [], critical: [], scenario: "
                                        + scenario + "}]"));
    }

    @Test
    void aBuiltInScenarioWithARevisionGivesTheRunOfItsRelease() throws IOException {
        for (String name : List.of(
                "raft-across-regions",
                "raft-under-faults",
                "raft-everything",
                "raft-machines",
                "raft-untuned",
                "pbft-across-regions",
                "pbft-normal",
                "pbft-under-faults",
                "pbft-byzantine",
                "gossip-swim-under-faults",
                "gossip-anti-entropy-under-faults")) {
            String command = "sweep " + name + " --seeds 1 --json --set eventLimit=200000 --set runtimeRevision="
                    + latestRevision;
            assertSameRun(release.execute(command), current.execute(command));
        }
    }

    @Test
    void anInterruptedSweepResumesWithTheRunsOfItsRelease() throws Exception {
        forScenarios(40, (scenario, seed) -> {
            String yaml = save(seed, sometimesOlder(scenario, seed));
            Path out = directory.resolve("sweep-" + seed);
            String command = "sweep " + yaml
                    + " --set shuffleTies=false,true --seeds 1..2 --parallel 1 --resume --out sweep-" + seed;
            Outcome before = release.execute(command);
            if (!before.hasVerdict()) {
                return Optional.empty();
            }
            List<String> expected = fingerprints(out);
            return Optional.of(() -> {
                // the later interruptions are of a directory that this code has written to, and the last keeps no row
                Set<Object> metrics = new HashSet<>();
                for (int rows : new int[] {(int) (seed % 3), 3, 0}) {
                    interrupt(out, rows);
                    Outcome now = current.execute(command);
                    assertThat(now.exitCode()).as(now.err()).isEqualTo(before.exitCode());
                    assertThat(fingerprints(out)).isEqualTo(expected);
                    metrics.add(runs(out).stream().map(StoredRun::figures).toList());
                }
                assertThat(metrics).as("the metrics of all rows").hasSize(1);
            });
        });
    }

    @Test
    void anExplorationResumesWithTheRevisionOfItsRelease() throws Exception {
        forScenarios(20, (scenario, seed) -> {
            String yaml = save(seed, sometimesOlder(scenario, seed));
            String command = "explore " + yaml + " --jobs 1 --cover none --out hunt-" + seed + " --seeds 1..";
            // the runs of an exploration are long, and would take minutes in the largest clusters
            if (scenario.path("nodes").asInt() > 20
                    || !release.execute(command + 1).hasVerdict()) {
                return Optional.empty();
            }
            return Optional.of(() -> {
                for (int runs = 2; runs <= 3; runs++) {
                    Outcome now = current.execute(command + runs);
                    // so few runs may leave a check undecided
                    assertThat(now.hasVerdict() || now.err().matches("(?s).*lockstep: no run decided.*"))
                            .as(now.err())
                            .isTrue();
                    HuntFile file = HuntFile.read(
                            HuntFile.list(directory.resolve("hunt-" + seed)).get(0));
                    assertThat(file.runs()).isEqualTo(runs);
                    assertThat(file.revision())
                            .isEqualTo(scenario.path(REVISION).asInt(latestRevision));
                }
            });
        });
    }

    @Test
    void aCapsuleReplays() throws Exception {
        forScenarios(60, (scenario, seed) -> {
            String yaml = save(seed, sometimesOlder(scenario, seed).put("eventLimit", 3000));
            if (release.execute("run " + yaml + " --json --seed " + seed).exitCode() != 1) {
                return Optional.empty();
            }
            return Optional.of(() -> {
                String command = "replay capsule-generated-seed-" + seed + ".json --json";
                Outcome now = current.execute(command);
                assertThat(now.exitCode()).as(now.err()).isOne();
                assertThat(now.json().path("reproducedBy").asText())
                        .as(now.out())
                        .isEqualTo(LastingReplay.Outcome.EXACT.words());
            });
        });
    }

    private interface Comparison {
        /** Returns the check of this code, or nothing if the scenario does not count, as when the release rejects it. */
        Optional<Check> runRelease(ObjectNode scenario, long seed) throws IOException;
    }

    private interface Check {
        void run() throws IOException;
    }

    private void forScenarios(int fullSample, Comparison comparison) throws Exception {
        forScenarios(SparseScenarios::generate, fullSample, comparison);
    }

    /** The release runs ahead, while a second thread checks this code. */
    private void forScenarios(LongFunction<ObjectNode> generator, int fullSample, Comparison comparison)
            throws Exception {
        int wanted = SampleSize.scaled(fullSample);
        Map<Long, Future<Boolean>> agreements = new TreeMap<>();
        ExecutorService checker = Executors.newSingleThreadExecutor();
        try {
            for (long seed = SampleSize.firstSeed(); agreements.size() < wanted; seed++) {
                assertThat(seed - SampleSize.firstSeed())
                        .as("scenarios generated for %d comparisons", agreements.size())
                        .isLessThan(10L * wanted);
                ObjectNode scenario = generator.apply(seed);
                Optional<Check> check = runRelease(comparison, scenario, seed);
                if (check.isPresent()) {
                    String label = commit + " seed " + seed + " " + scenario;
                    agreements.put(seed, checker.submit(() -> passes(check.get(), label)));
                }
            }
        } finally {
            checker.shutdown();
            checker.awaitTermination(Long.MAX_VALUE, TimeUnit.SECONDS); // each command has its own timeout
        }
        List<Long> differences = new ArrayList<>();
        for (Map.Entry<Long, Future<Boolean>> agreement : agreements.entrySet()) {
            if (!agreement.getValue().get()) {
                differences.add(agreement.getKey());
            }
        }
        assertThat(differences)
                .as("the seeds, among %d, that differ from %s as printed above", wanted, commit)
                .isEmpty();
    }

    /** A release cannot be corrected, so a scenario that it does not finish gives way to the next. */
    private Optional<Check> runRelease(Comparison comparison, ObjectNode scenario, long seed) throws IOException {
        try {
            return comparison.runRelease(scenario, seed);
        } catch (Program.TooSlowException tooSlow) {
            System.out.println("seed " + seed + " is not compared, because " + commit + " has " + tooSlow.getMessage());
            return Optional.empty();
        }
    }

    private static boolean passes(Check check, String label) throws IOException {
        try {
            check.run();
            return true;
        } catch (AssertionError difference) {
            System.out.println(
                    label + "\n  " + String.valueOf(difference.getMessage()).replaceAll("\\s+", " "));
            return false;
        }
    }

    /** A release may have run an older revision differently from the one that introduced it, and its files must still work. */
    private ObjectNode sometimesOlder(ObjectNode scenario, long seed) {
        return seed % 2 == 0 ? scenario.put(REVISION, latestRevision - 1) : scenario;
    }

    private static String save(long seed, JsonNode scenario) throws IOException {
        String name = "scenario-" + seed + ".yaml";
        Files.writeString(directory.resolve(name), scenario.toString());
        return name;
    }

    private static void assertSameRun(Outcome before, Outcome now) {
        assertThat(now.hasVerdict()).as(now.err()).isTrue();
        JsonNode expected = before.json();
        JsonNode actual = now.json();
        assertThat(now.exitCode())
                .as("exit code: %s, now %s", expected.path("violations"), actual.path("violations"))
                .isEqualTo(before.exitCode());
        assertThat(actual.path("fingerprint").asText())
                .isNotEmpty()
                .isEqualTo(expected.path("fingerprint").asText());
        if (before.exitCode() == 1 && expected.get("verdicts") instanceof ObjectNode verdicts) {
            // its only key is the check that found the failure first
            verdicts.removeAll();
        }
        if (expected.get("caveats") instanceof ArrayNode caveats) {
            // the internal data of the notes, which follow the current definitions
            caveats.removeAll();
        }
        if (expected.get("undecided") instanceof ArrayNode undecided
                && actual.path("undecided").isEmpty()) {
            // progress can now pass where it was undecided, and an empty list has no fields
            undecided.removeIf(part -> part.path("check").asText().equals("progress"));
        }
        if (expected.at("/window/includesStartup").asBoolean()
                && actual.at("/window/wholeRun").asBoolean()) {
            // the window had only requests of the start-up, which the current definition omits
            ((ObjectNode) expected).putObject("window");
        }
        if (expected.at("/window/includesStartup").asBoolean()
                && actual.at("/window/requests/operations/succeeded").asLong(-1) == 0) {
            // only requests of the start-up succeeded, so no phases or costs per operation remain
            ((ObjectNode) expected).putObject("window");
            ((ObjectNode) expected).putArray("phases");
        }
        assertThat(Sets.difference(fieldNames(expected, ""), fieldNames(actual, "")))
                .as("missing fields")
                .allMatch(ReleaseOracleTest::mayHaveNoValue);
    }

    /** Returns whether a field is a metric that still exists, but that is absent from some runs, which a correction may change. */
    private static boolean mayHaveNoValue(String path) {
        String name = METRICS_OF_FIELDS.getOrDefault(path, path.replaceFirst(".*/measures/([^/]*).*", "$1"));
        Metric metric = MetricRegistry.describe(name);
        return metric.direction() != Metric.Direction.UNKNOWN
                && !metric.absence().isEmpty();
    }

    private static Set<String> fieldNames(JsonNode node, String path) {
        Set<String> names = new TreeSet<>(List.of(path));
        if (node.isArray()) {
            node.forEach(element -> names.addAll(fieldNames(element, path)));
        }
        node.properties().forEach(field -> names.addAll(fieldNames(field.getValue(), path + "/" + field.getKey())));
        return names;
    }

    private static List<String> fingerprints(Path sweep) {
        return runs(sweep).stream().map(StoredRun::fingerprint).toList();
    }

    private static List<StoredRun> runs(Path sweep) {
        return StoredSweep.read(sweep).readRuns(sweep);
    }

    private static void interrupt(Path sweep, int rows) throws IOException {
        Files.write(
                sweep.resolve("runs.jsonl"),
                Files.readAllLines(sweep.resolve("runs.jsonl")).subList(0, rows));
        Files.delete(sweep.resolve("cells.csv"));
        Path plan = sweep.resolve("sweep.json");
        ObjectNode fields = (ObjectNode) LockstepMapper.json().readTree(Files.readString(plan));
        Files.writeString(plan, fields.put("complete", false).toString());
    }
}
