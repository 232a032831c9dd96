package dev.lockstep.cli.shared;

import com.google.common.base.Suppliers;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.experiment.Setting;
import dev.lockstep.experiment.Setup;
import dev.lockstep.experiment.Verb;
import dev.lockstep.metric.MetricConstants;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.settings.ExperimentParameters;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.sweep.SweepParameter;
import dev.lockstep.sweep.Variant;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The arguments that describe an experiment, which every measuring command has. A command gets them from
 * {@link Subcommand#accept}. Before it executes, the settings that its {@link Verb} refuses are rejected with a command that works.
 *
 * <p>A command runs the {@link #setup}. One that has a path of its own for a single scenario takes the {@link #scenario} unless
 * there {@linkplain #hasSeveralCells are several cells}.
 */
@Internal
public final class ExperimentOptions {

    private final Verb verb;
    private final CommandSession session;
    private final Map<Setting, String> descriptions = new EnumMap<>(Setting.class);
    private final ExportOption export = new ExportOption();
    private Map<Setting, ArgSpec> arguments = Map.of();
    private Consumer<List<String>> binder = this::bind;

    /** Read once, because the file may be a stream. */
    private final Supplier<CatalogEntry> entry =
            Suppliers.memoize(() -> ScenarioSource.find(scenarios().get(0)))::get;

    private final Supplier<Assignments> split = Suppliers.memoize(this::split)::get;

    ExperimentOptions(Verb verb, CommandSession session) {
        this.verb = verb;
        this.session = session;
    }

    /** Replaces the help text of a setting's argument, such as one that states the command's default. */
    public ExperimentOptions describing(Setting setting, String description) {
        descriptions.put(setting, description);
        return this;
    }

    /** Sets how a command without a scenario applies assignments. It throws an {@link IllegalArgumentException} for invalid ones. */
    public ExperimentOptions applyingWith(Consumer<List<String>> application) {
        binder = application;
        return this;
    }

    void addTo(CommandSpec command) {
        arguments = ExperimentArguments.addTo(
                command, verb, descriptions, export, session.reports().plotOption());
    }

    // The arguments as typed

    /** Returns the operands: none or one, and any number for {@code compare} and {@code real}. */
    public List<String> scenarios() {
        return session.command().positionalParameters().stream()
                .dropWhile(operand -> !operand.equals(argument(Setting.SCENARIO)))
                .flatMap(operand -> operand.stringValues().stream())
                .toList();
    }

    /** Returns the values of {@code --set}, and {@code --duration} as one of them. {@code real} applies the {@link #duration} itself, unless the others need it. */
    public List<String> assignments() {
        List<String> all = new ArrayList<>(texts(Setting.SET));
        duration()
                .map(length -> "duration=" + length)
                .filter(length -> verb != Verb.REAL || Assignments.areValidOnlyWith(length, all, binder))
                .ifPresent(all::add);
        return all;
    }

    public Optional<String> duration() {
        return texts(Setting.DURATION).stream().findFirst();
    }

    /** Returns {@code --seeds} or {@code --seed}, in the syntax of {@link Seeds#parse}. */
    public Optional<String> seeds() {
        String one = verb == Verb.RUN
                ? null
                : session.command().findOption(SeedOption.NAME).getValue();
        return SeedOption.text(one, argument(Setting.SEEDS).getValue());
    }

    public List<String> arms() {
        return texts(Setting.ARM);
    }

    public List<String> measures() {
        return texts(Setting.MEASURE).stream()
                .flatMap(names -> Stream.of(names.split(",", -1)))
                .map(String::strip)
                .toList();
    }

    public List<String> thresholds() {
        return texts(Setting.THRESHOLD);
    }

    public @Nullable Path out() {
        return argument(Setting.OUT).getValue();
    }

    public @Nullable Integer parallel() {
        return argument(Setting.PARALLEL).getValue();
    }

    public ExportOption export() {
        return export;
    }

    /** Rejects whatever records the runs, in a mode that cannot do so. */
    public void rejectExportsWith(String mode) {
        session.reports().rejectRecordedWith(mode);
        export.rejectWith(mode);
    }

    private ArgSpec argument(Setting setting) {
        return Objects.requireNonNull(arguments.get(setting));
    }

    private List<String> texts(Setting setting) {
        return List.copyOf(argument(setting).stringValues());
    }

    // The experiment

    /** Returns the number of concurrent runs. */
    public int workers() {
        return Sweep.requireWorkers(
                Objects.requireNonNullElse(parallel(), Runtime.getRuntime().availableProcessors()));
    }

    /** Returns the catalog entry or the file that the first operand names. */
    public CatalogEntry entry() {
        return entry.get();
    }

    /** Returns whether there are arms, or a field has several values. */
    public boolean hasSeveralCells() {
        return isGiven(Setting.LIST) || isGiven(Setting.ARM) || scenarios().size() > 1;
    }

    /**
     * Returns the scenario of the only cell, which records the metrics of {@code --measure}.
     *
     * @param registry the metrics that the command can measure in a scenario
     */
    public Scenario scenario(Function<Scenario, MetricRegistry> registry) {
        Scenario scenario = bind(assignments());
        return MeasureOption.measuring(selection(measures(), () -> registry.apply(scenario)), scenario, registry);
    }

    /** Selects metrics to show, by name or by constant. The runs also record those of {@code --plot}. */
    public MetricSelection selection(List<String> shown, Supplier<MetricRegistry> known) {
        return session.reports().recording(MetricConstants.select(shown, known), known);
    }

    /** Returns the experiment, with one cell or several. Its cells are validated when it is prepared. */
    public Setup setup() {
        Setup cells = cellsOf(entry(), scenarios(), split.get(), arms());
        MetricSelection selection = selection(
                measures(), () -> cells.cells(Seeds.range(1, 1)).plan().metrics());
        return cells.withOptions(seeds().map(Seeds::parse).orElse(null), selection, thresholds(), workers(), out());
    }

    /** Returns an assignment as a parameter. Only in a sweep, a range without a step is one to sample. */
    public SweepParameter parameter(String assignment) {
        return verb == Verb.SWEEP
                ? SweepParameter.parse(assignment)
                : split.get().parameter(assignment);
    }

    /** Returns the cells of the operands, the arms and these variants, for parameters that may come from a sweep file. */
    public Setup cells(
            ScenarioTree base,
            @Nullable CatalogEntry experiment,
            List<SweepParameter> parameters,
            List<Variant> variants) {
        TypedGrid grid = new TypedGrid(base, experiment, scenarios(), parameters, arms(), variants);
        // in compare, a list replaces a single value of its field
        return (verb == Verb.COMPARE ? grid : grid.requireSingleValuesKept()).setup();
    }

    private static Setup cellsOf(CatalogEntry first, List<String> operands, Assignments values, List<String> changes) {
        ScenarioTree tree = ScenarioSource.tree(first);
        if (values.lists().isEmpty() && operands.size() == 1 && changes.isEmpty()) {
            // for the message that names the line of the file
            ScenarioSource.changed(first, values.all());
            return Setup.of(tree.with(values.all()), operands.get(0), null);
        }
        return new TypedGrid(
                        tree,
                        first,
                        operands,
                        values.all().stream().map(values::parameter).toList(),
                        changes,
                        List.of())
                .requireSingleValuesKept()
                .setup();
    }

    /**
     * Returns the cells of a baseline, whose scenario and overrides may be stored ones. The first arm is named as in Java, because
     * the path of a file may change.
     */
    public Setup cellsOfBaseline(CatalogEntry base, List<String> overrides, List<String> changes) {
        Assignments values = Assignments.asValuesOrLists(overrides, all -> ScenarioSource.changed(base, all));
        return cellsOf(base, List.of(ScenarioSource.tree(base).protocolName()), values, changes)
                .withOptions(null, MetricSelection.NONE, List.of(), workers(), null);
    }

    /** Only {@code run} and a grid have parameters of an experiment: elsewhere they are unknown fields. */
    private Scenario bind(List<String> assignments) {
        if (verb != Verb.RUN) {
            return ScenarioSource.changed(entry(), assignments);
        }
        Scenario scenario = ScenarioSource.changed(
                entry(),
                assignments.stream()
                        .filter(assignment -> !ExperimentParameters.isAssignment(assignment))
                        .toList());
        ExperimentParameters.changed(
                entry(),
                assignments.stream().filter(ExperimentParameters::isAssignment).toList());
        return scenario;
    }

    private Assignments split() {
        return verb == Verb.SWEEP || verb == Verb.COMPARE
                ? Assignments.asLists(assignments())
                : Assignments.asValuesOrLists(assignments(), binder);
    }

    // Refusals

    /** Returns whether the command line has a setting. */
    public boolean isGiven(Setting setting) {
        return switch (setting) {
            case LIST -> !split.get().lists().isEmpty();
            case SEEDS -> seeds().isPresent();
            case PROTOCOL -> !scenarios().isEmpty() && scenarios().stream().allMatch(ExperimentOptions::isProtocol);
            case SCENARIO -> !scenarios().stream().allMatch(ExperimentOptions::isProtocol);
            case EXPORT -> export.isGiven() || session.reports().firstRecorded().isPresent();
            default ->
                arguments.containsKey(setting)
                        && !argument(setting).stringValues().isEmpty();
        };
    }

    static boolean isProtocol(String operand) {
        return Catalog.named(operand).isEmpty()
                && !new File(operand).isFile()
                && Catalog.ofProtocol(operand).isPresent();
    }

    /** Returns the command line, to be rewritten for a message. */
    public RewrittenCommand rewritten() {
        return new RewrittenCommand(session, scenarios(), split.get());
    }

    /** A refusal that leads to another command comes first, because a remedy within this one would be refused again. */
    void rejectRefused() {
        rejectRefused(instead -> instead.verb() != verb);
        rejectRefused(instead -> true);
    }

    private void rejectRefused(Predicate<Verb.Instead> isConsidered) {
        for (Setting setting : Setting.values()) {
            Verb.Instead instead = verb.refusal(setting).filter(isConsidered).orElse(null);
            if (instead != null && isGiven(setting)) {
                throw new InvalidInputException(typed(setting) + " does not apply to " + verb.command() + ", which "
                        + instead.reason() + "; "
                        + rewritten().following(verb, setting, instead).advice());
            }
        }
    }

    /** Returns how the command line gives a setting, for a message. */
    public String typed(Setting setting) {
        return switch (setting) {
            case SCENARIO, PROTOCOL -> String.join(" ", scenarios());
            case LIST -> "the list " + split.get().lists().get(0);
            case EXPORT -> session.reports().firstRecorded().orElse(export.typed());
            default -> setting.option();
        };
    }
}
