package dev.lockstep.cli.shared;

import dev.lockstep.experiment.Setting;
import dev.lockstep.experiment.Verb;
import dev.lockstep.node.Internal;
import dev.lockstep.store.Arguments;
import dev.lockstep.store.Arguments.Argument;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The command line of an experiment, which is edited until it does what the typed one could not. Each method changes this object. */
@Internal
public final class RewrittenCommand {

    private static final String PROTOCOL = "--protocol";
    private static final String DEFAULT_PROTOCOL = "raft";

    private final CommandSession session;
    private final Assignments assignments;
    private final Set<String> omitted = new LinkedHashSet<>();
    private Arguments options = new Arguments(List.of());
    private Arguments command;
    private List<String> scenarios;

    /** Whether the scenario is not one that the user named. */
    private boolean isExample;

    RewrittenCommand(CommandSession session, List<String> scenarios, Assignments assignments) {
        this.session = session;
        this.scenarios = scenarios;
        this.assignments = assignments;
        this.command = Arguments.of(session.command().name());
        Map<OptionSpec, Integer> counts = new IdentityHashMap<>();
        for (OptionSpec option :
                session.command().commandLine().getParseResult().matchedOptions()) {
            int index = counts.merge(option, 1, Integer::sum) - 1;
            List<String> values = option.originalStringValues();
            String name = OptionNames.of(option).get(0);
            options = option.arity().min() == 0 || index >= values.size()
                    ? options.with(name)
                    : options.with(name, values.get(index));
        }
    }

    /** Applies the remedy for a setting that a verb has refused. */
    RewrittenCommand following(Verb verb, Setting setting, Verb.Instead instead) {
        String option = instead.option();
        if (instead.verb() != verb) {
            if (scenarios.size() > 1 && scenarios.stream().allMatch(ExperimentOptions::isProtocol)) {
                // as operands of compare, they would ask for a scorecard
                ofProtocols(scenarios);
            }
            return as(instead.verb() == Verb.SWEEP && hasArms() ? Verb.COMPARE : instead.verb());
        } else if (option == null) {
            return without(setting.option());
        } else if (setting == Setting.LIST) {
            options = options.replacing(typed -> isList(typed) ? new Argument(option, typed.value()) : typed);
        } else {
            options = options.withEach(option, scenarios);
            scenarios = List.of();
        }
        return this;
    }

    private boolean hasArms() {
        return scenarios.size() > 1 || options.has(Setting.ARM.option());
    }

    /** Makes this a command of another verb, with the options that it has too. */
    public RewrittenCommand as(Verb verb) {
        if (scenarios.isEmpty()) {
            List<String> protocols = options.valuesOf(PROTOCOL);
            removing(PROTOCOL);
            isExample = protocols.isEmpty();
            ofProtocols(protocols.isEmpty() ? List.of(DEFAULT_PROTOCOL) : protocols);
        }
        if (verb == Verb.REAL) {
            removing(Setting.REAL_THREADS.option());
        }
        command = Arguments.of(verb.command());
        CommandSpec target = session.otherCommand(verb.command());
        omit(option -> !isVisible(target, option.name()));
        if (verb == Verb.TUNE && !options.has("--maximize") && !options.has("--minimize")) {
            with("--minimize", "latency.p99");
        }
        if (verb == Verb.COMPARE) {
            // a comparison needs two seeds
            omit(option -> (option.name().equals("--seed")
                            && String.valueOf(option.value()).matches("[^.,]+"))
                    || (option.name().equals("--seeds")
                            && String.valueOf(option.value()).matches("1|(-?\\d+)\\.\\.\\1")));
        }
        return this;
    }

    private static boolean isVisible(CommandSpec command, String name) {
        OptionSpec option = command.findOption(name);
        return option != null && !option.hidden();
    }

    /** Runs the default scenario of the first protocol with each of them. */
    public RewrittenCommand ofProtocols(List<String> protocols) {
        if (protocols.size() > 1) {
            options = new Arguments(List.of())
                    .with("--set", "protocol=" + String.join(",", protocols))
                    .plus(options);
        }
        return of(protocols.get(0));
    }

    /** Replaces the words before the scenario. */
    public RewrittenCommand after(Arguments start) {
        command = start;
        return this;
    }

    /** Replaces the operands. */
    public RewrittenCommand of(String scenario) {
        scenarios = List.of(scenario);
        return this;
    }

    /** Keeps only the first value of each list, and the first arm. */
    public RewrittenCommand ofFirstCell() {
        options = options.replacing(option -> isList(option)
                ? new Argument(option.name(), assignments.inFirstCell(Objects.requireNonNull(option.value())))
                : option);
        return without(Setting.ARM.option());
    }

    private boolean isList(Argument option) {
        return option.name().equals(Setting.LIST.option())
                && assignments.lists().contains(String.valueOf(option.value()));
    }

    /** Appends an option. */
    public RewrittenCommand with(String option, String value) {
        options = options.with(option, value);
        return this;
    }

    /** Removes an option whose effect the command has in another way. */
    public RewrittenCommand removing(String name) {
        options = options.without(name);
        return this;
    }

    /** Leaves out an option, given by its primary name. The advice says so. */
    public RewrittenCommand without(String name) {
        omit(option -> option.name().equals(name));
        return this;
    }

    private void omit(Predicate<Argument> isOmitted) {
        options.all().stream().filter(isOmitted).forEach(option -> omitted.add(option.name()));
        options = options.without(isOmitted);
    }

    /** Returns the end of a message: what is left out, and last the command. */
    public String advice() {
        Arguments operands = new Arguments(scenarios.stream()
                .map(scenario -> new Argument(Arguments.operand(scenario), null))
                .toList());
        return (isExample ? "with " + DEFAULT_PROTOCOL + " as an example, " : "")
                + (omitted.isEmpty() ? "" : "without " + String.join(", ", omitted) + ", ") + "use: "
                + CommandLines.withProtocols(command.plus(operands).plus(options));
    }
}
