package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.ScenarioTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResumedSweepTest {

    private static final List<String> DETERMINISTIC = List.of("runs.csv", "runs.jsonl", "cells.csv", "sweep.json");
    private static final int RUNS = 8;

    @TempDir
    private Path folder;

    private final AtomicInteger carriedOut = new AtomicInteger();

    /** Checks fail in the last cell; the protocol of one cell has figures that the others lack. */
    private static Sweep sweep() {
        return Sweep.of(ScenarioTree.parse("{name: base, protocol: echo, duration: 2s}"))
                .axis("options.breakAfter", "0", "50")
                .axis("clients", "0", "2")
                .seeds(1, 2);
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8})
    void aSweepThatEndedAnywhereGoesOnToTheSameBytesAndRepeatsNothing(int told) throws IOException {
        Path whole = Files.createDirectory(folder.resolve("whole"));
        carryOut(whole, RUNS + 1);
        Path broken = Files.createDirectory(folder.resolve("broken"));
        carriedOut.set(0);
        assertThatThrownBy(() -> carryOut(broken, told)).hasMessage("killed");
        carryOut(broken, RUNS + 1);
        // the run whose row was about to be written is the only one that may be lost
        assertThat(carriedOut.get()).isBetween(RUNS, RUNS + 1);
        assertSame(broken, whole);
        assertThat(broken.resolve("ahead.jsonl")).doesNotExist();
        assertThat(Files.readAllLines(broken.resolve("timing.csv"))).hasSize(1 + RUNS);
    }

    /** A full disk, or a process that is killed while the system takes a row in. */
    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"runs.jsonl", "runs.csv", "timing.csv", "ahead.jsonl"})
    void aRowThatWasCutOffIsWrittenAnew(String file) throws IOException {
        Path whole = Files.createDirectory(folder.resolve("whole"));
        carryOut(whole, RUNS + 1);
        Path broken = Files.createDirectory(folder.resolve("broken"));
        assertThatThrownBy(() -> carryOut(broken, 3)).hasMessage("killed");
        Files.writeString(broken.resolve(file), "{\"run\":5,\"scena", StandardOpenOption.APPEND);
        carryOut(broken, RUNS + 1);
        assertSame(broken, whole);
    }

    @Test
    void storedRunsKeepTheirAdministrativeActions() {
        SweepPlan plan = Sweep.of(ScenarioTree.parse("{protocol: raft, duration: 4s, workload: {openLoop: {rate: 5}},"
                        + " administration: [{at: 3s, action: {removeServer: {server: 1}}}]}"))
                .seeds(1, 1)
                .plan();
        SweepRun run = RunExecutor.SIMULATED.carryOut(0, plan.cellOf(0), 1, 0, ProgressListener.NONE);

        SweepRun stored = new RunCodec(plan).read(RunCodec.write(run));

        assertThat(stored.result().administration())
                .hasSize(1)
                .isEqualTo(run.result().administration());
    }

    @Test
    void aSweepThatIsCompleteIsToldAgainAndRunsNothing() throws IOException {
        carryOut(folder, RUNS + 1);
        carriedOut.set(0);
        SweepResult again = carryOut(folder, RUNS + 1);
        assertThat(carriedOut).hasValue(0);
        assertThat(again.isComplete()).isTrue();
        assertThat(again.failed()).isEqualTo(2);
    }

    @Test
    void aRunThatIsToldAgainIsNotNewWhereverSeedsWereLeftOut() {
        SweepPlan plan = sweep().plan();
        List<Boolean> news = new ArrayList<>();
        for (int time = 0; time < 2; time++) {
            SweepExecution execution = new SweepExecution(plan, 1, RunExecutor.SIMULATED).stoppingCells(run -> true);
            try (SweepFolder files = SweepFolders.resume(folder, plan)) {
                execution.goingOnFrom(files.kept()).run(run -> {
                    files.completed(run);
                    news.add(execution.isNew(run));
                });
            }
        }
        assertThat(news).containsExactly(true, true, true, true, false, false, false, false);
    }

    @Tag("ci")
    @Test
    void aChangedSweepIsRefusedWithWhatHasChanged() throws IOException {
        carryOut(folder, RUNS + 1);
        assertThat(refusal(sweep().seeds(1, 3))).endsWith("runs changed from 8 to 12; seeds changed from 1..2 to 1..3");
        assertThat(refusal(sweep().axis("nodes", "3"))).endsWith("the parameter nodes changed from unset to [\"3\"]");
        assertThat(refusal(Sweep.of(ScenarioTree.parse("{name: base, protocol: echo, duration: 3s}"))
                        .axis("options.breakAfter", "0", "50")
                        .axis("clients", "0", "3")
                        .seeds(1, 2)))
                .endsWith(
                        "the parameter clients changed from [\"0\",\"2\"] to [\"0\",\"3\"]; scenario.duration changed from 2s to 3s");
        assertThat(refusal(sweep().constraint("clients < 5"))).contains("choice changed from unset to ");
    }

    private String refusal(Sweep changed) {
        try {
            SweepFolder.requireSame(folder, changed.plan());
        } catch (InvalidInputException e) {
            assertThat(e).hasMessageStartingWith("--resume requires the same sweep as in " + folder + ", but ");
            return String.valueOf(e.getMessage());
        }
        throw new AssertionError("a changed sweep goes on");
    }

    private static void assertSame(Path actual, Path expected) {
        for (String file : DETERMINISTIC) {
            assertThat(actual.resolve(file)).hasSameBinaryContentAs(expected.resolve(file));
        }
    }

    /** Begins or goes on with the sweep, and dies when so many rows are written. */
    private SweepResult carryOut(Path kept, int most) {
        RunExecutor counted = (index, cell, seed, worker, progress) -> {
            SweepRun run = RunExecutor.SIMULATED.carryOut(index, cell, seed, worker, progress);
            carriedOut.incrementAndGet();
            return run;
        };
        SweepPlan plan = sweep().plan();
        SweepExecution execution = new SweepExecution(plan, 3, counted);
        try (SweepFolder files = SweepFolders.resume(kept, plan)) {
            execution.goingOnFrom(files.kept());
            SweepSink dying = new SweepSink() {
                private int told;

                @Override
                public void ended(SweepRun run) {
                    files.ended(run);
                }

                @Override
                public void completed(SweepRun run) {
                    if (told++ == most) {
                        throw new IllegalStateException("killed");
                    }
                    files.completed(run);
                }
            };
            SweepResult result = execution.run(dying);
            if (most == RUNS) {
                throw new IllegalStateException("killed");
            }
            files.finish(result);
            return result;
        }
    }
}
