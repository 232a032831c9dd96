package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cli.Verbose;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.experiment.Experiment;
import dev.lockstep.host.CostModel;
import dev.lockstep.network.Topology;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.property.Exploration;
import dev.lockstep.property.Simulations;
import dev.lockstep.scenario.Disk;
import dev.lockstep.scenario.FittedCosts;
import dev.lockstep.scenario.MeasuredSizes;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.syntax.FormatHeader;
import dev.lockstep.store.Capsule;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.example.canary.UsersController;
import org.example.canary.UsersInvariant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** A broken system does not pass through what a study or search stores, skips or samples, and a correct one is not failed by it. */
@Tag("slow")
@Tag("canary")
class StudyShortcutsTest {

    private static final String SCENARIO = """
            name: canary
            protocol: canary
            nodes: 2
            clients: 2
            options: {defect: NONE}
            network: {topology: {mesh: {delay: 2ms}}}
            workload: {openLoop: {rate: 20, start: 0s, operations: {keys: {count: 2}, readShare: 0.5}}}
            duration: 2s
            """;

    private static final String EXPLORE = "explore ~/s.yaml --jobs=1 --cover=none --strategy=random --seeds=1..2";
    private static final String SWEEP = "sweep ~/s.yaml --parallel=1 --seeds=1..2 --resume";

    @TempDir
    private Path directory;

    @BeforeEach
    void writeScenario() throws IOException {
        writeScenario(UsersInvariant.class);
    }

    @AfterEach
    void restoreCode() {
        System.clearProperty(CanaryProtocol.DEFECT);
    }

    @Test
    void aFinishedExplorationFindsABugThatWasAddedSinceAndPassesOnceItIsFixed() {
        String explore = EXPLORE + " --out=~/out";
        run(ExitCode.HELD, explore);
        assertThat(run(ExitCode.HELD, explore)).contains("all 2 runs already completed");

        changeCode(Defect.WRONG_READS);
        assertThat(run(ExitCode.FAILED, explore)).contains("starts again");
        changeCode(Defect.NONE);
        assertThat(run(ExitCode.HELD, explore)).contains("starts again");
    }

    @Test
    void anExplorationKeepsAFailureThatAnEditDoesNotFix() throws IOException {
        changeCode(Defect.WRONG_READS);
        run(ExitCode.FAILED, EXPLORE + " --out=~/out");
        edit("out/hunt-canary.json", StudyShortcutsTest::changeClasses);

        assertThat(run(ExitCode.FAILED, EXPLORE + " --out=~/out")).contains("failures remains", "already completed");
    }

    @Test
    void anExplorationThatStartsAgainKeepsTheSavedResults() throws IOException {
        changeCode(Defect.WRONG_READS);
        run(ExitCode.FAILED, EXPLORE + " --out=~/out");
        edit("out/hunt-canary.json", file -> file.remove("code"));
        String saved = Files.readString(directory.resolve("out/hunt-canary.json"));
        changeCode(Defect.NONE);

        assertThat(run(ExitCode.HELD, EXPLORE + " --out=~/out")).contains("earlier-1");
        assertThat(directory.resolve("out/earlier-1/hunt-canary.json")).hasContent(saved);
        assertThat(directory.resolve("out/earlier-1")).isDirectoryContaining("glob:**capsule-*.json");
    }

    @Test
    void anExplorationThatDidNotRecordItsCodeStartsAgain() throws IOException {
        run(ExitCode.HELD, EXPLORE + " --out=~/out");
        edit("out/hunt-canary.json", file -> file.remove("code"));
        changeCode(Defect.WRONG_READS);

        run(ExitCode.FAILED, EXPLORE + " --out=~/out");
    }

    @Test
    void explorationsMergeOnlyWithTheSameClassesAndTheResultRemembersThem() throws IOException {
        run(ExitCode.HELD, EXPLORE + " --shard=1/2 --out=~/a");
        run(ExitCode.HELD, EXPLORE + " --shard=2/2 --out=~/b");
        run(ExitCode.HELD, "merge ~/a ~/b --out=~/all");
        assertThat(run(ExitCode.HELD, EXPLORE + " --out=~/all")).contains("already completed");

        edit("b/hunt-canary.json", StudyShortcutsTest::changeClasses);
        assertThat(run(ExitCode.BAD_INPUT, "merge ~/a ~/b --out=~/mixed")).contains("classes under test changed");
    }

