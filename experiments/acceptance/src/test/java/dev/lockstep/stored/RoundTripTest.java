package dev.lockstep.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.explore.hunt.HuntFile;
import dev.lockstep.manual.Checkout;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.RunFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Writes files for {@link EveryFieldScenarios}, moves the project, and opens them with the commands that read them. */
@Tag("full")
class RoundTripTest {

    private static final String SCENARIO = "~/scenarios/scenario.yaml";

    /** The formats that each test must write. */
    private static final List<String> OF_SWEEPS = List.of("run", "capsule", "sweep", "thresholds");

    private static final List<String> OF_STUDIES = List.of("hunt", "coverage", "corpus", "baseline", "spool");
    private static final List<String> OF_REAL_THREADS = List.of("real", "pauses", "costs");

    private Project project;

    @BeforeEach
    void createProject(@TempDir Path directory) throws IOException {
        project = new Project(directory);
        // the generated scenarios enable checks that their runs cannot decide, such as one for events that no node
        // emits
        project.acceptUndecided();
    }

    /** Returns all templates in a full sample, and otherwise the first of those that depend most on how they are stored. */
    private static Stream<String> templates(int reduced) {
        return Stream.concat(
                        Stream.of("server", "files", "membership", "machines"),
                        EveryFieldScenarios.templates().stream())
                .distinct()
                .limit(SampleSize.either(reduced, Integer.MAX_VALUE));
    }

