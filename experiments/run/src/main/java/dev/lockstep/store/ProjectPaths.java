package dev.lockstep.store;

import com.google.common.base.Splitter;
import dev.lockstep.data.ClassPathEntries;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts the class paths of whole servers, which are absolute in memory, to and from the form in files, which is
 * relative to the project. The project is the working directory, unless the file and the classes share another one.
 */
@Internal
public final class ProjectPaths {

    /** The field of a file that leads from its directory to the project. */
    private static final String PROJECT = "project";

    private static final String SERVER = "server";
    private static final List<String> PROJECT_MARKERS = List.of("pom.xml", "build.gradle", "build.gradle.kts", ".git");
    private static final Pattern ABSOLUTE = Pattern.compile("([A-Za-z]:)?[/\\\\].*");
    private static final Splitter NAMES = Splitter.onPattern("[/\\\\]");

    /** A corpus has many files with the same paths. */
    private static final Set<String> PRINTED_NOTES = new ConcurrentSkipListSet<>();

    private ProjectPaths() {}

    /** Returns the line of JSON that stores a record with scenarios in a directory. */
    public static String json(Record content, Path directory) {
        ObjectNode tree = (ObjectNode) LockstepMapper.json().toTree(content);
        return entries(tree).isEmpty() ? LockstepMapper.json().write(content) + "\n" : json(tree, directory);
    }

    /** Like {@link #json(Record, Path)}, for a tree, which is modified. */
    public static String json(ObjectNode tree, Path directory) {
        if (!entries(tree).isEmpty()) {
            Path project = project(tree, absolute(directory));
            relativize(tree, project, project);
            tree.put(PROJECT, relative(absolute(directory), project));
        }
        return LockstepMapper.json().write(tree) + "\n";
    }

    /** Rewrites a scenario for a scenario file in a directory, next to which its paths are looked up first. */
    public static void forScenarioFile(JsonNode scenario, Path directory) {
        Path location = absolute(directory);
        Path project = project(scenario, location);
        relativize(scenario, project, location.startsWith(project) ? location : project);
    }

    /** Rewrites a scenario for a test that is written to a directory, and runs in the project. */
    public static void forTest(JsonNode scenario, Path directory) {
        Path project = project(scenario, absolute(directory));
        relativize(scenario, project, project);
    }

    /** Makes the paths of a file's tree absolute. Those that are found nowhere are left for a run to report. */
    static void resolve(JsonNode tree, Path file) {
        JsonNode project = tree instanceof ObjectNode fields ? fields.remove(PROJECT) : null;
        List<Path> bases = bases(absolute(file.resolveSibling("")), project);
        List<String> entries = entries(tree);
        relocate(tree, entries.stream().filter(entry -> !isAbsolute(entry)).toList(), bases);
        relocate(
                tree,
                entries.stream()
                        .filter(entry -> isAbsolute(entry) && !ClassPathEntries.exists(entry, workingDirectory()))
                        .toList(),
                bases);
    }

    /** Returns the directories that may be the project, the most likely first. */
    private static List<Path> bases(Path directory, @Nullable JsonNode project) {
        Path recorded = project == null ? workingDirectory() : absolute(directory.resolve(JsonNodes.text(project)));
        Stream<Path> likely = directory.startsWith(recorded)
                ? Stream.of(recorded, workingDirectory())
                : Stream.of(workingDirectory(), recorded);
        return Stream.of(likely, ancestors(directory), ancestors(workingDirectory()))
                .flatMap(paths -> paths)
                .distinct()
                .toList();
    }

    /** Finds the directory that has all entries, dropping as few of their common leading names as possible. */
    private static void relocate(JsonNode tree, List<String> entries, List<Path> bases) {
        List<String> tails = entries;
        while (!tails.isEmpty()) {
            List<String> candidates = tails;
            for (Path base : bases) {
                if (candidates.stream().allMatch(tail -> ClassPathEntries.exists(tail, base))) {
                    if (!candidates.equals(entries)) {
                        noteGuess(entries.get(0), ClassPathEntries.under(base, candidates.get(0)));
                    }
                    replace(
                            tree,
                            entry -> entries.contains(entry)
                                    ? ClassPathEntries.under(base, candidates.get(entries.indexOf(entry)))
                                    : entry);
                    return;
                }
            }
            tails = withoutCommonName(tails);
        }
    }

