package dev.lockstep.sweep;

import dev.lockstep.metric.HeapProbing;
import dev.lockstep.metric.Metrics;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The runs of a cell on real threads, each with its simulation.
 *
 * @param notes a line for each part of the scenario that the runs did not execute as written
 */
@Internal
public record RealCell(Cell cell, List<Comparison> runs, List<String> notes) {

    /** Copies the lists. */
    public RealCell {
        runs = List.copyOf(runs);
        notes = List.copyOf(notes);
    }

    /** Returns the cell of a single run. */
    public static RealCell of(Scenario scenario, Comparison run, List<String> notes) {
        return new RealCell(Cell.of(0, Map.of(), scenario), List.of(run), notes);
    }

    /** Returns the parameters of a cell, or the name of its scenario if it has none. */
    public static String nameOf(Cell cell) {
        return cell.parameters().isEmpty() ? cell.scenario().name() : String.join(" ", cell.assignments());
    }

    /** Returns the name of this cell. */
    public String name() {
        return nameOf(cell);
    }

    /** Returns whether a check failed, on real threads or in virtual time. */
    public boolean hasFailed() {
        return runs.stream().anyMatch(run -> run.verdict().status() == CheckStatus.FAILED);
    }

    /** Returns whether other processes interfered with a run. */
    public boolean isInvalid() {
        return runs.stream().anyMatch(run -> run.real().whyInvalid().isPresent());
    }

    /** Returns whether the leak check distorted a metric. */
    public boolean isDistorted(Metric metric) {
        return runs.stream()
                .anyMatch(run -> HeapProbing.distorts(metric.name(), run.real().asRunResult()));
    }

    /** Returns the mean, if every real run has a value. The modeled CPU time stands for the measured one. */
    public Optional<Estimate> real(Metric metric) {
        Metric measured = metric.equals(Metrics.CPU_PER_OPERATION) ? Metrics.MEASURED_CPU_PER_OPERATION : metric;
        return isDistorted(metric)
                ? Optional.empty()
                : mean(measured, run -> run.real().asRunResult());
    }

    /** Returns the mean, if every simulation has a value. The measured CPU time stands for the modeled one. */
    public Optional<Estimate> simulated(Metric metric) {
        Metric modeled = metric.equals(Metrics.MEASURED_CPU_PER_OPERATION) ? Metrics.CPU_PER_OPERATION : metric;
        return mean(modeled, run -> run.virtual().result());
    }

    private Optional<Estimate> mean(Metric metric, Function<Comparison, RunResult> side) {
        List<Map<String, Measured>> values = runs.stream()
                .map(side)
                .map(run -> run.held() ? Measured.allOf(cell.scenario(), run) : Map.<String, Measured>of())
                .toList();
        return Optional.ofNullable(CellSample.means(cell.scenario(), values).get(metric.name()));
    }
}
