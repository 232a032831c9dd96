package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.settings.ExperimentParameters;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A builder for a parameter sweep, which runs a scenario for each combination of parameter values (a cell) and each
 * seed. Parameters are validated against the scenario by {@link #plan} or {@link #run}, which report all errors at
 * once.
 */
public final class Sweep {

    /** Binding this many cells takes a noticeable time. */
    @Internal
    public static final int MANY_CELLS = 300;

    private static final int MAX_WORKERS = 1_024;

    private final ScenarioTree base;
    private final List<SweepParameter> parameters = new ArrayList<>();
    private final List<ComputedAxis> computed = new ArrayList<>();
    private final List<String> constraints = new ArrayList<>();
    private final ArmGrid arms = new ArmGrid();
    private Design design = Design.GRID;
    private @Nullable CatalogEntry experiment;
    private @Nullable String until;
    private Seeds seeds = Seeds.range(1, 1);
    private Shard shard = Shard.WHOLE;
    private IntConsumer sizeListener = cells -> {};
    private int workers = Runtime.getRuntime().availableProcessors();

    private Sweep(ScenarioTree base) {
        this.base = base;
    }

    /**
     * Creates a sweep with the defaults: a single cell with the unchanged scenario, seed 1, and one worker per core.
     */
    public static Sweep of(ScenarioTree base) {
        return new Sweep(base);
    }

    /**
     * Adds a parameter. The parameter added last varies fastest.
     *
     * @param path the scenario field, such as {@code network.loss}
     * @param values the values, in YAML syntax
     * @throws InvalidInputException if there are no values, or a value is empty or duplicated
     */
    public Sweep axis(String path, String... values) {
        return axis(new Axis(path, List.of(values)));
    }

    /** Adds a parameter. The parameter added last varies fastest. */
    public Sweep axis(Axis axis) {
        return parameter(SweepParameter.of(axis));
    }

    /** Adds a parameter whose values are applied by Java code. */
    @Internal
    public Sweep axis(ComputedAxis axis) {
        computed.add(axis);
        return axis(axis.axis());
    }

    /**
     * Adds a parameter. The parameter added last varies fastest.
     *
     * @param text {@code path=value1,value2}, {@code path=0..1 step 0.1} or, for sampling designs, {@code path=0..1}
     * @throws InvalidInputException if the text is malformed
     */
    public Sweep parameter(String text) {
        return parameter(SweepParameter.parse(text));
    }

    /** Adds a parameter. The parameter added last varies fastest. */
    @Internal
    public Sweep parameter(SweepParameter parameter) {
        parameters.add(parameter);
        return this;
    }

    /** Adds an arm, which runs instead of the base scenario. The first arm is the reference of a comparison. */
    @Internal
    public Sweep arm(String name, ScenarioTree scenario) {
        arms.add(name, scenario);
        return this;
    }

    /** Adds a variant, which is applied to each arm before the parameters. */
    @Internal
    public Sweep variant(Variant variant) {
        arms.add(variant);
        return this;
    }

    /** Sets the design that selects the combinations to run. The default is the full factorial grid. */
    public Sweep design(Design design) {
        this.design = design;
        return this;
    }

    /**
     * Excludes the combinations that violate a constraint.
     *
     * @param condition a boolean expression, such as {@code options.heartbeatInterval < options.electionTimeoutMin}
     */
    public Sweep constraint(String condition) {
        constraints.add(condition);
        return this;
    }

    /**
     * Sets the experiment that executes the runs if one of its parameters ({@code experiment.*}) is varied. The
     * experiment must perform exactly one run per seed.
     */
    public Sweep experiment(CatalogEntry experiment) {
        this.experiment = experiment;
        return this;
    }

    /**
     * Runs each cell with the seeds from {@code first} to {@code last}, inclusive.
     *
     * @throws InvalidInputException if {@code first > last} or the range is too large
     */
    public Sweep seeds(long first, long last) {
        return seeds(Seeds.range(first, last));
    }

    /**
     * Records in the plan the target precision at which a cell stops receiving seeds. The caller must install the
     * matching stopping rule.
     */
    @Internal
    public Sweep until(@Nullable String precision) {
        until = precision;
        return this;
    }

    /**
     * Sets a listener that receives the number of cells, before constraints apply. It is called before the cells are
     * bound, which can take a minute.
     */
    @Internal
    public Sweep beforeBinding(IntConsumer listener) {
        sizeListener = listener;
        return this;
    }

    /** Runs each cell with the given seeds. */
    public Sweep seeds(Seeds seeds) {
        this.seeds = seeds;
        return this;
    }

    /** Makes the parameter with this path a label of the cells, which is not assigned to their scenarios. */
    void labelling(String path) {
        computed.add(ComputedAxis.ofLabel(path));
    }

    /** Restricts the sweep to one shard of its runs, so that the other shards can run on other machines. */
    public Sweep shard(Shard shard) {
        this.shard = shard;
        return this;
    }

    /**
     * Sets the number of concurrent runs. The results do not depend on it.
     *
     * @throws InvalidInputException if {@code workers} is not between 1 and 1024
     */
    public Sweep parallel(int workers) {
        this.workers = requireWorkers(workers);
        return this;
    }

    /**
     * Validates a worker count and returns it.
     *
     * @throws InvalidInputException if {@code workers} is not between 1 and 1024
     */
    public static int requireWorkers(int workers) {
        if (workers < 1 || workers > MAX_WORKERS) {
            throw new InvalidInputException("--parallel " + workers + " must be between 1 and " + MAX_WORKERS);
        }
        return workers;
    }

    /**
     * Validates the sweep and binds the scenario of each cell, without running anything.
     *
     * @throws InvalidSweepException listing every invalid parameter
     */
    public SweepPlan plan() {
        Mistakes problems = new Mistakes();
        List<SweepParameter> distinct = distinct(problems);
        List<Constraint> conditions = new ArrayList<>();
        constraints.forEach(
                text -> problems.attempt(() -> Constraint.parse(text)).ifPresent(conditions::add));
        boolean isGrid = design.kind() == Design.Kind.GRID;
        if (isGrid) {
            distinct.forEach(parameter -> problems.attempt(parameter::axis));
        }
        Map<String, Integer> factors = new LinkedHashMap<>();
        if (isGrid) {
            distinct.forEach(parameter ->
                    factors.put(parameter.path(), Math.max(1, parameter.values().size())));
        } else {
            factors.put("cells", design.cells());
        }
        arms.axes().forEach(axis -> factors.put(axis.path(), axis.values().size()));
        problems.addAll(sizeProblems(factors, seeds));
        if (!arms.axes().isEmpty() && !shard.equals(Shard.WHOLE)) {
            problems.add(
                    "--shard must not be combined with --arm or --variant, which merge cannot rebuild; write them as lists in --set");
        }
        CellSource source = new CellSource(base, variedExperiment(), computed);
        List<Cell> cells = new ArrayList<>();
        boolean hasValues = !isGrid || distinct.stream().allMatch(parameter -> parameter.range() == null);
        if (hasValues && conditions.size() == constraints.size() && isWorthBinding(factors, problems)) {
            sizeListener.accept(cellCount(factors).intValueExact());
            problems.attempt(() -> arms.cells(base, tree -> cellsOf(tree, distinct, conditions), order(distinct)))
                    .map(source::withSharedLoad)
                    .ifPresent(cells::addAll);
        }
        if (!problems.isEmpty()) {
            throw problems.exception();
        }
        List<Axis> axes = Stream.concat(axes(distinct, cells).stream(), arms.axes().stream())
                .toList();
        return new SweepPlan(base, axes, seeds, cells, 0, choice(distinct), shard);
    }

    private List<Cell> cellsOf(ScenarioTree tree, List<SweepParameter> distinct, List<Constraint> conditions) {
        CellSource source = new CellSource(tree, variedExperiment(), computed).among(arms.protocols(base));
        return GridValidator.cells(source, new Combinations(source, distinct, conditions).of(design));
    }

    /** Orders the combinations of a grid as it generates them. Those of a sample keep their order. */
    private Comparator<Map<String, String>> order(List<SweepParameter> distinct) {
        Comparator<Map<String, String>> order = Comparator.comparingInt(any -> 0);
        for (SweepParameter parameter : design.kind() == Design.Kind.GRID ? distinct : List.<SweepParameter>of()) {
            order = order.thenComparingInt(
                    combination -> parameter.values().indexOf(combination.get(parameter.path())));
        }
        return order;
    }

    private List<SweepParameter> distinct(Mistakes problems) {
        Map<String, SweepParameter> distinct = new LinkedHashMap<>();
        for (SweepParameter parameter : parameters) {
            if (distinct.putIfAbsent(parameter.path(), parameter) != null) {
                problems.add("--set " + parameter.path() + " must appear only once; separate its values with commas");
            }
        }
        return List.copyOf(distinct.values());
    }

    /** Returns the experiment if the sweep varies one of its parameters, or else null. */
    private @Nullable CatalogEntry variedExperiment() {
        boolean isVaried =
                parameters.stream().anyMatch(parameter -> ExperimentParameters.isAssignment(parameter.path()));
        return isVaried ? experiment : null;
    }

    /** Returns an axis for each parameter, with the values that occur in the cells in order of first appearance. */
    private List<Axis> axes(List<SweepParameter> distinct, List<Cell> cells) {
        if (design.kind() == Design.Kind.GRID) {
            return distinct.stream().map(SweepParameter::axis).toList();
        }
        return distinct.stream()
                .map(SweepParameter::path)
                .map(path -> new Axis(
                        path,
                        cells.stream()
                                .map(cell -> String.valueOf(cell.parameters().get(path)))
                                .distinct()
                                .toList()))
                .toList();
    }

    private CellChoice choice(List<SweepParameter> distinct) {
        CatalogEntry varied = variedExperiment();
        return new CellChoice(
                design,
                design.kind() == Design.Kind.GRID
                        ? List.of()
                        : distinct.stream().map(SweepParameter::text).toList(),
                constraints,
                varied == null ? null : Catalog.nameOf(varied.getClass()),
                until);
    }

    /** Validates the sweep and returns an execution that the caller can start later and stop early. */
    public SweepExecution prepare() {
        CatalogEntry varied = variedExperiment();
        return new SweepExecution(plan(), workers, varied == null ? RunExecutor.SIMULATED : new ExperimentRun(varied));
    }

    /**
     * Validates and runs the sweep.
     *
     * @param sink receives each run
     * @throws InvalidSweepException listing every invalid parameter
     * @throws SweepFailedException if a run throws an exception other than a violation
     */
    public SweepResult run(SweepSink sink) {
        return prepare().run(sink);
    }

    /**
     * Returns an error message for each size limit that the grid exceeds: the number of cells and the number of runs.
     */
    private static List<String> sizeProblems(Map<String, Integer> factors, Seeds seeds) {
        List<String> problems = new ArrayList<>();
        BigInteger cells = cellCount(factors);
        List<String> texts = new ArrayList<>();
        factors.forEach((name, count) -> texts.add(count + " (" + name + ")"));
        checkAtMost(SweepPlan.MOST_CELLS, cells, "cells", texts, problems);
        texts.add(seeds.count() + " (seeds)");
        BigInteger runs = cells.multiply(BigInteger.valueOf(seeds.count()));
        checkAtMost(SweepPlan.MOST_RUNS, runs, "runs", texts, problems);
        return problems;
    }

    private static BigInteger cellCount(Map<String, Integer> factors) {
        return factors.values().stream().map(BigInteger::valueOf).reduce(BigInteger.ONE, BigInteger::multiply);
    }

    /** The cells of a small sweep are bound even if it is rejected anyway, to report all its problems at once. */
    private static boolean isWorthBinding(Map<String, Integer> factors, Mistakes problems) {
        int limit = problems.isEmpty() ? SweepPlan.MOST_CELLS : MANY_CELLS;
        return cellCount(factors).compareTo(BigInteger.valueOf(limit)) <= 0;
    }

    private static void checkAtMost(
            int max, BigInteger count, String unit, List<String> factors, List<String> problems) {
        if (count.compareTo(BigInteger.valueOf(max)) > 0) {
            problems.add(String.format(
                    Locale.ROOT,
                    "the grid has %s = %,d %s; it must have at most %,d",
                    String.join(" x ", factors),
                    count,
                    unit,
                    max));
        }
    }
}
