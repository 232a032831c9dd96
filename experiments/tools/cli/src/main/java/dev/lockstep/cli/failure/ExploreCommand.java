package dev.lockstep.cli.failure;

import dev.lockstep.cli.shared.CommandLines;
import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.DistributionOptions;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.OptionValues;
import dev.lockstep.cli.shared.ScenarioSource;
import dev.lockstep.cli.shared.SeedOption;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.cli.shared.Workers;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.data.Suggestions;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.hunt.ExploredCode;
import dev.lockstep.explore.hunt.HuntFile;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.results.Outcome;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Cause;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.Expectations;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.scenario.results.RequiredChecks;
import dev.lockstep.scenario.syntax.TimeOverflow;
import dev.lockstep.store.Arguments;
import dev.lockstep.study.explore.HuntReport;
import dev.lockstep.study.explore.HuntReport.Sequel;
import dev.lockstep.sweep.RunPlace;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepPlan;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep explore}. */
@Command(
        name = "explore",
        description = "Search for bugs with randomized fault injection. Runs seeds in parallel, each with its"
                + " own faults, workload and options, and collects the failures.%n",
        footer = {
            "",
            "Examples:",
            "  lockstep explore raft",
            "  lockstep explore pbft --budget 10m --set nodes=7",
            "  lockstep explore my.yaml --seeds 1..5000",
            "  lockstep explore raft --budget 1h --shard 1/4 --out part-1",
            "",
            "The exit code is 1 if a check failed in a run, 2 if no run decided an enabled check, and 4 if more",
            "than one run in twenty is undecided."
        })
public final class ExploreCommand extends Subcommand {

    private static final Duration DEFAULT_BUDGET = Duration.ofMinutes(1);

