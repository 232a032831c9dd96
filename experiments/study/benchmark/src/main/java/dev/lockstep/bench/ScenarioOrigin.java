package dev.lockstep.bench;

import dev.lockstep.node.Internal;
import dev.lockstep.sweep.Redaction;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The scenario from which a command saved a baseline, and the options that made its cells.
 *
 * @param name the name of a built-in scenario or a protocol; null for a file
 * @param location the file; null for a name
 * @param assignments the values of {@code --set} and {@code --duration}, each as {@code path=values} and without secrets
 * @param arms the values of {@code --arm}, without secrets
 */
@Internal
public record ScenarioOrigin(
        @Nullable String name, @Nullable FileOrigin location, List<String> assignments, List<String> arms) {

    public ScenarioOrigin {
        if ((name == null) == (location == null)) {
            throw new IllegalArgumentException("it must have either a name or a location");
        }
        assignments = Redaction.ofArguments(assignments);
        arms = Redaction.ofArguments(arms);
    }

    ScenarioOrigin relativeTo(Path baseline) {
        return location == null ? this : new ScenarioOrigin(name, location.relativeTo(baseline), assignments, arms);
    }
}
