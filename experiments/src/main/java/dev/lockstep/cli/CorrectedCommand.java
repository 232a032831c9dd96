package dev.lockstep.cli;

import com.google.common.base.Suppliers;
import dev.lockstep.data.Suggestions;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.sweep.SweepParameter;
import java.io.File;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * A command line whose unknown options are replaced by those that their names or values indicate. It is only shown, and never
 * executed. {@link RewrittenCommand} does the same for a line that the parser has accepted.
 */
final class CorrectedCommand {

    private static final String SET = "--set";
    private static final Pattern OPTION = Pattern.compile("--?[A-Za-z].*", Pattern.DOTALL);
    private static final Pattern ASSIGNMENT = Pattern.compile("[A-Za-z][\\w.-]*=.+", Pattern.DOTALL);
    private static final Pattern BOUND = Pattern.compile("[A-Za-z][\\w.-]*\\s*[<>].+");
    private static final Pattern REPORT = Pattern.compile("(?i)[^=]+\\.(html|md)");
    private static final Pattern TABLE = Pattern.compile("(?i)[^=]+\\.(csv|tex)");
    private static final Pattern FIGURE = Pattern.compile("(?i)[^=]+\\.(svg|pdf|png)(:.*)?");
    private static final int MIN_ABBREVIATION = 3;

    private final CommandLine command;
    private final List<String> typed;
    private final List<String> words = new ArrayList<>();
    private final List<String> mistakes = new ArrayList<>();
    private final Supplier<List<CatalogEntry>> scenarios = Suppliers.memoize(this::scenarios)::get;
    private final Supplier<FieldNames> fields = Suppliers.memoize(() -> new FieldNames(protocols()))::get;
    private boolean isResolved = true;
    private boolean listsOptions;

    /** Corrects the arguments of a command. {@code typed} is the whole line, including the command's name. */
    CorrectedCommand(CommandLine command, List<String> typed) {
        this.command = command;
        this.typed = typed;
        int index = command.getParent() == null ? 0 : typed.indexOf(command.getCommandName()) + 1;
        words.addAll(typed.subList(0, index));
        while (index < typed.size()
                && !typed.get(index).equals("--")
                && !command.getSubcommands().containsKey(typed.get(index))) {
            index += read(typed.get(index), index + 1 < typed.size() ? typed.get(index + 1) : null);
        }
        words.addAll(typed.subList(index, typed.size()));
    }

    /** Corrects {@code baseline SCENARIO}, which lacks {@code save NAME}. The name is the line's JSON file, if it has one. */
    static Optional<String> adviceToSave(CommandLine baseline, List<String> typed, String scenario) {
        CommandLine save = baseline.getSubcommands().get("save");
        if (save == null || scenario.endsWith(".json") || find(scenario).isEmpty()) {
            return Optional.empty();
        }
        List<String> line = new ArrayList<>(typed);
        String file = line.stream()
                .filter(word -> word.matches("[^=]+\\.json"))
                .findFirst()
                .orElse("baseline.json");
        int index = line.indexOf(file);
        if (index > 0) {
            line.subList(line.get(index - 1).matches("--[^=]+") ? index - 1 : index, index + 1)
                    .clear();
        }
        line.addAll(line.indexOf(baseline.getCommandName()) + 1, List.of("save", file));
        return new CorrectedCommand(save, line).advice();
    }

    /** Returns a clause for each unknown option and each assignment without an option. */
    List<String> mistakes() {
        if (!listsOptions) {
            return mistakes;
        }
        return Stream.concat(mistakes.stream(), Stream.of("the options are " + String.join(", ", visibleOptions())))
                .toList();
    }

    /** Returns the end of a message, if every mistake is corrected and the parser accepts the result. */
    Optional<String> advice() {
        if (!isResolved) {
            return Optional.empty();
        }
        try {
            command.getCommandSpec().root().commandLine().parseArgs(words.toArray(String[]::new));
            return Optional.of("use: " + CommandLines.of(words));
        } catch (ParameterException stillWrong) {
            return Optional.empty();
        }
    }

