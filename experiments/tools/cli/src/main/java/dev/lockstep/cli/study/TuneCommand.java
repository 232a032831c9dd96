package dev.lockstep.cli.study;

import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.ExperimentOptions;
import dev.lockstep.cli.shared.OptionValues;
import dev.lockstep.cli.shared.ScenarioSource;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.experiment.Setting;
import dev.lockstep.experiment.Verb;
import dev.lockstep.history.HistoryStore;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.results.Outcome;
import dev.lockstep.runner.TuningTask;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.tuning.Hints;
import dev.lockstep.tuning.Strategy;
import dev.lockstep.tuning.TuningPlan;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code lockstep tune}. */
@Command(
        name = "tune",
        customSynopsis = "lockstep tune (--maximize=METRIC | --minimize=METRIC) [OPTIONS] SCENARIO",
        description =
                "Search for better parameter values, and report which parameters matter. A step is accepted only if"
                        + " its gain is large enough and statistically significant, and all thresholds are met.%n",
        footer = {
            "",
            "Examples:",
            "  lockstep tune my-raft.yaml --maximize throughput",
            "  lockstep tune my-raft.yaml --minimize latency.p99 --over options.replication.batchDelay=0s..20ms",
            "  lockstep tune my-raft.yaml --maximize saturation --threshold \"steady.p99 < 50ms\"",
            "",
            "Steps are compared in runs paired by seed, and the result is validated on fresh seeds. The exit",
            "code is 1 if no configuration meets the thresholds, a check fails in the scenario or the result,",
            "or any run violates safety."
        })
public final class TuneCommand extends Subcommand {

    private final ExperimentOptions inputs = accept(Verb.TUNE)
            .describing(
                    Setting.THRESHOLD,
                    "A threshold that every run must meet, such as 'latency.p99<50ms'. If the scenario crosses it, the"
                            + " search first looks for a configuration that meets it. Repeatable.")
            .describing(
                    Setting.SEEDS,
                    "Seeds per configuration, at least two. Default: 1.." + TuningPlan.DEFAULT_SEEDS + ".")
            .describing(Setting.OUT, SearchRun.OUT_HELP);

    @ArgGroup(exclusive = true, multiplicity = "1")
    private GoalOption goal = new GoalOption();

    @Option(
            names = "--over",
            paramLabel = "PATH=VALUES",
            description = "A field to tune: low..high for integers and durations, or a list a,b,c. Repeatable."
                    + " Default: the protocol's tunable options.")
    private List<String> over = new ArrayList<>();

    @Option(
            names = "--gain",
            paramLabel = "FRACTION",
            defaultValue = TuningPlan.DEFAULT_GAIN_PERCENT + "%",
            description = "Minimum improvement for a step to be accepted. Default: 5%%.")
    private String gain = "";

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            defaultValue = TuningPlan.DEFAULT_BUDGET_MINUTES + "m",
            description = "Wall-clock time limit of the search. Default: ${DEFAULT-VALUE}.")
    private String budget = "";

    @Option(
            names = "--strategy",
            paramLabel = "NAME",
            description = "model (default): a surrogate model chooses the first settings. coordinate: change one"
                    + " parameter at a time from the start.")
    private Strategy strategy = Strategy.MODEL;

    @Option(
            names = "--samples",
            paramLabel = "N",
            description = "Settings to run after the search, once each, to rank the parameters; 0 for none. Default:"
                    + " 10 per parameter, at least 30.")
    private @Nullable Integer samples;

    public TuneCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.JSON, SharedOption.HISTORY, SharedOption.REPORT);
    }

    @Override
    protected int execute() {
        Scenario changed = goal.measuredIn(inputs.scenario(MetricRegistry::of));
        ScenarioTree source = ScenarioSource.tree(inputs.entry()).with(inputs.assignments());
        TuningPlan plan = plan(changed, source);
        if (samples != null) {
            plan.requireSamples(samples);
        }
        int runsAtOnce = inputs.workers();
        KnownSetting known = known(plan, source.with(plan.loadAssignments()));
        TuningTask task = new TuningTask(plan, source, runsAtOnce, tuner -> {
            tuner.using(strategy);
            if (samples != null) {
                tuner.sampling(samples);
            }
            if (known != null) {
                session.messages().println(known.text(plan));
                tuner.tryingFirst(known.setting());
            }
        });
        Outcome outcome = SearchRun.run(task, inputs.out(), session);
        task.requireResult(Hints.OPTIONS);
        return ExitCode.of(outcome, session);
    }

    /**
     * Returns the best configuration of this scenario in the run database. A database that cannot be opened causes only
     * a warning.
     */
    private @Nullable KnownSetting known(TuningPlan plan, ScenarioTree source) {
        if (session.hasHistory()) {
            try (HistoryStore store = session.openHistory()) {
                return KnownSetting.find(store, plan, source);
            } catch (InvalidInputException e) {
                session.warn(String.valueOf(e.getMessage()));
            }
        }
        return null;
    }

    private TuningPlan plan(Scenario changed, ScenarioTree source) {
        return new TuningPlan(
                changed,
                goal.of(changed),
                inputs.thresholds(),
                TuningPlan.parseParameters(over, changed.protocol(), source, Hints.OPTIONS),
                inputs.seeds().map(Seeds::parse).orElseGet(() -> Seeds.range(1, TuningPlan.DEFAULT_SEEDS)),
                OptionValues.fraction("--gain", gain),
                OptionValues.duration("--budget", budget));
    }
}
