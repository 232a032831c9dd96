package dev.lockstep.cli.run;

import dev.lockstep.calibration.Calibration;
import dev.lockstep.calibration.CalibrationFailedException;
import dev.lockstep.calibration.Calibrator;
import dev.lockstep.calibration.fit.CostFitter;
import dev.lockstep.calibration.fit.FitResult;
import dev.lockstep.calibration.input.BenchmarkCommands;
import dev.lockstep.calibration.input.Measurements;
import dev.lockstep.cli.shared.CommandLines;
import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.OptionValues;
import dev.lockstep.cli.shared.SetOption;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.Suggestions;
import dev.lockstep.preset.Presets;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.realtime.Threads;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Summary;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.Machinery;
import dev.lockstep.scenario.MeasuredParts;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.RunFailedException;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.scenario.syntax.FormatHeader;
import dev.lockstep.store.EarlierResults;
import dev.lockstep.store.LockstepVersion;
import dev.lockstep.study.calibration.CalibrationReport;
import dev.lockstep.study.calibration.FitReport;
import dev.lockstep.views.OutcomeJson;
import dev.lockstep.views.SummaryText;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.JsonNodeFactory;

/** Implements {@code lockstep calibrate}. */
@Command(
        name = "calibrate",
        description = "Fit a cost model to the benchmark results of a real cluster, or measure the costs of a protocol"
                + " on this machine. Scenarios reference the model by name.%n",
        footer = {
            "",
            "Examples:",
            "  lockstep calibrate etcd-3.5",
            "  lockstep calibrate etcd-3.5 --measurements results.txt --members 3",
            "  lockstep calibrate pbft",
            "The first prints the benchmarks to run. The last requires an idle machine.",
            "",
            "Takes up to about a minute. Each load is also simulated with checks: if one fails, no",
            "model is written and the exit code is 1. If only an alternative fit fails, the model",
            "has a warning in its place."
        })
public final class CalibrateCommand extends Subcommand {

    private static final String ETCD = "etcd";

    @Parameters(
            paramLabel = "SYSTEM",
            description = "A name from 'lockstep list protocols', a preset such as etcd-3.5, or a scenario.")
    private String system = "";

    @Option(
            names = "--measurements",
            paramLabel = "FILE",
            arity = "1..*",
            description =
                    "Benchmark results to fit: a CSV table, or the output of etcd's benchmark, YCSB, fio and ping.")
    private List<Path> measurements = new ArrayList<>();

