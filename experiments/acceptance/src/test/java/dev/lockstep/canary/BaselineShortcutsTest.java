package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.bench.Baseline;
import dev.lockstep.bench.BaselineComparison;
import dev.lockstep.bench.CaseComparison;
import dev.lockstep.bench.MetricNote;
import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.experiment.Experiment;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** A slower system does not pass through anything that a baseline or a suite stores, filters or cannot compare. */
@Tag("slow")
@Tag("canary")
class BaselineShortcutsTest {

    private static final String SCENARIO = "{name: one, protocol: canary, nodes: 3, clients: 2, duration: 2s,"
            + " workload: {openLoop: {rate: 50, start: 0s}}, network: {topology: {mesh: {delay: 5ms}}}}";
    private static final String PASSED = "no case is worse";
    private static final String DELAY = "--set=network.topology.mesh.delay=";

    /** Only the latencies of a slower system are worse, so this gate depends on its first metric. */
    private static final String[] GATE = {"--measure=latencyP50Millis", "--measure=availability"};

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void anEditedSuiteRuns(boolean isInFile) throws IOException {
        String baseline = isInFile ? baseline().toString() : "before";
        writeSuite(oneCase("one", SCENARIO));
        expect(0, "baseline", "save", baseline, "--suite=" + suite(), "--seeds=1");
        assertThat(expect(0, "baseline", "compare", baseline))
                .startsWith("suite " + suite() + " runs")
                .contains(PASSED);

        edit(suite(), text -> text.replace("5ms", "6ms"));
        assertThat(expect(1, "baseline", "compare", baseline)).contains("REGRESSION", "was 5ms and is now 6ms");

        edit(suite(), text -> text.replace("6ms", "4ms"));
        assertThat(expect(0, "baseline", "compare", baseline)).contains(PASSED);
    }

    @Test
    void aCopyOfTheProjectRunsItsOwnSuite() throws IOException {
        save(oneCase("one", SCENARIO));
        Path copy = Files.createDirectory(directory.resolve("checkout"));
        String baseline = Files.copy(baseline(), copy.resolve("baseline.json")).toString();
        Files.copy(suite(), copy.resolve("suite.yaml"));
        expect(0, "baseline", "compare", baseline);

        edit(copy.resolve("suite.yaml"), text -> text.replace("5ms", "6ms"));
        expect(1, "baseline", "compare", baseline);
        compare(0);
    }

    @Test
    void anEditedFileOfTheSuiteRuns() throws IOException {
        Path costs = Files.writeString(directory.resolve("costs.yaml"), "costs: {receiveMessage: 5us}");
        save(oneCase("one", SCENARIO.replace("nodes: 3", "nodes: 3, costs: '" + costs + "'")));
        assertThat(compare(0)).doesNotContain("is now");

        edit(costs, text -> text.replace("5us", "2ms"));
        assertThat(compare(1)).contains("REGRESSION", "costs.receiveMessage");
        Files.delete(costs);
        compare(2);
    }

    @Test
    void anEditedTraceRuns() throws IOException {
        Path trace = Files.writeString(directory.resolve("trace.csv"), "at_s\n0.1\n0.2\n0.3\n0.4\n");
        save(oneCase("one", SCENARIO.replace("openLoop: {rate: 50,", "trace: {csv: trace.csv,")));
        assertThat(compare(0)).doesNotContain("edited");

        edit(trace, text -> "at_s\n" + "0.4\n".repeat(200));
        assertThat(compare(1)).contains("REGRESSION", "workload.trace.csv has changed");
    }

    @ParameterizedTest
    @CsvSource({
        "cases:, 'cases: ['",
        "nodes, nodez",
        "'name: one,', 'name: other,'",
        "category, 'alone: true, category'"
    })
    void anUnusableSuiteIsNotReplacedByTheStoredCopy(String text, String replacement) throws IOException {
        save(oneCase("one", SCENARIO));
        edit(suite(), all -> all.replace(text, replacement));

        assertThat(compare(2)).contains("suite.yaml").doesNotContain(PASSED);
    }

