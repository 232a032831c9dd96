package dev.lockstep.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.experiment.CostFit;
import dev.lockstep.scenario.Scenario;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;

/** Compiles and runs the manual's Java samples in a JVM that has neither the command line nor DuckDB. */
@Tag("slow")
class JavaSamplesTest {

    private static final Page GUIDE = Page.read(Path.of("../../docs/guide/experiment.md"));
    private static final Page EXPERIMENTS = Page.read(Path.of("../../docs/reference/experiments-in-java.md"));
    private static final Path STUDY = Path.of("../src/main/java/dev/lockstep/catalog/CostOfAgreement.java");
    private static final Pattern HEAVY =
            Pattern.compile("experiments/((tools/cli|tools/lab|hosts/real)/)?target/|duckdb|netty|kryo|picocli");
    private static final String IMPORTS = Stream.concat(
                    Stream.of(
                                    "comparison",
                                    "experiment",
                                    "fault",
                                    "metric",
                                    "network",
                                    "protocol",
                                    "raft",
                                    "scenario",
                                    "sweep",
                                    "workload")
                            .map(name -> "dev.lockstep." + name),
                    Stream.of("java.nio.file", "java.time", "java.util"))
            .map(name -> "import " + name + ".*;\n")
            .collect(Collectors.joining());

    @TempDir
    private Path directory;

    @Tag("full")
    @Test
    void theFirstExperimentIsTheCatalogClassAndPrintsItsSample() throws Exception {
        String program = blocks(GUIDE, "java").get(0);
        String main = program.substring(program.indexOf("    public static void main"));

        String printed = run(program);

        assertThat(Path.of("../src/main/java/dev/lockstep/catalog/RaftLossSweep.java"))
                .content()
                .contains(main);
        assertThat(Quotation.mismatch(blocks(GUIDE, "").get(1), printed))
                .as(printed)
                .isEmpty();
        assertThat(directory.resolve("raft-loss.html")).content().contains("Sweep of raft");
    }

    @Tag("full")
    @Test
    void theExperimentOfTheReadmePrintsTheDowntimeOfEachSize() throws Exception {
        String program = blocks(Page.read(Path.of("../../README.md")), "java").get(0);

        assertThat(run(program))
                .contains("all checks held in all runs", "downtime (s)")
                .containsPattern("(?s)\n +3 .*\n +5 .*\n +7 ");
    }

    @Tag("full")
    @Test
    void theExperimentSamplesOfTheReferenceRunInSequence() throws Exception {
        assertThat(run(inMain(String.join("\n", blocks(EXPERIMENTS, "java")))))
                .contains("window=64, nodes=5: ", "significant: ", "batchDelay=", " metrics changed", "real threads");
        assertThat(directory.resolve("study.html")).content().contains("Pipelining", "Packet loss");
    }

    @Tag("full")
    @Test
    void theShortExperimentsOfTheGuideRun() throws Exception {
        assertThat(run(inMain(
                        blocks(GUIDE, "java").get(1) + blocks(GUIDE, "java").get(2))))
                .contains("p99 is between ")
                .containsPattern("0\\.9 +1\\.\\d");
        assertThat(directory.resolve("failovers.svg")).content().contains("downtime");
    }

