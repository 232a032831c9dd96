package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Metrics;
import dev.lockstep.page.Chart;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.Threads;
import dev.lockstep.results.NoteText;
import dev.lockstep.results.Outcome;
import dev.lockstep.runner.RealFiles;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.Machinery;
import dev.lockstep.scenario.Prediction;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.scenario.real.RealTimeLock;
import dev.lockstep.scenario.real.ResourceValues;
import dev.lockstep.scenario.real.WarmUp;
import dev.lockstep.study.real.RealOutcome;
import dev.lockstep.study.real.RealPage;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.JitSettling;
import dev.lockstep.sweep.RealCell;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.views.OutcomeText;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** Verdicts are tested on runs whose interference is set afterwards, so that they do not depend on the machine's load. */
@Tag("ci")
class RealThreadsTest {

    private static final Scenario ECHO = Scenario.fromYaml(
            "{name: echo, protocol: echo, nodes: 3, clients: 1, duration: 400ms, workload: {openLoop: {rate: 200, start: 0s}}}");
    private static final Experiment BASE = Experiment.of(ECHO);
    private static final RealThreads COLD = RealThreads.defaults().withWarmUp(Duration.ZERO);

    private final PrintStream standardError = System.err;
    private final StringBuffer errors = new StringBuffer();
    private volatile Consumer<String> onLine = line -> {};

    @TempDir
    private Path directory;