    @Test
    void theStoredCopyRunsOnlyIfTheBaselineNamesNoFile() throws Exception {
        save(oneCase("one", SCENARIO));
        Files.delete(suite());
        assertThat(compare(2))
                .contains("suite " + suite(), "was not found", "--suite")
                .doesNotContain(PASSED);

        edit(baseline(), text -> text.replaceFirst(",\"suite\":\\{[^}]*}", ""));
        assertThat(compare(0)).startsWith("the baseline names no suite file, so the baseline's stored copy runs");
        assertThat(withDefect(Defect.TEN_TIMES_SLOWER, 1)).contains("REGRESSION");
    }

    @Test
    void aRemovedCasePassesOnlyInANamedSubset() throws IOException {
        String one = oneCase("one", SCENARIO);
        String two = oneCase("two", SCENARIO);
        save(one + two);

        writeSuite(one);
        assertThat(compare(1)).contains("INCOMPLETE", "so not compared: two");
        assertThat(compare(0, "--suite=" + suite()))
                .contains("INCOMPLETE", "so not compared: two")
                .doesNotContain(PASSED);
        edit(suite(), text -> text.replace("5ms", "6ms"));
        compare(1, "--suite=" + suite());

        writeSuite(two + one);
        assertThat(compare(0)).contains(PASSED);
    }

    @Test
    void anAddedCaseLeavesTheComparisonUndecided() throws IOException {
        save(oneCase("one", SCENARIO));
        writeSuite(oneCase("one", SCENARIO) + oneCase("two", SCENARIO));

        assertThat(compare(4)).contains("INCOMPLETE", "so not compared: two").doesNotContain(PASSED);
        assertThat(compare(4, "--suite=" + suite())).contains("INCOMPLETE");
        edit(suite(), text -> text.replace("5ms", "6ms"));
        compare(1);
    }

    @ParameterizedTest
    @CsvSource({"--protocol=canary", "--case=one --case=two"})
    void aRenamedCaseFails(String filter) throws IOException {
        save(oneCase("one", SCENARIO) + oneCase("two", SCENARIO), filter.split(" "));
        edit(suite(), text -> text.replace("name: two", "name: renamed"));

        assertThat(compare(1)).contains("INCOMPLETE", "so not compared: two");
        compare(1, "--suite=" + suite());
    }

    @ParameterizedTest
    @CsvSource({"--case=one", "--category=one", "--protocol=canary"})
    void aCaseThatTheBaselineLeftOutIsNotMissed(String filter) throws IOException {
        save(oneCase("one", SCENARIO) + oneCase("two", SCENARIO.replace("canary", "canary-register")), filter);
        assertThat(compare(0)).contains(PASSED);
        assertThat(compare(0, "--suite=" + suite())).contains(PASSED);

        edit(suite(), text -> text.replace("5ms", "6ms"));
        compare(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "redefined | (\"revisions\":[^}]*\"latencyP50Millis\":) | $19",
                "new | (\"figures\":[^}]*)\"latencyP50Millis\":[^,]*, | $1",
                "lacking | \"held\":true | \"held\":false"
            })
    void aMetricThatCannotBeComparedPassesOnlyInUnchangedRuns(String cause, String stored, String replacement)
            throws Exception {
        save(oneCase("one", SCENARIO), GATE);
        edit(baseline(), text -> text.replaceAll(stored, replacement));

        assertThat(compare(0)).contains(PASSED);
        assertThat(withDefect(Defect.TEN_TIMES_SLOWER, 1))
                .contains("NOT COMPARED", "save the baseline again")
                .containsPattern(cause + " .*latencyP50Millis");
        assertThat(isRegressionInJava(Defect.NONE)).isFalse();
        assertThat(isRegressionInJava(Defect.TEN_TIMES_SLOWER)).isTrue();
    }

    @Test
    void anExperimentDoesNotPassWithARedefinedMetric() throws IOException {
        Experiment experiment = Experiment.of(Scenario.fromYaml(SCENARIO));
        experiment.saveBaseline(baseline()).assertPassed();
        edit(baseline(), text -> text.replaceAll("(\"latencyP\\d+Millis\":)(\\d,)", "$19$2"));

        experiment.compareWithBaseline(baseline()).assertPassed();
        assertThat(experiment
                        .vary("network.topology.mesh.delay", "6ms")
                        .compareWithBaseline(baseline())
                        .hasPassed())
                .isFalse();
    }