    @Test
    void theRunsOfACopiedCorpusHaveThePresentInvariants() throws IOException {
        String explore = "explore ~/s.yaml --jobs=1 --seeds=1 --out=~/out";
        Files.writeString(directory.resolve("s.yaml"), SCENARIO);
        execute(explore);
        assertThat(directory.resolve("out/corpus-canary")).isNotEmptyDirectory();
        Files.delete(directory.resolve("out/hunt-canary.json"));
        writeScenario(UsersInvariant.Violated.class);

        assertThat(run(ExitCode.FAILED, explore)).contains("stored runs apply");
    }

    @Test
    void aSweepIsNotResumedAfterAChangeThatNoClassShows() {
        run(ExitCode.HELD, SWEEP + " --out=~/out");
        run(ExitCode.HELD, SWEEP + " --out=~/out");
        changeCode(Defect.WRONG_READS);

        assertThat(run(ExitCode.BAD_INPUT, SWEEP + " --out=~/out")).contains("no longer repeats");
    }

    @Test
    void aControllerIsCodeUnderTest() throws IOException {
        String controller = UsersController.class.getName();
        Files.writeString(
                directory.resolve("s.yaml"), SCENARIO + "controllers: [{custom: {type: " + controller + "}}]");
        run(ExitCode.HELD, SWEEP + " --out=~/out");
        run(ExitCode.HELD, SWEEP + " --out=~/out");
        edit("out/sweep.json", file -> file.withObjectProperty("classes").put(controller, "0"));

        assertThat(run(ExitCode.BAD_INPUT, SWEEP + " --out=~/out")).contains(controller + " changed from 0 to");
        changeCode(Defect.WRONG_READS);
        run(ExitCode.FAILED, "run ~/s.yaml --out=~/failed");
        assertThat(run(ExitCode.FAILED, "replay --all ~/failed")).doesNotContain("classes differ");
    }

    @Test
    void anExperimentIsNotResumedAfterAnEditThatItsFirstSeedDoesNotShow() {
        long seed = lastSeedBeforeALostWrite();
        Function<Scenario, Experiment> varying = changed -> Experiment.of(sparse(Defect.NONE))
                .vary("store", List.of("new"), (scenario, unused) -> changed.toBuilder())
                .seeds(seed, seed + 1)
                .saveTo(directory.resolve("out"))
                .resume();
        varying.apply(sparse(Defect.NONE)).run();
        Scenario reworded =
                sparse(Defect.NONE).toBuilder().description("reworded").build();

        assertThat(varying.apply(reworded).run().sweep().failed()).isZero();
        assertThatThrownBy(varying.apply(sparse(Defect.LOST_WRITES))::run)
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining("another scenario");
    }

    /** The earlier release counted no bytes. */
    @ParameterizedTest
    @ValueSource(strings = {SWEEP + " --out=~/out", "merge ~/out --out=~/all"})
    void aThresholdIsNotMetByRowsWithAnEarlierDefinitionOfItsMetric(String command) throws IOException {
        run(ExitCode.HELD, SWEEP + " --out=~/out");
        edit(
                "out/sweep.json",
                file -> file.withObjectProperty("metricRevisions").put("diskBytes", 0));
        replace("out/runs.jsonl", "\"diskBytes\":\\d+", "\"diskBytes\":0");

        run(ExitCode.FAILED, command + " --threshold=diskBytes<1");
    }

    @ParameterizedTest
    @ValueSource(strings = {SWEEP + " --out=~/out", "merge ~/out --out=~/all"})
    void aThresholdIsNotCrossedByRowsThatPredateItsMetric(String command) throws IOException {
        run(ExitCode.HELD, SWEEP + " --out=~/out");
        replace("out/runs.jsonl", "\"availability\":", "\"other\":");
        replace("out/runs.csv", ",availability,", ",other,");

        run(ExitCode.HELD, command + " --threshold=availability>=0");
    }

    @Test
    void aMergeNamesTheThresholdsOfTheShardsThatItDoesNotEvaluate() {
        run(ExitCode.FAILED, SWEEP + " --shard=1/2 --out=~/a --threshold=messages<1");
        run(ExitCode.HELD, SWEEP + " --shard=2/2 --out=~/b");

        run(ExitCode.FAILED, "merge ~/a ~/b --out=~/all");
        assertThat(run(ExitCode.HELD, "merge ~/a ~/b --out=~/other --threshold=messages>1"))
                .contains("replaces messages<1");
    }

