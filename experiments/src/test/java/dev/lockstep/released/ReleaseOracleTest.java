package dev.lockstep.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.explore.HuntFile;
import dev.lockstep.released.Program.Outcome;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.shrink.LastingReplay;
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
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Gives generated scenarios to an earlier release and to this code, which must agree if it uses that release's revision. Every release
 * writes its stored files again. Only the newest repeats its single runs; those of the others come from {@link Recordings}.
 */
@Tag("slow")
@Tag("full")
@Tag("releases")
@EnabledIfSystemProperty(named = "releases", matches = ".+", disabledReason = ".ci/run releases builds them")
@ParameterizedClass
@MethodSource("releases")
class ReleaseOracleTest {
    private static final String REVISION = "runtimeRevision";
    private static final int RECORDED_RUNS = 40;

    private final String commit;
    private final int firstRevision;
    private final int latestRevision;
    private final boolean isLive;

    @TempDir
    private static Path directory;

    private static Program release;
    private static Program current;

    ReleaseOracleTest(Release released) {
        this.commit = released.commit();
        this.firstRevision = released.firstRevision();
        this.latestRevision = released.latestRevision();
        this.isLive = released.isNewest() || Boolean.getBoolean("live");
    }

    /** The property {@code release} selects one of them. */
    static Stream<Release> releases() {
        return Release.ALL.stream().filter(one -> one.commit().startsWith(System.getProperty("release", "")));
    }

    @BeforeAll
    static void startCurrent() throws IOException {
        SparseScenarios.compileServer(directory);
        current = new Program(System.getProperty("java.class.path"), directory, Duration.ofMinutes(5));
    }

    @BeforeParameterizedClassInvocation
    static void startRelease(Release released) throws IOException {
        Path classPath = Path.of(System.getProperty("releases"), released.commit(), "target/lockstep/class-path");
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
        List<ReleasedRun> runs = forRuns(
                "sparse",
                SparseScenarios::generate,
                500,
                this::runWithOwnRevision,
                run -> run.assertRepeatedBy(current.execute(runCommand(run.seed(), run.scenario()) + " --parallel 1")));
        if (isLive) {
            Files.write(
                    Recordings.NEW.directory().resolve("runs-" + commit + ".txt"),
                    runs.stream()
                            .filter(run -> !run.tree().path("options").has("jars"))
                            .limit(RECORDED_RUNS)
                            .map(run ->
                                    run.seed() + " " + run.fingerprint() + " " + run.exitCode() + " " + run.scenario())
                            .toList());
        }
    }

    private Optional<ReleasedRun> runWithOwnRevision(ObjectNode scenario, long seed) throws IOException {
        int older = (int) (seed / 2 % (latestRevision - firstRevision + 1));
        String json = scenario.put(REVISION, latestRevision - (seed % 2 == 0 ? older : 0))
                .toString();
        return Optional.of(release.execute(runCommand(seed, json) + " --parallel 1"))
                .filter(Outcome::hasVerdict)
                .map(outcome -> ReleasedRun.of(seed, json, "", outcome));
    }

    private static String runCommand(long seed, String scenario) throws IOException {
        return "run " + save(seed, scenario) + " --json --seed " + seed;
    }

    @Test
    void aGenerousBoundThatAHealthyRunMetIsStillMet() throws Exception {
        assumeTrue(
                latestRevision >= 6,
                "earlier releases took a lower bound for the value, and so met bounds that they could not show");
        forRuns("bounds", SparseScenarios::generate, 100, ReleaseOracleTest::runWithGenerousBounds, run -> {
            String command = "sweep " + save(run.seed(), run.scenario()) + " --seeds " + run.seed();
            String out = "sweep-current-" + run.seed();
            Outcome unbounded = current.execute(command + " --out " + out);
            assertThat(unbounded.exitCode()).as(unbounded.err()).isZero();
            StoredRun rerun = runs(directory.resolve(out)).get(0);
            for (String options : List.of(
                    run.thresholds() + " --set " + REVISION + "=" + latestRevision,
                    GenerousBounds.forAnotherRun(run.thresholds(), run.tree(), rerun))) {
                Outcome now = current.execute(command + options + " --json");
                assertThat(now.exitCode()).as("%s: %s", options, now.err()).isZero();
            }
        });
    }

