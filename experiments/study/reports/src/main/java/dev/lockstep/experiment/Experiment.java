package dev.lockstep.experiment;

import dev.lockstep.bench.BaselineComparison;
import dev.lockstep.protocol.Metric;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioBuilder;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Design;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.Sweep;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Runs a scenario over a grid of parameters and seeds, as {@code lockstep sweep} does. With {@link #compareWith} it compares
 * scenarios in each cell of the grid, as {@code lockstep compare} does.
 *
 * <pre>{@code
 * Experiment.of(scenario)
 *         .vary("nodes", 3, 5, 7)
 *         .vary("network.loss", 0, 0.01)
 *         .seeds(1, 10)
 *         .measure(Metrics.LATENCY_P99)
 *         .run()
 *         .print()
 *         .report("loss.html")
 *         .assertSafe();
 * }</pre>
 *
 * <p>Instances are immutable: each method returns a copy. Bad arguments cause an {@link IllegalArgumentException}, at the
 * latest in {@link #run} before the first simulation starts.
 *
 * <p>Long work reports its progress on standard error. If the calling thread is interrupted, the runs are stopped, the call throws
 * a {@link CancellationException}, and the interrupt flag stays set.
 */
public final class Experiment {

    final Setup setup;

    private Experiment(Setup setup) {
        this.setup = setup;
    }

    /** Returns an experiment on the given scenario that uses seeds 1 to 10 and all cores. */
    public static Experiment of(Scenario scenario) {
        return new Experiment(new Setup(Grid.of(scenario)));
    }

    /**
     * Returns an experiment on a scenario built inline: {@code Experiment.of("raft", scenario -> scenario.nodes(3))}.
     */
    public static Experiment of(String protocol, UnaryOperator<ScenarioBuilder> setup) {
        return of(setup.apply(Scenario.builder(protocol).name(protocol)).build());
    }

    /**
     * Varies a field of the scenario. The parameter that is added last varies fastest.
     *
     * @param path the field, as in {@code --set}: {@code network.loss}, {@code options.heartbeatInterval}
     * @param values numbers, booleans, durations, enum constants, records such as workloads, or strings of YAML. A single value
     *     applies to all cells
     */
    public Experiment vary(String path, Object... values) {
        return vary(path, Arrays.asList(values));
    }

    /** Like {@link #vary(String, Object...)}, with each element of the list as a value. */
    public Experiment vary(String path, List<?> values) {
        return with(setup.grid.with(Parameter.ofField(path, values)));
    }

    /**
     * Varies the scenario with a function that the compiler checks: {@code vary("rate", List.of(100, 200), (scenario, rate) ->
     * scenario.workload(Workloads.openLoop(rate)))}. Functions are applied in order, before any field that is varied by path.
     *
     * <p>For values of different record types, use a lambda or a typed list such as {@code List.<Fault>of(...)}. Otherwise javac 17
     * compiles a method reference to code that throws a {@link BootstrapMethodError}.
     *
     * @param label the name of the parameter in tables and charts
     */
    public <T> Experiment vary(
            String label, List<T> values, BiFunction<ScenarioBuilder, ? super T, ScenarioBuilder> change) {
        return with(setup.grid.with(Parameter.ofFunction(label, values, change)));
    }

    /** Varies a field over an inclusive range that a {@link #design} samples. The ends are numbers, durations, or strings such as {@code 4kB}. */
    public Experiment varyBetween(String path, Object low, Object high) {
        return with(setup.grid.with(Parameter.ofRange(path, low, high)));
    }

    /** Samples this many combinations of the parameters, instead of running all of them. */
    public Experiment design(Design.Kind kind, int cells) {
        return design(kind, cells, Design.GRID.seed());
    }

    /** Like {@link #design(Design.Kind, int)}, with a seed for the sample. It is independent of the seeds of the runs. */
    public Experiment design(Design.Kind kind, int cells, long seed) {
        Design design = new Design(kind, cells, seed);
        return with(copy -> copy.design = design);
    }

    /** Runs only the cells whose fields meet a condition, such as {@code options.heartbeatInterval * 2 < options.electionTimeoutMin}. */
    public Experiment constraint(String condition) {
        return with(copy -> copy.constraints = Grid.append(copy.constraints, condition));
    }

    /**
     * Adds an arm to compare with the first scenario. It is named after its scenario, or else after its protocol. If the first
     * has that name, it is named after the fields that differ.
     */
    public Experiment compareWith(Scenario other) {
        return compareWith(setup.grid.nameOfArm(other), other);
    }

    /** Adds an arm with this name to compare with the first scenario. */
    public Experiment compareWith(String arm, Scenario other) {
        return with(setup.grid.with(
                new Grid.Arm(arm, (base, fixed) -> ScenarioTree.asWritten(other).with(fixed), false)));
    }

    /** Adds an arm that is a modified copy of the first scenario. */
    public Experiment compareWith(String arm, UnaryOperator<ScenarioBuilder> change) {
        return with(setup.grid.with(new Grid.Arm(
                arm,
                (base, fixed) ->
                        change.apply(base.with(fixed).bind().toBuilder()).toTree(),
                false)));
    }

    /** Compares every cell with the control cell, which has this value. Call it once for each varied parameter. */
    public Experiment control(String parameter, Object value) {
        return with(copy -> copy.control = Grid.append(copy.control, Map.entry(parameter, value)));
    }

    /** Runs every cell with the seeds from {@code first} to {@code last}, inclusive. */
    public Experiment seeds(long first, long last) {
        if (first > last) {
            throw new IllegalArgumentException("first=" + first + " must be at most last=" + last);
        }
        return with(copy -> copy.seeds = Seeds.range(first, last));
    }

    /**
     * Adds metrics to print, chart and compare, which replace the defaults. Estimates are available for all built-in metrics. One from a
     * {@link dev.lockstep.metric.Signal} is recorded only if it is given here; thresholds can then name it, also in searches.
     */
    public Experiment measure(Metric... more) {
        List<Metric> all =
                Stream.concat(setup.measured.stream(), Stream.of(more)).toList();
        return with(copy -> copy.measured = all);
    }

    /**
     * Adds bounds such as {@code steady.p99<100ms}, as {@code --threshold} does. After {@link #run}, {@code assertPassed} throws
     * unless every run met them. For {@link #capacity()}, they define which loads are sustained.
     */
    public Experiment threshold(String... bounds) {
        List<String> all =
                Stream.concat(setup.thresholds.stream(), Stream.of(bounds)).toList();
        return with(copy -> copy.thresholds = all);
    }

    /**
     * Stops each cell once the 95% confidence interval of a mean is this narrow, such as {@code latency.p99 +-2%}. A cell uses at
     * least 30 of the {@link #seeds}, and at most all of them, by default 1,000. A missed precision is reported on standard
     * error, but fails no assertion.
     */
    public Experiment until(String precision) {
        return with(copy -> copy.until = precision);
    }

    /**
     * Uses only the best fit of costs that were fitted to benchmark results. Several sets of costs can fit equally well, and
     * {@link #run} and {@link #capacity()} otherwise repeat their work for each, to report the range of the results.
     */
    public Experiment bestFitOnly() {
        return with(copy -> copy.isBestFitOnly = true);
    }

    /** Sets the number of runs that execute concurrently. Results do not depend on it. */
    public Experiment parallel(int count) {
        return with(copy -> copy.workers = Sweep.requireWorkers(count));
    }

    /**
     * Saves every run and capsule in a directory, as {@code --out} does. It may contain a sweep only with {@link #resume}. A capacity
     * search, diagnosis or tuning saves its capsules and its table.
     */
    public Experiment saveTo(Path out) {
        return with(copy -> copy.directory = out);
    }

    /** Continues the experiment in the {@link #saveTo} directory without repeating its saved runs, or starts it if there is none. */
    public Experiment resume() {
        return with(copy -> copy.isResumed = true);
    }

    /**
     * Validates every cell, then executes all runs. A failed check does not stop the experiment: it is reported on standard
     * error, its run is saved as a capsule, and {@link ExperimentResult#assertPassed} throws.
     *
     * @throws IllegalArgumentException if a cell, a metric, a threshold or the control is invalid
     */
    public ExperimentResult run() {
        return new SweepRunner(setup).run();
    }

    /**
     * Finds the highest offered load that meets the {@link #threshold thresholds} in each cell and arm, as {@code lockstep saturate}
     * does. By default it uses the seeds 1 to 5, a precision of 2%, and at most a million operations per second.
     * {@code succeeded>=95%} applies unless there is a threshold on successes or failures.
     *
     * @throws IllegalArgumentException unless each workload is an open loop with a constant rate, at which the search starts
     */
    public CapacityResult capacity() {
        return capacity(SaturationPlan.DEFAULT_PRECISION, SaturationPlan.DEFAULT_MAX_RATE);
    }

    /**
     * Like {@link #capacity()}, with other limits for the search.
     *
     * @param precision the maximum relative gap between the highest passing and the lowest failing load, from 0.001 to 0.5
     * @param maxRate the upper limit of the search, in operations per second
     */
    public CapacityResult capacity(double precision, double maxRate) {
        return CapacityResult.search(setup, precision, maxRate);
    }

    /**
     * Finds the bottleneck, as {@code lockstep diagnose} does, by default with 5 seeds, or 20 with regions. The goal is higher
     * throughput for a closed loop or an overloaded cluster, and otherwise lower p99 latency.
     *
     * @throws IllegalArgumentException if the experiment has several cells, thresholds or only one seed
     * @throws java.util.concurrent.CancellationException if the thread is interrupted
     */
    public DiagnosisResult diagnose() {
        return DiagnosisResult.run(setup, null, false);
    }

    /** Like {@link #diagnose()}, for what keeps a metric from being higher. */
    public DiagnosisResult diagnoseLow(Metric metric) {
        return DiagnosisResult.run(setup, metric, true);
    }

    /** Like {@link #diagnose()}, for what keeps a metric from being lower. */
    public DiagnosisResult diagnoseHigh(Metric metric) {
        return DiagnosisResult.run(setup, metric, false);
    }

    /**
     * Prepares a search for better parameter values under this experiment's thresholds, by default with seeds 1 to 5.
     *
     * @throws IllegalArgumentException if the experiment has several cells
     */
    public TuningExperiment tuning() {
        return TuningExperiment.of(setup);
    }

    /**
     * Runs every cell and arm, and saves all their metrics as {@code lockstep baseline save} does. The baseline gates on the
     * metrics of {@link #measure}, or else on the headline metrics. Unless {@link #seeds} are set, it takes 3 to 100, as those metrics need. If
     * a check fails or remains undecided, the file is left as it was, and the result does not pass.
     *
     * @throws IllegalArgumentException if the file cannot be written
     */
    public BaselineResult saveBaseline(Path file) {
        return BaselineGate.save(setup, file);
    }

    /** Like {@link #compareWithBaseline(Path, double)}, with a tolerance of 5 %. */
    public BaselineResult compareWithBaseline(Path file) {
        return compareWithBaseline(file, BaselineComparison.DEFAULT_TOLERANCE);
    }

    /**
     * Runs every cell and arm with the seeds of a baseline, and compares them with it as {@code lockstep baseline compare} does.
     * If the baseline is of another runtime revision, a case whose runs differ is not compared, and does not pass.
     * It gates on the metrics of {@link #measure}, or else on those that the file names, and only lists other changes. The metrics
     * are simulated, so real CPU time is not compared.
     *
     * <p>If the system property {@code lockstep.saveBaseline} is {@code true}, this saves the baseline instead, and the result does
     * not pass.
     *
     * @param tolerance the fraction by which a metric may be worse, at least 0 and below 1
     * @throws IllegalArgumentException if the file is missing or corrupted, has other seeds, or has none of the cells
     */
    public BaselineResult compareWithBaseline(Path file, double tolerance) {
        return BaselineGate.compare(setup, file, tolerance, false);
    }

    /** Like {@link #compareWithBaseline(Path, double)}, but gates on every metric, whatever the file or {@link #measure} selects. */
    public BaselineResult compareAllMetricsWithBaseline(Path file, double tolerance) {
        return BaselineGate.compare(setup, file, tolerance, true);
    }

    /**
     * Measures every cell and arm on real threads, as {@code lockstep real} does, and simulates it for comparison. Runs take
     * wall-clock time and execute one at a time, also across concurrent callers, so the default is only seed 1. The expected
     * duration, failed checks, crossed thresholds and interference from other processes are reported on standard error.
     *
     * @throws IllegalArgumentException before the first run, if any cell has a feature that real threads lack
     * @throws java.util.concurrent.CancellationException if the calling thread is interrupted
     */
    public RealThreadsResult runOnThreads() {
        return runOnThreads(RealThreads.defaults());
    }

    /** Like {@link #runOnThreads()}, with options such as TCP and files. */
    public RealThreadsResult runOnThreads(RealThreads options) {
        return RealThreadsResult.run(setup, options);
    }

    private Experiment with(Grid changed) {
        return with(copy -> copy.grid = changed);
    }

    private Experiment with(Consumer<Setup> change) {
        Setup copy = setup.copy();
        change.accept(copy);
        return new Experiment(copy);
    }
}
