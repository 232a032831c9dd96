package dev.lockstep.released;

import static dev.lockstep.released.ReleasedFiles.FORMATS;
import static dev.lockstep.released.ReleasedFiles.assertWhole;
import static dev.lockstep.released.ReleasedFiles.copy;
import static dev.lockstep.released.ReleasedFiles.execute;
import static dev.lockstep.released.ReleasedFiles.tree;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.explore.hunt.HuntFile;
import dev.lockstep.scenario.Cause;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.FaultWindow.NoEffect;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.store.RunFile;
import dev.lockstep.sweep.StoredRun;
import dev.lockstep.sweep.StoredSweep;
import dev.lockstep.sweep.SweepVerdicts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verdicts that were stored when their causes were only sentences. The runs list a crash and a trigger that never happen. */
class VerdictFilesTest {

    private static final Path SWEEP = FORMATS.resolve("195602dce/sweep");

    @TempDir
    private Path directory;

    @Test
    void aRunGetsTheKindsOfItsFaultsAndChecksAndKeepsItsWaiver() throws IOException {
        Path file = FORMATS.resolve("195602dce/run/run.json");

        RunFile run = RunFile.read(file);
        RunResult result = LockstepMapper.json().bind(run.result(), RunResult.class);

        assertWhole(tree(file), run);
        assertThat(result.status()).isEqualTo(CheckStatus.UNDECIDED);
        assertThat(result.verdict().conclusion()).isEqualTo(Conclusion.WAIVED);
        assertThat(result.verdict().causes(Cause.FaultNeverHappened.class))
                .extracting(Cause.FaultNeverHappened::kind)
                .containsExactly(NoEffect.Kind.ROLE_VACANT, NoEffect.Kind.NOT_TRIGGERED);
        assertThat(result.checks())
                .filteredOn(check -> check.kind() == CheckResult.Kind.NOT_ENABLED)
                .extracting(CheckResult::name)
                .contains("recovery");
    }

    @Test
    void theRunsOfASweepAreJudgedByTheirResults() {
        assertThat(verdicts(SWEEP))
                .extracting(SweepVerdicts::names)
                .containsOnly(List.of("fault-without-role", "trigger-never-fired"));
        assertThat(execute(4, "compare", "--stored", SWEEP, SWEEP)).contains("trigger-never-fired in 2 of 2 runs");
    }

    @Test
    void withoutItsResultsASweepIsJudgedByItsTable() throws IOException {
        copy("195602dce/sweep", directory);
        Files.delete(directory.resolve("runs.jsonl"));

        assertThat(verdicts(directory)).extracting(SweepVerdicts::names).containsOnly(List.of("fault-without-role"));
    }

    @Test
    void anExplorationKnowsWhichChecksWereNotEnabled() throws IOException {
        copy("4c4e9e5ab/explore.zip", directory);

        CheckSummary checks = HuntFile.read(directory.resolve("explore/hunt-small.json"))
                .trail(directory)
                .hunt()
                .checks();

        assertThat(checks.checks())
                .filteredOn(check -> check.reason().matches("checks\\.\\w+ is not set"))
                .isNotEmpty()
                .allMatch(check -> check.kind() == CheckResult.Kind.NOT_ENABLED);
    }

    private static List<Verdict> verdicts(Path directory) {
        StoredSweep sweep = StoredSweep.read(directory);
        List<StoredRun> runs = sweep.readRuns(directory);
        return runs.stream()
                .map(SweepVerdicts.read(directory, runs, _ -> sweep.scenario()))
                .toList();
    }
}