    @Tag("full")
    @Test
    void theQueriesOfTheGuidePrintTheirSample() throws Exception {
        Page page = Page.read(Path.of("../../docs/guide/get-the-data.md"));
        Files.writeString(directory.resolve("outage.yaml"), blocks(page, "yaml").get(0));

        assertThat(run(inMain(String.join("\n", blocks(page, "java")))))
                .containsIgnoringWhitespaces(blocks(page, "text").get(0));
        assertThat(directory.resolve("fast.svg")).content().contains("nodes=5");
        assertThat(directory.resolve("cost.png")).isNotEmptyFile();
        assertThat(directory.resolve("means.tex")).content().contains("tabular", "pbft");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ci", "experiment", "real", "size", "tune"})
    void theExperimentsOfTheGuideCompile(String name) throws IOException {
        List<String> samples = blocks(Page.read(Path.of("../../docs/guide/" + name + ".md")), "java");

        assertThat(samples)
                .filteredOn(sample -> sample.contains("Experiment.of("))
                .isNotEmpty()
                .allSatisfy(sample -> compile(
                        sample.startsWith("import ") ? sample.replace("public class", "class") : inMain(sample)));
    }

    @Tag("full")
    @Test
    void theQueriesOfTheReferenceRun() throws Exception {
        Page page = Page.read(Path.of("../../docs/reference/data.md"));

        assertThat(run(inMain(blocks(page, "java").get(0)))).contains("AppendEntries");
        assertThat(directory.resolve("timeline.csv")).content().hasLineCount(11);
    }

    @Tag("full")
    @Test
    void theTablesAndFiguresOfTheReferenceAreSaved() throws Exception {
        Page page = Page.read(Path.of("../../docs/reference/tables-and-figures.md"));

        assertThat(run(inMain(blocks(page, "java").get(0)))).contains("perOperation", "AppendEntries");
        assertThat(directory.resolve("curve.pdf")).isNotEmptyFile();
        assertThat(directory.resolve("raft.tex")).content().contains("raft &").doesNotContain("pbft &");
        assertThat(directory.resolve("requests.svg")).content().contains("fraction of requests", "pbft");
    }

    @Tag("full")
    @Test
    void theCapacitySampleOfTheGuideRuns() throws Exception {
        Page page = Page.read(Path.of("../../docs/guide/size.md"));
        Files.writeString(
                directory.resolve("cluster.yaml"), blocks(page, "yaml").get(0));

        Path points = Files.writeString(
                directory.resolve("points.csv"), blocks(page, "csv").get(0));
        CostFit.of(Scenario.fromYaml("preset: etcd-3.5"), points)
                .write(Files.createDirectory(directory.resolve("costs")).resolve("staging.yaml"));

        assertThat(run(inMain(blocks(page, "java").get(0))))
                .containsIgnoringWhitespaces("Over equally good fits, capacity")
                .containsPattern("best: five nodes sustain 1\\d{3}\\.");
    }

    /** NotebookTest runs the study, which tests its claims, and checks that the stored output is current. */
    @Test
    void theGuideQuotesTheWorkedStudyAndItsStoredOutput() throws IOException {
        Page page = Page.read(Path.of("../../docs/guide/study.md"));
        StringBuilder stored = new StringBuilder();
        new ObjectMapper()
                .readTree(new File("../../notebooks/cost-of-agreement.ipynb"))
                .findValues("text")
                .forEach(lines -> lines.forEach(line -> stored.append(line.asString(""))));

        assertThat(blocks(page, "java"))
                .isNotEmpty()
                .allSatisfy(sample ->
                        assertThat(STUDY).content(StandardCharsets.UTF_8).contains(sample.indent(4)));
        assertThat(Quotation.mismatch(blocks(page, "text").get(0), stored.toString()))
                .isEmpty();
    }

    @Tag("full")
    @Test
    void aCopyOfTheWorkedStudyWithOtherParametersWithholdsItsClaims() throws Exception {
        String copy = Files.readString(STUDY)
                .replaceFirst("package .*;", "")
                .replace("\"nodes\", 4, 7, 10", "\"nodes\", 4")
                .replace("\"200us\"", "\"400us\"")
                .replace("mesh(ofMillis(delay))", "mesh(ofMillis(delay + 2))")
                .replace(".leader().crash()", ".node(3).crash()")
                .replace("\"nodes\", 16, 64, 256", "\"options.period\", \"500ms\"")
                .replaceFirst("jvmCost\\(study\\).*", "study.printSummary();");

        assertThat(run(copy).lines().filter(line -> line.matches("[A-Z]\\w+: .*")))
                .hasSize(5)
                .allMatch(line -> line.endsWith("THE RESULT CONTRADICTS THE CLAIM"));
    }

    @Test
    void theJavaScenarioEqualsTheYamlScenario() throws Exception {
        Page page = Page.read(Path.of("../../docs/reference/scenarios.md"));

        assertThat(run(inMain(blocks(page, "java").get(0) + "System.out.print(scenario.toYaml());")))
                .isEqualTo(Scenario.fromYaml(blocks(page, "yaml").get(0)).toYaml());
    }

    private static List<String> blocks(Page page, String language) {
        return page.blocks().stream()
                .filter(block -> block.language().equals(language))
                .map(block -> String.join("\n", block.lines()))
                .toList();
    }

    private static String inMain(String statements) {
        return IMPORTS + "class Sample { public static void main(String[] args) throws Exception {\n" + statements
                + "\n} }";
    }

    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .filter(entry ->
                        !HEAVY.matcher(entry.replace(File.separatorChar, '/')).find())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private void compile(String program) throws IOException {
        Path source = Files.writeString(directory.resolve("Sample.java"), program);
        StringWriter errors = new StringWriter();
        PrintWriter out = new PrintWriter(errors);
        int exitCode = ToolProvider.findFirst("javac")
                .orElseThrow()
                .run(out, out, "-proc:none", "-encoding", "UTF-8", "-cp", classPath(), source.toString());
        assertThat(exitCode).as(errors.toString()).isZero();
    }

    private String run(String program) throws IOException, InterruptedException {
        Path source = Files.writeString(directory.resolve("Sample.java"), program);
        String java = ProcessHandle.current().info().command().orElseThrow();
        Path output = directory.resolve("output.txt");
        Path errors = directory.resolve("errors.txt");
        Process process = new ProcessBuilder(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:NewSize=256m",
                        "-Dfile.encoding=UTF-8",
                        "-Dstdout.encoding=UTF-8",
                        "-cp",
                        classPath(),
                        source.toString())
                .directory(directory.toFile())
                .redirectError(errors.toFile())
                .redirectOutput(output.toFile())
                .start();
        int exitCode = process.waitFor();
        assertThat(exitCode)
                .as(Files.readString(output) + Files.readString(errors))
                .isZero();
        return Files.readString(output);
    }
}
