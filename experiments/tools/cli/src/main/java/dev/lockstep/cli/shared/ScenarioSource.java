package dev.lockstep.cli.shared;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.SourceLines;
import dev.lockstep.data.Suggestions;
import dev.lockstep.data.TextFiles;
import dev.lockstep.data.TextLimits;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.syntax.FieldAssignment;
import dev.lockstep.scenario.syntax.ShortFields;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Resolves the {@code SCENARIO} argument to a catalog entry or a file. */
@Internal
public final class ScenarioSource {

    private ScenarioSource() {}

    /** Returns the named experiment, an entry that wraps the YAML file, or else the named protocol's default scenario. */
    public static CatalogEntry find(String nameOrFile) {
        Optional<CatalogEntry> named = Catalog.named(nameOrFile);
        if (named.isPresent()) {
            return named.get();
        }
        Path file = path(nameOrFile);
        if (!TextFiles.exists(file)) {
            return Catalog.ofProtocol(nameOrFile).orElseThrow(() -> notFound(nameOrFile, List.of()));
        }
        if (Files.isDirectory(file)) {
            return Catalog.ofProtocol(nameOrFile)
                    .orElseThrow(() -> new InvalidInputException(
                            "scenario=" + nameOrFile + " must be a YAML file, but is a directory"));
        }
        TextLimits.requireSmall("scenario", file);
        return read(file);
    }

    /**
     * Returns the error for an argument that is neither a file nor a known name.
     *
     * @param protocols the protocol names that the command accepts in addition to experiments
     */
    public static InvalidInputException notFound(String argument, List<String> protocols) {
        if (argument.contains(",")
                && Stream.of(argument.split(",", -1))
                        .allMatch(name -> Catalog.ofProtocol(name).isPresent())) {
            return new InvalidInputException("scenario=" + argument + " must be one name; write "
                    + argument.split(",", -1)[0] + " --set protocol=" + argument + ", or for a scorecard "
                    + CommandLines.mention("compare " + argument.replace(',', ' ')));
        }
        List<String> names = new ArrayList<>(protocols);
        Catalog.all().forEach(entry -> names.add(entry.name()));
        return new InvalidInputException("file not found: scenario=" + argument + " must be a YAML file"
                + (protocols.isEmpty() ? "" : ", a protocol (" + String.join(", ", protocols) + ")")
                + " or a name from '" + CommandLines.mention("list experiments") + "'"
                + Suggestions.closest(argument, names)
                        .map(name -> "; did you mean " + name + "?")
                        .orElse(""));
    }

    private static FileEntry read(Path file) {
        String text = TextFiles.read("scenario", file.toString());
        try {
            return new FileEntry(file, text, ScenarioTree.parse(text).readFrom(file));
        } catch (InvalidInputException e) {
            throw new InvalidInputException(file + ": " + e.getMessage(), e);
        }
    }

    private static Path path(String file) {
        try {
            return Path.of(file);
        } catch (InvalidPathException e) {
            throw new InvalidInputException("scenario=" + file + " must be a name or a file", e);
        }
    }

    /**
     * Returns an experiment's scenario with the overrides applied.
     *
     * @throws InvalidInputException if the result is invalid; the message names the scenario's file, if any
     */
    public static Scenario changed(CatalogEntry entry, List<String> assignments) {
        return changed(entry, tree(entry), assignments);
    }

    /** Like {@link #changed(CatalogEntry, List)}, for a variant of the experiment's {@link #tree}. */
    public static Scenario changed(CatalogEntry entry, ScenarioTree base, List<String> assignments) {
        ScenarioTree tree = base.with(assignments);
        if (!(entry instanceof FileEntry file)) {
            return tree.bind();
        }
        try {
            return tree.bind();
        } catch (InvalidInputException e) {
            throw new InvalidInputException(file.file + ": " + file.located(e.getMessage(), assignments), e);
        }
    }

    /** Returns an experiment's scenario as a tree. For a file, the tree contains only the fields that the file sets. */
    public static ScenarioTree tree(CatalogEntry entry) {
        return entry instanceof FileEntry file ? file.tree : ScenarioTree.asWritten(entry.scenario());
    }

    /** Returns the seed from a scenario file, if it has one. */
    public static OptionalLong seed(CatalogEntry entry) {
        return entry instanceof FileEntry file ? file.tree.seed() : OptionalLong.empty();
    }

    private record FileEntry(Path file, String text, ScenarioTree tree) implements CatalogEntry {

        /** Adds the source line to an error message, unless the field was overridden on the command line. */
        String located(@Nullable String message, List<String> assignments) {
            String full = String.valueOf(message);
            String brief = ShortFields.shortened(full);
            String problem = SourceLines.locate(text, brief).equals(brief) ? full : brief;
            boolean isAssigned = assignments.stream()
                    .map(assignment ->
                            assignment.substring(0, assignment.indexOf('=')).trim())
                    .anyMatch(path -> brief.startsWith(path)
                            || FieldAssignment.dotted(full).startsWith(FieldAssignment.dotted(path)));
            return isAssigned ? full : SourceLines.locate(text, problem);
        }

        @Override
        public String name() {
            return file.toString();
        }

        @Override
        public String description() {
            return "the scenario in " + file;
        }

        @Override
        public Scenario scenario() {
            return tree.bind();
        }
    }
}
