package dev.lockstep.cli.run;

import dev.lockstep.calibration.Authenticators;
import dev.lockstep.calibration.Calibration;
import dev.lockstep.cli.CommandLines;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.Terminal;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.page.Page;
import dev.lockstep.report.PredictionError;
import dev.lockstep.report.PredictionReport;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.MeasuredParts;
import dev.lockstep.scenario.Prediction;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lockstep predict}. */
@Command(
        name = "predict",
        description =
                "Predicts in virtual time, by the costs that 'lockstep calibrate' measured, what a scenario does on real"
                        + " threads here; then runs it there, and prints the errors.%n",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        sortOptions = false,
        footer = {
            "",
            "Checks are made in virtual time only: the record that they need on threads would lengthen the pauses of the",
            "collector. 'lockstep real' makes them."
        })
public final class PredictCommand implements Callable<Integer>, RealSession.Telling {

    private final Terminal terminal;

    @Option(
            names = "--costs",
            paramLabel = "NAME",
            description =
                    "The cost model: costs/NAME.yaml, or a YAML file. If not given, the one that has the name of the"
                            + " protocol; if there is none, or the scenario has a process, the scenario's own.")
    private @Nullable String costs;

    @Mixin
    private final RealOptions options = new RealOptions();

    /** What {@code --json} prints: that of {@code real}, and the errors. */
    record Output(List<PredictionError> errors, RealResult real, Prediction virtual) {}

    public PredictCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Scenario scenario = options.scenario(terminal);
        Scenario unchecked =
                scenario.toBuilder().checks(scenario.checks().withoutAny()).build();
        return RealSession.carryOut(terminal, options, unchecked, calibrated(scenario), this);
    }

    private Scenario calibrated(Scenario scenario) {
        String protocol = scenario.protocol();
        if (costs == null && scenario.process() != null) {
            return scenario.toBuilder()
                    .costs(Authenticators.leftOut(scenario.costs()))
                    .build();
        }
        if (costs == null && !Files.exists(Path.of(MeasuredParts.file(protocol)))) {
            terminal.err()
                    .println("the costs are the scenario's own, not those of this machine, which are measured by: "
                            + CommandLines.of(List.of("calibrate", protocol)));
            return scenario;
        }
        String name = costs == null ? protocol : costs;
        String file = MeasuredParts.file(name);
        Calibration calibration = Calibration.named(name);
        if (!calibration.protocol().equals(protocol)) {
            throw new InvalidInputException(
                    file + " has the costs of " + calibration.protocol() + ", and must have those of " + protocol);
        }
        if (!calibration
                .machinery()
                .equals(options.machinery.forWarmUp(terminal.err()).toString())) {
            terminal.err().println(file + " does not fit this run: it was measured with " + calibration.machinery());
        }
        if (calibration.isDisturbed()) {
            terminal.err().println(file + " was measured while other processes were busy");
        }
        return calibration.predicting(scenario, options.machinery.hasFiles());
    }

    @Override
    public void print(Comparison comparison, PrintStream out) {
        PredictionReport.print(comparison, out);
    }

    @Override
    public Record json(Comparison comparison) {
        return new Output(PredictionError.of(comparison), comparison.real(), comparison.virtual());
    }

    @Override
    public Page page(Scenario scenario, Comparison comparison, Thresholds bounds, String command) {
        return PredictionReport.page(scenario, comparison, bounds, command);
    }
}