    @Test
    void storedSweepsThatHaveLostTheirFailedRunDoNotPass() throws IOException {
        changeCode(Defect.WRONG_AT_ONE_SIZE);
        run(ExitCode.FAILED, SWEEP + " --set=nodes=2,4 --out=~/out");
        for (String name : List.of("out/runs.csv", "out/runs.jsonl")) {
            List<String> lines = Files.readAllLines(directory.resolve(name));
            Files.write(directory.resolve(name), lines.subList(0, lines.size() - 2));
        }

        assertThat(run(ExitCode.UNDECIDED, "compare --stored ~/out ~/out"))
                .contains("UNDECIDED: a stored sweep is not complete");
        run(ExitCode.BAD_INPUT, "merge ~/out --out=~/all");
        run(ExitCode.FAILED, SWEEP + " --set=nodes=2,4 --out=~/out");
    }

    @Test
    void storedSweepsDoNotPassIfACheckFailedWithAnotherFit() throws IOException {
        writeFits();
        String sweep = SWEEP + " --set=costs=~/fits.yaml";
        run(ExitCode.HELD, sweep + " --out=~/a");
        assertThat(run(ExitCode.HELD, "compare --stored ~/a ~/a")).doesNotContain("UNDECIDED");
        changeCode(Defect.WRONG_READS);
        run(ExitCode.FAILED, sweep + " --out=~/b");
        // only the other fit shows the defect
        for (String name : List.of("runs.csv", "runs.jsonl")) {
            Files.copy(
                    directory.resolve("a/" + name),
                    directory.resolve("b/" + name),
                    StandardCopyOption.REPLACE_EXISTING);
        }

        assertThat(run(ExitCode.FAILED, "compare --stored ~/a ~/b")).contains("A CHECK FAILED", "fits");
        edit("a/fits/sweep.json", file -> file.put("complete", false));
        assertThat(run(ExitCode.UNDECIDED, "compare --stored ~/a ~/a")).contains("UNDECIDED");
    }

    @Test
    void aCellThatStopsEarlyDoesNotHideABrokenOne() {
        String sweep = "sweep ~/s.yaml --parallel=1 --seeds=1..40 --set=nodes=2,4 --until=messages±50%";
        assertThat(run(ExitCode.HELD, sweep + " --out=~/a")).contains("60 of");
        changeCode(Defect.WRONG_AT_ONE_SIZE);

        run(ExitCode.FAILED, sweep + " --out=~/b");
        run(ExitCode.FAILED, sweep + " --out=~/b --resume");
    }

    @Test
    void tuningDoesNotPassWithoutAnEvaluationOrWithABrokenSettingThatItDiscards() {
        String tune = "tune ~/s.yaml --parallel=1 --seeds=1..3 --minimize=messages --over=nodes=2,4";
        run(ExitCode.HELD, tune);
        changeCode(Defect.WRONG_AT_ONE_SIZE);

        assertThat(run(ExitCode.BAD_INPUT, tune + " --budget=1ns")).contains("nothing was tuned");
        run(ExitCode.FAILED, tune);
    }

    @Test
    void aJavaTestDoesNotPassWithoutACapsuleOrARun() throws IOException {
        Path empty = Files.createDirectory(directory.resolve("empty"));
        for (Path capsule :
                List.of(empty, empty.resolve("missing.json"), Files.createFile(directory.resolve("c.json")))) {
            assertThatThrownBy(() -> Simulations.replay(capsule)).isInstanceOf(InvalidInputException.class);
        }
        assertThatThrownBy(
                        () -> Exploration.of(sparse(Defect.WRONG_READS)).runs(0).check())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("runs=0");
    }

    @ParameterizedTest
    @CsvSource({"--control=nodes=4, 1", "--constraint=nodes>2, 1", "--constraint=nodes>9, 2"})
    void aBrokenCellDoesNotPassAsAControlOrNextToExcludedCells(String option, int exitCode) {
        changeCode(Defect.WRONG_AT_ONE_SIZE);

        run(exitCode, SWEEP + " --set=nodes=2,4 --out=~/out " + option);
    }

    @Test
    void aRegressionSuiteIncludesRenamedCapsulesAndThoseOfSubdirectories() throws IOException {
        Path suite = Files.createDirectory(directory.resolve("suite"));
        run(ExitCode.BAD_INPUT, "replay --all ~/suite");
        Capsule failing = lostWrite(lastSeedBeforeALostWrite() + 1);
        Path fixed = failing.write(suite);
        replace("suite/" + fixed.getFileName(), "LOST_WRITES", "NONE");
        Files.writeString(suite.resolve("notes.json"), "{}");
        Path below = failing.write(suite.resolve("open"));

        assertThat(run(ExitCode.FAILED, "replay --all ~/suite")).contains("1 of 2 capsules ");
        Files.move(below, suite.resolve("lost-write.json"));
        run(ExitCode.FAILED, "replay --all ~/suite");
    }

