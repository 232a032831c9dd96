package dev.lockstep.cli.study;

import dev.lockstep.cli.JsonOption;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.OutputFolder;
import dev.lockstep.cli.ReportOption;
import dev.lockstep.cli.Terminal;
import dev.lockstep.cli.ThresholdOption;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.recording.Recorder;
import dev.lockstep.sweep.ShardedSweep;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepFolder;
import dev.lockstep.threshold.Thresholds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lockstep merge}. */
@Command(
        name = "merge",
        description =
                "Puts the shards of a sweep together, and tells what 'lockstep sweep' would have told of all runs. The"
                        + " files are the same as if there had been no shards.%n",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        sortOptions = false,
        footer = {
            "",
            "Example:",
            "  lockstep sweep study.yaml --shard 1/2 --out part-1      # and 2/2 on another machine",
            "  lockstep merge part-1 part-2 --out study"
        })
public final class MergeCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Parameters(paramLabel = "DIR", arity = "1..*", description = "The folder of each shard, in any order.")
    private List<Path> folders = new ArrayList<>();

    @Option(names = "--out", paramLabel = "DIR", required = true, description = "Where the whole sweep is kept.")
    private Path out = Path.of("");

    @Option(
            names = "--measure",
            paramLabel = "NAME",
            description = "A column of the table, in place of throughput and latency. May be repeated.")
    private List<String> measures = new ArrayList<>();

    @Mixin
    private final ThresholdOption thresholds = new ThresholdOption();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Mixin
    private final ReportOption report = new ReportOption();

    public MergeCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        SweepFolder.requireFree(out);
        try (ShardedSweep shards = ShardedSweep.open(folders)) {
            SweepExecution execution = shards.execution();
            List<String> unknown =
                    SweepMeasures.unknown(measures, execution.plan().metrics());
            if (!unknown.isEmpty() && execution.plan().choice().experiment() == null) {
                throw new InvalidInputException(unknown.get(0));
            }
            Thresholds bounds =
                    Thresholds.parse(thresholds.texts(), execution.plan().metrics());
            OutputFolder.prepare(out);
            return new SweepSession(
                            terminal, execution, new GridOutput(execution, measures), bounds, json.isGiven(), out)
                    .reportingTo(report)
                    .run(Recorder.none());
        }
    }
}
