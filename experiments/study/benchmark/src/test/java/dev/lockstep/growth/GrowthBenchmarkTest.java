package dev.lockstep.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.check.Undecided;
import dev.lockstep.growth.GrowthRow.Aspect;
import dev.lockstep.growth.GrowthRow.Comparison;
import dev.lockstep.growth.GrowthRow.Grade;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.OpenLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Grades given measurements, so that nothing depends on timing. */
class GrowthBenchmarkTest {

    private static final GrowthPlan PLAN = GrowthPlan.of(Protocols.named("echo"), 100, 1, List.of());

    @Test
    void costInProportionToTheWorkPasses() {
        GrowthRow row = row(Condition.CHURN, run -> run);
        assertThat(row.grade()).isEqualTo(Grade.OK);
        assertThat(row.comparisons())
                .extracting(Comparison::aspect)
                .containsExactly(
                        Aspect.CPU_BY_NODES,
                        Aspect.CPU_BY_TIME,
                        Aspect.CPU_BY_FAULT,
                        Aspect.HEAP_BY_NODES,
                        Aspect.HEAP_BY_TIME);
    }

    @Test
    void aRowWithAnUndecidedCheckIsUndecided() {
        GrowthRow row = row(Condition.CALM, run -> run.isFull() ? run : run.unserved());
        assertThat(row.grade()).isEqualTo(Grade.UNDECIDED);
        assertThat(row.problems()).hasSize(2).allMatch(problem -> problem.contains("no operation succeeded"));
    }

    @Test
    void underFaultsOnlyTheChecksOfTheCalmRunsMustBeDecided() {
        GrowthRow stalled = row(Condition.PARTITIONED, run -> run.isFaulty ? run.unserved() : run);
        assertThat(stalled.grade()).isEqualTo(Grade.OK);
        assertThat(row(Condition.PARTITIONED, Run::unserved).grade()).isEqualTo(Grade.UNDECIDED);
    }

    @Test
    void aFailureOfACalmRunFailsTheRowThatReliesOnIt() {
        GrowthRow row = row(Condition.PARTITIONED, run -> {
            if (!run.isFaulty && !run.isFull()) {
                throw new OutOfMemoryError();
            }
            return run;
        });

        assertThat(row.grade()).isEqualTo(Grade.FAILED);
        assertThat(row.problems()).first().asString().startsWith("without faults, ");
    }

    @Test
    void aScanOfAllNodesIsFlagged() {
        assertFlags(Condition.CALM, run -> run.cpuTimes(run.nodes), Aspect.CPU_BY_NODES);
    }

    @Test
    void aScanOfTheHistoryIsFlagged() {
        assertFlags(Condition.CALM, run -> run.cpuTimes(run.seconds), Aspect.CPU_BY_TIME);
    }

    @Test
    void aFaultThatIsExpensiveAtEverySizeIsFlagged() {
        assertFlags(Condition.PARTITIONED, run -> run.cpuTimes(run.isFaulty ? 190 : 1), Aspect.CPU_BY_FAULT);
    }

    @Test
    void largerMessagesAreMoreWork() {
        assertFlags(
                Condition.PARTITIONED, run -> run.isFaulty ? run.cpuTimes(50).bytesPerEvent(3_200) : run);
    }

    @Test
    void aRunOfAFewMillisecondsIsNotFlaggedForCpuTime() {
        assertFlags(Condition.CALM, run -> run.cpuTimes(run.nodes * 1e-5));
    }

    @Test
    void heapThatGrowsWithTheEventsIsFlagged() {
        assertFlags(Condition.CALM, run -> run.heap(run.events * 40e-6), Aspect.HEAP_BY_TIME);
    }

    @Test
    void heapForEveryPairOfNodesIsFlaggedOnlyWhenCalm() {
        Function<Run, Run> views = run -> run.heap(run.nodes * run.nodes * 64e-6);
        assertFlags(Condition.CALM, views, Aspect.HEAP_BY_NODES);
        assertFlags(Condition.PARTITIONED, views);
    }