    @Test
    void shrinkingFindsABugThatOnlyTheSeedOfItsCapsuleNowMisses() throws IOException {
        long seed = lastSeedBeforeALostWrite();
        lostWrite(seed + 1).writeTo(directory.resolve("capsule.json"));
        edit("capsule.json", file -> file.put("seed", seed));
        String shrink = "shrink ~/capsule.json --runs=2 --out=~/out";

        assertThat(run(ExitCode.FAILED, shrink)).contains("with another seed");
        changeCode(Defect.NONE);
        assertThat(run(ExitCode.HELD, shrink)).contains("nothing to shrink");
    }

    /** Returns a scenario with so few operations that some seeds have no write. */
    private static Scenario sparse(Defect defect) {
        return Scenario.fromYaml(SCENARIO.replace("NONE", defect.name()).replace("rate: 20", "rate: 1.5"));
    }

    /** Returns a seed whose run the defect does not change, although it fails the next. */
    private static long lastSeedBeforeALostWrite() {
        return LongStream.range(1, 200)
                .filter(seed -> fingerprint(Defect.NONE, seed).equals(fingerprint(Defect.LOST_WRITES, seed)))
                .filter(seed -> Runner.prepare(sparse(Defect.LOST_WRITES), seed + 1)
                        .findViolation(ProgressListener.NONE)
                        .isPresent())
                .findFirst()
                .orElseThrow();
    }

    private static String fingerprint(Defect defect, long seed) {
        return Runner.run(sparse(defect), seed).fingerprint();
    }

    private static Capsule lostWrite(long seed) {
        Run run = Runner.prepare(sparse(Defect.LOST_WRITES), seed);
        return Capsule.of(run, run.execute(ProgressListener.NONE));
    }

    private void writeFits() throws IOException {
        Disk disk = new Disk(DurationDistribution.constant(Duration.ofMillis(1)), 1);
        Topology mesh = Topology.mesh(Duration.ofMillis(2));
        CostModel slower = LockstepMapper.yaml().readOver(CostModel.FREE, "receiveMessage: 1ms");
        List<FittedCosts.Alternative> others = List.of(new FittedCosts.Alternative("slower", slower, disk, mesh));
        FittedCosts fits = new FittedCosts(
                "canary",
                RuntimeRevision.LATEST,
                CostModel.FREE,
                disk,
                mesh,
                null,
                others,
                1.3,
                2.5,
                "many writers",
                null,
                new MeasuredSizes(0, 1_000));
        Files.writeString(
                directory.resolve("fits.yaml"), LockstepMapper.yaml().write(FormatHeader.COSTS.prependTo(fits, "1")));
    }

    private void writeScenario(Class<?> invariant) throws IOException {
        Files.writeString(
                directory.resolve("s.yaml"), SCENARIO + "checks: {custom: [{type: '" + invariant.getName() + "'}]}\n");
    }

    /** Changes the behaviour of the canary but none of its classes, as an edited resource would. */
    private static void changeCode(Defect defect) {
        System.setProperty(CanaryProtocol.DEFECT, defect.name());
    }

    private static void changeClasses(ObjectNode exploration) {
        exploration.withObjectProperty("code").withObjectProperty("classes").put(UsersInvariant.class.getName(), "0");
    }

    private void edit(String name, Consumer<ObjectNode> change) throws IOException {
        ObjectNode fields = (ObjectNode) LockstepMapper.json().readTree(Files.readString(directory.resolve(name)));
        change.accept(fields);
        Files.writeString(directory.resolve(name), fields.toString());
    }

    private void replace(String name, String pattern, String replacement) throws IOException {
        String text = Files.readString(directory.resolve(name));
        assertThat(text).containsPattern(pattern);
        Files.writeString(directory.resolve(name), text.replaceAll(pattern, replacement));
    }

    private record Output(int exitCode, String text) {}

    /** Runs a command that must have an exit code, and returns what it printed. */
    private String run(int exitCode, String command) {
        Output output = execute(command);
        assertThat(output.exitCode).as("%s%n%s", command, output.text).isEqualTo(exitCode);
        return output.text;
    }

    /** Runs a command in which {@code ~} stands for the directory. */
    private Output execute(String command) {
        String[] words = Stream.of(command.split(" ", -1))
                .map(word -> word.replace("~", directory.toString()))
                .toArray(String[]::new);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        return new Output(Verbose.execute(words, stream, stream), bytes.toString(StandardCharsets.UTF_8));
    }
}