    @Test
    void aSeedWithoutAValueIsNotLeftOutOfTheMean() throws Exception {
        writeSuite(oneCase("one", SCENARIO));
        expect(0, "baseline", "save", baseline().toString(), "--suite=" + suite(), "--seeds=1..2");
        // as if only the second run had changed, and had no median before
        edit(
                baseline(),
                text -> text.replaceFirst(
                        "(\"seed\":2,\"fingerprint\":\")\\w+([^}]*)\"latencyP50Millis\":[^,]*,",
                        "$10000000000000000$2"));

        assertThat(compare(1)).contains("NOT COMPARED").containsPattern("lacking .*latencyP50Millis");
    }

    @Test
    void aWaitThatOutlastsBothRunsDoesNotPass() throws IOException {
        String crash =
                "{protocol: raft, nodes: 3, duration: 3s, faults: [{crash: {node: 0, at: 2s}}, {crash: {node: 1, at: 2s}}],"
                        + " network: {topology: {mesh: {delay: 5ms}}}}";
        assertThat(save(oneCase("one", crash), "--measure=longestUnservedSeconds"))
                .containsPattern("bounds .*longestUnservedSeconds");
        compare(0);

        edit(suite(), text -> text.replace("5ms", "5100us"));
        assertThat(compare(1)).contains("NOT COMPARED").containsPattern("bounds .*longestUnservedSeconds");
    }

    @Test
    void aReachThatWasStillGrowingInTheBaselineIsNoReference() throws IOException {
        String healthy =
                "{protocol: rumor, nodes: 200, clients: 0, duration: 4s, options: {response: BLIND, removal: COUNTER, k: 20}}";
        String broken = healthy.replace("k: 20", "k: 2").replace("4s", "60s");
        assertThat(save(oneCase("one", healthy), "--measure=deliveryRatio")).containsPattern("bounds .*deliveryRatio");
        compare(0);

        writeSuite(oneCase("one", broken));
        assertThat(compare(1)).contains("NOT COMPARED").containsPattern("bounds .*deliveryRatio");
    }

    @Test
    void aSelectedCaseIsNotItsOwnReferenceForScaling() throws IOException {
        String bounded =
                oneCase("one", SCENARIO).replace("critical: []", "scaling: group, critical: [scalingEfficiency>0.9]");
        String large = bounded.replace("- {name: one", "- {name: large").replace("nodes: 3", "nodes: 6");
        writeSuite(bounded + large);
        assertThat(expect(1, "bench", "--suite=" + suite(), "--case=large", "--seeds=1"))
                .contains("MISSED");

        edit(suite(), text -> text.replace(">0.9", ">0.4"));
        expect(0, "bench", "--suite=" + suite(), "--case=large", "--seeds=1");
    }

    @ParameterizedTest
    @CsvSource({"true, --seeds=1", "false, --seeds=1", "true, '--set=nodes=3,4'", "true, --arm=nodes=4"})
    void anEditedScenarioRuns(boolean isInFile, String option) throws IOException {
        String baseline = isInFile ? baseline().toString() : "before";
        String file = writeScenario().toString();
        expect(0, "baseline", "save", baseline, file, option);
        assertThat(expect(0, "baseline", "compare", baseline))
                .startsWith("scenario " + file + " runs")
                .contains(PASSED);

        edit(scenario(), text -> text.replace("5ms", "6ms"));
        assertThat(expect(1, "baseline", "compare", baseline)).contains("REGRESSION", "was 5ms and is now 6ms");

        edit(scenario(), text -> text.replace("nodes", "nodez"));
        assertThat(expect(2, "baseline", "compare", baseline)).contains("my.yaml");
    }