    @Test
    void aBacklogAndALogJustifyHeap() {
        assertFlags(Condition.CALM, run -> run.heap(run.events * 100e-6).backlog(run.events / 2));
        assertFlags(Condition.CALM, run -> run.heap(run.events * 100e-6).operations(run.events / run.nodes));
    }

    @Test
    void aFlagThatDoesNotRepeatIsNoise() {
        AtomicInteger runs = new AtomicInteger();
        assertFlags(Condition.CALM, run -> run.cpuTimes(runs.getAndIncrement() == 0 ? 20 : 1));
        assertThat(runs).hasValue(4);
    }

    @Test
    void aRunOverItsBudgetIsUndecidedUnlessItsPartIsFlagged() {
        GrowthRow row = row(Condition.CALM, run -> run.isFull() ? run.progress(0.5) : run);
        assertThat(row.grade()).isEqualTo(Grade.UNDECIDED);
        assertThat(row.problems()).containsExactly("10n nodes for 10t exceeded its CPU budget at 50 %");
        assertFlags(
                Condition.CALM,
                run -> run.isFull() ? run.progress(0.5).cpuTimes(20) : run,
                Aspect.CPU_BY_NODES,
                Aspect.CPU_BY_TIME);
    }

    @Test
    void aFaultyRowWithoutItsCalmRunIsUndecided() {
        GrowthRow row = row(Condition.CHURN, run -> run.isFull() && !run.isFaulty ? run.progress(0.5) : run);
        assertThat(row.grade()).isEqualTo(Grade.UNDECIDED);
        assertThat(row.problems()).containsExactly("there is no complete calm run to compare with");
    }

    @Test
    void aSizeThatTheProtocolRejectsIsUndecided() {
        GrowthPlan plan = GrowthPlan.of(Protocols.named("echo"), 20, 1, List.of("options.throwAfter=1000000"));
        GrowthRow row = new GrowthBenchmark(
                        any -> plan, Duration.ofSeconds(1), (scenario, budget) -> new Run(scenario).usage())
                .row(Condition.CALM, LinkOrdering.IN_ORDER);
        assertThat(row.grade()).isEqualTo(Grade.UNDECIDED);
        assertThat(row.problems()).first().asString().startsWith("10n nodes for 10t cannot run: options.throwAfter");
    }

    @Test
    void aScanOfTheOperationsInFlightIsFlagged() {
        assertFlags(Condition.LOADED, run -> run.cpuTimes(100 * run.rate), Aspect.CPU_BY_RATE);
    }

    @Test
    void batchesThatGrowWithTheRatePass() {
        assertFlags(Condition.LOADED, run -> run.cpuTimes(100 * run.rate).bytesPerEvent(Math.round(6_400 * run.rate)));
    }

    @Test
    void cacheMissesExcuseALargerClusterButNotAHigherRate() {
        assertFlags(Condition.MASS_CRASH, run -> run.cpuTimes(run.nodes > 100 ? 400 : 100));
        assertFlags(Condition.LOADED, run -> run.cpuTimes(run.rate > 1 ? 400 : 100), Aspect.CPU_BY_RATE);
    }

    @Test
    void aFaultWithCubicCostIsFlagged() {
        Function<Run, Run> cubic = run -> run.cpuTimes(run.isFaulty ? 1 + 1e-5 * run.nodes * run.nodes : 1);

        assertFlags(Condition.MASS_PARTITION, cubic, Aspect.CPU_BY_FAULT_SIZE);
        assertFlags(Condition.MASS_CRASH, cubic, Aspect.CPU_BY_FAULT_SIZE);
    }

    @Test
    void quadraticWorkPasses() {
        assertFlags(Condition.MASS_PARTITION, run -> run.cpuTimes(run.nodes).bytesPerEvent(64L * run.nodes));
    }

    @Test
    void oneDisturbedRunOfAPairNeitherCausesNorHidesAFlag() {
        for (int disturbed = 0; disturbed < 3; disturbed++) {
            AtomicInteger linear = new AtomicInteger(disturbed);
            AtomicInteger quadratic = new AtomicInteger(disturbed);

            assertFlags(Condition.LOADED, run -> run.cpuTimes(linear.getAndDecrement() == 0 ? 2_000 : 100));
            assertFlags(
                    Condition.LOADED,
                    run -> run.cpuTimes(run.rate * (quadratic.getAndDecrement() == 0 ? 2_000 : 100)),
                    Aspect.CPU_BY_RATE);
        }
    }

