package dev.lockstep.cli.study;

import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.ExperimentOptions;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.comparison.StoredComparison;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.ShareText;
import dev.lockstep.experiment.Setting;
import dev.lockstep.experiment.Verb;
import dev.lockstep.results.NoteReport;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Summary;
import dev.lockstep.scorecard.ScorecardBuilder;
import dev.lockstep.study.comparison.StoredStudy;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.StoredNotes;
import dev.lockstep.sweep.SweepMetrics;
import dev.lockstep.views.SummaryText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code lockstep compare}. */
@Command(
        name = "compare",
        description = "Compare protocols on a scorecard of performance, cost, availability and consistency. Or compare"
                + " scenarios in paired runs, optionally in each cell of a parameter grid, and report their"
                + " differences from the first. Both give 95%% confidence intervals.%n",
        footer = {
            "",
            "Examples:",
            "  lockstep compare raft pbft gossip",
            "  lockstep compare raft pbft --scenario my.yaml --set raft.options.persistence=BLOCKING",
            "  lockstep compare my.yaml --arm network.loss=0.01 --arm nodes=7,clients=7 --set \"faults=[]\"",
            "  lockstep compare my-raft.yaml my-pbft.yaml --seeds 1..20 --measure latencyP99Millis",
            "  lockstep compare raft-quorums pbft-quorums --set nodes=4,16,64 --seeds 1..5",
            "  lockstep compare --stored before after",
            "",
            "Arms share their random arrivals, operations and delays wherever these are comparable. The exit",
            "code is 1 if a check fails; differences do not affect it."
        })
public final class CompareCommand extends Subcommand {

    private final ExperimentOptions inputs = accept(Verb.COMPARE)
            .describing(
                    Setting.SCENARIO,
                    "Protocols and scenarios of whole servers; or YAML files or names from 'lockstep list experiments', of which the first is the reference.")
            .describing(
                    Setting.SET,
                    "Override a field in all arms. With several values, compare the arms at each value. Repeatable.")
            .describing(Setting.SEEDS, "Seeds per arm, at least two. Default: 1..10, or 1..5 in a scorecard.")
            .describing(
                    Setting.MEASURE,
                    "A metric to compare. Repeatable. Default: the headline metrics, messages and CPU.")
            .describing(
                    Setting.OUT,
                    "Save every run in DIR, in the format of 'lockstep sweep'. A scorecard saves only its page and capsules, by default in lockstep-out.");

    @Mixin
    private final GridOptions grid = new GridOptions();

    @Option(
            names = "--stored",
            paramLabel = "DIR",
            arity = "2",
            description = "Compare two sweeps saved with --out instead of running scenarios.")
    private List<Path> stored = new ArrayList<>();

    @Option(
            names = "--smallest",
            paramLabel = "FRACTION",
            defaultValue = "1%",
            description = "Minimum effect size. Smaller differences are not findings, even if statistically"
                    + " significant. Default: ${DEFAULT-VALUE}.")
    private String smallest = "";

    @Mixin
    private ScorecardOptions scorecard = new ScorecardOptions();

    public CompareCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.JSON, SharedOption.HISTORY, SharedOption.REPORT);
    }

    @Override
    protected int execute() {
        if (scorecard.applies(inputs, session)) {
            ScorecardBuilder plan = scorecard.plan(inputs).allRows(session.layout() == Summary.Layout.LEADING);
            inputs.seeds().map(Seeds::parse).ifPresent(plan::seeds);
            return ScorecardOptions.run(plan.build(), inputs.workers(), inputs.out(), session);
        } else if (!stored.isEmpty()) {
            return compareStored();
        }
        double size = share(smallest);
        requireArms();
        if (inputs.seeds().map(Seeds::parse).filter(seeds -> seeds.count() < 2).isPresent()) {
            throw new InvalidInputException("--seeds " + inputs.seeds().orElseThrow()
                    + " must be at least two: a confidence interval requires two pairs");
        }
        return new GridRun(inputs, grid, session).smallest(size).run(outcome -> {});
    }

    private static double share(String text) {
        try {
            double share = ShareText.parse("smallest", text);
            if (share >= 0) {
                return share;
            }
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--smallest " + text + ": " + e.getMessage(), e);
        }
        throw new InvalidInputException("--smallest " + text + " must be at least 0%");
    }

    private void requireArms() {
        if (inputs.scenarios().isEmpty()) {
            throw new InvalidInputException(
                    "SCENARIO is required, with a second scenario or --arm; or use --stored DIR DIR");
        }
        if (inputs.scenarios().size() == 1 && inputs.arms().isEmpty()) {
            throw new InvalidInputException("SCENARIO " + inputs.entry().name()
                    + " must be compared with something: name a second scenario, or a change such as --arm nodes=7"
                    + (inputs.isGiven(Setting.LIST)
                            ? "; for the values of a list, "
                                    + inputs.rewritten().as(Verb.SWEEP).advice()
                            : ""));
        }
    }

    private int compareStored() {
        inputs.rejectExportsWith("--stored; add it to the sweep's own command, with --resume");
        if (inputs.isGiven(Setting.THRESHOLD)) {
            throw new InvalidInputException(
                    "--threshold cannot be combined with --stored; add it to the sweep's own command, with --resume");
        }
        if (!inputs.scenarios().isEmpty()
                || !inputs.arms().isEmpty()
                || !inputs.assignments().isEmpty()
                || grid.areGiven()
                || inputs.out() != null) {
            throw new InvalidInputException(
                    "--stored " + stored.get(0) + " " + stored.get(1)
                            + " must not be combined with SCENARIO, --arm, --set, --duration, --variant, --constraint, --resume or --out");
        }
        StoredComparison comparison = new StoredComparison(stored.get(0), stored.get(1));
        List<String> measures =
                inputs.selection(inputs.measures(), comparison::metrics).names();
        List<String> unknown = SweepMetrics.unknown(measures, comparison.metrics());
        if (!unknown.isEmpty()) {
            throw new InvalidInputException(unknown.get(0));
        }
        Outcome outcome = new StoredStudy(comparison, measures, share(smallest))
                .outcome(new NoteReport(StoredNotes.read(stored)));
        session.reports().require(names -> Optional.of(outcome.table(names)), List.of());
        new SummaryText(outcome.summary(), session.layout()).setUp().forEach(session::status);
        session.print(outcome);
        return ExitCode.of(outcome.verdict(), session);
    }
}