    static Stream<Object[]> scenarios() {
        long first = SampleSize.firstSeed();
        return LongStream.of(EveryFieldScenarios.UNVARIED, EveryFieldScenarios.FULLY_VARIED, first, first + 1)
                .limit(SampleSize.either(1, 4))
                .boxed()
                .flatMap(seed -> templates(4).map(template -> new Object[] {template, seed}));
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void runsAndSweepsAreRepeatedResumedAndMerged(String template, long seed) throws IOException {
        generate(template, seed);
        // the second cell fails, so that every scenario has a capsule
        String sweep = "sweep " + SCENARIO + " --set=eventLimit=10000000," + limitThatFails()
                + " --seeds=1..1 --parallel=1 --threshold=messages>=0";
        project.lockstep(sweep + " --shard=1/2 --out=~/a");
        project.lockstep(sweep + " --shard=2/2 --out=~/b");
        String first = Files.readString(project.path("a/runs.jsonl"));
        String rows = first + Files.readString(project.path("b/runs.jsonl"));
        assertWritten(OF_SWEEPS);

        project.move();

        RunFile run = RunFile.read(project.path("run"));
        assertThat(Runner.run(run.resolvedScenario(), run.seed()).fingerprint()).isEqualTo(run.fingerprint());
        for (Path history : project.files("run/history\\..*")) {
            project.lockstep("check", history);
        }
        project.lockstep("merge ~/a ~/b --out=~/all");
        assertRows(rows);
        assertCapsulesReplay("all/capsules");
        Files.writeString(project.path("all/runs.jsonl"), first);
        project.lockstep(sweep + " --resume --out=~/all");
        assertRows(rows);
    }

    static Stream<Object[]> studiedScenarios() {
        return templates(1).map(template -> new Object[] {
            template,
            List.of("server", "kinds").contains(template) ? EveryFieldScenarios.UNVARIED : SampleSize.firstSeed()
        });
    }

    @ParameterizedTest
    @MethodSource("studiedScenarios")
    void explorationsBaselinesAndShrunkFailuresOpenAgain(String template, long seed) throws IOException {
        generate(template, seed);
        String explore = "explore " + SCENARIO + " --jobs=1 --cover=none --strategy=guided";
        project.lockstep(explore + " --seeds=1..2 --shard=1/2 --out=~/a");
        project.lockstep(explore + " --seeds=1..2 --shard=2/2 --out=~/b");
        project.lockstep("run " + SCENARIO + " --set=eventLimit=" + limitThatFails()
                + " --out=~/failed --history=~/history.duckdb");
        project.lockstep(
                "shrink --runs=3 --parallel=1 --out=~/shrunk",
                project.files("failed/capsule.*").get(0));
        saveBaseline();
        // a failed run leaves a capsule instead of entering the corpus
        boolean hasFailed = !project.files("[ab]/capsule.*").isEmpty();
        assertWritten(OF_STUDIES.stream()
                .filter(format -> !(hasFailed && format.equals("corpus")))
                .toList());

        project.move();

        project.lockstep("merge ~/a ~/b --out=~/all");
        assertThat(project.lockstep(explore + " --seeds=1..3 --out=~/all")).doesNotContain("skipped");
        assertThat(HuntFile.read(project.files("all/hunt-.*").get(0)).runs()).isEqualTo(3);
        assertCapsulesReplay("(all|shrunk)");
        assertThat(project.lockstep(
                        "run --out=~/again", project.files("shrunk/.*yaml").get(0)))
                .contains(Capsule.read(project.files("shrunk/capsule.*json").get(0))
                        .fingerprint());
        assertThat(project.lockstep("history show --json --history=~/history.duckdb"))
                .contains(RunFile.read(project.path("failed")).fingerprint());
        writeSuite();
        assertThat(project.lockstep("baseline compare ~/baseline.json")).doesNotContain("WORSE", "NOT COMPARED");
    }

    @Test
    void measurementsOfRealThreadsOpenAgain() throws IOException {
        generate("membership", EveryFieldScenarios.UNVARIED);
        project.lockstep("real " + SCENARIO + " --warm-up=1ms --no-leak-check --out=~/real");
        project.lockstep("calibrate raft --stage=500ms --name=~/measured.yaml --storage=~/");
        assertWritten(OF_REAL_THREADS);

        project.move();

        LockstepMapper json = LockstepMapper.json();
        JsonNode real =
                json.readTree(Files.readString(project.path("real/run.json"))).get("real");
        Record bound = json.bind(
                real,
                RealResult.class,
                AdministrativeAction.class,
                Protocols.named("raft").actions());
        assertThat(json.readTree(json.write(bound))).isEqualTo(real);
        project.lockstep(
                "run " + SCENARIO
                        + " --set=costs=../measured.yaml --set=disk=../measured.yaml --set=process=../measured.yaml --out=~/run");
    }

    @Test
    void everyFileFormatIsCovered() throws IOException {
        Pattern declaration = Pattern.compile("new (?:FileFormat|FormatHeader)\\(\\s*\"lockstep-([\\w-]+)\"");
        Set<String> declared = new TreeSet<>();
        for (Path module : Checkout.modules()) {
            try (Stream<Path> files = Files.walk(module.resolve("src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    declaration
                            .matcher(Files.readString(file))
                            .results()
                            .forEach(found -> declared.add(found.group(1)));
                }
            }
        }

        assertThat(declared)
                .hasSameElementsAs(Stream.of(OF_SWEEPS, OF_STUDIES, OF_REAL_THREADS)
                        .flatMap(List::stream)
                        .toList());
    }

    private void generate(String template, long seed) throws IOException {
        JsonNode fields = new EveryFieldScenarios(project.path("scenarios")).fields(template, seed);
        Files.writeString(
                project.path("scenarios/scenario.yaml"), LockstepMapper.yaml().write(fields));
    }

    /** Stores a run, and returns an event limit that ends it shortly before its end. */
    private long limitThatFails() {
        project.lockstep("run " + SCENARIO + " --out=~/run");
        return RunFile.read(project.path("run")).result().get("events").asLong(0) * 9 / 10;
    }

    /** The suite names a server's classes by their absolute paths, so it cannot move with the project. */
    private void saveBaseline() throws IOException {
        Path suite = writeSuite();
        project.lockstep("baseline save ~/baseline.json --seeds=1..2 --suite", suite);
        Files.delete(suite);
    }

    private Path writeSuite() throws IOException {
        return Files.writeString(
                project.path("scenarios/suite.yaml"),
                "cases: [{name: one, category: faults, description: one, target: ['messages>=0'], acceptable: ['messages>=0'], critical: ['messages>=0'], scenario: "
                        + RunFile.read(project.path("run")).scenario() + "}]");
    }

    private void assertWritten(List<String> formats) throws IOException {
        Set<String> missing = new TreeSet<>(formats);
        for (Path file : project.files(".*")) {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            missing.removeIf(format -> text.contains("lockstep-" + format));
        }
        assertThat(missing).as("formats that were not written").isEmpty();
    }

    /** The hash of a server's scenario depends on where its classes are. */
    private void assertRows(String expected) throws IOException {
        boolean isServer =
                RunFile.read(project.path("run")).resolvedScenario().protocol().equals("server");
        UnaryOperator<String> portable = rows -> isServer ? rows.replaceAll("\"scenarioHash\":\"\\w+\"", "") : rows;
        assertThat(expected).contains("\"scenarioHash\"");
        assertThat(portable.apply(Files.readString(project.path("all/runs.jsonl"))))
                .isEqualTo(portable.apply(expected));
    }

    private void assertCapsulesReplay(String directories) throws IOException {
        assertThat(project.files(directories + "/capsule-.*json"))
                .isNotEmpty()
                .allSatisfy(capsule -> assertThat(project.lockstep("replay", capsule))
                        .contains("\nreproduced")
                        .doesNotContain("classes differ"));
    }
}
