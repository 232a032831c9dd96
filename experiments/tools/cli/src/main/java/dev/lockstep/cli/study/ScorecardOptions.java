package dev.lockstep.cli.study;

import dev.lockstep.cli.shared.CommandEntryPoint;
import dev.lockstep.cli.shared.CommandLines;
import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.ExperimentOptions;
import dev.lockstep.cli.shared.OptionValues;
import dev.lockstep.cli.shared.RewrittenCommand;
import dev.lockstep.cli.shared.ScenarioSource;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Suggestions;
import dev.lockstep.experiment.Setting;
import dev.lockstep.experiment.Verb;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.runner.ScorecardTask;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scorecard.ScorecardBuilder;
import dev.lockstep.scorecard.ScorecardPlan;
import dev.lockstep.store.EarlierResults;
import dev.lockstep.sweep.Axis;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The part of {@code lockstep compare} that applies when its arguments are protocols: the scorecard. */
final class ScorecardOptions {

    private static final List<String> OWN = List.of("--scenario", "--tolerate", "--sizes", "--real");
    private static final List<String> OF_SCENARIOS = List.of(
            "--arm",
            "--variant",
            "--constraint",
            "--resume",
            "--smallest",
            "--measure",
            "--threshold",
            "--export",
            "--every");
    private static final Pattern OPTION_OF_PROTOCOL = Pattern.compile("([^.=]+)\\.(options[.=].*)", Pattern.DOTALL);
    private static final String PAGE = "scorecard.html";
    private static final Path DEFAULT_DIRECTORY = Path.of("lockstep-out");

    @Option(
            names = "--scenario",
            paramLabel = "SCENARIO",
            description = "Scorecard: take the network, disks, costs, cluster size and workload from this scenario.")
    private @Nullable String scenario;

    @Option(
            names = "--tolerate",
            paramLabel = "F",
            description =
                    "Scorecard: give each protocol the fewest nodes that tolerate F faults. Default: equal numbers of nodes.")
    private @Nullable Integer tolerated;

    @Option(
            names = "--sizes",
            paramLabel = "NODES",
            split = ",",
            description =
                    "Scorecard: the cluster sizes at which to measure scaling. Default: none, or 4,7,16 with --verbose.")
    private List<Integer> sizes = new ArrayList<>();

    @Option(names = "--real", description = "Scorecard: also measure JVM CPU, allocation and heap on real threads.")
    private boolean isReal;

    /**
     * Returns whether the arguments name protocols rather than scenarios. A scenario of the same name takes precedence.
     * One protocol with an arm stands for its default scenario.
     * The scenario of a whole server stands for a protocol if it is next to one, or if an option of the scorecard is given.
     *
     * @throws InvalidInputException if they mix both, or an option does not apply to their kind
     */
    boolean applies(ExperimentOptions inputs, CommandSession session) {
        List<String> arguments = inputs.scenarios();
        boolean isOneScenario = arguments.size() == 1
                && inputs.isGiven(Setting.ARM)
                && OWN.stream().noneMatch(option -> isGiven(option, session));
        return !isOneScenario && areProtocols(inputs, session);
    }

    private boolean areProtocols(ExperimentOptions inputs, CommandSession session) {
        List<String> arguments = inputs.scenarios();
        List<String> known = Protocols.all().stream().map(Protocol::name).toList();
        List<String> others = arguments.stream()
                .filter(argument -> isScenario(argument)
                        || known.stream().noneMatch(name -> Suggestions.isSameName(name, argument)))
                .toList();
        boolean areProtocols = others.size() < arguments.size()
                || (!others.isEmpty()
                        && OWN.stream().anyMatch(option -> isGiven(option, session))
                        && others.stream().allMatch(ScorecardOptions::isServer));
        String other = areProtocols
                ? others.stream()
                        .filter(argument -> !isServer(argument))
                        .findFirst()
                        .orElse(null)
                : null;
        if (other != null) {
            throw isScenario(other)
                    ? new InvalidInputException("arguments must be all protocols or all scenarios, but " + other
                            + " is a scenario; to compare protocols in its environment, use --scenario " + other)
                    : ScenarioSource.notFound(other, known);
        }
        for (String option : areProtocols ? OF_SCENARIOS : OWN) {
            if (isGiven(option, session)) {
                throw new InvalidInputException(option + " applies only when comparing "
                        + (areProtocols
                                ? "scenarios, not protocols; " + alternative(inputs)
                                : "protocols, such as raft pbft gossip" + onRealThreads(option, inputs)));
            }
        }
        if (areProtocols && inputs.isGiven(Setting.EXPORT)) {
            throw new InvalidInputException(inputs.typed(Setting.EXPORT)
                    + " applies only when comparing scenarios, not protocols; " + alternative(inputs));
        }
        if (areProtocols && isGiven("--stored", session)) {
            throw new InvalidInputException("--stored applies only when comparing scenarios, not protocols");
        }
        return areProtocols;
    }

    private static String onRealThreads(String option, ExperimentOptions inputs) {
        return option.equals("--real") ? "; " + inputs.rewritten().as(Verb.REAL).advice() : "";
    }

