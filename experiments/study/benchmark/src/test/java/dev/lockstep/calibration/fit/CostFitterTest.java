package dev.lockstep.calibration.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.calibration.input.BenchmarkPoint;
import dev.lockstep.calibration.input.BenchmarkPoint.Operation;
import dev.lockstep.calibration.input.BenchmarkPoint.Target;
import dev.lockstep.calibration.input.Measurements;
import dev.lockstep.scenario.MeasuredSizes;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.ConsoleProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CostFitterTest {

    private static final Scenario ETCD = Scenario.fromYaml("preset: etcd-3.5");
    private static final String HEADER = "use,members,operation,target,clients,value_bytes,ops_per_s\n";

    /** A slow cluster, whose long runs have few operations. */
    private static final String LONE = "fit,3,write,leader,1,256,25\nfit,3,serializable,leader,1,256,100\n";

    private static final String BUSY = "fit,3,write,leader,50,256,300\n";

    @Test
    void repeatsAndHeldOutRowsDoNotMakeUpForTooFewPoints() {
        assertThatThrownBy(() -> fit(table(LONE + LONE + BUSY.replace("fit", "held-out"))))
                .hasMessageContainingAll("too few points", "the input has 2");
    }

    @Test
    void singleClientsDoNotDetermineCapacity() {
        assertThatThrownBy(() -> fit(table(LONE + "fit,5,write,leader,1,256,24")))
                .hasMessageContaining("do not determine capacity");
    }

    @Test
    void aPointThatTheProtocolCannotExpressIsRejected() {
        Scenario pbft = Scenario.fromYaml("protocol: pbft");
        assertThatThrownBy(() -> input(pbft, table("fit,4,write,follower,1,256,25")))
                .hasMessageContainingAll("t.csv:2", "choose their member");
        assertThatThrownBy(() -> input(pbft, table("fit,4,serializable,leader,1,256,25")))
                .hasMessageContaining("its reads are linearizable");
    }

    @Test
    void anFsyncThatOutlastsAWholeWriteIsIgnoredWithAWarning() {
        FitInput input = input(
                ETCD,
                new Measurements(table(LONE + BUSY).points(), Duration.ofMillis(2), Duration.ofMillis(50), List.of()));
        assertThat(input.floors.get(Parameter.FSYNC)).isZero();
        assertThat(input.floors.get(Parameter.MEMBER_DELAY)).isEqualTo(1e6);
        assertThat(input.warnings).singleElement().asString().contains("fsync of 50ms is ignored");
    }

    @Test
    void rateLimitsDoNotAffectTheEstimates() {
        List<BenchmarkPoint> exact = table("fit,3,write,leader,1,256,500\nfit,3,write,all,500,256,20000")
                .points();
        List<BenchmarkPoint> all = new ArrayList<>(exact);
        all.add(new BenchmarkPoint(3, Operation.WRITE, Target.LEADER, 50, 1024, 150, null, true, false, "perf"));
        all.add(new BenchmarkPoint(3, Operation.SERIALIZABLE, Target.LEADER, 1, 8, 10, null, true, false, "rate"));
        Parameters floors = Parameters.of(parameter -> 0);

        assertThat(new Estimates(all, floors).under(Assumption.CENTRAL))
                .isEqualTo(new Estimates(exact, floors).under(Assumption.CENTRAL));
    }

    @Test
    void onlyManyClientsShowTheLimitOfTheCpu() {
        Parameters apply = Parameters.of(parameter -> parameter == Parameter.APPLY ? 1 : 0);

        assertThat(table(LONE + BUSY).points())
                .map(point -> new Fit.Residual(point, 0, new Response(0, apply)))
                .map(residual -> new Fit(Assumption.CENTRAL, apply, List.of(residual)).saturatesCpu())
                .containsExactly(false, false, true);
    }

    @Test
    void aHeldOutRepeatOfAFittedBenchmarkIsFlagged() {
        assertThat(input(ETCD, table(LONE + BUSY + BUSY.replace("fit", "held-out"))).warnings)
                .anyMatch(warning -> warning.startsWith("t.csv:5: this held-out point repeats"));
    }

    @Test
    void onlyFittedWritesExtendTheMeasuredSizes() {
        FitInput oneSize = input(
                ETCD, table(LONE + BUSY + "held-out,3,write,leader,50,1000,170\nfit,3,linearizable,leader,1,8,50"));

        assertThat(oneSize.sizes).isEqualTo(new MeasuredSizes(256, 256));
        assertThat(oneSize.warnings).anyMatch(warning -> warning.matches("t.csv:5: .* value size of 256 B"));
        assertThat(input(ETCD, table(LONE + BUSY + "fit,3,write,leader,1,1000,24")).sizes)
                .isEqualTo(new MeasuredSizes(256, 1_000));
        assertThat(input(ETCD, table(LONE + BUSY + "fit,3,write,leader,1,100000,9")).sizes)
                .isEqualTo(new MeasuredSizes(0, 100_000));
    }

    @Test
    void aMixIsDescribedWithItsReads() {
        assertThat(new Benchmark(3, Operation.MIXED, Target.ALL, 8, 100, 0.95).description())
                .isEqualTo("8 clients (95% reads) of 100 B on all 3 members");
    }

    @Test
    void aFitPlansItsWorkAndReportsItFromTheFirstRun() {
        ConsoleProgress progress = new ConsoleProgress("fit");

        assertThatThrownBy(() -> CostFitter.fit(
                        ETCD,
                        table(LONE + BUSY),
                        progress,
                        () -> progress.work().done() > 0))
                .isInstanceOf(CancellationException.class);
        assertThat(progress.work().done() / progress.work().total()).isStrictlyBetween(0.0, 0.01);
    }

    @Test
    void aFitCanBeCancelled() {
        assertThatThrownBy(() -> CostFitter.fit(ETCD, table(LONE + BUSY), new ConsoleProgress("fit"), () -> true))
                .isInstanceOf(CancellationException.class);
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void theModelDependsOnlyOnTheFittedPoints() {
        FitResult result = fit(table(LONE + BUSY + "held-out,5,write,all,50,256,9000"));
        assertThat(result.model()).isEqualTo(fit(table(LONE + BUSY)).model());
        assertThat(result.isPoor()).isFalse();
        assertThat(result.heldOut().get(0).error()).isGreaterThan(10);
        assertThat(result.heldOut().get(0).simulated().spread()).isGreaterThan(1.5);
        assertThat(result.parameters())
                .filteredOn(parameter -> !parameter.isDetermined())
                .extracting(FitResult.ParameterRange::name)
                .contains("apply", "message cost", "CPU per byte");
        assertThat(result.model().nextMeasurement()).contains("writers of 256 B on all 3 members");
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void pingFioAndLimitedPointsAreLowerBounds() {
        List<BenchmarkPoint> points = new ArrayList<>(table(LONE).points());
        points.add(new BenchmarkPoint(3, Operation.WRITE, Target.LEADER, 20, 256, 150, null, true, false, "high"));
        points.add(new BenchmarkPoint(3, Operation.WRITE, Target.LEADER, 30, 256, 10, null, true, false, "low"));
        FitResult result = fit(new Measurements(points, Duration.ofMillis(20), Duration.ofMillis(5), List.of()));
        assertThat(result.fitted()).allMatch(point -> point.error() < 1.1);
        assertThat(result.fitted().get(3).simulated().min()).isGreaterThan(100);
        assertThat(range(result, Parameter.MEMBER_DELAY).min()).isGreaterThanOrEqualTo(10e6);
        assertThat(range(result, Parameter.FSYNC).min()).isGreaterThanOrEqualTo(5e6);
        assertThat(result.warnings()).anyMatch(warning -> warning.contains("capacity is a guess"));
        assertThat(result.model().warnings()).singleElement().asString().contains("capacity is a guess");
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void theModelRecordsAPoorFitAndItsBandwidth() {
        Scenario system = Scenario.fromYaml("{preset: etcd-3.5, network: {bandwidth: {rate: 20Mbps}}}");
        Measurements contradictory = table(LONE + "fit,3,write,leader,8,256,120\nfit,3,write,leader,8,256,30");

        FitResult result = CostFitter.fit(system, contradictory, new ConsoleProgress("fit"), () -> false);

        assertThat(result.model().warnings()).first().asString().contains("POOR FIT", "8 writers");
        assertThat(result.model().worstLeaveOneOutError()).isGreaterThan(2);
        assertThat(result.model().bandwidth()).isEqualTo(system.network().bandwidth());
    }

    @Test
    @Tag("validation")
    void knownCostsAreInTheRangesAndDeterminedOnesAreRecovered() {
        Parameters truth = new Parameters(List.of(3e6, 8e6, 5e6, 1.2e6, 0.1e6, 1.5e6, 0.1e6, 0.1e6, 60.0, 150.0));
        BenchmarkScenarios scenarios = new BenchmarkScenarios(ETCD);
        StringBuilder rows = new StringBuilder();
        for (String row : List.of(
                "write,leader,1,256",
                "serializable,leader,1,256",
                "linearizable,leader,1,256",
                "write,leader,60,256",
                "write,all,60,256",
                "serializable,leader,60,256",
                "write,leader,1,1000000",
                "serializable,leader,1,1000000")) {
            Benchmark benchmark =
                    Benchmark.of(table("fit,3," + row + ",1").points().get(0));
            RunResult run = Runner.run(scenarios.scenario(benchmark, Duration.ofSeconds(20), truth), 2);
            rows.append("fit,3," + row + ","
                    + Objects.requireNonNull(run.window()).requests().operationsPerSecond() + "\n");
        }
        FitResult result = fit(table(rows.toString()));
        assertThat(result.fitted()).allMatch(point -> point.error() < 1.1);
        for (Parameter parameter : List.of(
                Parameter.CLIENT_DELAY,
                Parameter.MEMBER_DELAY,
                Parameter.FSYNC,
                Parameter.MESSAGE,
                Parameter.WRITE_HANDLING,
                Parameter.CPU_BYTE,
                Parameter.DISK_BYTE)) {
            FitResult.Range range = range(result, parameter);
            assertThat(truth.get(parameter))
                    .as("%s in %s", parameter, result.parameters())
                    .isBetween(range.min() / 1.1, range.max() * 1.1);
        }
        assertThat(Parameter.values())
                .filteredOn(parameter ->
                        result.parameters().get(parameter.ordinal()).isDetermined())
                .contains(Parameter.CPU_BYTE, Parameter.DISK_BYTE)
                // the factor that defines "determined"
                .allSatisfy(parameter -> assertThat(range(result, parameter).best() / truth.get(parameter))
                        .isBetween(1 / 1.25, 1.25));
        assertThat(List.of(Parameter.CPU_BYTE, Parameter.DISK_BYTE))
                .allSatisfy(parameter -> assertThat(range(result, parameter).best())
                        .isCloseTo(truth.get(parameter), withinPercentage(10)));
    }

    private static FitResult.Range range(FitResult result, Parameter parameter) {
        return result.parameters().get(parameter.ordinal()).nanos();
    }

    private static Measurements table(String rows) {
        return Measurements.parse("t.csv", HEADER + rows, null);
    }

    private static FitInput input(Scenario base, Measurements measurements) {
        return new FitInput(base, new BenchmarkScenarios(base), measurements);
    }

    private static FitResult fit(Measurements measurements) {
        return CostFitter.fit(ETCD, measurements, new ConsoleProgress("fit"), () -> false);
    }
}