    /** Reads an operand, or an option with its value, and returns the number of words that it consists of. */
    private int read(String word, @Nullable String next) {
        if (!OPTION.matcher(word).matches()) {
            Optional<List<String>> meant = new File(word).exists() ? Optional.empty() : assignment(word);
            meant.ifPresent(option -> mistakes.add(word.split("=", 2)[0] + "=... needs " + option.get(0)));
            words.addAll(meant.orElse(List.of(word)));
            return 1;
        }
        String[] parts = word.split("=", 2);
        String name = parts[0];
        if (option(name) == null) {
            boolean takesNext =
                    parts.length == 1 && next != null && !OPTION.matcher(next).matches();
            String value = parts.length == 2 ? parts[1] : takesNext ? next : null;
            Optional<String> spelling = spelling(name);
            if (spelling.isEmpty()
                    || (isVisible(SET) && !fields.get().named(bare(name)).isEmpty())) {
                replace(name, value);
                return takesNext ? 2 : 1;
            }
            mistakes.add(name + " is unknown (did you mean " + spelling.get() + "?)");
            name = spelling.get();
        }
        OptionSpec option = option(name);
        if (parts.length == 2
                || next == null
                || option == null
                || option.arity().min() == 0) {
            words.add(parts.length == 2 ? name + "=" + parts[1] : name);
            return 1;
        }
        List<String> unchanged = List.of(name, next);
        words.addAll(name.equals(SET) ? assignment(next).orElse(unchanged) : unchanged);
        return 2;
    }

    private void replace(String name, @Nullable String value) {
        Optional<String> fault = isVisible(SET) ? faultExample(bare(name), String.valueOf(value)) : Optional.empty();
        Optional<List<String>> meant = fault.isPresent() || value == null ? Optional.empty() : meant(bare(name), value);
        if (meant.isPresent()) {
            words.addAll(meant.get());
            String option = meant.get().get(0);
            boolean isField = option.equals(SET) || option.equals("--over");
            mistakes.add(name + " is unknown (did you mean " + option
                    + (isField ? " " + meant.get().get(1).split("=", 2)[0] + "=..." : "") + "?)");
            return;
        }
        isResolved = false;
        List<String> paths = isVisible(SET) ? fields.get().named(bare(name)) : List.of();
        if (fault.isPresent()) {
            mistakes.add(name + " is unknown (faults are a field of the scenario, as in " + fault.get()
                    + ", at a time within the run; see " + CommandLines.mention("list faults") + ")");
        } else if (!paths.isEmpty()) {
            mistakes.add(name + " is unknown (did you mean --set " + String.join("=... or ", paths) + "=...?)");
            listsOptions = true;
        } else {
            mistakes.add(name + " is unknown");
            listsOptions = true;
        }
    }

    /** Returns the option and value that an unknown option stands for. Its name is better evidence than its value. */
    private Optional<List<String>> meant(String name, String value) {
        if (!isVisible(SET)) {
            return outputOption(value).map(option -> List.of(option, value));
        }
        return assignment(name + "=" + value)
                .or(() -> flag(value))
                .or(() -> outputOption(value).map(option -> List.of(option, value)))
                .or(() -> assignment(value))
                .or(() -> sharedOption(value).filter(this::isVisible).map(option -> List.of(option, value)))
                .or(() -> fields.get().misspelled(name).flatMap(path -> assignment(path + "=" + value)));
    }

    /** Returns the flag that a value names, as in {@code --format json}. */
    private Optional<List<String>> flag(String value) {
        return Optional.ofNullable(option("--" + value))
                .filter(option -> !option.hidden() && option.arity().max() == 0)
                .map(option -> List.of("--" + value));
    }

    /** Returns the option that writes a table or a figure of this name. A command has both or neither. */
    private Optional<String> outputOption(String value) {
        if (!isVisible(PlotOption.NAME)) {
            return Optional.empty();
        } else if (FIGURE.matcher(value).matches()) {
            return Optional.of(PlotOption.NAME);
        }
        return TABLE.matcher(value).matches() ? Optional.of("--report") : Optional.empty();
    }

    private Optional<String> sharedOption(String value) {
        if (BOUND.matcher(value).matches()) {
            return Optional.of(isMetric(value.split("[<>]", 2)[0].strip()) ? "--threshold" : "--constraint");
        }
        if (REPORT.matcher(value).matches()) {
            return Optional.of("--report");
        }
        return Stream.of(value.split(",", -1)).allMatch(this::isMetric) ? Optional.of("--measure") : Optional.empty();
    }