    private static Optional<ReleasedRun> runWithGenerousBounds(ObjectNode scenario, long seed) throws IOException {
        String json = GenerousBounds.withoutFaults(scenario).toString();
        String command = "sweep " + save(seed, json) + " --seeds " + seed;
        if (release.execute(command + " --out sweep-" + seed).exitCode() != 0) {
            return Optional.empty();
        }
        String bounds =
                GenerousBounds.options(runs(directory.resolve("sweep-" + seed)).get(0));
        if (bounds.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(release.execute(command + bounds + " --json"))
                .filter(outcome -> outcome.exitCode() == 0)
                .map(outcome -> ReleasedRun.of(seed, json, bounds, outcome));
    }

    @Test
    void aRunThatPassedOnASlowOrLossyNetworkStillPasses() throws Exception {
        assumeMeasurementWindow();
        forRuns("slow", SlowNetworks::generate, 200, this::runIfPassing, run -> {
            Outcome now = current.execute(runCommand(run.seed(), run.scenario()));
            run.assertRepeatedBy(now);
            if (!hasPassed(now)) {
                System.out.println("lost pass of " + label(run.seed(), run.scenario()) + "\n  "
                        + now.json().path("undecided"));
                assertThat(SlowNetworks.mayBeUndecided(run.tree(), now.json()))
                        .as("may be undecided")
                        .isTrue();
            }
        });
    }

    private Optional<ReleasedRun> runIfPassing(ObjectNode scenario, long seed) throws IOException {
        String json = scenario.put(REVISION, latestRevision).toString();
        return Optional.of(release.execute(runCommand(seed, json)))
                .filter(ReleaseOracleTest::hasPassed)
                .map(outcome -> ReleasedRun.of(seed, json, "", outcome));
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
                        .contains("1 of 1 case has unchanged fingerprints; no case is worse");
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
        String options = " --seeds 1 --json --set eventLimit=200000 --set runtimeRevision=" + latestRevision;
        for (ReleasedRun run : isLive ? runBuiltInScenarios(options) : Recordings.COMMITTED.read(fileOf("built-in"))) {
            run.assertRepeatedBy(current.execute("sweep " + run.scenario() + options));
        }
    }

    private List<ReleasedRun> runBuiltInScenarios(String options) throws IOException {
        List<ReleasedRun> runs = new ArrayList<>();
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
            runs.add(ReleasedRun.of(1, name, "", release.execute("sweep " + name + options)));
        }
        Recordings.NEW.write(fileOf("built-in"), runs);
        return runs;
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

    private interface RunSource {
        /** Returns the release's run, or nothing if the scenario does not count. */
        Optional<ReleasedRun> run(ObjectNode scenario, long seed) throws IOException;
    }

    private interface RunCheck {
        void check(ReleasedRun run) throws IOException;
    }

    /** Checks this code against the runs of a recording, or against new runs, which it records. */
    private List<ReleasedRun> forRuns(
            String recording, LongFunction<ObjectNode> generator, int fullSample, RunSource source, RunCheck check)
            throws Exception {
        if (!isLive) {
            return forRecordedRuns(recording, fullSample, check);
        }
        List<ReleasedRun> runs = new ArrayList<>();
        try {
            forScenarios(generator, fullSample, (scenario, seed) -> {
                Optional<ReleasedRun> counted = source.run(scenario, seed);
                counted.ifPresent(runs::add);
                return counted.map(run -> () -> check.check(run));
            });
        } finally {
            Recordings.NEW.write(fileOf(recording), runs);
        }
        return runs;
    }

    private List<ReleasedRun> forRecordedRuns(String recording, int fullSample, RunCheck check) throws IOException {
        List<ReleasedRun> runs = Recordings.COMMITTED.read(fileOf(recording));
        assertThat(runs.size()).as("the runs in %s", fileOf(recording)).isEqualTo(fullSample);
        int wanted = SampleSize.scaled(fullSample);
        List<Long> differences = new ArrayList<>();
        for (ReleasedRun run : runs.subList(0, Math.min(wanted, fullSample))) {
            if (!passes(() -> check.check(run), label(run.seed(), run.scenario()))) {
                differences.add(run.seed());
            }
        }
        assertNoneDiffers(differences, wanted);
        return runs;
    }

    private String fileOf(String recording) {
        return recording + "-" + commit + ".jsonl.gz";
    }

    private String label(long seed, String scenario) {
        return commit + " seed " + seed + " " + scenario;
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
                    String label = label(seed, scenario.toString());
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
        assertNoneDiffers(differences, wanted);
    }

    private void assertNoneDiffers(List<Long> differences, int wanted) {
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
        return save(seed, scenario.toString());
    }

    private static String save(long seed, String scenario) throws IOException {
        String name = "scenario-" + seed + ".yaml";
        Files.writeString(directory.resolve(name), scenario);
        return name;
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
