package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.ExperimentParameters;
import dev.lockstep.scenario.ScenarioTree;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Sets up a sweep. Nothing is checked before {@link #plan} or {@link #run}, which then tell everything at once. */
public final class Sweep {

    /** Binding this many cells takes a noticeable time. */
    @Internal
    public static final int MANY_CELLS = 300;

    private static final int MOST_WORKERS = 1_024;

    private final ScenarioTree base;
    private final List<SweepParameter> parameters = new ArrayList<>();
    private final List<ComputedAxis> computed = new ArrayList<>();
    private final List<String> constraints = new ArrayList<>();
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

    /** Starts with one cell, the scenario as it is; with seed 1; and with all cores. */
    public static Sweep of(ScenarioTree base) {
        return new Sweep(base);
    }

    /**
     * Adds a parameter; the one added last varies fastest.
     *
     * @param path the field of the scenario, such as {@code network.loss}
     * @param values its values, as YAML
     * @throws InvalidInputException if there is no value, an empty one, or one twice
     */
    public Sweep axis(String path, String... values) {
        return axis(new Axis(path, List.of(values)));
    }

    /** Adds a parameter; the one added last varies fastest. */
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
     * Adds a parameter; the one added last varies fastest.
     *
     * @param text {@code path=value1,value2}, {@code path=0..1 step 0.1}, or, for designs that draw, {@code path=0..1}
     * @throws InvalidInputException naming the parameter and what is wrong
     */
    public Sweep parameter(String text) {
        return parameter(SweepParameter.parse(text));
    }

    /** Adds a parameter; the one added last varies fastest. */
    @Internal
    public Sweep parameter(SweepParameter parameter) {
        parameters.add(parameter);
        return this;
    }

    /** Chooses which combinations of values are run, in place of all of them. */
    public Sweep design(Design design) {
        this.design = design;
        return this;
    }

    /**
     * Leaves out the combinations that do not meet a condition.
     *
     * @param condition such as {@code options.heartbeatInterval < options.electionTimeoutMin}
     */
    public Sweep constraint(String condition) {
        constraints.add(condition);
        return this;
    }

    /**
     * Lets an experiment carry out the runs if a parameter of its own, {@code experiment.*}, is varied. It must make one run
     * for each seed.
     */
    public Sweep experiment(CatalogEntry experiment) {
        this.experiment = experiment;
        return this;
    }

    /**
     * Gives each cell the seeds from one to another, both included.
     *
     * @throws InvalidInputException if the first is above the last, or there are too many
     */
    public Sweep seeds(long first, long last) {
        return seeds(Seeds.range(first, last));
    }

    /** Notes how exact a mean must be for a cell to get no more seeds. Whoever carries the sweep out sees to it. */
    @Internal
    public Sweep until(@Nullable String precision) {
        until = precision;
        return this;
    }

    /** Passes the number of cells, before constraints, to a listener before they are bound, which can take a minute. */
    @Internal
    public Sweep beforeBinding(IntConsumer listener) {
        sizeListener = listener;
        return this;
    }

    /** Gives each cell these seeds. */
    public Sweep seeds(Seeds seeds) {
        this.seeds = seeds;
        return this;
    }

    /** Carries out a part of the runs only, so that others can be carried out elsewhere. */
    public Sweep shard(Shard shard) {
        this.shard = shard;
        return this;
    }

    /**
     * How many runs take place at the same time; the results do not depend on it.
     *
     * @throws InvalidInputException if the number is not between 1 and 1024
     */
    public Sweep parallel(int workers) {
        this.workers = requireWorkers(workers);
        return this;
    }

    /**
     * Returns this number of runs at the same time.
     *
     * @throws InvalidInputException if there cannot be so many
     */
    public static int requireWorkers(int workers) {
        if (workers < 1 || workers > MOST_WORKERS) {
            throw new InvalidInputException("--parallel " + workers + " must be between 1 and " + MOST_WORKERS);
        }
        return workers;
    }

    /**
     * Checks everything: binds the scenario of each cell.
     *
     * @throws InvalidSweepException naming every parameter that cannot be used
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
        problems.addAll(sizeProblems(factors, seeds));
        CellSource source = new CellSource(base, variedExperiment(), computed);
        List<Cell> cells = new ArrayList<>();
        boolean hasValues = !isGrid || distinct.stream().allMatch(parameter -> parameter.range() == null);
        if (hasValues && conditions.size() == constraints.size() && isWorthBinding(factors, problems)) {
            sizeListener.accept(cellCount(factors).intValueExact());
            problems.attempt(() -> GridCheck.cells(source, new Combinations(source, distinct, conditions).of(design)))
                    .ifPresent(cells::addAll);
        }
        if (!problems.isEmpty()) {
            throw problems.exception();
        }
        return new SweepPlan(base, axes(distinct, cells), seeds, cells, 0, choice(distinct), shard);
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

    /** The experiment, if a parameter of its own is among those of the sweep. */
    private @Nullable CatalogEntry variedExperiment() {
        boolean isVaried =
                parameters.stream().anyMatch(parameter -> ExperimentParameters.isAssignment(parameter.path()));
        return isVaried ? experiment : null;
    }

    /** The parameters with the values that cells have, in the order in which they come up. */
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
                varied == null ? null : varied.name(),
                until);
    }

    /** Checks everything, for somebody who wants to run it later, or to be able to stop it. */
    public SweepExecution prepare() {
        CatalogEntry varied = variedExperiment();
        return new SweepExecution(plan(), workers, varied == null ? SingleRun.SIMULATED : new ExperimentRun(varied));
    }

    /**
     * Checks everything and runs it.
     *
     * @param sink is told of each run
     * @throws InvalidSweepException naming every parameter that cannot be used
     * @throws SweepFailedException if a run failed with an exception that is no violation
     */
    public SweepResult run(SweepSink sink) {
        return prepare().run(sink);
    }

    /** What is wrong with the size of a grid, and of the sweep over it; nothing if both are allowed. */
    static List<String> sizeProblems(List<Axis> grid, Seeds seeds) {
        Map<String, Integer> factors = new LinkedHashMap<>();
        grid.forEach(axis -> factors.put(axis.path(), axis.values().size()));
        return sizeProblems(factors, seeds);
    }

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
            int most, BigInteger count, String unit, List<String> factors, List<String> problems) {
        if (count.compareTo(BigInteger.valueOf(most)) > 0) {
            problems.add(String.format(
                    Locale.ROOT,
                    "the grid has %s = %,d %s; it must have at most %,d",
                    String.join(" x ", factors),
                    count,
                    unit,
                    most));
        }
    }
}
