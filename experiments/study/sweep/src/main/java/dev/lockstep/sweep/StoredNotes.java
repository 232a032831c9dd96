package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RecordClass;
import dev.lockstep.scenario.notes.NoteCounts;
import dev.lockstep.scenario.notes.RunNotes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads what only {@code runs.jsonl} records of stored runs: their notes, and whether they were checked. */
@Internal
public final class StoredNotes {

    private StoredNotes() {}

    /**
     * Reads the given sweep directories, counting each as one cell. A directory without {@code runs.jsonl} is ignored.
     *
     * @throws InvalidInputException if a file cannot be read
     */
    public static NoteCounts read(List<Path> directories) {
        NoteCounts noteCounts = new NoteCounts();
        for (Path directory : new LinkedHashSet<>(directories)) {
            forEachRow(directory, row -> add(row, directory.toString(), noteCounts));
        }
        return noteCounts;
    }

    static void forEachRow(Path directory, Consumer<JsonNode> action) {
        Path file = directory.resolve(SweepFolder.RUNS_JSONL);
        if (!Files.isRegularFile(file)) {
            return;
        }
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                try {
                    action.accept(LockstepMapper.json().readTree(line));
                } catch (InvalidInputException e) {
                    // an interrupted sweep may end in a partial line
                    if (lines.readLine() != null) {
                        throw e;
                    }
                }
            }
        } catch (IOException | InvalidInputException e) {
            throw new InvalidInputException(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static void add(JsonNode row, String cell, NoteCounts noteCounts) {
        List<String> ofScenario = new ArrayList<>();
        row.path("notes").forEach(note -> ofScenario.add(JsonNodes.text(note)));
        if (row.path("result") instanceof ObjectNode result) {
            boolean held = result.path("violations").isEmpty();
            result.retain(RecordClass.of(RunNotes.class).components().stream()
                    .map(RecordComponent::getName)
                    .toList());
            noteCounts.add(cell, ofScenario, held ? LockstepMapper.json().bind(result, RunNotes.class) : null);
        }
    }
}
