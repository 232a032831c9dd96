package dev.lockstep.cli.study;

import dev.lockstep.analysis.Questions;
import dev.lockstep.analysis.SweepAnalysis;
import dev.lockstep.study.sweep.SweepStudy;
import dev.lockstep.sweep.Mistakes;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepMetrics;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for statistical analyses of a sweep, beyond the cell means. */
final class AnalysisOptions {

    @Option(
            names = "--bootstrap",
            description = "Show bootstrap (BCa) confidence intervals in addition to Student's t intervals. Useful"
                    + " for skewed metrics.")
    private boolean isBootstrap;

    @Option(
            names = "--quantile",
            paramLabel = "FRACTION",
            split = ",",
            description = "Show these quantiles across seeds with confidence intervals, such as 0.5,0.9.")
    private List<Double> quantiles = new ArrayList<>();

    @Option(
            names = "--until",
            paramLabel = "'METRIC +-N%%'",
            description = "Stop each cell once the 95%% confidence interval of the mean is this narrow, such as"
                    + " \"latency.p99 +-2%%\". Uses at least 30 seeds.")
    private @Nullable String until;

    @Option(
            names = "--control",
            paramLabel = "PATH=VALUE",
            description = "Compare every cell with this control cell, paired by seed, such as nodes=3. Repeat for"
                    + " each parameter.")
    private List<String> control = new ArrayList<>();

    @Option(
            names = "--sensitivity",
            description = "Show the fraction of each metric's variance that each parameter explains.")
    private boolean isSensitivity;

    @Option(
            names = "--pareto",
            paramLabel = "METRIC",
            split = ",",
            description =
                    "Show the Pareto front of two metrics, such as throughput,latency.p99. Prefix a metric with + to"
                            + " maximize it or - to minimize it. Default: its better direction.")
    private List<String> pareto = new ArrayList<>();

    @Option(
            names = "--parquet",
            description = "Also write DIR/runs.parquet, with typed columns for DuckDB, pandas and Spark.")
    private boolean isParquet;

    /**
     * Validates the analysis options against the planned sweep and collects any errors.
     *
     * @param out the sweep's output directory, or null
     */
    void check(SweepExecution execution, List<String> measures, @Nullable Path out, Mistakes problems) {
        List<String> known = SweepMetrics.orDefaults(measures).stream()
                .filter(name -> SweepMetrics.unknown(List.of(name), execution).isEmpty())
                .toList();
        if (!control.isEmpty() && SweepStudy.comparesArms(execution.plan())) {
            problems.add("--control must not be combined with --arm: arms are compared with the first");
        }
        if (isParquet && out == null) {
            problems.add("--parquet requires --out DIR");
        }
        // validate each option separately, so that all errors are reported at once
        Stream.<Supplier<Questions>>of(
                        () -> new Questions(false, quantiles, List.of(), null, false, List.of()),
                        () -> new Questions(false, List.of(), control, null, false, List.of()),
                        () -> new Questions(false, List.of(), List.of(), until, false, List.of()),
                        () -> new Questions(false, List.of(), List.of(), null, isSensitivity, List.of()),
                        () -> new Questions(false, List.of(), List.of(), null, false, pareto))
                .forEach(
                        question -> problems.attempt(() -> new SweepAnalysis(execution.plan(), known, question.get())));
    }

    /** Applies the {@code --until} stopping rule to a sweep. */
    void addTo(Sweep sweep) {
        sweep.until(until);
    }

    Questions questions() {
        return new Questions(isBootstrap, quantiles, control, until, isSensitivity, pareto);
    }

    boolean isParquet() {
        return isParquet;
    }
}