    @Option(
            names = "--members",
            paramLabel = "N",
            description = "The cluster size of the results that do not state one.")
    private @Nullable Integer members;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Write the model to costs/NAME.yaml, or to NAME if it ends in .yaml. Default: the"
                    + " name of the preset or protocol.")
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

    @Option(names = "--no-payloads", description = "Give values no bytes, to predict runs that have this option.")
    private boolean omitsPayloads;

    @Mixin
    private final TransportOption transport = new TransportOption();

    @Mixin
    private final SetOption changes = new SetOption();

    public CalibrateCommand(Terminal terminal) {
        super(terminal, SharedOption.JSON);
    }

    @Override
    protected int execute() {
        try {
            if (!measurements.isEmpty()) {
                fit();
            } else if (isOneOf(Presets.names()) || (!isProtocol() && isScenario())) {
                printBenchmarks();
            } else {
                measureThisMachine();
            }
            return session.isInterrupted() ? ExitCode.INTERRUPTED : ExitCode.HELD;
        } catch (CancellationException e) {
            session.err().println("interrupted: nothing was written");
            return ExitCode.INTERRUPTED;
        } catch (CalibrationFailedException e) {
            session.messages().println(e.getMessage());
            session.messages().println("A CHECK FAILED, so no model was written");
            session.printReplay(e.capsule().write(Path.of("")));
            return ExitCode.of(Judge.ofViolations(List.of(e.capsule().violation())), session);
        }
    }

    private boolean isOneOf(List<String> names) {
        return names.stream().anyMatch(known -> Suggestions.isSameName(known, system));
    }

    private boolean isProtocol() {
        return isOneOf(Protocols.all().stream().map(Protocol::name).toList());
    }

    private boolean isScenario() {
        return system.matches(".*\\.(ya?ml|json)")
                || new File(system).isFile()
                || Catalog.named(system).isPresent();
    }

    private Scenario base() {
        if (!isProtocol() && !isOneOf(Presets.names()) && isScenario()) {
            return changes.changed(system);
        }
        // an unknown version gets the advice of the presets
        boolean isPreset = !isProtocol() && (isOneOf(Presets.names()) || system.startsWith(ETCD));
        return ScenarioTree.of(
                        JsonNodeFactory.instance.objectNode().put(isPreset ? Presets.PRESET : "protocol", system))
                .with(changes.assignments())
                .bind();
    }

    private void printBenchmarks() {
        if (!CostFitter.systemOf(base()).startsWith(ETCD)) {
            throw new InvalidInputException("--measurements is missing, must name the benchmark results for " + system
                    + "; to measure this machine, name a protocol");
        }
        List<String> commands = BenchmarkCommands.text()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .toList();
        session.print(() -> Map.of("commands", commands), out -> {
            out.println("Run etcd's benchmark tool on a test cluster. It writes about 330 MB.\n");
            out.print(BenchmarkCommands.text().indent(2));
            out.println(
                    "\nSave each command with its output in a file. Add a ping between members if they are far apart. Then:\n");
            out.println("  "
                    + CommandLines.mention("calibrate " + system + " --measurements FILE --members "
                            + (members == null ? "N" : members)));
        });
    }

    private void fit() {
        for (String option : List.of("--stage", "--storage", "--transport", "--no-payloads")) {
            if (session.command().commandLine().getParseResult().hasMatchedOption(option)) {
                throw new InvalidInputException(
                        option + " must not be set with --measurements: it applies to measuring this machine");
            }
        }
        Scenario base = base();
        String model = name == null ? CostFitter.systemOf(base) : name;
        Path file = writableFile(model);
        Measurements measured = Measurements.read(measurements, members);
        session.declareRuns();
        base.presetWarnings().forEach(session::warn);
        FitResult result;
        try (ConsoleProgress progress = session.progress(ConsoleProgress.Unit.RUNS)) {
            result = session.watchingInterrupt(() -> CostFitter.fit(base, measured, progress, session::isInterrupted));
        }
        print(FitReport.of(result));
        save(model, file, result.costFile());
    }

    private void measureThisMachine() {
        if (members != null) {
            throw new InvalidInputException("--members " + members + " must be set only with --measurements");
        }
        Scenario base = base();
        String model = name == null ? base.protocol() : name;
        Path file = writableFile(model);
        if (!Files.isDirectory(storage)) {
            throw new InvalidInputException("--storage " + storage + " must be a directory");
        }
        ConsoleProgress progress = session.progress(ConsoleProgress.Unit.TIME);
        Calibrator calibrator = new Calibrator(
                base,
                () -> new Machinery(Threads.perReplica(), transport.create(session.err()), null, null)
                        .withPayloads(!omitsPayloads),
                stageTime(),
                step -> progress.printAbove(() -> printStep(step)));
        session.onInterrupt(calibrator::stop);
        printStep("this machine; to fit a real cluster, add --measurements (see '"
                + CommandLines.mention("calibrate etcd-3.5") + "')");
        Calibration calibration;
        try (progress) {
            calibration = calibrator.reportingTo(progress).execute(storage);
        } catch (RunFailedException e) {
            throw RealSession.explained(e);
        }
        print(CalibrationReport.of(calibration));
        save(
                model,
                file,
                LockstepMapper.yaml().write(FormatHeader.COSTS.prependTo(calibration, LockstepVersion.current())));
    }

    private void print(Outcome outcome) {
        session.print(
                () -> OutcomeJson.of(outcome),
                out -> new SummaryText(outcome.summary(), Summary.Layout.LEADING)
                        .lines("")
                        .forEach(out::println));
    }

    private Path writableFile(String model) {
        Path file = Path.of(MeasuredParts.file(model));
        OptionValues.requireWritable(file);
        session.files().writes(file, "--name " + model);
        return file;
    }

    private void printStep(String step) {
        session.err().println("calibrating: " + step);
    }

    private void save(String model, Path file, String text) {
        EarlierResults.replace(file, text, session.messages()::println);
        session.messages().println("model        " + file + "; use it in a scenario with 'costs: " + model + "'");
    }

    private Duration stageTime() {
        Duration time = OptionValues.duration("--stage", stage);
        if (time.toMillis() < 1 || time.toHours() >= 1) {
            throw new InvalidInputException("--stage " + stage + " must be at least 1ms and shorter than 1h");
        }
        return time;
    }
}
