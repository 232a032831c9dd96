package dev.lockstep.cli.failure;

import dev.lockstep.cli.CommandLines;
import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.Interruption;
import dev.lockstep.cli.JsonOption;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.Notes;
import dev.lockstep.cli.OutputFolder;
import dev.lockstep.cli.ProgressDisplay;
import dev.lockstep.cli.Terminal;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.explore.HuntPlan;
import dev.lockstep.explore.StrategyName;
import dev.lockstep.report.HuntReport;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.sweep.Seeds;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lockstep explore}. */
@Command(
        name = "explore",
        description =
                "Hunts for bugs: runs one seed after the other on all cores, each with faults, load and options of"
                        + " its own, and collects what fails.%n",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  lockstep explore raft",
            "  lockstep explore pbft --budget 10m --set nodes=7",
            "  lockstep explore my.yaml --seeds 1..5000",
            "",
            "The exit code is 1 if a check failed in a run."
        })
public final class ExploreCommand implements Callable<Integer> {

    private static final Duration USUAL_BUDGET = Duration.ofMinutes(1);
    private static final int MOST_JOBS = 1024;
    private static final long MOST_SEEDS = 1_000_000;

    private final Terminal terminal;

    @Parameters(
            paramLabel = "SCENARIO",
            description = "The name of a protocol, a name out of 'lockstep list', or a YAML file.")
    private String scenario = "";

    @Option(names = "--budget", paramLabel = "TIME", description = "Time on the wall; 60s if no seeds are given.")
    private @Nullable String budget;

    @Option(names = "--seeds", paramLabel = "SEEDS", description = "Runs these seeds, such as 1..1000.")
    private @Nullable String seeds;

    @Option(
            names = "--strategy",
            paramLabel = "NAME",
            description = "How runs are chosen: ${COMPLETION-CANDIDATES}; ${DEFAULT-VALUE} if not given.")
    private StrategyName strategy = StrategyName.MIXED;

    @Option(
            names = "--depth",
            paramLabel = "N",
            description = "With --strategy exhaustive, every order is tried in which servers can handle the first N"
                    + " messages among them and timers; 8 if not given.")
    private @Nullable Integer depth;

    @Option(
            names = "--crashes",
            paramLabel = "N",
            description = "With --strategy exhaustive, up to N servers crash at any point of these orders, and are back"
                    + " at once; 0 if not given.")
    private @Nullable Integer crashes;

    @Option(
            names = "--set",
            paramLabel = "PATH=VALUE",
            description = "Fixes a field of the scenario in all runs, such as nodes=7. May be repeated.")
    private List<String> assignments = new ArrayList<>();

    @Option(
            names = {"--jobs", "--parallel"},
            paramLabel = "N",
            description = "So many runs at the same time; as many as there are cores if not given.")
    private int jobs = Runtime.getRuntime().availableProcessors();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Where capsules go, and how far the hunt has come: the same command goes on from there."
                    + " Without it, capsules go into the working folder.")
    private @Nullable Path out;

    @Mixin
    private final JsonOption json = new JsonOption();

    public ExploreCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        HuntPlan plan = plan();
        if (out != null) {
            OutputFolder.prepare(out);
        }
        HuntKeeper keeper = new HuntKeeper(plan, out);
        PrintStream messages = json.messages(terminal);
        messages.println("explore   scenario " + plan.scenario().name() + "   strategy "
                + strategy.name().toLowerCase(Locale.ROOT));
        Notes.print(List.of(plan.scenario()), messages);
        try (ProgressDisplay progress = plan.budget() == null
                ? ProgressDisplay.ofSweep(terminal, !json.isGiven())
                : ProgressDisplay.ofRealRun(terminal, !json.isGiven())) {
            HuntSession session = new HuntSession(plan, keeper, messages, progress);
            try (Interruption interruption = new Interruption(session::stop)) {
                HuntReport report = session.run();
                print(report);
                if (interruption.hasHappened()) {
                    return ExitCode.INTERRUPTED;
                }
                return report.hunt().checks().status() == CheckStatus.FAILED ? ExitCode.FAILED : ExitCode.HELD;
            }
        }
    }

    private HuntPlan plan() {
        HuntSource source = HuntSource.find(scenario, assignments, strategy);
        Duration time = budget == null ? null : budget(budget);
        if (jobs < 1 || jobs > MOST_JOBS) {
            throw new InvalidInputException("--jobs " + jobs + " must be between 1 and " + MOST_JOBS);
        }
        boolean isExhaustive = strategy == StrategyName.EXHAUSTIVE;
        if (depth != null && !isExhaustive) {
            throw new InvalidInputException("--depth " + depth + " must not be set without --strategy exhaustive");
        }
        if (crashes != null && !isExhaustive) {
            throw new InvalidInputException("--crashes " + crashes + " must not be set without --strategy exhaustive");
        }
        return new HuntPlan(
                source.scenario(),
                source.pins(),
                strategy,
                seeds == null ? Seeds.range(1, isExhaustive ? 1 : MOST_SEEDS) : Seeds.parse(seeds),
                time == null && (seeds == null || isExhaustive) ? USUAL_BUDGET : time,
                depth == null ? HuntPlan.USUAL_DEPTH : depth,
                crashes == null ? 0 : crashes,
                jobs);
    }

    private void print(HuntReport report) {
        if (json.isGiven()) {
            terminal.out().println(LockstepMapper.json().write(report.toJson(CommandLines::replay)));
        } else {
            report.print(terminal.out(), CommandLines::replay);
        }
        terminal.out().flush();
    }

    private static Duration budget(String text) {
        try {
            return DurationText.parse(text);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--budget " + text + ": " + e.getMessage(), e);
        }
    }
}
