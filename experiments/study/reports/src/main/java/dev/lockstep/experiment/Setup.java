package dev.lockstep.experiment;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Design;
import dev.lockstep.sweep.InvalidSweepException;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.StoredSweep;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepMetrics;
import dev.lockstep.sweep.SweepParameter;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.Variant;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One experiment: what the methods of an {@link Experiment}, or the options of a command, have set. It is changed only right after
 * {@link #copy}. Its base scenario may be invalid until the parameters apply.
 */
@Internal
public final class Setup {

    Grid grid;

    @Nullable
    Seeds seeds;

    List<Metric> measured = List.of();

    /** The metrics that a command line names. */
    private MetricSelection named = MetricSelection.NONE;

    List<String> thresholds = List.of();
    List<Map.Entry<String, Object>> control = List.of();

    @Nullable
    Integer workers;

    @Nullable
    Path directory;

    boolean isResumed;
    boolean isBestFitOnly;
    Design design = Design.GRID;
    List<String> constraints = List.of();

    @Nullable
    String until;

    Setup(Grid grid) {
        this.grid = grid;
    }

    /**
     * Returns the experiment of a command line, with one cell.
     *
     * @param name the name of the first arm, if others are added
     * @param experiment what executes the runs if a parameter of its own is varied, or null
     */
    public static Setup of(ScenarioTree base, String name, @Nullable CatalogEntry experiment) {
        return new Setup(new Grid(base, name, experiment, List.of(), List.of(), List.of()));
    }

    /** Returns a copy with another parameter. */
    public Setup varying(SweepParameter parameter) {
        return with(grid.appending(Parameter.of(parameter)));
    }

    /** Returns a copy with another arm, which may equal the base scenario from which it is made. */
    public Setup withArm(String name, UnaryOperator<ScenarioTree> scenario) {
        return with(grid.appending(new Grid.Arm(name, (base, fixed) -> scenario.apply(base), true)));
    }

    /** Returns a copy with another variant of all arms. */
    public Setup withVariant(Variant variant) {
        return with(grid.appending(variant));
    }

    /** Returns a copy with the other options of a command line. Without seeds, the verb's default applies. */
    public Setup withOptions(
            @Nullable Seeds chosen, MetricSelection metrics, List<String> bounds, int parallel, @Nullable Path out) {
        Setup copy = withThresholds(bounds);
        copy.seeds = chosen;
        copy.named = metrics;
        copy.workers = parallel;
        copy.directory = out;
        return copy;
    }

    /** Returns a copy with these thresholds instead of its own. */
    public Setup withThresholds(List<String> bounds) {
        Setup copy = copy();
        copy.thresholds = List.copyOf(bounds);
        return copy;
    }

    private Setup with(Grid changed) {
        Setup copy = copy();
        copy.grid = changed;
        return copy;
    }

    Setup copy() {
        Setup copy = new Setup(grid);
        copy.seeds = seeds;
        copy.measured = measured;
        copy.named = named;
        copy.thresholds = thresholds;
        copy.control = control;
        copy.workers = workers;
        copy.directory = directory;
        copy.isResumed = isResumed;
        copy.isBestFitOnly = isBestFitOnly;
        copy.design = design;
        copy.constraints = constraints;
        copy.until = until;
        return copy;
    }

    public List<String> thresholds() {
        return thresholds;
    }

    /** Returns the directory in which to save the results, or null. */
    public @Nullable Path directory() {
        return directory;
    }

    /** Returns the measured metrics. */
    public MetricSelection selection() {
        MetricSelection selection = named;
        for (Metric metric : measured) {
            selection = selection.with(metric);
        }
        return selection;
    }

    /** Returns the names of the measured metrics. */
    public List<String> metrics() {
        return selection().names();
    }

    /** Rejects a measured metric that no run of the plan computes. The registry has better advice for those of real runs. */
    void requireComputed(SweepPlan plan, MetricRegistry known) {
        metrics().stream().filter(ResourceMetrics::isResource).forEach(known::require);
        known.requireComputed(measured, plan.cells().get(0).scenario());
    }

    private SweepExecution measuring(SweepExecution execution) {
        SweepExecution measuring = execution.measuring(selection());
        List<String> unknown = SweepMetrics.unknown(named.names(), measuring);
        if (!unknown.isEmpty()) {
            throw new InvalidSweepException(unknown);
        }
        requireComputed(measuring.plan(), measuring.plan().metrics());
        return measuring;
    }

    /** Returns the chosen seeds, or else those from 1 to {@code last}. */
    public Seeds seedsOrFirst(long last) {
        return Objects.requireNonNullElse(seeds, Seeds.range(1, last));
    }

    public int workers() {
        return Objects.requireNonNullElse(workers, Runtime.getRuntime().availableProcessors());
    }

    /** Selects the cells by the design and the constraints, and validates their scenarios and the simulated metrics. */
    public SweepExecution prepare(Seeds runSeeds) {
        return measuring(cells(runSeeds));
    }

    /** Like {@link #prepare(Seeds)}, without the measured metrics. */
    public SweepExecution cells(Seeds runSeeds) {
        ScenarioTree base = grid.base();
        if (isResumed && directory != null) {
            base = StoredSweep.resumedBase(directory, base);
        }
        Sweep sweep = grid.sweep(base)
                .seeds(runSeeds)
                .parallel(workers())
                .design(design)
                .until(until);
        if (has(Setting.RANGE) && design.kind() == Design.Kind.GRID) {
            throw new IllegalArgumentException(
                    "varyBetween requires a design that samples the range, such as design(Design.Kind.SOBOL, 40)");
        }
        constraints.forEach(sweep::constraint);
        return grid.requireDifferent(sweep.prepare());
    }

    /** Returns the cells as a sweep, for a command that has its own options for the rest. */
    public Sweep sweep() {
        return grid.sweep(grid.base());
    }

    /** Rejects the settings that a Java method refuses, and names what applies them. */
    void requireApplied(Verb verb, String method) {
        for (Setting setting : Setting.values()) {
            verb.refusal(setting)
                    .ifPresent(instead ->
                            reject(setting, method + ", which " + instead.reason() + "; " + advice(verb, instead)));
        }
    }

    private static String advice(Verb verb, Verb.Instead instead) {
        String option = instead.option();
        if (option != null) {
            return "use " + verb.method() + "." + option.substring("--".length()) + "(...)";
        }
        return instead.verb() == verb ? "leave it out" : "use " + instead.verb().method();
    }

    private void reject(Setting setting, String other) {
        if (has(setting)) {
            throw new IllegalArgumentException(setting.method() + " must not be combined with " + other);
        }
    }

    private boolean has(Setting setting) {
        return switch (setting) {
            case SCENARIO -> true;
            case ARM -> grid.isComparison();
            case LIST -> grid.parameters().stream().anyMatch(parameter -> !parameter.isFixedField());
            case SET -> grid.parameters().stream().anyMatch(Parameter::isFixedField);
            case SEEDS -> seeds != null;
            case MEASURE -> !metrics().isEmpty();
            case THRESHOLD -> !thresholds.isEmpty();
            case PARALLEL -> workers != null;
            case OUT -> directory != null;
            case CONTROL -> !control.isEmpty();
            case RANGE -> grid.parameters().stream().anyMatch(Parameter::isRange);
            case DESIGN -> !design.equals(Design.GRID);
            case CONSTRAINT -> !constraints.isEmpty();
            case UNTIL -> until != null;
            case RESUME -> isResumed;
            // In Java, these belong to the scenario or to the result.
            case PROTOCOL, DURATION, REAL_THREADS, EXPORT, REPORT, PLOT -> false;
        };
    }
}
