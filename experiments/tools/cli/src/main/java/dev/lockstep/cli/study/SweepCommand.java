package dev.lockstep.cli.study;

import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExperimentOptions;
import dev.lockstep.cli.shared.ShrinkSession;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.experiment.Setting;
import dev.lockstep.experiment.Verb;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code lockstep sweep}. */
@Command(
        name = "sweep",
        description = "Run parameter combinations (cells) with the same seeds, and report each cell's mean and"
                + " 95%% confidence interval. Results do not depend on the number of workers.%n",
        footer = {
            "",
            "Examples:",
            "  lockstep sweep raft-across-regions --set nodes=3,5,7 --set network.loss=0,0.01 --seeds 1..10",
            "  lockstep sweep raft --set nodes=3..9 --set network.loss=0..0.1 --design sobol --cells 40",
            "  lockstep sweep study.yaml --out study",
            "",
            "If a check fails, the sweep continues, writes a capsule (reproduction file) to DIR/capsules or",
            "the working directory, and exits with code 1. Ctrl-C stops the sweep, saves the completed runs",
            "and exits with code 130."
        })
public final class SweepCommand extends Subcommand {

    private final ExperimentOptions inputs = accept(Verb.SWEEP)
            .describing(
                    Setting.SCENARIO,
                    "A scenario file, a sweep file, a protocol, or a name from 'lockstep list experiments'. Options"
                            + " override the fields of a sweep file.")
            .describing(
                    Setting.SET,
                    "Values of a scenario field, such as nodes=3,5,7 or network.loss='0..0.2 step 0.05'. A"
                            + " single value applies to all cells. Commas inside [], {} or quotes are part of the"
                            + " value. Experiment parameters are under 'experiment'. Repeatable; the last field varies"
                            + " fastest.")
            .describing(Setting.SEEDS, "Seeds per cell, such as 50 for 1..50, or 1,5,9..12. Default: 1..10.")
            .describing(
                    Setting.MEASURE,
                    "A metric to show as a column: a name, or a constant such as com.acme.Slo.FAST."
                            + " Repeatable. Default: the headline metrics.")
            .describing(
                    Setting.OUT, "Save every run in DIR: runs.csv, runs.jsonl, cells.csv, sweep.json and timing.csv.");

    @Mixin
    private final GridOptions grid = new GridOptions();

    @Mixin
    private final SweepOptions options = new SweepOptions();

    @Option(names = "--shrink", description = ShrinkSession.OPTION_HELP)
    private boolean shrink;

    public SweepCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.JSON, SharedOption.HISTORY, SharedOption.REPORT);
    }

    @Override
    protected int execute() {
        return new GridRun(inputs, grid, session).with(options).run(outcome -> {
            if (shrink) {
                ShrinkSession.afterFailure(session, outcome);
            }
        });
    }
}