    @Test
    void aCopyOfTheProjectRunsItsOwnScenario() throws IOException {
        saveScenario();
        Path copy = Files.createDirectory(directory.resolve("checkout"));
        String baseline = Files.copy(baseline(), copy.resolve("baseline.json")).toString();
        edit(Files.copy(scenario(), copy.resolve("my.yaml")), text -> text.replace("5ms", "6ms"));

        expect(1, "baseline", "compare", baseline);
        compare(0);
    }

    @ParameterizedTest
    @CsvSource({"scenario, true", "scenario, false", "suite, true", "suite, false"})
    void savedOverridesApplyAgainAndNewOnesAreCompared(String kind, boolean isFileKept) throws Exception {
        String[] overrides = {DELAY + "7ms", "--duration=3s"};
        if (kind.equals("suite")) {
            save(oneCase("one", SCENARIO), overrides);
        } else {
            saveScenario(overrides);
        }
        if (!isFileKept) {
            forgetFile();
        }

        assertThat(compare(0))
                .contains("1 of 1 case has unchanged", isFileKept ? "--set duration=3s" : "stored copy runs");
        assertThat(compare(1, DELAY + "8ms")).contains("REGRESSION", "was 7ms and is now 8ms");
        assertThat(compare(0, DELAY + "6ms", "--duration=4s")).contains("was 3s and is now 4s");
        assertThat(withDefect(Defect.TEN_TIMES_SLOWER, 1)).contains("REGRESSION");
    }

    @Test
    void aNamedScenarioOrSuiteIsNotHiddenBySavedOverrides() throws IOException {
        saveScenario(DELAY + "4ms");
        assertThat(compare(1, scenario().toString())).contains("was 4ms and is now 5ms");

        save(oneCase("one", SCENARIO), DELAY + "4ms");
        assertThat(compare(1, "--suite=" + suite())).contains("was 4ms and is now 5ms");
    }

    @Test
    void cellsFollowTheRulesOfCases() throws IOException {
        saveScenario("--set=nodes=3,4,5");

        assertThat(compare(0, "--set=nodes=5,4,3")).contains(PASSED);
        assertThat(compare(0, "--set=nodes=3,4")).contains("INCOMPLETE", "so not compared: nodes=5");
        assertThat(compare(4, "--set=nodes=3,4,5,6")).contains("INCOMPLETE", "so not compared: nodes=6");
        assertThat(compare(1, "--set=nodes=3,4,6")).contains("INCOMPLETE");
        assertThat(compare(1, "--set=nodes=3,4", DELAY + "6ms")).contains("REGRESSION");
        assertThat(compare(2, scenario().toString())).contains("nodes=3, nodes=4, nodes=5");
    }

    @Test
    void aStoredCopyRejectsWhatItCannotApply() throws IOException {
        saveScenario("--set=faults=[{crash: {node: 2, at: 1s}}]");
        forgetFile();

        assertThat(compare(2, "--duration=4s")).contains("name the scenario");
        compare(2, "--set=clients=2,3");
        compare(2, "--arm=clients=3");
    }

    /** Makes the baseline one that names no file, like those from Java. */
    private void forgetFile() throws IOException {
        ObjectNode file = (ObjectNode) LockstepMapper.json().readTree(Files.readString(baseline()));
        file.remove(List.of("suite", "scenario"));
        Files.writeString(baseline(), file.toString());
    }