    /** Returns the option for {@code name=value}, if the name stands for exactly one field. */
    private Optional<List<String>> assignment(String text) {
        if (!isVisible(SET) || !ASSIGNMENT.matcher(text).matches()) {
            return Optional.empty();
        }
        String[] parts = text.split("=", 2);
        boolean isSearched =
                isVisible("--over") && (SweepParameter.isList(text) || parts[1].matches("[\\w.%]+\\.\\..+"));
        return fields.get().certain(parts[0]).map(path -> List.of(isSearched ? "--over" : SET, path + "=" + parts[1]));
    }

    /** Returns the manual's example of the fault that an option is named after, or that the value of {@code --fault} starts with. */
    private static Optional<String> faultExample(String name, String value) {
        boolean isGeneral = name.matches("faults?") && !value.startsWith("[");
        return ListCommand.items(ListCommand.Topic.FAULTS).stream()
                .map(ListCommand.Item::name)
                .filter(kind ->
                        isGeneral ? Manual.key(value).startsWith(Manual.key(kind)) : Suggestions.isSameName(kind, name))
                .max(Comparator.comparingInt(String::length))
                .or(() -> isGeneral ? Optional.of("crash") : Optional.empty())
                .flatMap(kind -> Manual.bundled().defining(kind).stream()
                        .map(passage -> passage.lines().get(0))
                        .filter(line -> line.contains(kind + ": {"))
                        .map(line -> line.substring(line.indexOf(kind + ": {")))
                        .findFirst())
                .map(example -> SET + " \"faults=[{" + example.replace('"', '\'') + "}]\"");
    }

    /** Returns the option that a name misspells, or the only one that it abbreviates. */
    private Optional<String> spelling(String name) {
        String bare = bare(name);
        List<String> longer = visibleOptions().stream()
                .filter(option ->
                        bare.length() >= MIN_ABBREVIATION && bare(option).startsWith(bare))
                .toList();
        List<String> close = visibleOptions().stream()
                .filter(option -> Suggestions.isMisspelling(bare, option))
                // an omitted letter is likelier than a wrong one: --sed is --seed, not --set
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
        return Suggestions.closest("--" + bare, close)
                .or(() -> longer.size() == 1 ? Optional.of(longer.get(0)) : Optional.empty());
    }

    private static String bare(String option) {
        return option.replaceFirst("^-+", "");
    }

    private @Nullable OptionSpec option(String name) {
        OptionSpec option = command.getCommandSpec().optionsMap().get(name);
        return option != null
                ? option
                : command.getCommandSpec().negatedOptionsMap().get(name);
    }

    private boolean isVisible(String name) {
        OptionSpec option = option(name);
        return option != null && !option.hidden();
    }

    private List<String> visibleOptions() {
        return command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .sorted(Comparator.comparingInt(OptionSpec::order))
                .flatMap(option -> OptionNames.of(option).stream().limit(1))
                .toList();
    }

    // What the line says about its scenario

    private List<CatalogEntry> scenarios() {
        return typed.stream().flatMap(word -> find(word).stream()).toList();
    }

    /** Reads only regular YAML files: another word may name a large file, and a stream may block. */
    private static Optional<CatalogEntry> find(String word) {
        try {
            return word.matches(".+\\.ya?ml") && new File(word).isFile()
                    ? Optional.of(ScenarioSource.find(word))
                    : Catalog.named(word).or(() -> Catalog.ofProtocol(word));
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    private Set<String> protocols() {
        Set<String> protocols = new LinkedHashSet<>();
        typed.stream()
                .filter(word -> word.startsWith("protocol="))
                .forEach(word -> protocols.addAll(List.of(word.split("=", 2)[1].split(",", -1))));
        if (protocols.isEmpty()) {
            for (CatalogEntry entry : scenarios.get()) {
                try {
                    protocols.add(ScenarioSource.tree(entry).protocolName());
                } catch (IllegalArgumentException invalid) {
                    // the corrected command will report it
                }
            }
        }
        return protocols;
    }

    private boolean isMetric(String name) {
        return isMetric(name, MetricRegistry::common)
                || scenarios.get().stream()
                        .anyMatch(entry -> isMetric(name, () -> MetricRegistry.of(entry.scenario())));
    }

    private static boolean isMetric(String name, Supplier<MetricRegistry> registry) {
        try {
            registry.get().require(name);
            return true;
        } catch (IllegalArgumentException unknown) {
            return false;
        }
    }
}
