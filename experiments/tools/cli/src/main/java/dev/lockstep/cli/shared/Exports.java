package dev.lockstep.cli.shared;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.experiment.DataTable;
import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.metric.MetricRecorder;
import dev.lockstep.metric.Request;
import dev.lockstep.metric.Sent;
import dev.lockstep.metric.Split;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameText;
import dev.lockstep.results.Outcome;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.study.query.RecordedRuns;
import dev.lockstep.study.real.ReplicaResources;
import dev.lockstep.sweep.EventExport;
import dev.lockstep.views.OutcomeJson;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The files of {@code --export}, the table of {@code --by}, and the {@link RecordedPlots}. A command calls {@link #begin}, attaches a {@link Capture} to each run, adds the captures in order,
 * and calls {@link #write}. No file has its name before that. Without the option, these steps do nothing.
 */
@Internal
public final class Exports implements AutoCloseable {
    private static final int MAX_PROBLEMS = 3;

    private final CommandSession session;
    private final List<ExportOption.Target> targets;
    private final Split periods;

    /** The nodes, kinds and labels of {@code --by}. */
    private final Split parts;

    private final RecordedPlots plots;
    private final Map<ExportOption.Kind, Table> tables = new EnumMap<>(ExportOption.Kind.class);
    private final Map<ExportOption.Target, EventExport> streams = new LinkedHashMap<>();
    private final List<Path> unwritten = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private boolean isSimulated = true;
    private @Nullable Frame resources;
    private Runnable addPending = () -> {};

    private record Table(RecordedRuns rows, Function<Scenario, MetricRecorder> recorder) {}

    Exports(CommandSession session, List<ExportOption.Target> targets, Split periods, Split parts) {
        this.parts = parts;
        this.session = session;
        this.targets = targets;
        this.periods = periods.andPartsOf(parts);
        this.plots = new RecordedPlots(session.reports());
    }

    public static Exports none(CommandSession session) {
        return new Exports(session, List.of(), Split.NONE, Split.NONE);
    }

    public boolean isRequested() {
        return !targets.isEmpty() || plots.isRequested() || isSplit();
    }

    private boolean isSplit() {
        return !parts.equals(Split.NONE);
    }

    /** Begins the export of one run in real time. */
    public void beginReal(Scenario scenario) {
        isSimulated = false;
        for (ExportOption.Target target : targets) {
            if (target.kind() == ExportOption.Kind.TRAFFIC || target.kind() == ExportOption.Kind.MESSAGES) {
                throw new InvalidInputException(
                        target + " requires a simulation: recording messages would slow the threads that are measured");
            } else if (target.kind() == ExportOption.Kind.UTILIZATION) {
                throw new InvalidInputException(target + " requires a simulation; --out writes resources.csv");
            }
        }
        if (parts.dividesNodes() && scenario.deployment().capabilities().hasProcesses()) {
            throw new InvalidInputException("--by requires real threads or a simulation; --verbose lists each process");
        }
        begin(scenario, 1);
    }

    /** Adds the resources of a run on real threads to what {@code --by} prints. */
    public void addResources(Scenario scenario, RealResult result) {
        if (parts.dividesNodes()) {
            resources = ReplicaResources.of(List.of(new ReplicaResources.Run(Map.of(), scenario, result)), parts);
        }
    }

    /** Begins the export of some runs of one scenario. */
    public void begin(Scenario scenario, int runs) {
        begin(List.of(scenario), runs, List.of(), MetricSelection.of(scenario).names());
    }

    /**
     * Begins the export of runs that are spread evenly over some scenarios.
     *
     * @param parameters the columns that identify a scenario
     * @param measured the names given with {@code --measure}
     * @throws InvalidInputException if a table would be too large, or a file cannot be written
     */
    public void begin(List<Scenario> scenarios, int runs, List<String> parameters, List<String> measured) {
        if (session.reports().recordedPlots().stream().anyMatch(PlotRequest::isOverTime)) {
            requireRows(periods, scenarios, runs);
        }
        parts.requireApplicable(scenarios);
        Split ofReplicas = parts.dividesNodes() ? parts : parts.byNode();
        TimelineColumns shown = isSplit() ? TimelineColumns.ofParts(scenarios, measured, isSimulated, parts) : null;
        plots.begin(scenarios, parameters, periods, parts, shown, isSimulated);
        if (shown != null) {
            requireRows(parts, scenarios, runs);
            tables.put(ExportOption.Kind.TABLE, table(parts, shown, "--by omits what cannot be split that way: "));
            session.reports().completeWith(this::addParts);
        }
        for (ExportOption.Target target : targets) {
            switch (target.kind()) {
                case TIMELINE -> {
                    requireRows(periods, scenarios, runs);
                    tables.computeIfAbsent(
                            target.kind(),
                            first -> table(
                                    periods,
                                    new TimelineColumns(scenarios, measured, isSimulated, periods),
                                    "the timeline omits what cannot be recorded over time: "));
                }
                case TRAFFIC -> addTable(target, ofReplicas.byKind(), TimelineColumns.OF_TRAFFIC, scenarios, runs);
                case UTILIZATION ->
                    addTable(target, periods.andPartsOf(ofReplicas), TimelineColumns.OF_REPLICAS, scenarios, runs);
                case REQUESTS ->
                    streams.put(target, new EventExport(target.file(), Request.class, Split.NONE, parameters));
                case MESSAGES ->
                    streams.put(target, new EventExport(target.file(), Sent.class, Split.NONE, parameters));
                case TABLE -> {}
            }
        }
        tables.values().forEach(table -> table.rows.addParameters(parameters));
        targets.forEach(target -> unwritten.add(target.file()));
    }

    private static void requireRows(Split split, List<Scenario> scenarios, int runs) {
        Split.requireRows(scenarios.stream().mapToDouble(split::rows).sum() * runs / scenarios.size());
    }

    private void addTable(
            ExportOption.Target target, Split split, List<Metric> columns, List<Scenario> scenarios, int runs) {
        requireRows(split, scenarios, runs);
        RecordedRuns rows = new RecordedRuns(split, columns);
        tables.put(target.kind(), new Table(rows, scenario -> rows.newRecorder()));
    }

    private Table table(Split split, TimelineColumns columns, String omission) {
        if (!columns.omitted().isEmpty()) {
            note(omission + String.join(", ", columns.omitted()));
        }
        return new Table(
                new RecordedRuns(split, columns.all()), scenario -> new MetricRecorder(split, columns.of(scenario)));
    }

    /** Sets what adds the captures that may still be pending when the study has its outcome. */
    public void awaitWith(Runnable addition) {
        addPending = addition;
    }

    /** Adds a line to print after the files. */
    public void note(String text) {
        notes.add(text);
    }

    /** Declares that the files and figures lack some runs. {@code part} is what they have, such as {@code the first 3 of 5 seeds}. */
    public void hasOnly(String part) {
        note("the export has only " + part);
        plots.addProblem("the figure has only " + part);
    }

    /** Passes the recorders of all files to a run that has not begun. Any thread may call this. */
    public Capture attach(Map<String, String> cell, Scenario scenario, Consumer<RunRecorder> run) {
        Capture capture = new Capture(cell, plots.attach(cell, scenario, run));
        tables.forEach((kind, table) -> {
            MetricRecorder recorder = table.recorder.apply(scenario);
            run.accept(recorder);
            capture.additions.add(result -> attempt(kind, () -> table.rows.add(cell, scenario, result, recorder)));
        });
        streams.forEach((target, stream) -> {
            EventExport.Part part = stream.part(cell);
            run.accept(part);
            capture.additions.add(result -> session.reports().attempt(target.file(), () -> stream.add(part)));
        });
        return capture;
    }

    /** Takes a step towards a table, which all files of its kind share. */
    private void attempt(ExportOption.Kind kind, Runnable step) {
        if (kind == ExportOption.Kind.TABLE) {
            // it is printed, also without a file
            step.run();
            return;
        }
        session.reports()
                .attempt(
                        targets.stream()
                                .filter(target -> target.kind() == kind)
                                .map(ExportOption.Target::file)
                                .toList(),
                        step);
    }

    /** The data of one run. */
    public final class Capture {
        private final Map<String, String> cell;
        private final List<Consumer<RunResult>> additions = new ArrayList<>();
        private final Consumer<RunResult> toPlots;

        private Capture(Map<String, String> cell, Consumer<RunResult> toPlots) {
            this.cell = cell;
            this.toPlots = toPlots;
        }

        /** Adds a run that Ctrl-C has cut short to the figures. */
        public void addPartial(RunResult result) {
            toPlots.accept(result);
        }

        /** Makes the rows of the run, which has ended, the next ones of each file. */
        public void add(RunResult result) {
            additions.forEach(addition -> addition.accept(result));
            toPlots.accept(result);
            if (isRequested() && !result.held()) {
                RecordedRuns.problemOf(cell, result).ifPresent(problems::add);
            }
        }
    }

    /** Writes the files and prints their names. After Ctrl-C it writes only the figures, which can say that they are incomplete. */
    public void write() {
        printParts();
        plots.write();
        if (targets.isEmpty() && !isSplit()) {
            return;
        }
        for (ExportOption.Target target : targets) {
            if (session.isInterrupted()) {
                break;
            }
            session.reports().attempt(target.file(), () -> {
                long rows = session.watchingInterrupt(() -> write(target));
                session.messages()
                        .println("export       " + target.file() + ": " + target.kind() + ", "
                                + NumberFormats.counted(rows, "row"));
            });
            unwritten.remove(target.file());
        }
        if (unwritten.size() < targets.size() || isSplit()) {
            allNotes().forEach(note -> session.messages().println("note: " + note));
        }
        session.messages().flush();
    }

    /** Returns the tables of {@code --by} under their names in JSON; none after Ctrl-C. */
    private Map<String, Frame> parts() {
        Table table = tables.get(ExportOption.Kind.TABLE);
        Map<String, Frame> byName = new LinkedHashMap<>();
        if (table != null && !session.isInterrupted()) {
            Optional.ofNullable(resources).ifPresent(rows -> byName.put("resourcesBy", rows));
            byName.put("by", table.rows.frame());
            byName.values().removeIf(rows -> rows.rows().isEmpty());
        }
        return byName;
    }

    private void addParts(Outcome outcome) {
        addPending.run();
        List<String> groups = new ArrayList<>(List.of("node", "kind"));
        groups.addAll(parts.labelNames());
        Map<String, Object> asJson = new LinkedHashMap<>();
        parts().forEach((name, rows) -> {
            String heading =
                    rows.labels().stream().filter(groups::contains).collect(Collectors.joining(" and ", "By ", ""));
            Frame means = rows.means();
            outcome.detail(name, heading, means);
            asJson.put(name, OutcomeJson.of(means));
        });
        if (outcome.isOfOneRun() && !asJson.isEmpty()) {
            // the JSON of one run omits the tables of its page
            outcome.fields(Map.of("tables", asJson));
        }
    }

    private void printParts() {
        // the notes follow the files
        parts().values().stream()
                .map(rows -> rows.explained(List.of(), List.of()).means())
                .forEach(means -> {
                    session.messages().println();
                    session.messages().println(FrameText.table(means));
                    FrameText.legend(means).forEach(session.messages()::println);
                });
    }

    private long write(ExportOption.Target target) {
        Table table = tables.get(target.kind());
        if (table == null) {
            return Objects.requireNonNull(streams.get(target)).complete();
        }
        new DataTable(table.rows).save(target.file());
        return table.rows.size();
    }

    private List<String> allNotes() {
        List<String> all = new ArrayList<>(problems.subList(0, Math.min(MAX_PROBLEMS, problems.size())));
        if (problems.size() > MAX_PROBLEMS) {
            all.add("the data of " + NumberFormats.counted(problems.size() - MAX_PROBLEMS, "more run")
                    + " also ends at a violation");
        }
        for (Table table : tables.values()) {
            Set<String> ofChecks = new HashSet<>(table.rows.problems());
            table.rows.notes().stream().filter(note -> !ofChecks.contains(note)).forEach(all::add);
        }
        all.addAll(notes);
        return all;
    }

    /** Deletes the temporary files, and names the exports that are missing: an older file may have the same name. */
    @Override
    public void close() {
        if (!unwritten.isEmpty() && (session.isInterrupted() || unwritten.size() < targets.size())) {
            session.warn(
                    "not exported: " + unwritten.stream().map(Path::toString).collect(Collectors.joining(", ")));
        }
        streams.values().forEach(EventExport::close);
    }
}
