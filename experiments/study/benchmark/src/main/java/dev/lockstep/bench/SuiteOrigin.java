package dev.lockstep.bench;

import dev.lockstep.data.Default;
import dev.lockstep.node.Internal;
import dev.lockstep.sweep.Redaction;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The suite file from which a baseline was saved, and the options that selected and changed its cases.
 *
 * @param file as in {@link FileOrigin}
 * @param inProject as in {@link FileOrigin}
 * @param categories the selected categories; empty for all
 * @param protocols the selected protocols; empty for all
 * @param cases the selected names; empty for all
 * @param assignments the overrides of all cases, each as {@code path=value} and without secrets
 */
@Internal
public record SuiteOrigin(
        String file,
        @Nullable String inProject,
        List<String> categories,
        List<String> protocols,
        List<String> cases,
        @Default("[]") List<String> assignments) {

    public SuiteOrigin {
        categories = List.copyOf(categories);
        protocols = List.copyOf(protocols);
        cases = List.copyOf(cases);
        assignments = Redaction.ofArguments(assignments);
    }

    public FileOrigin location() {
        return new FileOrigin(file, inProject);
    }

    SuiteOrigin relativeTo(Path baseline) {
        return new SuiteOrigin(
                location().relativeTo(baseline).file(), inProject, categories, protocols, cases, assignments);
    }

    /** Reads the suite at one of its places. Its files are also looked up where they were when the baseline was saved. */
    public BenchSuite read(Path place) {
        return BenchSuite.read(
                FileOrigin.shown(place), location().otherProjectOf(place).orElse(null));
    }

    /** Returns whether the options of the baseline would select a case. */
    public boolean selects(BenchCase one) {
        return allows(categories, one.category()) && allows(protocols, one.protocol()) && allows(cases, one.name());
    }

    private static boolean allows(List<String> selected, String value) {
        return selected.isEmpty() || selected.contains(value);
    }
}
