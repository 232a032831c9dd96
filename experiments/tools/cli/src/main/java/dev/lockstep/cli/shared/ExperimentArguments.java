package dev.lockstep.cli.shared;

import dev.lockstep.experiment.Setting;
import dev.lockstep.experiment.Verb;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Declares the arguments of {@link ExperimentOptions} to the parser. Those that a verb refuses are parsed, but hidden in its help. */
final class ExperimentArguments {

    /** Sorts these options before the command's own, whose order is -1. */
    private static final int FIRST_ORDER = -100;

    private final CommandSpec command;
    private final Verb verb;
    private final Map<Setting, String> descriptions;
    private final Map<Setting, ArgSpec> arguments = new EnumMap<>(Setting.class);

    private ExperimentArguments(CommandSpec command, Verb verb, Map<Setting, String> descriptions) {
        this.command = command;
        this.verb = verb;
        this.descriptions = descriptions;
    }

    /** Adds the arguments to a command, and returns that of each setting. */
    static Map<Setting, ArgSpec> addTo(
            CommandSpec command, Verb verb, Map<Setting, String> descriptions, ExportOption export, PlotOption plot) {
        ExperimentArguments declared = new ExperimentArguments(command, verb, descriptions);
        declared.addOperand();
        declared.addCellOptions();
        declared.addRunOptions();
        CommandSpec.forAnnotatedObject(export)
                .options()
                .forEach(option -> command.addOption(declared.placed(Setting.EXPORT, option.toBuilder())));
        OptionSpec figure = declared.placed(
                Setting.PLOT, CommandSpec.forAnnotatedObject(plot).findOption(PlotOption.NAME).toBuilder());
        command.addOption(figure);
        declared.arguments.put(Setting.PLOT, figure);
        return declared.arguments;
    }

    private void addOperand() {
        int index = command.positionalParameters().size();
        String arity = switch (verb) {
            case COMPARE, BENCH -> "0..*";
            case BASELINE -> "0..1";
            default -> "1";
        };
        boolean isRepeated = arity.endsWith("*");
        PositionalParamSpec operand = PositionalParamSpec.builder()
                .paramLabel("SCENARIO")
                .index(index + (isRepeated ? "..*" : ""))
                .arity(arity)
                .required(arity.equals("1"))
                .type(isRepeated ? String[].class : String.class)
                .hidden(verb.refusal(Setting.SCENARIO).isPresent())
                .description(descriptions.getOrDefault(
                        Setting.SCENARIO, "A YAML file, a protocol, or a name from 'lockstep list experiments'."))
                .build();
        command.addPositional(operand);
        arguments.put(Setting.SCENARIO, operand);
        if (verb == Verb.REAL) {
            command.addPositional(PositionalParamSpec.builder()
                    .paramLabel("OTHER")
                    .index("1..*")
                    .arity("0..*")
                    .type(String[].class)
                    .description("Further scenarios, each of which is an arm.")
                    .build());
        }
    }

    private void addCellOptions() {
        add(
                Setting.SET,
                repeated("PATH=VALUE", "--set"),
                verb.refusal(Setting.LIST).isPresent()
                        ? "Override a scenario field, such as nodes=7. Repeatable."
                        : "Override a scenario field, such as nodes=7, or try each value of a list, such as nodes=3,5,7."
                                + " Repeatable.");
        add(
                Setting.ARM,
                repeated("PATH=V,PATH=V", "--arm"),
                "Add an arm: the first scenario with these overrides. Repeatable.");
        add(
                Setting.DURATION,
                single("TIME", String.class, "--duration"),
                "Short for --set duration=TIME, such as 20s.");
    }

    private void addRunOptions() {
        add(
                Setting.SEEDS,
                single("SEEDS", String.class, "--seeds"),
                "A number of seeds, such as 10, or seeds such as 11..20 or 1,5,9..12.");
        // the --seed of run is the first seed of its trials
        if (verb != Verb.RUN) {
            command.addOption(placed(
                    Setting.SEEDS, single("N", String.class, SeedOption.NAME).description("Only the seed N.")));
        }
        add(
                Setting.MEASURE,
                repeated("NAME", "--measure"),
                "A metric to show: a name, or a constant of your own such as com.acme.Slo.FAST. Repeatable, or a list a,b.");
        add(Setting.THRESHOLD, repeated("BOUND", "--threshold", "--subject-to"), ThresholdOption.HELP);
        add(
                Setting.PARALLEL,
                single("N", Integer.class, "--parallel", "--jobs"),
                "Number of parallel runs. Default: the number of cores.");
        add(
                Setting.OUT,
                single("DIR", Path.class, "--out"),
                "Save every run in DIR, in the format of 'lockstep sweep'.");
        if (verb.refusal(Setting.REAL_THREADS).isPresent()) {
            add(Setting.REAL_THREADS, OptionSpec.builder("--real").type(boolean.class), "Use 'lockstep real'.");
        }
    }

    private static OptionSpec.Builder single(String label, Class<?> type, String... names) {
        return OptionSpec.builder(names).paramLabel(label).type(type);
    }

    private static OptionSpec.Builder repeated(String label, String... names) {
        return single(label, List.class, names).auxiliaryTypes(String.class);
    }

    private void add(Setting setting, OptionSpec.Builder builder, String description) {
        OptionSpec option = placed(setting, builder.description(descriptions.getOrDefault(setting, description)));
        command.addOption(option);
        arguments.put(setting, option);
    }

    private OptionSpec placed(Setting setting, OptionSpec.Builder builder) {
        return builder.order(FIRST_ORDER + arguments.size())
                .hidden(verb.refusal(setting).isPresent())
                .build();
    }
}