    @BeforeEach
    void captureErrors() {
        System.setErr(new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8) {
            @Override
            public void println(String line) {
                errors.append(line).append('\n');
                onLine.accept(line);
            }
        });
    }

    @AfterEach
    void restoreErrors() {
        System.setErr(standardError);
    }

    @Test
    void everyCellAndArmRunsOnceNextToItsSimulation() {
        RealThreadsResult result = BASE.vary("nodes", 1, 2)
                .compareWith("two", scenario -> scenario.clients(2))
                .runOnThreads(COLD);

        assertThat(errors).startsWith("lockstep: 4 runs of echo on real threads will take 1");
        assertThat(result.cells())
                .hasSize(4)
                .allSatisfy(cell -> assertThat(cell.runs()).hasSize(1));
        RealThreadsResult.Selection cell = result.where("nodes", 2).arm("two");
        assertThat(List.of(cell.scenario().nodes(), cell.scenario().clients())).containsOnly(2);
        assertThat(cell.simulated(Metrics.LATENCY_P50).mean())
                .isEqualTo(Metrics.value(Runner.run(cell.scenario(), 1), Metrics.LATENCY_P50)
                        .orElseThrow());
        assertThatThrownBy(() -> cell.simulated(Metrics.THREADS)).hasMessageContaining("0 of 1 simulated runs");
        assertThatThrownBy(() -> result.estimate(Metrics.THREADS)).hasMessageContaining("4 cells are selected");
        assertThatThrownBy(() -> result.where("nodes", 7)).hasMessageContaining("nodes=7 must be one of");
        result.report(directory.resolve("real.html"));
        assertThat(directory.resolve("real.html")).content().contains("virtual time", "two", "seed 1");
        long measured = result.cells().stream()
                .filter(one -> Metrics.value(one.runs().get(0), Metrics.REPLICA_CPU_PER_OPERATION)
                        .isPresent())
                .count();
        assertThat(result.page().sections().get(0).blocks())
                .as("the chart that compares the cells' CPU time")
                .filteredOn(Chart.class::isInstance)
                .hasSize(measured > 1 ? 1 : 0);
        assertThat(StudyResult.text(result::printSummary).lines())
                .allMatch(line -> line.length() <= 100)
                .filteredOn(line -> line.matches(" +(\\d +two|two +\\d) .*"))
                .hasSizeGreaterThanOrEqualTo(2);
    }

    @Test
    void aTableHasTheSimulationsAsFurtherRowsAlsoWhenItIsStored() {
        Path saved = directory.resolve("saved");
        RealThreadsResult result =
                BASE.vary("options.breakAfter", 0, 1).saveTo(saved).runOnThreads(COLD);

        DataTable table = result.table(Metrics.THROUGHPUT);
        assertThat(table.labels("host")).containsExactly("real threads", "real threads", "simulation", "simulation");
        assertThat(table.where("host", "simulation").column(Metrics.THROUGHPUT))
                .containsExactly(
                        result.where("options.breakAfter", 0)
                                .simulated(Metrics.THROUGHPUT)
                                .mean(),
                        Double.NaN);
        assertThat(result.table(Metrics.THREADS).labels("options.breakAfter")).containsExactly("0", "1");
        DataTable stored = DataTable.read(saved, Metrics.THROUGHPUT);
        assertThat(stored.labels("options.breakAfter")).containsExactly("0", "1", "0", "1");
        assertThat(stored.column(Metrics.THROUGHPUT)).containsExactly(table.column(Metrics.THROUGHPUT));
        assertThatThrownBy(stored::assertPassed).hasMessageContaining("did not pass");
        assertThat(saved.resolve("cell-0/seed-1/run.json")).content().containsPattern("\"collector\" ?: ?\"\\w+GC\"");
    }

    @Test
    void aShortRunHasItsHeapOverTime() {
        Path saved = directory.resolve("saved");
        RealThreadsResult result = BASE.vary("duration", "2500ms").saveTo(saved).runOnThreads(COLD);
        double[] sampled = result.cells().get(0).runs().get(0).samples().stream()
                .mapToDouble(sample -> sample.figures().getOrDefault(ResourceFigure.HEAP_USED, Double.NaN))
                .toArray();

        double[] heap = result.timeline(Metrics.USED_HEAP).column(Metrics.USED_HEAP);
        assertThat(heap).startsWith(sampled[0]);
        assertThat(sampled).contains(heap);
        assertThat(DataTable.readTimeline(saved, Metrics.USED_HEAP).column(Metrics.USED_HEAP))
                .containsExactly(heap);
        assertThatThrownBy(() -> result.timeline(Metrics.REPLICA_HEAP)).hasMessageContaining("sampled every second");
    }

    @Test
    void aBrokenCellIsReportedAndHasNoValues() {
        RealThreadsResult result = BASE.vary("options.breakAfter", 0, 1).runOnThreads(COLD);

        assertThat(result.status()).isEqualTo(CheckStatus.FAILED);
        assertThat(errors).contains("options.breakAfter=1, seed 1: ");
        assertThatThrownBy(result::assertPassed)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("FAILED");
        assertThatThrownBy(() -> result.where("options.breakAfter", 1).estimate(Metrics.THROUGHPUT))
                .hasMessageContaining("has no valid metrics");
    }

    @Test
    void aViolationThatOnlyTheWarmUpShowsFailsTheMeasuredRun() {
        Scenario broken =
                ScenarioTree.of(ECHO).with(List.of("options.breakAfter=1")).bind();
        WarmUp warmUp = new WarmUp(broken, 1, Machinery.inMemory(Threads.perReplica()), WarmUp.LONGEST);
        RealRun measured = new RealRun(ECHO, 1, Machinery.inMemory(Threads.perReplica()), Duration.ZERO);

        warmUp.execute(ProgressListener.NONE);
        warmUp.passFailureTo(measured);

        assertThat(measured.execute(ProgressListener.NONE).violations())
                .singleElement()
                .satisfies(violation -> assertThat(violation.detail()).contains("in the warm-up run"));
    }

    @Tag("full")
    @Test
    void aViolationInTheWarmUpIsReportedAtOnce() {
        RealThreadsResult result = BASE.vary("options.breakAfter", 1).runOnThreads();

        assertThat(errors).contains("the warm-up run failed");
        assertThat(result.status()).isEqualTo(CheckStatus.FAILED);
    }

    @Test
    void aCrossedThresholdIsReported() {
        Experiment experiment = BASE.threshold(ResourceValues.LIVE_HEAP + "<0.001");

        assertThatThrownBy(experiment.runOnThreads(COLD)::assertPassed).hasMessageContaining("THRESHOLD WAS CROSSED");
        assertThat(errors).contains("THRESHOLD WAS CROSSED");
    }

    @Test
    void oneInvalidRunInvalidatesItsCell() {
        RealResult real = new RealRun(ECHO, 1, Threads.perReplica(), Duration.ZERO).execute();
        assertThat(errors.toString().contains("is invalid"))
                .isEqualTo(real.whyInvalid().isPresent());

        real = runWithSuccess();
        RealThreadsResult quiet =
                resultOf(passedRun(real, 1, 0), passedRun(real, 2, 0)).assertPassed();
        assertThat(quiet.estimate(Metrics.LIVE_HEAP).mean())
                .isEqualTo(Metrics.value(real, Metrics.LIVE_HEAP).orElseThrow());

        RealThreadsResult busy = resultOf(
                passedRun(real, 1, 0), passedRun(real, 2, Duration.ofHours(1).toNanos()));
        assertThat(busy.isValid()).isFalse();
        assertThatThrownBy(busy::assertPassed).hasMessageStartingWith("INVALID TIMINGS in 1 of 2 runs");
        assertThat(busy.toString()).startsWith("INVALID TIMINGS").containsPattern("seed 2:\\RINVALID TIMINGS");
        assertThat(StudyResult.text(busy::printSummary)).containsPattern("verdict +invalid timings");
        assertThatThrownBy(() -> busy.estimate(Metrics.THROUGHPUT)).hasMessageContaining("other processes were busy");
        assertThat(busy.estimate(Metrics.LIVE_HEAP)).isEqualTo(quiet.estimate(Metrics.LIVE_HEAP));
    }

    @Test
    void aSingleResultIsAListWithTheMarksAndNotesOfItsTimings() {
        Comparison run = passedRun(runWithSuccess(), 1, Duration.ofHours(1).toNanos());
        ObjectNode tree = (ObjectNode) LockstepMapper.json().toTree(run.real());
        tree.set(
                "caveats",
                LockstepMapper.json()
                        .toTree(List.of(
                                new RunNote(RunNote.Kind.INVALID_TIMINGS, "repeats the verdict", 0),
                                new RunNote(RunNote.Kind.COARSE_TIMER, "too coarse", 15.6))));
        RealResult real = LockstepMapper.json().bind(tree, RealResult.class);
        RealThreadsResult result = resultOf(new Comparison(real, run.virtual()));

        assertThat(StudyResult.text(result::printSummary))
                .containsPattern("CPU per replica \\(us/op\\) {12}\\d.*\\Rallocation per replica \\(B/op\\) {6}\\d")
                .containsPattern("verdict +invalid timings\\s+caveat +coarse timer");
        assertThat(StudyResult.text(result::print))
                .contains("too coarse in 1 run: each may last up to 16 ms longer")
                .doesNotContain("repeats the verdict");
        assertThat(RealPage.ofStored(ECHO, real, "").toString())
                .contains("INVALID TIMINGS", "invalid timings", "coarse timer", "too coarse");
        assertThat(NoteText.of(ECHO, real.asRunResult())).contains("repeats the verdict, so the timings are invalid");
    }

    private static RealResult runWithSuccess() {
        RealRun run = new RealRun(
                ECHO.toBuilder().duration(Duration.ofMinutes(1)).build(), 1, Threads.perReplica(), Duration.ZERO);
        return run.execute((nowNanos, endNanos, events) -> {
            if (run.operations().succeeded() >= 50) {
                run.stop();
            }
        });
    }

    @Test
    void theCostsOfAReplicaAreItsPartOfTheTotalAndExcludeTheRestOfTheJvm() {
        RealResult real = runWithSuccess();

        assertThat(3 * Metrics.value(real, Metrics.REPLICA_CPU_PER_OPERATION).orElseThrow())
                .isCloseTo(
                        Metrics.value(real, Metrics.MEASURED_CPU_PER_OPERATION).orElseThrow(), within(1e-6));
        assertThat(3
                        * Metrics.value(real, Metrics.REPLICA_ALLOCATION_PER_OPERATION)
                                .orElseThrow())
                .isCloseTo(Metrics.value(real, Metrics.ALLOCATION_PER_OPERATION).orElseThrow(), within(1e-6));

        // a stopped run does not measure the heap of its replicas
        RealResult complete = new RealRun(ECHO, 1, Threads.perReplica(), Duration.ZERO).execute();
        assertThat(Metrics.value(complete, Metrics.REPLICA_HEAP).orElseThrow()).isStrictlyBetween(0.0, 0.01);
    }

    @Test
    void aRunThatStillCompilesIsRepeatedWithinTheLimitUnlessItFoundSomething() {
        RealResult real = new RealRun(ECHO, 1, Threads.perReplica(), Duration.ZERO).execute();
        List<String> lines = new ArrayList<>();
        JitSettling settling = new JitSettling(lines::add);
        settling.warmedUp(new WarmUp.Outcome(15, true));

        assertThat(settling.discards(compiling(real, 20, 10, tree -> {}))).isFalse();
        assertThat(settling.discards(compiling(real, 1, 30, tree -> {}))).isFalse();
        assertThat(settling.discards(compiling(real, 20, 30, tree -> tree.put("stopped", "VIOLATION"))))
                .isFalse();
        assertThat(settling.discards(compiling(real, 20, 30, tree -> tree.put("stopped", "STOPPED"))))
                .isFalse();
        assertThat(Stream.generate(() -> settling.discards(compiling(real, 20, 30, tree -> {})))
                        .limit(3))
                .containsExactly(true, true, false);
        assertThat(lines).hasSize(2).last().asString().contains("30 % of the CPU time", "at most 60 s");
    }

    private static RealResult compiling(RealResult real, int seconds, int percent, Consumer<ObjectNode> change) {
        ObjectNode tree = (ObjectNode) LockstepMapper.json().toTree(real);
        tree.put("seconds", seconds);
        ((ObjectNode) tree.get("resources")).put("processCpuNanos", 100);
        ((ObjectNode) tree.at("/resources/system"))
                .put("compilerNanos", percent)
                .put("waitedNanos", 0)
                .put("othersNanos", 0);
        change.accept(tree);
        return LockstepMapper.json().bind(tree, RealResult.class);
    }

    @Test
    void badInputIsRejectedBeforeAnythingRuns() {
        assertRejected(
                BASE.vary("faults", "[]", "[{slow: {node: 0, at: 10ms, cpuFactor: 0.5}}]"), "cannot be made faster");
        assertRejected(BASE.vary("memory.limit", "1MiB"), "memory must not be set");
        assertRejected(BASE.measure(Metrics.HEAP_TREND), "requires 40s");
        assertRejected(BASE.parallel(2), "parallel must not be combined");
        assertThat(errors).isEmpty();
    }

    @Test
    void tcpAndFilesNameTheMissingDependency() {
        assertThatThrownBy(COLD::withTcp).hasMessageContaining("withTcp requires the dependency dev.lockstep:real:");
        assertThatThrownBy(() -> COLD.withFiles(directory)).hasMessageContaining("dev.lockstep:real:");
    }

    @Test
    void aSecondCallerWaitsAndCanBeInterrupted() {
        FutureTask<RealThreadsResult> call = new FutureTask<>(() -> BASE.runOnThreads(COLD));
        Thread caller = new Thread(call);
        interruptAt("waits for other runs", caller);

        RealTimeLock.exclusively(() -> {}, () -> {
            caller.start();
            return assertThatThrownBy(call::get).hasCauseInstanceOf(CancellationException.class);
        });
    }

    @Test
    void anInterruptedExperimentLeavesNoThread() {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        Experiment experiment = BASE.vary("duration", "1h").threshold("throughput>1000000 over 1s");
        interruptAt("throughput>1000000", Thread.currentThread());

        assertThatThrownBy(() -> experiment.runOnThreads(COLD)).isInstanceOf(CancellationException.class);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> thread.getName().startsWith("lockstep"))
                .isSubsetOf(before);
    }

    @Test
    void everyRunIsSavedAndAnotherGridIsNotOverwritten() {
        Experiment experiment = BASE.vary("nodes", 1, 2).seeds(3, 4).saveTo(directory);

        RealThreadsResult result = experiment.runOnThreads(COLD);

        for (int cell = 0; cell < 2; cell++) {
            Path saved = directory.resolve("cell-" + cell);
            assertThat(ScenarioTree.read(saved.resolve("scenario.yaml")).bind())
                    .isEqualTo(result.cells().get(cell).scenario());
            for (String file : List.of("run.json", "resources.csv", "pauses.yaml")) {
                assertThat(saved.resolve("seed-3").resolve(file)).isNotEmptyFile();
                assertThat(saved.resolve("seed-4").resolve(file)).isNotEmptyFile();
            }
        }
        assertRejected(experiment, "must not contain the runs of another grid");
    }

    @Test
    void aRunIsSavedBeforeItsSimulation() {
        RealFiles.writeMeasurements(directory, null, runWithSuccess());

        assertThat(directory.resolve("run.json"))
                .content()
                .contains("p99Millis", "resourceMetrics")
                .doesNotContain("\"virtual\"");
    }

    @Test
    void aSingleRunIsSavedAsByTheCommand() {
        BASE.saveTo(directory).runOnThreads(COLD);

        assertThat(directory.resolve("run.json")).content().contains("resourceMetrics", "virtual");
    }

    @Test
    void anInterruptedExperimentSavesOnlyItsFinishedRuns() {
        Experiment experiment = BASE.vary("duration", "1200ms", "1h")
                .threshold("throughput>1000000 over 1s")
                .saveTo(directory);
        interruptAt("duration=1h: ", Thread.currentThread());

        assertThatThrownBy(() -> experiment.runOnThreads(COLD)).isInstanceOf(CancellationException.class);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(directory.resolve("cell-0/seed-1/run.json")).isNotEmptyFile();
        assertThat(directory.resolve("cell-1")).doesNotExist();
    }

    @Test
    void anInterruptedGridNamesItsOnlyFinishedCellAndDoesNotPass() {
        SweepPlan plan =
                BASE.vary("nodes", 3, 5).setup.prepare(Seeds.range(1, 1)).plan();
        RealCell cell = new RealCell(plan.cells().get(0), List.of(passedRun(runWithSuccess(), 1, 0)), List.of());

        Outcome outcome = RealOutcome.ofGrid(
                plan,
                List.of(cell),
                "interrupted: 1 of 2 runs",
                Thresholds.none(),
                List.of(),
                MetricRegistry.ofReal(ECHO));

        assertThat(outcome.status()).isEqualTo(Conclusion.INTERRUPTED);
        assertThat(StudyResult.text(stream -> OutcomeText.print(outcome, stream)))
                .contains("all checks held in the runs so far", "interrupted: 1 of 2 runs", "nodes=3, seed 1:");
    }

    @Test
    void anInterruptedRunDoesNotClaimToBeComplete() {
        RealResult result = new RealRun(ECHO, 1, Threads.perReplica(), Duration.ZERO)
                .execute((now, end, events) -> Thread.currentThread().interrupt());

        assertThat(Thread.interrupted()).isTrue();
        assertThat(result.stopped()).isEqualTo("STOPPED");
    }

    private void interruptAt(String text, Thread caller) {
        onLine = line -> {
            if (line.contains(text)) {
                caller.interrupt();
            }
        };
    }

    private static void assertRejected(Experiment experiment, String message) {
        assertThatThrownBy(() -> experiment.runOnThreads(COLD))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    private static Comparison passedRun(RealResult real, long seed, long waitedNanos) {
        Prediction virtual = Prediction.of(
                ECHO.toBuilder().duration(Duration.ofSeconds(5)).build(),
                seed,
                Duration.ZERO,
                ProgressListener.NONE,
                () -> false);
        ObjectNode tree = (ObjectNode) LockstepMapper.json().toTree(real);
        tree.put("seed", seed)
                .put("stopped", "TIME_LIMIT")
                .set("checks", LockstepMapper.json().toTree(virtual.result().checks()));
        ((ObjectNode) tree.at("/resources/system"))
                .put("waitedNanos", waitedNanos)
                .put("othersNanos", waitedNanos);
        return new Comparison(LockstepMapper.json().bind(tree, RealResult.class), virtual);
    }

    private static RealThreadsResult resultOf(Comparison... runs) {
        RealCell cell = new RealCell(Cell.of(0, Map.of(), ECHO), List.of(runs), List.of());
        return new RealThreadsResult(
                BASE.setup, List.of(cell), MetricRegistry.ofReal(ECHO), RealOutcome.of(cell, Thresholds.none()));
    }
}
