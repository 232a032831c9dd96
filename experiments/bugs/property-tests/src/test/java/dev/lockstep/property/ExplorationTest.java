package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExplorationTest {

    @TempDir
    private Path directory;

    private Path file;

    @BeforeEach
    void writeScenario() throws IOException {
        file = Files.writeString(
                directory.resolve("echo.yaml"),
                "{name: small, protocol: echo, nodes: 3, clients: 1, options: {breakAfter: 0, throwAfter: 0}}");
    }

    private Exploration exploration(String... fields) {
        return Exploration.of(file).runs(3).set(fields).saveTo(directory);
    }

    @Tag("ci")
    @Test
    void aCorrectSystemPassesEveryRun() throws IOException {
        Files.writeString(file, "{name: small, protocol: raft, nodes: 3, clients: 1}");

        assertThat(exploration().check().runs().passed()).isEqualTo(3);
    }

    @Tag("ci")
    @Test
    void aFailureIsShrunkAndExplainedAlikeForAnyNumberOfJobs() {
        Throwable failure = catchThrowable(exploration("options.breakAfter=3").jobs(1)::check);

        assertThat(failure)
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("violation of ")
                .hasMessageContainingAll("in run 1 of 3", "faults   none", "Simulations.replay(Path.of(\"");
        assertThat(failure.getMessage().lines()).hasSizeLessThan(30);
        assertThat(directory).isDirectoryContaining("glob:**.html").isDirectoryContaining("glob:**.json");
        assertThatThrownBy(exploration("options.breakAfter=3").jobs(3)::check).hasMessage(failure.getMessage());
    }

    @Tag("ci")
    @Test
    void atItsTimeLimitShrinkingReportsTheBestRunAndSaysSo() {
        assertThatThrownBy(exploration("options.breakAfter=3").shrinkFor(Duration.ofNanos(1))::check)
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("answer-limit", "; 0 more runs", "shrinking did not finish", "replay");
        assertThat(directory.resolve("capsule-small-original-seed-1.json")).exists();
        assertThatThrownBy(() -> exploration().shrinkFor(Duration.ZERO)).hasMessageStartingWith("shrinkFor=");
    }

    @Tag("ci")
    @Test
    void theEventLimitIsNotAFailureOfTheSystem() {
        assertThatThrownBy(exploration("eventLimit=5")::check)
                .isInstanceOf(NoVerdictException.class)
                .hasMessageStartingWith("a run reached the event limit");
    }

    @Test
    void anExplorationFailsIfItChecksNothingOrNotWhatItWasAskedTo() {
        CheckSummary idle = CheckSummary.of(List.of(CheckResult.uncounted("progress", CheckStatus.NOT_RUN, "")));

        assertThatThrownBy(new CheckedRuns(Scenario.fromFile(file), idle)::requireDecided)
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("small, 1 run: nothing was checked");
        assertThatThrownBy(exploration("clients=0", "checks.recovery=5s").runs(1)::check)
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("small, 1 run: no run decided recovery");
    }

    @Test
    void aCheckThatNoRunDecidesFailsAndOneUndecidedRunInTwentyIsOnlyNoted() {
        Scenario scenario = Scenario.fromFile(file);
        CheckResult other = CheckResult.uncounted("other", CheckStatus.PASSED, "");
        List<CheckResult> undecided = List.of(other, CheckResult.uncounted("lock", CheckStatus.UNDECIDED, "no event"));
        CheckSummary never = CheckSummary.of(undecided).plus(undecided);
        List<CheckResult> passed = List.of(CheckResult.uncounted("lock", CheckStatus.PASSED, ""));
        CheckSummary tooFew = Stream.iterate(never, sum -> sum.plus(passed))
                .skip(37)
                .findFirst()
                .orElseThrow();
        CheckedRuns enough = new CheckedRuns(scenario, tooFew.plus(passed));

        assertThatThrownBy(new CheckedRuns(scenario, never)::requireDecided)
                .hasMessageContaining("no run decided lock");
        assertThatThrownBy(new CheckedRuns(scenario, tooFew)::requireDecided).hasMessageContaining("one run in twenty");
        enough.requireDecided();
        assertThat(enough.lines()).contains("note: lock is UNDECIDED in 2 of 40 runs: no event");
    }

    @Test
    void aScenarioValuePinsItsSizeAndWhatIsNotADefault() {
        Scenario scenario = Scenario.fromYaml("{protocol: echo, options: {breakAfter: 7}}");

        assertThat(GivenSystem.of(scenario).pins(List.of()).assignments())
                .containsExactly("nodes=" + scenario.nodes(), "clients=" + scenario.clients(), "options.breakAfter=7");
    }
}
