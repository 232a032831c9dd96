package dev.lockstep.cli.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.lockstep.calibration.Calibration;
import dev.lockstep.calibration.CalibrationFailedException;
import dev.lockstep.calibration.Calibrator;
import dev.lockstep.cli.CommandSession.SharedOption;
import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.OptionValues;
import dev.lockstep.cli.SetOption;
import dev.lockstep.cli.Subcommand;
import dev.lockstep.cli.Terminal;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.realtime.Threads;
import dev.lockstep.report.CalibrationReport;
import dev.lockstep.scenario.Machinery;
import dev.lockstep.scenario.MeasuredParts;
import dev.lockstep.scenario.RunFailedException;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.syntax.FormatHeader;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.LockstepVersion;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep calibrate}. */
@Command(
        name = "calibrate",
        description = "Measure the cost of each message type, byte, authenticator and fsync on this machine,"
                + " and write a cost model that scenarios can reference by name.%n",
        footer = {
            "",
            "Takes about a minute and requires an idle machine. Each load is also simulated with",
            "checks: if one fails, no model is written and the exit code is 1."
        })
public final class CalibrateCommand extends Subcommand {

    @Parameters(paramLabel = "PROTOCOL", description = "A name from 'lockstep list protocols'.")
    private String protocol = "";

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Write the model to costs/NAME.yaml, or to NAME if it ends in .yaml. Default: the"
                    + " protocol name.")
    private @Nullable String name;

    @Option(
            names = "--stage",
            paramLabel = "TIME",
            description = "Measurement time per load level. Default: ${DEFAULT-VALUE}.")
    private String stage = "4s";

    @Option(
            names = "--storage",
            paramLabel = "DIR",
            description = "A directory on the disk whose fsync latency is measured. Default: the working directory.")
    private Path storage = Path.of(".");

    @Mixin
    private final TransportOption transport = new TransportOption();

    @Mixin
    private final SetOption changes = new SetOption();

    public CalibrateCommand(Terminal terminal) {
        super(terminal, SharedOption.JSON);
    }

    @Override
    protected int execute() {
        Scenario base = ScenarioTree.of(JsonNodeFactory.instance.objectNode().put("protocol", protocol))
                .with(changes.assignments())
                .bind();
        String model = name == null ? base.protocol() : name;
        Path file = Path.of(MeasuredParts.file(model));
        OptionValues.requireWritable(file);
        if (!Files.isDirectory(storage)) {
            throw new InvalidInputException("--storage " + storage + " must be a directory");
        }
        Calibrator calibrator = new Calibrator(
                base,
                () -> new Machinery(Threads.perReplica(), transport.create(session.err()), null, null),
                stageTime(),
                step -> session.err().println("calibrating: " + step));
        session.onInterrupt(calibrator::stop);
        int exitCode = calibrate(calibrator, model, file);
        return session.isInterrupted() ? ExitCode.INTERRUPTED : exitCode;
    }

    private int calibrate(Calibrator calibrator, String model, Path file) {
        Calibration calibration;
        try {
            calibration = calibrator.execute(storage);
        } catch (CancellationException e) {
            session.err().println("interrupted: nothing was written");
            return ExitCode.INTERRUPTED;
        } catch (CalibrationFailedException e) {
            session.messages().println(e.getMessage());
            session.messages().println("A CHECK FAILED, so no model was written");
            session.printReplay(e.capsule().write(Path.of("")));
            return ExitCode.ofFailure(List.of(e.capsule().violation()), session);
        } catch (RunFailedException e) {
            throw RealSession.explained(e);
        }
        session.print(() -> calibration, out -> out.println(CalibrationReport.of(calibration) + "\n"));
        AtomicFiles.write(
                file,
                LockstepMapper.yaml().write(FormatHeader.COSTS.prependTo(calibration, LockstepVersion.current())));
        PrintStream messages = session.messages();
        messages.println("model        " + file + "; use it in a scenario with 'costs: " + model + "'");
        if (calibration.isDisturbed()) {
            messages.println("Other processes competed for the CPU. Calibrate again when the machine is idle.");
        }

        return ExitCode.HELD;
    }

    private Duration stageTime() {
        Duration time = OptionValues.duration("--stage", stage);
        if (time.toMillis() < 1 || time.toHours() >= 1) {
            throw new InvalidInputException("--stage " + stage + " must be at least 1ms and shorter than 1h");
        }
        return time;
    }
}
