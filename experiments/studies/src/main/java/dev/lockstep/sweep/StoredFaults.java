package dev.lockstep.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.NoteCounts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/** Reads stored sweeps to find the faults that had no effect, and the other causes of notes. */
@Internal
public final class StoredFaults {

    private StoredFaults() {}

    /**
     * Reads the given sweep directories, counting each as one cell. A directory without {@code runs.jsonl} is ignored.
     *
     * @throws InvalidInputException if a file cannot be read
     */
    public static NoteCounts read(List<Path> directories) {
        NoteCounts noteCounts = new NoteCounts();
        for (Path directory : new LinkedHashSet<>(directories)) {
            Path file = directory.resolve(SweepFolder.RUNS_JSONL);
            if (Files.isRegularFile(file)) {
                read(file, directory.toString(), noteCounts);
            }
        }
        return noteCounts;
    }

    private static void read(Path file, String cell, NoteCounts noteCounts) {
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                try {
                    add(LockstepMapper.json().readTree(line).path("result"), cell, noteCounts);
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

    private static void add(JsonNode result, String cell, NoteCounts noteCounts) {
        if (result.path("violations").isEmpty()) {
            List<FaultWindow> windows = new ArrayList<>();
            result.path("faults")
                    .forEach(fault -> windows.add(LockstepMapper.json().bind(fault, FaultWindow.class)));
            noteCounts.add(
                    cell, windows, name -> result.path("measures").path(name).numberValue());
        }
    }
}
