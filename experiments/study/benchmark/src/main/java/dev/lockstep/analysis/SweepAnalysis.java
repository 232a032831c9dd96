package dev.lockstep.analysis;

import dev.lockstep.comparison.ArmComparison;
import dev.lockstep.comparison.ControlComparison;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.QuantileEstimate;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.threshold.ThresholdMeasure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the runs of a sweep and computes the analyses selected by {@link Questions}. Query it after all runs have
 * completed.
 */
public final class SweepAnalysis implements SweepSink {

    private final SweepPlan plan;
    private final Questions questions;
    private final List<ThresholdMeasure> measures;
    private final List<Objective> objectives;
    private final Samples samples;
    private final Optional<ControlComparison> control;
    private final Optional<Precision> precision;
    private @Nullable List<CellEstimates> estimates;

    /**
     * Creates an analysis for a sweep that has not run yet.
     *
     * @param measures the metrics to analyze; unregistered names are accepted if an experiment executes the runs
     * @throws InvalidInputException if the plan does not support a requested analysis
     */
    public SweepAnalysis(SweepPlan plan, List<String> measures, Questions questions) {
        this.plan = plan;
        this.questions = questions;
        MetricRegistry metrics = plan.metrics(measures);
        this.measures = metrics.resolve(measures).stream()
                .map(name -> ThresholdMeasure.of("--measure " + name, name, metrics))
                .toList();
        this.objectives =
                questions.pareto().isEmpty() ? List.of() : ParetoFront.objectives(questions.pareto(), metrics);
        this.samples = new Samples(
                plan,
                Stream.concat(this.measures.stream(), objectives.stream().map(Objective::measure))
                        .distinct()
                        .toList());
        if (questions.isSensitivity()
                && (plan.varying().isEmpty() || plan.seeds().count() < 2)) {
            throw new InvalidInputException(
                    "--sensitivity requires a parameter that varies and at least two seeds, such as --set nodes=3,5 --seeds 1..10");
        }
        this.control = questions.controlIn(plan).map(cell -> new ControlComparison(plan, cell, measures));
        this.precision = Optional.ofNullable(questions.until()).map(until -> Precision.parse(until, plan, metrics));
    }

    @Override
    public void completed(SweepRun run) {
        if (needsCellEstimates() || questions.isSensitivity() || !objectives.isEmpty()) {
            samples.add(run);
        }
        control.ifPresent(comparison -> comparison.completed(run));
    }

    /** Returns the requested analyses. */
    public Questions questions() {
        return questions;
    }

    /**
     * Returns the stopping rule for the target precision, or empty if all seeds are to be run. The caller must pass it
     * to the sweep's execution.
     */
    public Optional<Precision> precision() {
        return precision;
    }

    /** Returns the requested bootstrap intervals and quantiles, ordered by metric and then by cell. */
    public List<CellEstimates> estimates() {
        List<CellEstimates> known = estimates;
        if (known == null) {
            known = estimate();
            estimates = known;
        }
        return known;
    }

    /** Returns the warnings of the comparison with the control that concern these metrics. */
    public List<String> controlWarnings(List<String> shown) {
        return control.map(comparison -> comparison.warnings(shown)).orElse(List.of());
    }

    /** Returns the differences between each cell and the control, or empty if there is no control. */
    public Optional<ArmComparison> differences() {
        return control.map(ControlComparison::compare);
    }

    /**
     * Returns the variance decomposition of each metric that is not constant, or an empty list if none was requested.
     */
    public List<Sensitivity> sensitivities() {
        if (!questions.isSensitivity()) {
            return List.of();
        }
        List<Sensitivity> all = new ArrayList<>();
        List<Map<String, String>> parameters =
                plan.cells().stream().map(Cell::parameters).toList();
        for (ThresholdMeasure measure : measures) {
            double[][] values = samples.paired(plan.cells(), measure).stream()
                    .map(Samples::numbers)
                    .toArray(double[][]::new);
            if (values[0].length > 1) {
                new VarianceAnalysis(plan.varying(), parameters, values)
                        .decompose(measure.name())
                        .ifPresent(all::add);
            }
        }
        return all;
    }

    /** Returns the Pareto front, or empty if none was requested. */
    public Optional<ParetoFront> front() {
        return objectives.isEmpty() ? Optional.empty() : Optional.of(ParetoFront.of(objectives, plan.cells(), samples));
    }

    private boolean needsCellEstimates() {
        return questions.isBootstrap() || !questions.quantiles().isEmpty();
    }

    private List<CellEstimates> estimate() {
        List<CellEstimates> all = new ArrayList<>();
        if (needsCellEstimates()) {
            for (ThresholdMeasure measure : measures) {
                for (Cell cell : plan.cells()) {
                    List<Measured> values = samples.of(cell, measure);
                    if (!values.isEmpty()) {
                        all.add(new CellEstimates(
                                cell,
                                measure.name(),
                                questions.isBootstrap() && values.stream().noneMatch(Measured::isLowerBound)
                                        ? Bootstrap.ofMean(Samples.numbers(values))
                                        : null,
                                questions.quantiles().stream()
                                        .map(level -> QuantileEstimate.of(values, level))
                                        .toList()));
                    }
                }
            }
        }
        return all;
    }
}
