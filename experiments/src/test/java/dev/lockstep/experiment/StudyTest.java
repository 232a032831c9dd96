package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.workload.Workloads;
import java.nio.file.Path;
import java.time.Duration;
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
            "at least 40"
        };
        assertThat(study.toString()).containsSubsequence(expected).endsWith(expected[0]);
        assertThat(page).content().containsSubsequence(expected);
        assertThatThrownBy(study::assertPassed).hasMessageStartingWith(expected[0]);
    }

    @Test
    void aStudyWithoutResultsDoesNotPass() {
        assertThatThrownBy(Study.titled("Nothing")::assertPassed).hasMessageContaining("no sections");
    }
}