    /** Files of earlier releases have no hashes that would expose a wrong guess. */
    private static void noteGuess(String stored, String found) {
        String note =
                "note: the stored class path " + stored + " does not exist; assuming that it has moved to " + found;
        if (PRINTED_NOTES.add(note)) {
            System.err.println(note);
        }
    }

    /** Returns an empty list if the first names differ, or if what remains of an entry could match anywhere. */
    private static List<String> withoutCommonName(List<String> entries) {
        String first = NAMES.splitToList(entries.get(0)).get(0);
        List<String> tails = new ArrayList<>();
        for (String entry : entries) {
            List<String> names = NAMES.splitToList(entry);
            if (names.size() < 2 || !names.get(0).equals(first) || !names.get(1).matches("[^*?$:][^:]*")) {
                return List.of();
            }
            tails.add(String.join("/", names.subList(1, names.size())));
        }
        return tails;
    }

    private static Path project(JsonNode tree, Path directory) {
        List<String> entries = entries(tree);
        int depth = commonAncestor(workingDirectory(), entries)
                .map(Path::getNameCount)
                .orElse(0);
        return commonAncestor(directory, entries)
                .filter(shared -> shared.getNameCount() > depth && !holdsUnrelatedFiles(shared))
                .map(shared -> ancestors(shared)
                        .filter(path -> path.getNameCount() >= depth && isProject(path))
                        .findFirst()
                        .orElse(shared))
                .orElse(workingDirectory());
    }

    private static boolean isProject(Path directory) {
        return PROJECT_MARKERS.stream().map(directory::resolve).anyMatch(Files::exists);
    }

    /** Entries that do not move with the project, such as those in {@code /opt}, stay absolute. */
    private static void relativize(JsonNode tree, Path project, Path base) {
        replace(
                tree,
                entry -> commonAncestor(project, List.of(entry))
                        .filter(shared -> shared.equals(project) || !holdsUnrelatedFiles(shared))
                        .map(shared -> relative(base, shared)
                                + entry.substring(shared.toString().length()).replace(File.separatorChar, '/'))
                        .map(path -> path.startsWith("./") && ClassPathEntries.isPath(path.substring(2))
                                ? path.substring(2)
                                : path)
                        .orElse(entry));
    }

    private static boolean holdsUnrelatedFiles(Path directory) {
        return Stream.of("user.home", "java.io.tmpdir")
                .anyMatch(property -> Path.of(System.getProperty(property)).startsWith(directory));
    }

    /** Returns the deepest directory, other than the root, that contains the given one and an entry. */
    private static Optional<Path> commonAncestor(Path directory, List<String> entries) {
        return ancestors(directory)
                .filter(path ->
                        entries.stream().anyMatch(entry -> (entry + File.separator).startsWith(path + File.separator)))
                .findFirst();
    }

    private static Stream<Path> ancestors(Path directory) {
        return Stream.iterate(
                directory,
                path -> path.getNameCount() > 0,
                path -> path.resolve("..").normalize());
    }

    private static String relative(Path from, Path to) {
        Path path = Objects.equals(from.getRoot(), to.getRoot()) ? from.relativize(to) : to;
        return from.equals(to) ? "." : path.toString().replace(File.separatorChar, '/');
    }

    /** Also recognizes the paths of other operating systems. */
    private static boolean isAbsolute(String entry) {
        return ABSOLUTE.matcher(entry).matches();
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private static Path workingDirectory() {
        return absolute(Path.of(""));
    }

    private static List<String> entries(JsonNode tree) {
        List<String> entries = new ArrayList<>();
        replace(tree, entry -> {
            entries.add(entry);
            return entry;
        });
        return entries;
    }

    /** Replaces each path in the options and overrides of the server scenarios in a tree. */
    private static void replace(JsonNode tree, UnaryOperator<String> replacement) {
        if (!JsonNodes.text(tree.path("protocol")).equalsIgnoreCase(SERVER)) {
            tree.forEach(child -> replace(child, replacement));
            return;
        }
        for (JsonNode options : tree.findValues("options")) {
            for (ArrayNode entries : ClassPathEntries.listsIn(options)) {
                for (int i = 0; i < entries.size(); i++) {
                    if (entries.get(i).isString()
                            && ClassPathEntries.isPath(entries.get(i).stringValue(null))) {
                        entries.set(i, replacement.apply(entries.get(i).stringValue(null)));
                    }
                }
            }
        }
    }
}
