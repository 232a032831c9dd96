package dev.lockstep.cli.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.lockstep.calibration.Calibration;
import dev.lockstep.calibration.Calibrator;
import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.Interruption;
import dev.lockstep.cli.JsonOption;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.ReportOption;
import dev.lockstep.cli.SetOption;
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
import dev.lockstep.store.AtomicFiles;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lockstep calibrate}. */
@Command(
        name = "calibrate",
        description =
                "Measures what a protocol costs on this machine, for each kind of message, byte, authenticator and"
                        + " fsync, and writes a cost model that scenarios use by name.%n",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        sortOptions = false,
        footer = {"", "It takes about a minute, and needs a machine that does nothing else."})
public final class CalibrateCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Parameters(paramLabel = "PROTOCOL", description = "A protocol out of 'lockstep list'.")
    private String protocol = "";

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The model is written to costs/NAME.yaml, or to NAME if that ends in .yaml; the name of the"
                    + " protocol if not given.")
    private @Nullable String name;

    @Option(
            names = "--stage",
            paramLabel = "TIME",
            description = "For how long each load is measured; ${DEFAULT-VALUE} if not given.")
    private String stage = "4s";

    @Option(
            names = "--storage",
            paramLabel = "DIR",
            description = "A folder on the disk whose fsync is measured; the working folder if not given.")
    private Path storage = Path.of(".");

    @Mixin
    private final TransportOption transport = new TransportOption();

    @Mixin
    private final SetOption changes = new SetOption();

    @Mixin
    private final JsonOption json = new JsonOption();

    public CalibrateCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Scenario base = ScenarioTree.of(JsonNodeFactory.instance.objectNode().put("protocol", protocol))
                .with(changes.assignments())
                .bind();
        String model = name == null ? base.protocol() : name;
        Path file = Path.of(MeasuredParts.file(model));
        ReportOption.requireWritable(file);
        if (!Files.isDirectory(storage)) {
            throw new InvalidInputException("--storage " + storage + " must be a folder");
        }
        Calibrator calibrator = new Calibrator(
                base,
                () -> new Machinery(Threads.perReplica(), transport.create(terminal.err()), null, null),
                stageTime(),
                step -> terminal.err().println("calibrating: " + step));
        try (Interruption interruption = new Interruption(calibrator::stop)) {
            int exitCode = carryOut(calibrator, model, file);
            return interruption.hasHappened() ? ExitCode.INTERRUPTED : exitCode;
        }
    }

    private int carryOut(Calibrator calibrator, String model, Path file) {
        Calibration calibration;
        try {
            calibration = calibrator.execute(storage);
        } catch (CancellationException e) {
            terminal.err().println("interrupted: nothing was written");
            return ExitCode.INTERRUPTED;
        } catch (RunFailedException e) {
            throw RealSession.explained(e);
        }
        terminal.out()
                .println(
                        json.isGiven()
                                ? LockstepMapper.json().write(calibration)
                                : CalibrationReport.of(calibration) + "\n");
        AtomicFiles.write(file, LockstepMapper.yaml().write(calibration));
        PrintStream messages = json.messages(terminal);
        messages.println("model        " + file + "; a scenario takes it by 'costs: " + model + "'");
        if (calibration.isDisturbed()) {
            messages.println(
                    "Other processes were busy, and kept threads waiting: calibrate again when the machine is idle.");
        }
        terminal.out().flush();
        return ExitCode.HELD;
    }

    private Duration stageTime() {
        Duration time = RealTimes.time("--stage", stage);
        if (time.toMillis() < 1 || time.toHours() >= 1) {
            throw new InvalidInputException("--stage " + stage + " must be at least 1ms and shorter than 1h");
        }
        return time;
    }
}
