package dev.lockstep.cli.run;

import dev.lockstep.calibration.Calibration;
import dev.lockstep.cli.shared.CommandLines;
import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExportOption;
import dev.lockstep.cli.shared.MeasureOption;
import dev.lockstep.cli.shared.SeedOption;
import dev.lockstep.cli.shared.SetOption;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.cli.shared.ThresholdOption;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.results.Outcome;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.FittedCosts;
import dev.lockstep.scenario.MeasuredParts;
import dev.lockstep.scenario.Prediction;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.Arguments;
import dev.lockstep.study.real.PredictionError;
import dev.lockstep.study.real.PredictionReport;
import dev.lockstep.sweep.RealCell;
import dev.lockstep.threshold.Thresholds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep predict}. */
@Command(
        name = "predict",
        description = "Predict a scenario's performance on this machine with the cost model from 'lockstep"
                + " calibrate', then run it on real threads and print the prediction errors.%n",
        footer = {
            "",
            "Checks run in virtual time only, because recording events on real threads would lengthen GC",
            "pauses. Use 'lockstep real' to check a real-thread run."
        })
public final class PredictCommand extends Subcommand implements RealSession.Renderer {

    @Option(
            names = "--costs",
            paramLabel = "NAME",
            description = "Cost model: costs/NAME.yaml or a YAML file. Default: the model named after the"
                    + " protocol. If that does not exist or the scenario sets 'process', the scenario's own"
                    + " costs apply.")
    private @Nullable String costs;

    @Parameters(paramLabel = "SCENARIO", description = "A YAML file or a name from 'lockstep list experiments'.")
    private String source = "";

    @Option(names = "--duration", paramLabel = "TIME", description = RealTimes.DURATION_HELP)
    private @Nullable String duration;

    @Mixin
    private final RealOptions options = new RealOptions();

    @Mixin
    private final ThresholdOption thresholds = new ThresholdOption();

    @Mixin
    private final MeasureOption measures = new MeasureOption();

    @Mixin
    private final ExportOption export = new ExportOption();

    @Mixin
    private final SeedOption seed = new SeedOption();

    @Mixin
    private final SetOption changes = new SetOption();

    @Option(names = "--out", paramLabel = "DIR", description = RealSession.OUT_HELP)
    private @Nullable Path out;

    /** The JSON output: that of {@code real}, plus the prediction errors. */
    record Output(List<PredictionError> errors, RealResult real, Prediction virtual) {}

    public PredictCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.JSON, SharedOption.HISTORY, SharedOption.REPORT);
    }

    @Override
    protected int execute() {
        Scenario scenario = measures.applyTo(
                RealTimes.lasting(duration, changes.changed(source, seed), session.err()::println),
                MetricRegistry::ofReal);
        Scenario unchecked =
                scenario.toBuilder().checks(scenario.checks().withoutAny()).build();
        RealSession.Input input =
                new RealSession.Input(seed.value(), changes.assignments(), thresholds.texts(), export, out);
        return RealSession.run(session, input, options, unchecked, calibrated(scenario, unchecked), null, this);
    }

    private Scenario calibrated(Scenario scenario, Scenario onThreads) {
        String protocol = scenario.protocol();
        if (costs == null && FittedCosts.of(scenario).isPresent()) {
            throw new InvalidInputException(
                    "the scenario's costs were fitted to a cluster's benchmark results, so they cannot predict"
                            + " real threads on this machine. Remove them, and run: "
                            + CommandLines.of(Arguments.of("calibrate", protocol)));
        }
        if (costs == null && scenario.process() != null) {
            return scenario;
        }
        if (costs == null && !Files.exists(Path.of(MeasuredParts.file(protocol)))) {
            session.err()
                    .println("using the scenario's own costs; to measure those of this machine, run: "
                            + CommandLines.of(Arguments.of("calibrate", protocol)));
            return scenario;
        }
        String name = costs == null ? protocol : costs;
        String file = MeasuredParts.file(name);
        Calibration calibration = Calibration.named(name);
        if (!calibration.protocol().equals(protocol)) {
            throw new InvalidInputException(
                    file + " is a cost model for " + calibration.protocol() + ", but must be one for " + protocol);
        }
        calibration
                .mismatch(options.machinery.withoutFiles(session.err()), onThreads)
                .ifPresent(measured ->
                        session.err().println(file + " does not match this run: it was measured with " + measured));
        if (calibration.isDisturbed()) {
            session.err().println(file + " was measured while other processes were busy");
        }
        return calibration.predicting(scenario, options.machinery.hasFiles());
    }

    @Override
    public Outcome outcome(RealCell cell, Thresholds bounds) {
        return PredictionReport.outcome(cell, bounds);
    }

    @Override
    public Record json(Comparison comparison) {
        return new Output(PredictionError.of(comparison), comparison.real(), comparison.virtual());
    }
}