    @Test
    void javaAndTheCommandCompareWithEachOthersBaselines() throws Exception {
        Experiment experiment = Experiment.of(Scenario.fromYaml(SCENARIO)).vary("nodes", 3, 4);
        String file = writeScenario().toString();
        experiment.saveBaseline(baseline()).assertPassed();
        assertThat(compare(0, file, "--set=nodes=3,4")).contains("2 of 2 cases have unchanged");
        assertThat(compare(0)).contains("2 of 2 cases have unchanged");
        assertThat(compare(1, file, "--set=nodes=3,4", DELAY + "6ms")).contains("WORSE in 2 of 2");
        assertThat(compare(1, DELAY + "6ms")).contains("WORSE in 2 of 2");

        saveScenario("--set=nodes=3,4");
        experiment.compareWithBaseline(baseline()).assertPassed();
        assertThat(experiment
                        .vary("network.topology.mesh.delay", "6ms")
                        .compareWithBaseline(baseline())
                        .hasPassed())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"true, latency.p99<1ms", "false, latency.p99<1ms", "true, latency.p99<1ms over 1s"})
    void aCrossedThresholdFailsAndKeepsTheFile(boolean isSuite, String threshold) throws IOException {
        writeSuite(oneCase("one", SCENARIO));
        String source = isSuite ? "--suite=" + suite() : writeScenario().toString();
        String met = "--threshold=" + threshold.replace("1ms", "1s");
        expect(0, "baseline", "save", baseline().toString(), source, "--seeds=1", met);
        String saved = Files.readString(baseline());

        assertThat(expect(1, "baseline", "save", baseline().toString(), source, "--threshold=" + threshold))
                .contains("BASELINE NOT SAVED", "CROSSED");
        assertThat(baseline()).hasContent(saved);
        assertThat(compare(1, "--threshold=" + threshold)).contains("CROSSED");
        compare(0, met, "--threshold=30%", DELAY + "6ms");
        compare(1, met, DELAY + "6ms");
    }

    private Path scenario() {
        return directory.resolve("my.yaml");
    }

    private Path writeScenario() throws IOException {
        return Files.writeString(scenario(), SCENARIO);
    }

    private void saveScenario(String... options) throws IOException {
        expect(
                0,
                concat(
                        options,
                        "baseline",
                        "save",
                        baseline().toString(),
                        writeScenario().toString(),
                        "--seeds=1"));
    }

    private boolean isRegressionInJava(Defect defect) throws Exception {
        Baseline stored = Baseline.read(baseline());
        BaselineComparison comparison = new BaselineComparison(stored, 0.05);
        return Commands.withDefect(defect, () -> {
                    stored.arms().prepare(Seeds.ofListing(stored.seeds()), 1).run(comparison);
                    return new Report(
                            comparison.cases().stream().anyMatch(BaselineShortcutsTest::isWorseOrNotCompared), "");
                })
                .failed();
    }

    private static boolean isWorseOrNotCompared(CaseComparison one) {
        return one.isWorse() || one.notes().stream().anyMatch(note -> note.kind() == MetricNote.Kind.NOT_COMPARED);
    }

    private String withDefect(Defect defect, int exitCode) throws Exception {
        return Commands.withDefect(defect, () -> new Report(exitCode == 1, compare(exitCode)))
                .text();
    }

    private static String oneCase(String name, String scenario) {
        return "- {name: %s, category: %s, target: [], acceptable: [], critical: [], scenario: %s}\n"
                .formatted(name, name, scenario);
    }

    private Path suite() {
        return directory.resolve("suite.yaml");
    }

    private Path baseline() {
        return directory.resolve("baseline.json");
    }

    private void writeSuite(String cases) throws IOException {
        Files.writeString(suite(), "cases:\n" + cases);
    }

    private static void edit(Path file, UnaryOperator<String> change) throws IOException {
        String text = Files.readString(file);
        assertThat(change.apply(text)).isNotEqualTo(text);
        Files.writeString(file, change.apply(text));
    }

    private String save(String cases, String... options) throws IOException {
        writeSuite(cases);
        return expect(0, concat(options, "baseline", "save", baseline().toString(), "--suite=" + suite(), "--seeds=1"));
    }

    private String compare(int exitCode, String... options) {
        return expect(
                exitCode, concat(options, "baseline", "compare", baseline().toString()));
    }

    /** Runs a command, and returns all its output. Only a named baseline uses a run database. */
    private String expect(int exitCode, String... words) {
        String history = Stream.of(words).anyMatch("before"::equals)
                ? directory.resolve("history.duckdb").toString()
                : "none";
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int actual = Verbose.execute(concat(new String[] {"--history=" + history}, words), stream, stream);
        String text = bytes.toString(StandardCharsets.UTF_8);
        assertThat(actual).as(text).isEqualTo(exitCode);
        return text;
    }

    private static String[] concat(String[] last, String... first) {
        return Stream.concat(Stream.of(first), Stream.of(last)).toArray(String[]::new);
    }
}
