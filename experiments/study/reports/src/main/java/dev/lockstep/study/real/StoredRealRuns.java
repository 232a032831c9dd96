package dev.lockstep.study.real;

import com.google.common.collect.Streams;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.TextFiles;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.results.NoteReport;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.Expectations;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.scenario.syntax.FormatHeader;
import dev.lockstep.store.migration.StoredVerdicts;
import dev.lockstep.sweep.Cell;
import dev.lockstep.threshold.RunThreshold;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the directory of {@code real --out} as tables. */
@Internal
public final class StoredRealRuns {
    /** The field of {@code run.json} with the outcome of each threshold. Older files lack it. */
    public static final String THRESHOLDS = "thresholdOutcomes";

    /** The field of {@code run.json} with the number of runs in its grid. Older files lack it. */
    public static final String PLANNED_RUNS = "plannedRuns";

    private static final String RUN = "run.json";

    private final Path directory;
    private final List<Cell> cells = new ArrayList<>();
    private final List<RealFrames.Run> runs = new ArrayList<>();
    private long plannedRuns;

    /**
     * Reads a single run, or those of a grid.
     *
     * @throws InvalidInputException if the directory has none, has other results too, or one lacks its simulation
     */
    public StoredRealRuns(Path directory) {
        this.directory = directory;
        List<String> results = Stream.of(RUN, "cell-0", "sweep.json")
                .filter(name -> Files.exists(directory.resolve(name)))
                .toList();
        if (results.size() > 1) {
            throw new InvalidInputException("directory=" + directory + " must have the results of one command, but has "
                    + String.join(" and ", results) + ": move those that you do not want to read");
        }
        if (results.contains(RUN)) {
            add(null, read(directory), false);
        }
        while (Files.exists(ofCell(cells.size()))) {
            addCell(cells.size());
        }
        if (runs.isEmpty()) {
            throw new InvalidInputException("directory=" + directory + " must have the runs of real --out or saveTo");
        }
    }

    /** Returns whether a directory has runs in real time, rather than a sweep. */
    public static boolean areIn(Path directory) {
        return Files.exists(directory.resolve("resources.csv"))
                || Files.exists(directory.resolve("cell-0").resolve("scenario.yaml"));
    }

    /** Returns a row for each run and for its simulation. */
    public Frame table(List<Metric> metrics) {
        return withProblems(new RealFrames(cells, runs).withSimulations(metrics));
    }

    /** Returns a row for each second of each run. */
    public Frame timeline(List<Metric> metrics) {
        return withProblems(new RealFrames(cells, runs).timeline(metrics));
    }

    private Frame withProblems(Frame table) {
        long open = runs.stream()
                .filter(run -> !run.verdict().isEmpty() || run.both().verdict().status() != CheckStatus.PASSED)
                .count();
        List<String> problems = new ArrayList<>();
        if (runs.size() < plannedRuns) {
            problems.add("the grid has only " + runs.size() + " of " + plannedRuns + " real runs");
        }
        if (open > 0) {
            problems.add(open + " of " + runs.size() + " real runs did not pass");
        }
        return table.explained(problems, List.of());
    }

    private Path ofCell(int index) {
        return directory.resolve("cell-" + index);
    }

    /** Cells run in order, so one with fewer seeds than the first was interrupted. */
    private void addCell(int index) {
        List<JsonNode> files = seeds(index).stream()
                .map(StoredRealRuns::read)
                .sorted(Comparator.comparingLong(file -> file.at("/real/seed").longValue(0)))
                .toList();
        Map<String, String> parameters = new LinkedHashMap<>();
        files.forEach(file -> file.path("parameters")
                .properties()
                .forEach(field -> parameters.put(field.getKey(), JsonNodes.text(field.getValue()))));
        Cell cell = Cell.of(index, parameters, Scenario.fromFile(ofCell(index).resolve("scenario.yaml")));
        cells.add(cell);
        boolean isCutShort = files.size() < seeds(0).size();
        files.forEach(file -> add(cell, file, isCutShort));
    }

    private List<Path> seeds(int cell) {
        try (Stream<Path> entries = Files.list(ofCell(cell))) {
            return entries.filter(entry -> Files.exists(entry.resolve(RUN))).toList();
        } catch (IOException e) {
            throw new InvalidInputException("directory=" + ofCell(cell) + " must be readable: " + e, e);
        }
    }

    private static JsonNode read(Path ofRun) {
        String file = ofRun.resolve(RUN).toString();
        JsonNode tree =
                FormatHeader.REAL.removeFrom(file, LockstepMapper.json().readTree(TextFiles.read("file", file)));
        if (!tree.has("virtual")) {
            throw new InvalidInputException("file=" + file + " must have a real run with its finished simulation");
        }
        return tree;
    }

    private void add(@Nullable Cell cell, JsonNode file, boolean isCutShort) {
        List<RunThreshold> thresholds = Streams.stream(file.path(THRESHOLDS))
                .map(one -> LockstepMapper.json().bind(one, RunThreshold.class))
                .toList();
        plannedRuns = file.path(PLANNED_RUNS).asLong(0);
        ObjectNode fields = ((ObjectNode) file).retain("real", "virtual");
        // no table shows the actions, and only the protocol knows their types
        for (String result : List.of("/real", "/virtual/result")) {
            fields.withObject(result).putArray("administration");
            // a table marks a run whether or not its scenario waives the verdict
            StoredVerdicts.typeResult(fields.at(result), Expectations.DEFAULT);
        }
        Comparison both = LockstepMapper.json().bind(fields, Comparison.class);
        Verdict judged = Judge.withThresholds(
                both.verdict(),
                List.of(),
                thresholds.stream()
                        .filter(one -> one.met() == null)
                        .map(RunThreshold::threshold)
                        .toList());
        String verdict = RunValues.verdict(judged, both.real().whyInvalid().isPresent(), thresholds);
        String caveat = NoteReport.caveat(both.real().asRunResultWithout(RunNote.Kind.INVALID_TIMINGS), false);
        boolean isInterrupted =
                verdict.isEmpty() && (isCutShort || both.real().stopped().equals("STOPPED"));
        runs.add(new RealFrames.Run(cell, both, isInterrupted ? RunValues.INTERRUPTED : verdict, metrics -> caveat));
    }
}
