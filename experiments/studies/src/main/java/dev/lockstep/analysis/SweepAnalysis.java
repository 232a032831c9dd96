package dev.lockstep.analysis;

import dev.lockstep.comparison.ArmComparison;
import dev.lockstep.comparison.ControlComparison;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.sweep.Cell;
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

/** Collects what is needed of the runs of a sweep to answer {@link Questions}. Ask when all runs have ended. */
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
     * An analysis of a sweep that is to be carried out.
     *
     * @param measures names of the figures that the questions are about; one that no protocol is known to have may be that
     *     of an experiment
     * @throws InvalidInputException if a question has no answer in this plan
     */
    public SweepAnalysis(SweepPlan plan, List<String> measures, Questions questions) {
        this.plan = plan;
        this.questions = questions;
        MetricRegistry own = plan.metrics(measures);
        this.measures = own.resolve(measures).stream()
                .map(name -> ThresholdMeasure.of("--measure " + name, name, own))
                .toList();
        this.objectives = questions.pareto().isEmpty() ? List.of() : ParetoFront.objectives(questions.pareto(), own);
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
        this.precision = Optional.ofNullable(questions.until()).map(until -> Precision.parse(until, plan, own));
    }

    @Override
    public void completed(SweepRun run) {
        if (isOnCells() || questions.isSensitivity() || !objectives.isEmpty()) {
            samples.add(run);
        }
        control.ifPresent(comparison -> comparison.completed(run));
    }

    /** What was asked. */
    public Questions questions() {
        return questions;
    }

    /** How exact cells are to be; empty if all seeds are to be run. It must be told to the one who carries out the sweep. */
    public Optional<Precision> precision() {
        return precision;
    }

    /** Bootstrap intervals and quantiles, by measure, then by cell; empty if neither was asked for. */
    public List<CellEstimates> estimates() {
        List<CellEstimates> known = estimates;
        if (known == null) {
            known = estimate();
            estimates = known;
        }
        return known;
    }

    /** How the cells differ from the control; empty if none was named. */
    public Optional<ArmComparison> differences() {
        return control.map(ControlComparison::compare);
    }

    /** Which parameter explains how much of each measure that differs; empty if that was not asked. */
    public List<Sensitivity> sensitivities() {
        if (!questions.isSensitivity()) {
            return List.of();
        }
        List<Sensitivity> all = new ArrayList<>();
        List<Map<String, String>> parameters =
                plan.cells().stream().map(Cell::parameters).toList();
        for (ThresholdMeasure measure : measures) {
            double[][] values = samples.paired(plan.cells(), measure);
            if (values[0].length > 1) {
                new VarianceAnalysis(plan.varying(), parameters, values)
                        .split(measure.name())
                        .ifPresent(all::add);
            }
        }
        return all;
    }

    /** Which cells are not outdone; empty if that was not asked. */
    public Optional<ParetoFront> front() {
        return objectives.isEmpty() ? Optional.empty() : Optional.of(ParetoFront.of(objectives, plan.cells(), samples));
    }

    private boolean isOnCells() {
        return questions.isBootstrap() || !questions.quantiles().isEmpty();
    }

    private List<CellEstimates> estimate() {
        List<CellEstimates> all = new ArrayList<>();
        if (isOnCells()) {
            for (ThresholdMeasure measure : measures) {
                for (Cell cell : plan.cells()) {
                    double[] values = samples.values(cell, measure);
                    if (values.length > 0) {
                        all.add(new CellEstimates(
                                cell,
                                measure.name(),
                                questions.isBootstrap() ? Bootstrap.ofMean(values) : null,
                                questions.quantiles().stream()
                                        .map(share -> QuantileEstimate.of(values, share))
                                        .toList()));
                    }
                }
            }
        }
        return all;
    }
}
