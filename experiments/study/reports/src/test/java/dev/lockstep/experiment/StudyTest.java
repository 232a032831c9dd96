package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.metric.Metrics;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StudyTest {

    private static final Experiment SIZES = Experiment.of(
                    "echo",
                    scenario -> scenario.workload(Workloads.openLoop(20)).duration(Duration.ofSeconds(4)))
            .vary("nodes", 3, 5)
            .seeds(1, 2);

    @TempDir
    private Path directory;

    @Test
    void thePageHasTheConclusionsAsTextAndThenEachChartAndTable() {
        Path page = directory.resolve("study.html");

        Study.titled("Sizes")
                .section("Latency", "<b>flat</b>", SIZES.run())
                .report(page)
                .assertPassed();

        assertThat(page)
                .content()
                .doesNotContain("<b>flat")
                // containsSubsequence takes quadratic time, and the page has a megabyte of script
                .containsPattern(String.join(
                        "(?s:.*?)",
                        "all results passed",
                        "&lt;b&gt;flat",
                        "<h2>Latency",
                        ">nodes<",
                        "data-chart",
                        "<h2>Checks",
                        "StudyTest\\.thePageHas"));
    }

    @Test
    void theWorstVerdictLeadsAndItsConclusionIsMarked() {
        Path page = directory.resolve("study.md");
        Study study = Study.titled("Sizes")
                .section("Capacity", "Ample.", SIZES.capacity(0.5, 40))
                .section("Latency", "Fast.", SIZES.threshold("latency.p50<1us").run())
                .report(page);

        String[] expected = {
            "Latency: A THRESHOLD WAS CROSSED",
            "Capacity: capacity not found",
            "Ample.",
            "UNSUPPORTED",
            "Fast.",
            "above 40"
        };
        assertThat(study.toString()).containsSubsequence(expected).endsWith(expected[0]);
        assertThat(page).content().containsSubsequence(expected);
        assertThatThrownBy(study::assertPassed).hasMessageStartingWith(expected[0]);
    }

    @Tag("ci")
    @Test
    void markdownHasEachTableOnceAndItsFiguresAsFiles() throws IOException {
        ExperimentResult result = SIZES.run();
        DataTable own = result.table(Metrics.MESSAGES).rename("messages", "my traffic");
        Path page = directory.resolve("my study.md");

        Study.titled("Sizes")
                .section("Latency", "Flat.", result)
                .claim("Advice", "Stay small.", own.means(), () -> true)
                .figure(own.plot("nodes").title("My figure"))
                .report(page)
                .assertPassed();

        String text = Files.readString(page);
        assertThat(text).containsSubsequence("Advice: Stay small.", "## Advice", "my traffic", "![My figure]");
        assertThat(text.lines().filter(line -> line.startsWith("| ---:"))).hasSize(2);
        assertThat(Pattern.compile("]\\(<(.+)>\\)").matcher(text).results())
                .hasSizeGreaterThan(1)
                .allSatisfy(link -> assertThat(
                                directory.resolve(URI.create(link.group(1)).getPath()))
                        .content()
                        .contains("<svg"));
    }

    @Test
    void aReportDeletesOnlyTheNumberedFiguresOfAnEarlierOne() throws IOException {
        Path figures = Files.createDirectory(directory.resolve("study-figures"));
        for (String name : List.of("1.svg", "2.svg", "2024.svg", "logo.svg")) {
            Files.createFile(figures.resolve(name));
        }

        Study.titled("Sizes")
                .section("Advice", "", SIZES.run().table(Metrics.MESSAGES))
                .report(directory.resolve("study.md"));

        assertThat(figures.toFile().list()).containsExactlyInAnyOrder("2024.svg", "logo.svg");
    }

    @Test
    void aTableOrFigureOfRunsThatDidNotPassFailsTheStudy() {
        DataTable slow = SIZES.threshold("latency.p50<1us").run().table(Metrics.LATENCY_P50);
        Study empty = Study.titled("Sizes");

        for (Study study : List.of(
                empty.section("Advice", "Fast.", slow),
                empty.section("Advice", "Fast.", slow.plot("nodes").logY()),
                empty.section("Advice", "Fast.", SIZES.run()).figure(slow.plot("nodes")))) {
            assertThat(study.toString()).contains("UNSUPPORTED").doesNotContain("all results passed");
            assertThatThrownBy(study::assertPassed).hasMessageContaining("THRESHOLD");
        }
        assertThat(empty.claim("Advice", "Fast.", slow, () -> true).toString()).doesNotContain("Fast.");
        assertThatThrownBy(() -> empty.figure(slow.plot("nodes"))).hasMessageContaining("must follow a section");
    }

    @Test
    void aTableOrFigureOfUndecidedRunsLeavesTheStudyUndecided() {
        Scenario missesItsFault = Scenario.fromYaml(
                "{protocol: raft, duration: 3s, workload: {openLoop: {rate: 20}}, faults: [{crash: {node: previous leader, at: 1s}}]}");
        DataTable open = Experiment.of(missesItsFault).seeds(1, 1).run().table(Metrics.MESSAGES);
        DataTable queried = Query.of(missesItsFault, 1).table(Metrics.MESSAGES);
        DataTable slow = SIZES.threshold("latency.p50<1us").run().table(Metrics.LATENCY_P50);
        Study study = Study.titled("Sizes").section("Advice", "Fast.", open);

        assertThat(study.outcome().status()).isEqualTo(Conclusion.UNDECIDED);
        assertThat(study.section("Query", "", queried).outcome().status()).isEqualTo(Conclusion.UNDECIDED);
        assertThat(study.figure(slow.plot("nodes")).outcome().status()).isEqualTo(Conclusion.FAILED);
        assertThatThrownBy(study::assertPassed).hasMessageContaining("UNDECIDED");
    }

    @Test
    void aClaimThatHoldsIsTheConclusion() {
        Study study = Study.titled("Sizes").claim("Latency", "Flat.", SIZES.run(), () -> true);

        assertThat(study.assertPassed().toString()).contains("all results passed", "Latency: Flat.");
    }

    @Test
    void aClaimThatTheNumbersContradictIsWithheldAndFailsTheStudy() {
        Path page = directory.resolve("study.md");
        ExperimentResult result = SIZES.run().assertPassed();
        double millis = result.where("nodes", 3).estimate(Metrics.LATENCY_P50).mean();

        Study study = Study.titled("Sizes")
                .claim("Latency", "Instant.", result, () -> millis == 0)
                .report(page);

        String verdict = "Latency: THE RESULT CONTRADICTS THE CLAIM";
        assertThat(study.toString()).contains(verdict, "p50").doesNotContain("Instant.", "all results passed");
        assertThat(page).content().contains(verdict, "p50").doesNotContain("Instant.", "all results passed");
        assertThatThrownBy(study::assertPassed).hasMessage(verdict);
    }

    @Test
    void aClaimAboutAResultThatDidNotPassIsNeitherTestedNorShown() {
        Study study = Study.titled("Sizes")
                .claim("Latency", "Fast.", SIZES.threshold("latency.p50<1us").run(), () -> {
                    throw new AssertionError("the metrics are not valid");
                });

        assertThat(study.toString()).contains("Latency: No claim").doesNotContain("Fast.");
        assertThatThrownBy(study::assertPassed).hasMessageStartingWith("Latency: A THRESHOLD WAS CROSSED");
    }

    @Test
    void aStudyWithoutResultsDoesNotPass() {
        assertThatThrownBy(Study.titled("Nothing")::assertPassed).hasMessageContaining("no sections");
    }
}
