package dev.lockstep.cli.run;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.store.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The scenario files whose last run was short, one absolute path per line. The launcher reads this list to choose the
 * JIT compilers; see {@link CompilerChoice}. It is only a hint, so errors and lost concurrent updates are ignored.
 */
final class ShortScenarios {

    static final int CAPACITY = 100;

    private final Path file;

    ShortScenarios(Path file) {
        this.file = file;
    }

    /** Adds a scenario to the list, replacing the oldest if it is full, or removes it. */
    void update(String scenario, boolean isShort) {
        try {
            List<String> lines = new ArrayList<>(Files.exists(file) ? Files.readAllLines(file) : List.of());
            if (lines.contains(scenario) == isShort || scenario.lines().count() != 1) {
                return;
            } else if (isShort) {
                lines.add(scenario);
            } else {
                lines.removeIf(scenario::equals);
            }
            AtomicFiles.write(
                    file, String.join("\n", lines.subList(Math.max(0, lines.size() - CAPACITY), lines.size())));
        } catch (IOException | InvalidInputException e) {
            // the next run may start with the less suitable compilers
        }
    }
}