    @Test
    void aPairThatServesNoClientWithoutFaultsIsUndecided() {
        assertThat(row(Condition.LOADED, Run::unserved).grade()).isEqualTo(Grade.UNDECIDED);
        assertThat(row(Condition.MASS_CRASH, Run::unserved).grade()).isEqualTo(Grade.UNDECIDED);
        assertFlags(Condition.MASS_CRASH, run -> run.isFaulty ? run.unserved() : run);
    }

    @Test
    void aRowThatDoesNotApplySaysWhy() {
        assertNotApplicable(Condition.LOADED, "workload={closedLoop: {}}", "not an open loop");
        assertNotApplicable(Condition.MASS_CRASH, "nodes=3", "at least 4 nodes");
    }

    private static void assertNotApplicable(Condition condition, String assignment, String reason) {
        GrowthPlan plan = GrowthPlan.of(Protocols.named("echo"), 4, 1, List.of(assignment));
        GrowthRow row = new GrowthBenchmark(
                        any -> plan, Duration.ofSeconds(1), (scenario, budget) -> new Run(scenario).usage())
                .row(condition, LinkOrdering.IN_ORDER);

        assertThat(row.grade()).isEqualTo(Grade.NOT_APPLICABLE);
        assertThat(row.notApplicable()).contains(reason);
        assertThat(row.runs()).isEmpty();
        assertThat(row.problems()).isEmpty();
    }

    private static void assertFlags(Condition condition, Function<Run, Run> system, Aspect... aspects) {
        GrowthRow row = row(condition, system);
        assertThat(row.flags()).extracting(Comparison::aspect).containsExactly(aspects);
        assertThat(row.grade()).isEqualTo(aspects.length == 0 ? Grade.OK : Grade.FLAGGED);
    }

    private static GrowthRow row(Condition condition, Function<Run, Run> system) {
        return new GrowthBenchmark(
                        any -> PLAN,
                        Duration.ofSeconds(1),
                        (scenario, budget) -> system.apply(new Run(scenario)).usage())
                .row(condition, LinkOrdering.IN_ORDER);
    }

    /** Five events per node and second, at a microsecond each, in a constant heap per node. */
    private static final class Run {
        final int nodes;
        final long seconds;
        final double rate;
        final long events;
        final boolean isFaulty;
        private long bytes;
        private long operations;
        private long backlog;
        private double progress = 1;
        private double cpuSeconds;
        private double heapMebibytes;

        List<Undecided> undecided = List.of();

        Run(Scenario scenario) {
            nodes = scenario.nodes();
            seconds = scenario.duration().toSeconds();
            rate = ((OpenLoop) scenario.workload()).rate().pieces().get(0).from();
            events = 5 * nodes * seconds;
            isFaulty = scenario.faults().size() > 0;
            cpuSeconds = events * 1e-6;
            heapMebibytes = nodes * 0.01;
        }

        boolean isFull() {
            return events == 1_000_000;
        }

        Run cpuTimes(double factor) {
            cpuSeconds *= factor;
            return this;
        }

        Run bytesPerEvent(long size) {
            bytes = size * events;
            return this;
        }

        Run heap(double mebibytes) {
            heapMebibytes = mebibytes;
            return this;
        }

        Run backlog(long messages) {
            backlog = messages;
            return this;
        }

        Run operations(long count) {
            operations = count;
            return this;
        }

        Run progress(double fraction) {
            progress = fraction;
            return this;
        }

        Run unserved() {
            undecided = List.of(new Undecided("progress", "the whole run", 5, "no operation succeeded"));
            return this;
        }

        Usage usage() {
            return new Usage(
                    nodes, events, bytes, operations, backlog, 0.01, progress, cpuSeconds, heapMebibytes, undecided);
        }
    }
}
