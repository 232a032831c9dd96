package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cli.Verbose;
import dev.lockstep.comparison.Difference;
import dev.lockstep.metric.Metrics;
import dev.lockstep.results.Summary;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.FastCluster;
import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BaselineGateTest {

    private static final String DELAY = "network.topology.mesh.delay";
    private static final String HINT = "-Dlockstep.saveBaseline=true";
    private static final Experiment ECHO =
            Experiment.of(scenario("echo", "1ms")).seeds(1, 3);
    private static final Experiment SLOWER = ECHO.vary(DELAY, "1150us");

    @TempDir
    private Path directory;

    @Tag("ci")
    @Test
    void theCommandAndJavaReadEachOthersFilesAndPrintTheSameComparison() throws IOException {
        save(ECHO.vary("nodes", 3, 5));
        assertThat(command(0, "compare")).contains("2 of 2 cases have unchanged fingerprints; no case is worse");

        command(0, "save", "--suite", suite("1ms"), "--seeds=3");
        assertThat(compare(ECHO).assertPassed().differences()).isEmpty();
        List<String> expected = command(1, "compare", "--suite", suite("1150us"));

        assertThat(compare(SLOWER).toString().lines().filter(line -> !line.matches("(baseline|to accept|compare) .*")))
                .containsExactlyElementsOf(expected.stream()
                        .filter(line -> !line.startsWith("compare "))
                        .toList());
    }

    @Test
    void anEditOfTheScenarioIsNamedAndFailsBeyondTheTolerance() {
        save(ECHO.vary(DELAY, "1ms"));

        assertFails(compare(SLOWER), "REGRESSION", DELAY + " was 1ms", "p50 latency (ms)", HINT);
        SLOWER.compareWithBaseline(file(), 0.5).assertPassed();
        assertFails(compare(SLOWER.measure(Metrics.LATENCY_P50)), "REGRESSION", "p50 latency (ms)");
        compare(SLOWER.measure(Metrics.THROUGHPUT)).assertPassed();
    }

    @Test
    void aCrossedThresholdFailsAndLeavesTheFileAsItWas() throws IOException {
        save(ECHO.threshold("latency.p99<1s"));
        String saved = Files.readString(file());

        assertFails(SLOWER.threshold("latency.p99<1ms").saveBaseline(file()), "BASELINE NOT SAVED", "CROSSED");
        assertThat(Files.readString(file())).isEqualTo(saved);
        assertFails(compare(ECHO.threshold("latency.p99<1ms")), "A THRESHOLD WAS CROSSED", "latency.p99<1ms");
        compare(ECHO.threshold("latency.p99<1s")).assertPassed();
    }

    @Test
    void saveToStoresTheRunsAndNeverReusesThem() {
        save(ECHO.saveTo(directory.resolve("before")));
        compare(ECHO.saveTo(directory.resolve("after"))).assertPassed();

        assertThat(directory.resolve("after/runs.csv")).hasSameTextualContentAs(directory.resolve("before/runs.csv"));
        Experiment again = ECHO.saveTo(directory.resolve("after"));
        assertThatIllegalArgumentException().isThrownBy(() -> compare(again)).withMessageContaining("saveTo");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> compare(again.resume()))
                .withMessageContaining("resume");
    }

    @Test
    void aFailureIsOneLineOnStandardError() {
        save(ECHO);
        PrintStream original = System.err;
        List<String> lines = Summary.linesOf(err -> {
            System.setErr(err);
            try {
                compare(SLOWER);
            } finally {
                System.setErr(original);
            }
        });

        assertThat(lines)
                .filteredOn(line -> line.startsWith("lockstep: ") && !line.contains(" runs"))
                .singleElement()
                .asString()
                .contains("REGRESSION");
    }

    @Tag("ci")
    @Test
    void cellsAreMatchedByNameAndOneSlowArmFails() {
        save(ECHO.vary("nodes", 3, 5).compareWith("far", scenario("echo", "2ms")));
        Experiment reordered = ECHO.vary("nodes", 5, 3);

        compare(reordered.compareWith("far", scenario("echo", "2ms"))).assertPassed();
        BaselineResult result = compare(reordered.compareWith("far", scenario("echo", "2300us")));

        assertFails(result, "REGRESSION", "WORSE in 2 of 4 cases");
        assertThat(result.differences()).extracting(Difference::arm).containsOnly("arm=far nodes=3", "arm=far nodes=5");
    }

    @Test
    void cellsAndSeedsThatOnlyOneSideHasNeverPass() {
        save(ECHO.vary("nodes", 3, 4, 5));
        Path page = directory.resolve("page.html");

        assertFails(
                compare(ECHO.vary("nodes", 3, 5)).report(page),
                "INCOMPLETE",
                "only in the baseline, so not compared: nodes=4");
        assertThat(page).content().contains("INCOMPLETE", "only in the baseline, so not compared: nodes=4");
        assertFails(
                compare(ECHO.vary("nodes", 2, 3, 4, 5)), "INCOMPLETE", "not in the baseline, so not compared: nodes=2");
        assertRejected(ECHO, "cases [echo], but has [nodes=3");
        assertRejected(ECHO.vary("nodes", 3, 4, 5).seeds(1, 2), "seeds 1..2, but has 1..3");
    }

    @Test
    void metricsThatOnlyOneSideHasAreNeverSkippedSilently() throws IOException {
        save(ECHO);
        String text = Files.readString(file());

        Files.writeString(file(), text.replace("\"figures\":{", "\"figures\":{\"gone\":1,"));
        assertFails(ECHO.compareAllMetricsWithBaseline(file(), 0.05), "REGRESSION", "WORSE: missing");
        assertThat(compare(ECHO).assertPassed().toString()).containsPattern("gone .* absent +– +worse, not gated");

        Files.writeString(file(), text.replaceAll("\"latencyP50Millis\":[^,]*,", ""));
        assertThat(compare(ECHO).assertPassed().toString())
                .contains("not in the baseline, so not compared: latencyP50Millis");
        Experiment both = ECHO.measure(Metrics.LATENCY_P50, Metrics.LATENCY_P99);
        assertFails(compare(both.vary(DELAY, "1001us")), "NOT COMPARED", "not compared: latencyP50Millis");
        assertFails(compare(both.vary(DELAY, "2ms")), "REGRESSION", "WORSE in 1 of 1");
        assertRejected(ECHO.measure(Metrics.LATENCY_P50), "no value of latencyP50Millis");
    }

    @Test
    void aRedefinedMetricPassesOnlyInUnchangedRunsAndIfAnotherIsGated() throws IOException {
        save(ECHO);
        Files.writeString(
                file(), Files.readString(file()).replaceFirst("(\"revisions\":[^}]*\"latencyP50Millis\":)", "$19"));

        assertThat(compare(ECHO).assertPassed().toString()).containsPattern("redefined .*latencyP50Millis");
        assertFails(compare(ECHO.vary(DELAY, "1001us")), "NOT COMPARED", "latencyP50Millis", "save the baseline again");
        assertFails(compare(ECHO.vary(DELAY, "2ms")), "REGRESSION", "WORSE in 1 of 1");
        assertFails(compare(ECHO.measure(Metrics.LATENCY_P50)), "NOT COMPARED", "no gated metric is left");
    }

    @Test
    void aBaselineOfAnotherRevisionPassesOnlyWithTheSameRunsAndShowsNoRegression() throws IOException {
        save(ECHO.vary(DELAY, "1ms"));
        Files.writeString(
                file(), Files.readString(file()).replaceAll("\"runtimeRevision\":\\d+", "\"runtimeRevision\":6"));

        assertThat(compare(ECHO).assertPassed().toString()).contains("1 of 1 case has unchanged", "revision 6");
        BaselineResult slower = compare(SLOWER);
        assertFails(slower, "NOT COMPARED", "another runtime revision");
        assertThat(slower.toString()).doesNotContainIgnoringCase("regression").doesNotContainIgnoringCase("worse");
        assertThatThrownBy(slower::differences).hasMessageContaining("NOT COMPARED");
    }

    @Test
    void aSlowdownWithOnlyOneSeedIsNotAPass() throws IOException {
        save(ECHO);
        Files.writeString(file(), Files.readString(file()).replaceFirst("(\"latencyP50Millis\":)[^,]*", "$10.5"));

        assertFails(compare(ECHO), "INCONCLUSIVE", "latencyP50Millis");
    }

    @Test
    void aDeviationCountsOnlyAboveTheResolutionOfTheHistogram() {
        Experiment gossip = Experiment.of(
                        FastCluster.of(scenario("gossip", "250us").toBuilder()).build())
                .measure(Metrics.of("gossip", "latency.deviation"));
        save(gossip);

        assertThat(compare(gossip.vary("costs.receiveMessage", "4950ns"))
                        .assertPassed()
                        .differences())
                .singleElement()
                .matches(change -> change.other() > 2 * change.first());
        assertFails(compare(gossip.vary("costs.receiveMessage", "5ms")), "REGRESSION", "latency");
    }

    @Test
    void aBrokenOrUndecidedSystemNeitherPassesNorReplacesTheBaseline() throws IOException {
        Experiment faulty = Experiment.of(scenario("faulty", "1ms"));
        save(faulty.vary("options.bug", "NONE"));
        String text = Files.readString(file());

        for (String bug : List.of("REPLICA", "UNDECIDED")) {
            String evidence = bug.equals("REPLICA") ? "replay " : bug;
            assertFails(faulty.vary("options.bug", "NONE", bug).saveBaseline(file()), "BASELINE NOT SAVED", evidence);
            BaselineResult result = compare(faulty.vary("options.bug", bug));
            assertFails(result, bug.equals("REPLICA") ? "REGRESSION" : "no check failed, but UNDECIDED", evidence);
            assertThatIllegalStateException().isThrownBy(result::differences);
        }
        assertThat(file()).hasContent(text);
    }

    @Test
    void aCellInWhichNothingWasCheckedIsNotSaved() {
        Experiment halfChecked = ECHO.vary(
                "checked",
                List.of(true, false),
                (scenario, isChecked) -> isChecked ? scenario : scenario.checks(Checks.none()));

        assertFails(halfChecked.saveBaseline(file()), "BASELINE NOT SAVED", "nothing was checked");
        assertThat(file()).doesNotExist();
    }

    @Test
    void anUnusableFileSaysHowToSaveOne() throws IOException {
        assertRejected(ECHO, "does not exist");
        assertThat(file()).doesNotExist();
        save(ECHO);
        String text = Files.readString(file());

        for (String corrupted : List.of(
                "",
                text.substring(0, text.length() / 2),
                text + text,
                "<<<<<<< HEAD\n" + text + "=======\n" + text + ">>>>>>> main\n")) {
            Files.writeString(file(), corrupted);
            assertRejected(ECHO, "truncated or not valid JSON");
        }
        Files.writeString(file(), text.replaceFirst("\"held\":true", "\"held\":false"));
        assertRejected(ECHO, "a check failed in echo");

        Files.writeString(file(), "\ufeff" + text.replace(",\"", ",\n\"").replace("\n", "\r\n"));
        compare(ECHO).assertPassed();
    }

    @Test
    void thePropertySavesTheBaselineButDoesNotPass() {
        System.setProperty(BaselineGate.SAVE_PROPERTY, "true");
        try {
            assertFails(compare(ECHO), "BASELINE SAVED, NOT COMPARED", file().toString());
        } finally {
            System.clearProperty(BaselineGate.SAVE_PROPERTY);
        }
        compare(ECHO).assertPassed();
    }

    @Test
    void badArgumentsAreRejected() {
        assertThatThrownBy(() -> ECHO.compareWithBaseline(file(), 5)).hasMessageStartingWith("tolerance=5.0");
        assertThatThrownBy(() -> ECHO.saveBaseline(directory)).hasMessageContaining("writable directory");
        assertThatThrownBy(() -> save(ECHO.control("nodes", 3))).hasMessageStartingWith("control must not");
        assertThatThrownBy(() -> save(ECHO.measure(Metrics.of("echo", "wholeRun.throughput"))))
                .hasMessageContaining("that baselines compare");
    }

    @Test
    void anInterruptedCallSavesNothing() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> save(ECHO.vary("duration", "1h"))).isInstanceOf(CancellationException.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(file()).doesNotExist();
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().contains("sweep-worker"));
    }

    private static String yaml(String protocol, String delay) {
        return "{name: echo, protocol: " + protocol
                + ", nodes: 3, clients: 2, duration: 2s, workload: {openLoop: {rate: 100, start: 0s}}, network: {topology: {mesh: {delay: "
                + delay + "}}}}";
    }

    private static Scenario scenario(String protocol, String delay) {
        return Scenario.fromYaml(yaml(protocol, delay));
    }

    private String suite(String delay) throws IOException {
        String text = "cases: [{name: echo, category: latency, target: [], acceptable: [], critical: [], scenario: "
                + yaml("echo", delay) + "}]";
        return Files.writeString(directory.resolve("suite.yaml"), text).toString();
    }

    private List<String> command(int exitCode, String verb, String... options) {
        String[] words = Stream.concat(
                        Stream.of("baseline", verb, file().toString(), "--history", "none"), Stream.of(options))
                .toArray(String[]::new);
        return Summary.linesOf(
                out -> assertThat(Verbose.execute(words, out, System.err)).isEqualTo(exitCode));
    }

    private Path file() {
        return directory.resolve("baselines/echo.json");
    }

    private void save(Experiment experiment) {
        experiment.saveBaseline(file()).assertPassed();
    }

    private BaselineResult compare(Experiment experiment) {
        return experiment.compareWithBaseline(file());
    }

    private void assertRejected(Experiment experiment, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> compare(experiment))
                .withMessageContainingAll(file().toString(), reason, HINT);
    }

    private static void assertFails(BaselineResult result, String verdict, String... details) {
        assertThat(result.hasPassed()).isFalse();
        assertThatThrownBy(result::assertPassed)
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith(verdict)
                .hasMessageContainingAll(details);
    }
}
