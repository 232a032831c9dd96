package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class SweepExecutionTest {

    @Test
    void runsAreToldInTheOrderOfTheGridWithTheSameSeedsInEachCell() {
        assertThat(told(echo("clients=1,2").seeds(Seeds.parse("5,3")))).containsExactly("0/5", "0/3", "1/5", "1/3");
    }

    @Test
    void theOrderHoldsWhenLaterRunsEndFirst() throws InterruptedException {
        SweepPlan plan = echo("clients=1,2").seeds(1, 3).plan();
        List<CountDownLatch> ended = new ArrayList<>();
        for (int index = 0; index < plan.runs(); index++) {
            ended.add(new CountDownLatch(1));
        }
        List<Integer> order = new ArrayList<>();
        // run 0 waits for run 1, and so on: they end from the last to the first
        RunExecutor backwards = (index, cell, seed, worker, progress) -> {
            SweepRun run = RunExecutor.SIMULATED.carryOut(index, cell, seed, worker, progress);
            if (index + 1 < plan.runs()) {
                await(ended.get(index + 1));
            }
            synchronized (order) {
                order.add(index);
            }
            ended.get(index).countDown();
            return run;
        };
        List<String> told = new ArrayList<>();
        SweepResult result = new SweepExecution(plan, plan.runs(), backwards).run(run -> told.add(name(run)));
        assertThat(order).containsExactly(5, 4, 3, 2, 1, 0);
        assertThat(told).containsExactly("0/1", "0/2", "0/3", "1/1", "1/2", "1/3");
        assertThat(result.fingerprint())
                .isEqualTo(echo("clients=1,2")
                        .seeds(1, 3)
                        .parallel(1)
                        .run(SweepSink.NONE)
                        .fingerprint());
    }

    @Test
    void aRunOfASweepIsTheRunThatItIsAlone() {
        List<SweepRun> runs = new ArrayList<>();
        echo("clients=1,2").seeds(1, 4).parallel(4).run(runs::add);
        assertThat(runs).hasSize(8).allSatisfy(run -> {
            RunResult alone = Runner.run(run.cell().scenario(), run.result().seed());
            assertThat(run.result().fingerprint()).isEqualTo(alone.fingerprint());
            assertThat(run.result().wholeRunLatency()).isEqualTo(alone.wholeRunLatency());
        });
    }

    @Test
    void aCellSumsUpItsRuns() {
        List<Double> messages = new ArrayList<>();
        SweepResult result = echo("clients=1,2").seeds(1, 3).run(run -> {
            if (run.cell().index() == 1) {
                messages.add(RunFigures.of(run.result()).get("messages").doubleValue());
            }
        });
        CellResult cell = result.cells().get(1);
        assertThat(cell.runs()).isEqualTo(3);
        assertThat(cell.violations()).isZero();
        assertThat(cell.measures().get("messages").mean())
                .isCloseTo((messages.get(0) + messages.get(1) + messages.get(2)) / 3, within(1e-9));
        // no faults, and too short for two whole seconds of load
        List<String> expected = new ArrayList<>(RunFigures.COMMON);
        expected.removeAll(List.of(
                RunFigures.OPERATIONS_PER_SECOND_HELD,
                RunFigures.THROUGHPUT_VARIATION,
                "throughputDegradationShare",
                "latencyDegradationShare",
                "outageMaxSeconds",
                "recoveryMaxSeconds",
                "peakRecoverySeconds",
                "retryAmplification",
                "appendAvailability",
                "compareAndSetAvailability",
                "deleteAvailability",
                "stalenessP50Millis",
                "stalenessP99Millis",
                "controllerOptionChanges",
                "controllerTransfers",
                "loadFactorAtEnd",
                "replicaCpuMaxShare",
                "machineLeadersMax",
                "machineLoadMax",
                "cpuImbalance",
                "leaderImbalance",
                "loadImbalance",
                "unavailableGroupsMax",
                "unavailableGroupSeconds",
                "leaseExpiries",
                "longestRenewalSeconds",
                "regionLinkMaxShare",
                "replicaLagMax",
                "catchUpSecondsMax",
                "convergenceAfterHealSeconds",
                "laggingReplicasAtEnd",
                "stateBytesMax",
                "stateBytesPerNode",
                "stateGrowthBytesPerMinute",
                "memoryMaxShare",
                "outOfMemoryKills"));
        List<String> present = List.copyOf(expected);
        expected.removeIf(name -> !present.contains(name.replace("wholeRun.", "")));
        assertThat(cell.measures().keySet()).containsExactlyElementsOf(expected);
    }

    @Test
    void aRunWithoutOperationsHasNeitherThroughputNorLatency() {
        SweepResult result = echo("clients=0").run(SweepSink.NONE);
        assertThat(result.cells().get(0).measures().keySet())
                .doesNotContain("operationsPerSecond", "latencyP50Millis")
                .contains("operationsSucceeded", "messages");
    }

    @Test
    void aViolationDoesNotEndTheSweepAndItsFiguresDoNotCount() {
        List<String> capsules = new ArrayList<>();
        SweepResult result = echo("options.breakAfter=0,50").seeds(1, 3).run(run -> {
            if (run.capsule() != null) {
                capsules.add(name(run) + " " + run.capsule().violation().invariant());
            }
        });
        assertThat(result.isComplete()).isTrue();
        assertThat(result.failed()).isEqualTo(3);
        assertThat(result.failures().stream().map(FailedRun::seed)).containsExactly(1L, 2L, 3L);
        assertThat(capsules).containsExactly("1/1 answer-limit", "1/2 answer-limit", "1/3 answer-limit");
        assertThat(result.cells().get(0).violations()).isZero();
        assertThat(result.cells().get(1).violations()).isEqualTo(3);
        assertThat(result.cells().get(1).measures()).isEmpty();
    }

    @Property(tries = 5, seed = "1")
    void theFirstDefectInTheGridEndsTheSweepWhateverTheNumberOfWorkers(
            @ForAll @IntRange(min = 1, max = 5) int workers) {
        List<String> told = new ArrayList<>();
        SweepFailedException failure = catchThrowableOfType(
                SweepFailedException.class,
                () -> echo("options.throwAfter=0,-1")
                        .seeds(1, 4)
                        .parallel(workers)
                        .run(run -> told.add(name(run))));
        assertThat(told).containsExactly("0/1", "0/2", "0/3", "0/4");
        assertThat(failure.cell().index()).isEqualTo(1);
        assertThat(failure.seed()).isEqualTo(1);
        assertThat(failure).hasMessageContaining("cell 1 (options.throwAfter=-1), seed 1: ");
        assertThat(failure).hasMessageContaining("planted defect");
    }

    /** The first cell has enough with seed 2, the second one with seed 5. */
    @net.jqwik.api.Tag("ci")
    @Property(tries = 5, seed = "1")
    void aCellThatHasEnoughSeedsGetsNoMoreWhateverTheNumberOfWorkers(@ForAll @IntRange(min = 1, max = 5) int workers) {
        List<String> told = new ArrayList<>();
        SweepResult result = echo("clients=1,2,3")
                .seeds(1, 6)
                .parallel(workers)
                .prepare()
                .stoppingCells(run -> run.result().seed() == 2 + 3 * run.cell().index())
                .run(run -> told.add(name(run)));
        assertThat(told)
                .containsExactly(
                        "0/1", "0/2", "1/1", "1/2", "1/3", "1/4", "1/5", "2/1", "2/2", "2/3", "2/4", "2/5", "2/6");
        assertThat(result.isComplete()).isTrue();
        assertThat(result.runs()).isEqualTo(13);
        assertThat(result.leftOut()).isEqualTo(5);
    }

    @Test
    @Timeout(value = 2, unit = TimeUnit.MINUTES)
    void aRunThatIsNotNeededMayFail() {
        CountDownLatch failed = new CountDownLatch(1);
        RunExecutor failing = (index, cell, seed, worker, progress) -> {
            if (seed == 2) {
                failed.countDown();
                throw new IllegalStateException("planted");
            }
            await(failed);
            return RunExecutor.SIMULATED.carryOut(index, cell, seed, worker, progress);
        };
        SweepResult result = new SweepExecution(echo().seeds(1, 3).plan(), 2, failing)
                .stoppingCells(run -> true)
                .run(SweepSink.NONE);
        assertThat(result.runs()).isEqualTo(1);
    }

    @Test
    void anErrorOfARunEndsTheSweepAsWell() {
        SweepPlan plan = echo().seeds(1, 9).plan();
        RunExecutor overflowing = (index, cell, seed, worker, progress) -> {
            throw new StackOverflowError("planted");
        };
        assertThatThrownBy(() -> new SweepExecution(plan, 2, overflowing).run(SweepSink.NONE))
                .isInstanceOf(SweepFailedException.class)
                .hasCauseInstanceOf(StackOverflowError.class);
    }

    @Test
    @Timeout(value = 2, unit = TimeUnit.MINUTES)
    void aStoppedSweepGivesUpTheRunsUnderWayAndLeavesNoThread() {
        SweepPlan plan = echo("duration=100h").seeds(1, 50).plan();
        CountDownLatch started = new CountDownLatch(2);
        List<Thread> threads = new ArrayList<>();
        RunExecutor noticed = (index, cell, seed, worker, progress) -> {
            synchronized (threads) {
                threads.add(Thread.currentThread());
            }
            started.countDown();
            return RunExecutor.SIMULATED.carryOut(index, cell, seed, worker, progress);
        };
        SweepExecution execution = new SweepExecution(plan, 2, noticed);
        Thread stopper = new Thread(() -> {
            await(started);
            execution.stop();
        });
        stopper.start();
        SweepResult result = execution.run(SweepSink.NONE);
        assertThat(result.runs()).isZero();
        assertThat(result.isComplete()).isFalse();
        assertThat(threads).hasSize(2).noneMatch(Thread::isAlive);
    }

    @Tag("full")
    @Test
    void armsThatAreRunAloneComeLastOnceAndWithNoOtherRunBesideThem() {
        Scenario scenario = Scenario.builder("echo").nodes(1).clients(1).build();
        SweepPlan plan = new Arms()
                .add("short", scenario)
                .addAlone("long", scenario)
                .addAlone("longer", scenario)
                .prepare(Seeds.parse("5..8"), 1)
                .plan();
        AtomicInteger running = new AtomicInteger();
        List<String> overlapping = new ArrayList<>();
        RunExecutor watched = (index, cell, seed, worker, progress) -> {
            int beside = running.getAndIncrement();
            SweepRun run = RunExecutor.SIMULATED.carryOut(index, cell, seed, worker, ProgressListener.NONE);
            // only once, because each sample of the heap takes a full collection
            progress.reached(1, 1, 0);
            if (cell.index() > 0 && beside > 0) {
                overlapping.add(name(run));
            }
            running.decrementAndGet();
            return run;
        };
        List<String> told = new ArrayList<>();
        List<String> withHeap = new ArrayList<>();
        SweepResult result = new SweepExecution(plan, 4, watched).run(run -> {
            told.add(name(run));
            if (run.heap() != null && !run.heap().mebibytes().isEmpty()) {
                withHeap.add(name(run));
            }
        });
        assertThat(told).containsExactly("0/5", "0/6", "0/7", "0/8", "1/5", "2/5");
        assertThat(withHeap).containsExactly("1/5", "2/5");
        assertThat(overlapping).isEmpty();
        assertThat(result.isComplete()).isTrue();
        assertThat(result.cells().get(2).runs()).isEqualTo(1);
    }

    @Test
    void whatTheSinkThrowsEndsTheSweep() {
        assertThatThrownBy(() -> echo().seeds(1, 100).run(run -> {
                    throw new IllegalArgumentException("the disk is full");
                }))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("the disk is full");
    }

    @Test
    void thereAreNoMoreWorkersThanRuns() {
        assertThat(echo().seeds(1, 3).parallel(8).prepare().workers()).isEqualTo(3);
        assertThatThrownBy(() -> echo().parallel(0)).hasMessage("--parallel 0 must be between 1 and 1024");
    }

    private static List<String> told(Sweep sweep) {
        List<String> told = new ArrayList<>();
        sweep.run(run -> told.add(name(run)));
        return told;
    }

    private static String name(SweepRun run) {
        return run.cell().index() + "/" + run.result().seed();
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(1, TimeUnit.MINUTES)).isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Sweep echo(String... axes) {
        Sweep sweep = Sweep.of(ScenarioTree.parse(
                "{name: base, protocol: echo, nodes: 2, clients: 1, duration: 2s, workload: {openLoop: {rate: 100}}}"));
        for (String axis : axes) {
            sweep.axis(Axis.parse(axis));
        }
        return sweep;
    }
}