    @Parameters(
            paramLabel = "SCENARIO",
            description = "A protocol, a YAML file, or a name from 'lockstep list experiments'.")
    private String scenario = "";

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            description = "Wall-clock time limit. Default: 60s, unless --seeds is given.")
    private @Nullable String budget;

    @Option(
            names = "--seeds",
            paramLabel = "SEEDS",
            description = "A number of seeds, such as 1000, or seeds such as 1001..2000.")
    private @Nullable String seeds;

    @Option(names = "--seed", paramLabel = "N", description = "Only the seed N.")
    private @Nullable String seed;

    @Option(
            names = "--strategy",
            paramLabel = "NAME",
            description =
                    "Search strategy: ${COMPLETION-CANDIDATES}. Default: guided, or that of the exploration in --out.")
    private @Nullable StrategyName strategy;

    @Option(
            names = "--depth",
            paramLabel = "N",
            description = "With --strategy exhaustive, try every interleaving of the first N inter-server messages"
                    + " and timers. Default: 8.")
    private @Nullable Integer depth;

    @Option(
            names = "--crashes",
            paramLabel = "N",
            description = "With --strategy exhaustive, inject up to N crashes with immediate restart at any point"
                    + " of an interleaving. Default: 0.")
    private @Nullable Integer crashes;

    @Option(
            names = "--set",
            paramLabel = "PATH=VALUE",
            description = "Pin a scenario field in all runs, such as nodes=7. Repeatable.")
    private List<String> assignments = new ArrayList<>();

    @Option(
            names = "--cover",
            paramLabel = "PREFIX",
            description = "Measure branch coverage only in this package or class, or 'none' to switch it off."
                    + " Repeatable. Default: all node code except general-purpose libraries.")
    private List<String> cover = new ArrayList<>();

    @Mixin
    private final Workers workers = new Workers();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Save capsules and progress in DIR; repeating the command resumes the exploration."
                    + " Default: capsules only, in the working directory.")
    private @Nullable Path out;

    @Option(names = "--fail-fast", description = "Stop at the first new failure that checks.known does not list.")
    private boolean failFast;

    @Option(names = "--strict", description = "Exit with code 4 if any run is undecided.")
    private boolean strict;

    @Mixin
    private final DistributionOptions distribution = new DistributionOptions();

    public ExploreCommand(Terminal terminal) {
        super(terminal, SharedOption.SUMMARY, SharedOption.JSON);
    }

    @Override
    protected int execute() {
        HuntPlan plan = plan();
        return TimeOverflow.guard(plan.scenario(), () -> explore(plan));
    }

    private int explore(HuntPlan plan) {
        session.claimOutput(out);
        ExplorationStore store = new ExplorationStore(plan, out, () -> ExploredCode.of(plan), RuntimeRevision.LATEST);
        PrintStream messages = session.messages();
        messages.println("explore   scenario " + plan.scenario().name() + "   strategy "
                + plan.strategy().name().toLowerCase(Locale.ROOT)
                + (plan.shard() == null ? "" : "   shard " + plan.shard().text()));
        session.notes(List.of(plan.scenario()));
        store.note().ifPresent(note -> messages.println("note: " + note));
        plan.whyNoRounds().ifPresent(reason -> messages.println("note: no run has rounds, because " + reason));
        try (RunPlace place = distribution.open();
                ConsoleProgress progress = plan.budget() == null
                        ? session.progress(ConsoleProgress.Unit.RUNS)
                        : session.progress(ConsoleProgress.Unit.TIME)) {
            ExplorationSession exploration = new ExplorationSession(plan, store, place, session, progress, failFast);
            session.onInterrupt(exploration::stop);
            HuntReport report = exploration.run();
            int exitCode =
                    print(plan, report, exploration.sequel(report, runs -> repetition(plan, runs)), strict, session);
            Optional<String> unsaved = exploration.whyUnsaved();
            unsaved.ifPresent(reason -> session.warn("the progress was not saved: " + reason));
            return unsaved.isPresent() && exitCode == ExitCode.HELD ? ExitCode.BAD_INPUT : exitCode;
        }
    }

    /** Prints the result of an exploration, and returns the exit code. */
    static int print(HuntPlan plan, HuntReport report, Sequel sequel, boolean isStrict, CommandSession session) {
        List<String> unavailable = plan.unavailableAttacks(report.hunt());
        Outcome outcome = report.outcome(CommandLines::replay, sequel, unavailable);
        plan.exclusions()
                .ifPresent(excluded -> outcome.fields(Map.of("excluded", excluded))
                        .summary()
                        .answer(List.of("excluded     " + excluded)));
        // a shard without seeds has nothing to decide
        if (plan.runs() > 0) {
            outcome.judged(new RequiredChecks(plan.scenario(), report.hunt().checks()).verdict(isStrict));
        }
        boolean hasNoRun = plan.runs() > 0 && report.hunt().runs() == 0 && plan.budget() != null;
        if (session.isInterrupted()) {
            outcome.because(new Cause.Interrupted("the exploration was interrupted"));
        } else if (hasNoRun) {
            outcome.withoutVerdict("nothing was checked");
        }
        Verdict verdict = outcome.verdict();
        session.print(outcome.fields(unavailable.isEmpty() ? Map.of() : Map.of("unavailableAttacks", unavailable)));
        if (verdict.conclusion() == Conclusion.INTERRUPTED) {
            session.reportUnfinished();
        } else if (hasNoRun) {
            throw new InvalidInputException("--budget " + DurationText.format(Objects.requireNonNull(plan.budget()))
                    + " ended before the first run did, so nothing was checked");
        } else if (verdict.isOpen()) {
            CheckSummary checks = report.hunt().checks();
            long open = Judge.openRuns(Expectations.of(plan.scenario().checks()), checks);
            session.out().flush();
            session.warn("undecided: "
                    + NumberFormats.countedOf(open, checks.runs().total(), "run")
                    + (isStrict ? ", and --strict tolerates none" : ", and only one in twenty is tolerated"));
        }
        return ExitCode.of(verdict, session);
    }

    /** Returns the command that starts this exploration anew, with a number of runs. */
    private String repetition(HuntPlan plan, long runs) {
        Arguments command =
                Arguments.of("explore", scenario).with("--seeds", "1.." + runs).with("--fail-fast");
        if (plan.strategy() != StrategyName.GUIDED) {
            command = command.with("--strategy", plan.strategy().name().toLowerCase(Locale.ROOT));
        }
        return CommandLines.withProtocols(command.withEach("--set", assignments));
    }

    private HuntPlan plan() {
        Source source = Source.find(scenario, assignments, strategy == StrategyName.EXHAUSTIVE);
        Duration time = budget == null ? null : OptionValues.duration("--budget", budget);

        boolean isExhaustive = strategy == StrategyName.EXHAUSTIVE;
        if (depth != null && !isExhaustive) {
            throw new InvalidInputException("--depth " + depth + " must not be set without --strategy exhaustive");
        }
        if (crashes != null && !isExhaustive) {
            throw new InvalidInputException("--crashes " + crashes + " must not be set without --strategy exhaustive");
        }
        if (!cover.isEmpty() && isExhaustive) {
            throw new InvalidInputException("--cover " + cover.get(0) + " must not be set with --strategy exhaustive");
        }
        if (cover.contains("none") && cover.size() > 1) {
            throw new InvalidInputException("--cover none must not be combined with another --cover");
        }
        distribution.requireOutput(out);
        if (isExhaustive) {
            distribution.rejectWith("--strategy exhaustive");
        }
        Optional<Seeds> given = SeedOption.text(seed, seeds).map(Seeds::parse);
        return new HuntPlan(
                source.scenario(),
                source.pins(),
                strategy != null
                        ? strategy
                        : HuntFile.storedStrategy(out, source.scenario().name()).orElse(StrategyName.GUIDED),
                given.orElseGet(() -> Seeds.range(1, isExhaustive ? 1 : SweepPlan.MOST_RUNS)),
                time == null && (given.isEmpty() || isExhaustive) ? DEFAULT_BUDGET : time,
                depth == null ? HuntPlan.USUAL_DEPTH : depth,
                crashes == null ? 0 : crashes,
                workers.count(),
                cover.contains("none") ? null : cover,
                distribution.shard());
    }

    /** The starting point of an exploration: a scenario, and the fields that the user has pinned. */
    private record Source(Scenario scenario, Pins pins) {

        /** Resolves a protocol name, an experiment name or a file, and applies the overrides. */
        static Source find(String name, List<String> assignments, boolean isExhaustive) {
            Optional<Protocol<?>> protocol = Protocols.all().stream()
                    .filter(known -> Suggestions.isSameName(known.name(), name))
                    .findFirst();
            if (protocol.isPresent() && Catalog.named(name).isEmpty()) {
                String known = Protocols.named(name).name();
                Scenario usual = isExhaustive ? StartingPoint.small(known) : StartingPoint.of(known, assignments);
                Scenario assigned = StartingPoint.assigned(usual, assignments);
                return new Source(assigned, Pins.of(assigned, assignments).fromName());
            }
            if (Catalog.named(name).isEmpty() && !name.contains(".") && !Files.exists(Path.of(name))) {
                throw ScenarioSource.notFound(
                        name, Protocols.all().stream().map(Protocol::name).toList());
            }
            CatalogEntry entry = ScenarioSource.find(name);
            ScenarioTree tree = ScenarioSource.tree(entry);
            Scenario changed = ScenarioSource.changed(entry, tree, assignments);

            boolean isFile = Catalog.named(name).isEmpty();
            return new Source(
                    changed, isFile ? Pins.ofFile(tree, changed, assignments) : Pins.of(changed, assignments));
        }
    }
}
