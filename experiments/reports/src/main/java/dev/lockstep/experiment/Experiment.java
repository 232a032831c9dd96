package dev.lockstep.experiment;

import dev.lockstep.analysis.Questions;
import dev.lockstep.analysis.SweepAnalysis;
import dev.lockstep.comparison.ArmComparison;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.report.ComparisonOutput;
import dev.lockstep.report.GridOutput;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioBuilder;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepMetrics;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 *         .assertPassed();
 * }</pre>
 *
 * <p>Instances are immutable: each method returns a copy. Bad arguments cause an {@link IllegalArgumentException}, at the
 * latest in {@link #run} before the first simulation starts.
 */
public final class Experiment {

    final Setup setup;

    private Experiment(Setup setup) {
        this.setup = setup;
    }

    /** Returns an experiment on the given scenario that uses seeds 1 to 10 and all cores. */
    public static Experiment of(Scenario scenario) {
        return new Experiment(new Setup(new Grid(scenario, List.of(), List.of())));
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
                new Grid.Arm(arm, (base, fixed) -> ScenarioTree.of(other).with(fixed))));
    }

    /** Adds an arm that is a modified copy of the first scenario. */
    public Experiment compareWith(String arm, UnaryOperator<ScenarioBuilder> change) {
        return with(setup.grid.with(new Grid.Arm(
                arm,
                (base, fixed) -> ScenarioTree.of(
                        change.apply(base.with(fixed).bind().toBuilder()).unvalidated()))));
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

    /** Adds metrics to print, chart and compare, which replace the defaults. Estimates are available for all metrics. */
    public Experiment measure(Metric... more) {
        List<String> all = Stream.concat(setup.metrics.stream(), Stream.of(more).map(Metric::name))
                .toList();
        return with(copy -> copy.metrics = all);
    }

    /** Sets the number of runs that execute concurrently. Results do not depend on it. */
    public Experiment parallel(int count) {
        return with(copy -> copy.workers = Sweep.requireWorkers(count));
    }

    /** Saves every run and capsule in a directory, as {@code --out} does. The directory must not already contain a sweep. */
    public Experiment saveTo(Path out) {
        return with(copy -> copy.directory = out);
    }

    /**
     * Validates every cell, then executes all runs. A failed check does not stop the experiment: it is reported on standard
     * error, its run is saved as a capsule, and {@link ExperimentResult#assertPassed} throws.
     *
     * @throws IllegalArgumentException if a cell, a metric or the control is invalid
     */
    public ExperimentResult run() {
        Grid grid = setup.grid;
        Seeds seeds = setup.seedsOrFirst(10);
        List<String> metrics = setup.metrics;
        List<Map.Entry<String, Object>> control = setup.control;
        Path directory = setup.directory;
        if ((grid.isComparison() || !control.isEmpty()) && seeds.count() < 2) {
            throw new IllegalArgumentException("seeds=" + seeds + " must be at least two seeds for a comparison");
        }
        if (grid.isComparison() && !control.isEmpty()) {
            throw new IllegalArgumentException("control=" + control
                    + " must not be combined with compareWith: arms are compared with the first scenario");
        }
        SweepExecution execution = grid.prepare(seeds, setup.workers());
        MetricRegistry known = execution.plan().metrics();
        metrics.forEach(known::require);
        if (grid.isComparison()) {
            SweepMetrics.requireShared(metrics, execution.plan().cells());
            ComparisonOutput output = new ComparisonOutput(execution, metrics, ArmComparison.SMALLEST);
            return ExperimentResult.run(grid, execution, output, () -> Optional.of(output.differences()), directory);
        }
        List<String> controlCell = control.stream()
                .map(entry -> entry.getKey() + "=" + grid.text(entry.getKey(), entry.getValue()))
                .toList();
        Questions questions = new Questions(false, List.of(), controlCell, null, false, List.of());
        SweepAnalysis analysis = new SweepAnalysis(execution.plan(), SweepMetrics.orDefaults(metrics), questions);
        return ExperimentResult.run(
                grid, execution, new GridOutput(execution, metrics, analysis), analysis::differences, directory);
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
