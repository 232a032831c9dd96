package dev.lockstep.cli.study;

import dev.lockstep.cli.failure.ExplorationMerge;
import dev.lockstep.cli.shared.CommandEntryPoint;
import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.cli.shared.ThresholdOption;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricConstants;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.runner.SweepTask;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.study.sweep.SweepStudy;
import dev.lockstep.sweep.ShardedSweep;
import dev.lockstep.sweep.StoredThresholds;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepFolder;
import dev.lockstep.sweep.SweepMetrics;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.threshold.Thresholds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep merge}. */
@Command(
        name = "merge",
        description = "Combine the shards of a sweep or an exploration. The report and files of a sweep are the"
                + " same as without shards.%n",
        footer = {
            "",
            "Example:",
            "  lockstep sweep study.yaml --shard 1/2 --out part-1",
            "  lockstep sweep study.yaml --shard 2/2 --out part-2",
            "  lockstep merge part-1 part-2 --out study"
        })
public final class MergeCommand extends Subcommand {

    @Parameters(paramLabel = "DIR", arity = "1..*", description = "The shard directories, in any order.")
    private List<Path> folders = new ArrayList<>();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            required = true,
            description = "Output directory for the merged results. Required.")
    private Path out = Path.of("");

    @Option(
            names = "--measure",
            paramLabel = "NAME",
            description = "A metric to show as a column. Repeatable. Default: the headline metrics.")
    private List<String> measures = new ArrayList<>();

    @Mixin
    private final ThresholdOption thresholds = new ThresholdOption();

    public MergeCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.JSON, SharedOption.PLOT, SharedOption.REPORT);
    }

    @Override
    protected int execute() {
        session.requireOutputNotInUse(out);
        if (ExplorationMerge.appliesTo(folders)) {
            if (!measures.isEmpty()
                    || !thresholds.texts().isEmpty()
                    || !session.reports().files().isEmpty()
                    || session.command().commandLine().getParseResult().hasMatchedOption("--plot")) {
                throw new InvalidInputException(
                        "--measure, --threshold, --report and --plot must not be set for the shards of an exploration");
            }
            return ExplorationMerge.run(folders, out, session);
        }
        session.reports()
                .rejectRecordedWith("merge; merge without it, then add it to the sweep's own command, with --out " + out
                        + " --resume");
        SweepFolder.requireFree(out);
        try (ShardedSweep shards = ShardedSweep.open(folders)) {
            MetricSelection selection = session.reports()
                    .recording(MetricConstants.select(measures, shards.plan()::metrics), shards.plan()::metrics);
            measures = selection.names();
            shards.measure(selection);
            SweepPlan plan = shards.plan();
            List<String> unknown = SweepMetrics.unknown(measures, plan.metrics());
            if (!unknown.isEmpty() && plan.choice().experiment() == null) {
                throw new InvalidInputException(unknown.get(0));
            }
            List<String> ofShards = StoredThresholds.read(folders);
            List<String> texts = thresholds.texts().isEmpty() ? ofShards : thresholds.texts();
            MetricRegistry metrics = Thresholds.withMetricsOf(ofShards, plan.metrics());
            Thresholds bounds = Thresholds.parse(texts, metrics);
            ofShards.stream()
                    .filter(text -> !texts.contains(text))
                    .forEach(text -> session.messages()
                            .println("note: --threshold replaces " + text + " of the shards, which is not evaluated"));
            session.claimOutput(out);
            Thresholds own =
                    Thresholds.parse(ofShards.stream().filter(texts::contains).toList(), metrics);
            SweepExecution execution =
                    shards.gating(bounds.metrics(), own.metrics()).execution(out, session::status);
            SweepTask task = new SweepTask(execution, new SweepStudy(execution, measures))
                    .evaluating(bounds)
                    .savingTo(out, false);
            return ExitCode.of(CommandEntryPoint.run(task, session), session);
        }
    }
}