    private static boolean isScenario(String argument) {
        return Catalog.named(argument).isPresent() || new File(argument).isFile();
    }

    private static boolean isServer(String argument) {
        return isScenario(argument)
                && load(argument).deployment().capabilities().isDefinedByOptions();
    }

    private static Scenario load(String argument) {
        return ScenarioSource.changed(ScenarioSource.find(argument), List.of());
    }

    private static boolean isGiven(String option, CommandSession session) {
        return session.command().commandLine().getParseResult().hasMatchedOption(option);
    }

    /**
     * Returns a builder with these options applied. An override changes the environment, or one protocol if it has the
     * form {@code raft.options.PATH=V}.
     */
    ScorecardBuilder plan(ExperimentOptions inputs) {
        return plan(inputs.scenarios(), inputs.assignments(), () -> alternative(inputs));
    }

    /** Like {@link #plan(ExperimentOptions)}, with the advice for an assignment that a scorecard cannot apply. */
    ScorecardBuilder plan(List<String> protocols, List<String> assignments, Supplier<String> alternative) {
        ScorecardBuilder plan = new ScorecardBuilder(List.of()).real(isReal);
        for (String column : protocols) {
            if (isScenario(column)) {
                plan.addServer(load(column));
            } else {
                plan.addProtocol(column);
            }
        }
        List<String> ofEnvironment = new ArrayList<>();
        List<Matcher> ofProtocols = new ArrayList<>();
        for (String assignment : assignments) {
            Matcher matcher = OPTION_OF_PROTOCOL.matcher(assignment);
            if (matcher.matches()) {
                ofProtocols.add(matcher);
            } else {
                ofEnvironment.add(requireShared(assignment, protocols, alternative));
            }
        }
        plan.environment(
                scenario == null
                        ? ScenarioTree.of(plan.environment())
                                .with(ofEnvironment)
                                .bind()
                        : ScenarioSource.changed(ScenarioSource.find(scenario), ofEnvironment));
        for (String protocol :
                ofProtocols.stream().map(matcher -> matcher.group(1)).distinct().toList()) {
            List<String> changes = ofProtocols.stream()
                    .filter(matcher -> matcher.group(1).equals(protocol))
                    .map(matcher -> matcher.group(2))
                    .toList();
            plan.options(protocol, ScenarioTree.options(plan.options(protocol), changes));
        }
        if (tolerated != null) {
            plan.tolerating(tolerated);
        }
        return sizes.isEmpty() ? plan : plan.sizes(sizes);
    }

    private String requireShared(String assignment, List<String> protocols, Supplier<String> alternative) {
        String field = assignment.split("[.=\\[]", 2)[0].strip();
        String problem = switch (field) {
            case "options" -> "must name its protocol, as in " + protocols.get(0) + "." + assignment;
            case "protocol" -> "has no effect: the scorecard sets it for each run";
            case "duration" ->
                "has no effect: the scorecard sets it for each run; for runs of this length, " + alternative.get();
            case "nodes" -> tolerated == null ? null : "must not be combined with --tolerate";
            default -> null;
        };
        if (problem == null && Axis.parse(assignment).values().size() > 1) {
            problem = "must have one value in a scorecard"
                    + (field.equals("nodes") ? "; use --sizes for scaling, or " : "; ") + alternative.get();
        }
        if (problem != null) {
            throw new InvalidInputException("--set " + assignment + " " + problem);
        }
        return assignment;
    }

    /** Returns how to run the same protocols in one scenario. */
    private String alternative(ExperimentOptions inputs) {
        List<String> protocols = inputs.scenarios();
        if (protocols.stream().anyMatch(ScorecardOptions::isScenario)
                || inputs.assignments().stream().anyMatch(OPTION_OF_PROTOCOL.asMatchPredicate())) {
            return "write a scenario file for each, and use " + CommandLines.mention("compare FIRST.yaml SECOND.yaml");
        }
        RewrittenCommand command = inputs.rewritten().ofProtocols(protocols);
        if (scenario != null) {
            command.of(scenario).removing("--scenario");
        }
        if (isReal) {
            return command.as(Verb.REAL).advice();
        }
        OWN.forEach(command::without);
        return command.as(inputs.isGiven(Setting.ARM) ? Verb.COMPARE : Verb.SWEEP)
                .advice();
    }

    /** Runs the scorecard and returns the exit code. Its page and capsules go to {@code out}, if that is given. */
    static int run(ScorecardPlan plan, int workers, @Nullable Path out, CommandSession session) {
        Path directory = out == null ? DEFAULT_DIRECTORY : out;
        boolean needsPage = out != null || (session.reports().files().isEmpty() && !session.isJson());
        session.claimOutput(out);
        if (needsPage) {
            OptionValues.createOutputDirectory(directory);
            EarlierResults.copy(directory, List.of(PAGE), session.err()::println);
            session.reports().add(directory.resolve(PAGE));
        }
        return ExitCode.of(CommandEntryPoint.run(new ScorecardTask(plan, workers, directory), session), session);
    }
}
