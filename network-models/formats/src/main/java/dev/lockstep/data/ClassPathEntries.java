package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * Resolves the class path that a scenario names in {@code options.jars}. An entry is a jar, a class directory, a glob in
 * the last part of a path such as {@code lib/*.jar}, or Maven coordinates {@code group:artifact:version[:classifier]}.
 *
 * <p>An options record stores {@link #absolute} entries, which files store relative to their project, and calls
 * {@link #resolve} when it is deployed, after replacing any placeholders {@code ${name}}.
 */
@Internal
public final class ClassPathEntries {
    /** The name of the option that holds the entries. */
    public static final String OPTION = "jars";

    private static final String PLACEHOLDER = "${";
    private static final Pattern GLOB = Pattern.compile("[*?]");

    private ClassPathEntries() {}

    /** Returns the entries with paths made absolute against the working directory. It reads no files. */
    public static List<String> absolute(String field, List<String> entries) {
        return entries.stream()
                .map(entry -> !isPath(entry)
                        ? entry
                        : location(field, entry, Path.of("")).toString())
                .toList();
    }

    /**
     * Returns the jars and directories of the entries, in order. The matches of a glob are sorted by name. All
     * coordinates are resolved together, with their runtime dependencies, and take the position of the first.
     * Thread-safe; only the first resolution of a list of coordinates runs Maven.
     *
     * @param field the field that holds the entries, for error messages
     * @throws InvalidInputException if an entry is malformed, missing or cannot be resolved
     */
    public static List<Path> resolve(String field, List<String> entries) {
        return resolve(field, entries, MavenResolver.USER);
    }

    static List<Path> resolve(String field, List<String> entries, MavenResolver maven) {
        List<String> coordinates = entries.stream()
                .filter(ClassPathEntries::isCoordinates)
                .distinct()
                .toList();
        Set<Path> files = new LinkedHashSet<>();
        for (String entry : entries) {
            if (!isCoordinates(entry)) {
                files.addAll(files(field, location(field, entry, Path.of(""))));
            } else if (entry.equals(coordinates.get(0))) {
                if (FileConfinement.isActive()) {
                    throw new InvalidInputException(
                            field + "=" + entry + " must be a file here, not Maven coordinates");
                }
                files.addAll(maven.resolve(field, coordinates));
            }
        }
        return List.copyOf(files);
    }

    /**
     * Returns a copy of a scenario's options in which an entry is an absolute path if it exists next to the scenario
     * file or, failing that, in the working directory. Other entries are unchanged. The scenario's directory comes first
     * because every project has a {@code target/classes}.
     */
    public static JsonNode locate(JsonNode options, Path scenarioFile) {
        JsonNode copy = options.deepCopy();
        for (ArrayNode entries : listsIn(copy)) {
            for (int i = 0; i < entries.size(); i++) {
                if (entries.get(i).isString()) {
                    entries.set(i, locate("options." + OPTION, entries.get(i).stringValue(null), scenarioFile));
                }
            }
        }
        return copy;
    }

    /** Returns the lists of entries in a tree of options: its own, and that of each kind of node. */
    public static List<ArrayNode> listsIn(JsonNode options) {
        return Stream.concat(Stream.of(options), options.path("kinds").valueStream())
                .map(owner -> owner.path(OPTION))
                .filter(JsonNode::isArray)
                .map(ArrayNode.class::cast)
                .toList();
    }

    private static String locate(String field, String entry, Path document) {
        if (!isPath(entry)) {
            return entry;
        }

        for (Path base : List.of(document.resolveSibling(""), Path.of(""))) {
            if (exists(entry, base)) {
                return location(field, entry, base).toString();
            }
        }
        return entry;
    }

    /** Returns whether a path or glob matches a file, relative to a directory. A placeholder matches any name. */
    public static boolean exists(String entry, Path base) {
        int placeholder = entry.indexOf(PLACEHOLDER);
        String probe = placeholder < 0 ? entry : entry.substring(0, placeholder) + "?*";
        String field = "options." + OPTION;
        return !matches(field, location(field, probe, base)).isEmpty();
    }

    /** Returns a path or glob, made absolute against a directory. */
    public static String under(Path base, String entry) {
        return location("options." + OPTION, entry, base).toString();
    }

    /** Returns false for coordinates, and for an entry that is not known until its placeholders are replaced. */
    public static boolean isPath(String entry) {
        return !entry.startsWith(PLACEHOLDER) && !(entry.contains(":") && nameStart(entry) == 0);
    }

    private static int nameStart(String entry) {
        return Math.max(entry.lastIndexOf('/'), entry.lastIndexOf('\\')) + 1;
    }

    private static boolean isCoordinates(String entry) {
        return MavenCoordinates.parse(entry).isPresent();
    }

    /** A path or a glob. The name stays a string because Windows does not allow wildcards in a path. */
    private record Location(Path directory, String name) {
        boolean isGlob() {
            return GLOB.matcher(name).find();
        }

        @Override
        public String toString() {
            return isGlob()
                    ? directory + directory.getFileSystem().getSeparator() + name
                    : directory.resolve(name).normalize().toString();
        }
    }

    private static Location location(String field, String entry, Path base) {
        int start = nameStart(entry);
        String directory = entry.substring(0, start);
        if (entry.isBlank() || (start == 0 && entry.contains(":"))) {
            throw new InvalidInputException(field + "=" + entry
                    + " must be a jar, a directory, a glob or Maven coordinates group:artifact:version"
                    + " with a fixed version");
        }
        if (GLOB.matcher(directory).find()) {
            throw new InvalidInputException(field + "=" + entry + " must have wildcards only in its last part");
        }
        try {
            Location location =
                    new Location(base.resolve(directory).toAbsolutePath().normalize(), entry.substring(start));
            var _ = location.toString();
            return location;
        } catch (InvalidPathException e) {
            throw new InvalidInputException(field + "=" + entry + " must be a valid path", e);
        }
    }

    private static List<Path> files(String field, Location location) {
        FileConfinement.requireInside(
                field, location.isGlob() ? location.directory().toString() : location.toString());
        List<Path> files = matches(field, location);
        if (files.isEmpty()) {
            throw new InvalidInputException(field + "=" + location
                    + (location.isGlob()
                            ? " must match at least one file"
                            : " must be a jar or a directory, but there is no such file"));
        }
        for (Path file : files) {
            FileConfinement.requireClassesInside(field, file);
            if (!Files.isDirectory(file)) {
                requireJar(field, file);
            }
        }
        return files;
    }

    private static List<Path> matches(String field, Location location) {
        if (!location.isGlob()) {
            Path file = Path.of(location.toString());
            return TextFiles.exists(file) ? List.of(file) : List.of();
        }
        if (!Files.isDirectory(location.directory())) {
            return List.of();
        }
        // as on the command line of java, a lone * stands for the jars of a directory
        String glob = location.name().equals("*") ? "*.{jar,JAR}" : location.name();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(location.directory(), glob)) {
            List<Path> files = new ArrayList<>();
            stream.forEach(files::add);
            return files.stream().filter(TextFiles::exists).sorted().toList();
        } catch (IOException | PatternSyntaxException e) {
            throw new InvalidInputException(
                    field + "=" + location + " must be a valid glob in a readable directory", e);
        }
    }

    private static void requireJar(String field, Path file) {
        try {
            new ZipFile(file.toFile()).close();
        } catch (IOException e) {
            throw new InvalidInputException(field + "=" + file + " must be a jar, but cannot be read as one", e);
        }
    }
}
