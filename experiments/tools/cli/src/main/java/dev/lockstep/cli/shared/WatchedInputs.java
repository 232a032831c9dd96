package dev.lockstep.cli.shared;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.lockstep.cli.shared.FileVersions.Version;
import dev.lockstep.data.ClassFiles;
import dev.lockstep.data.InvalidInputException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The files on which one run depends, each in the version that it had just before the run first used it. Only class
 * files, a server's resources and files that the run looked for are included, so that its outputs are not.
 * Thread-safe.
 */
public final class WatchedInputs {

    /**
     * The files that differ from the versions that the run used.
     *
     * @param versions their current versions
     * @param affectsClasses whether any of them belongs to {@code --with} or to a class directory of the scenario
     * @param looksIncomplete whether any of them is missing or empty, as in the middle of a save or a build
     */
    public record Changes(Map<Path, Version> versions, boolean affectsClasses, boolean looksIncomplete) {
        public boolean isEmpty() {
            return versions.isEmpty();
        }
    }

    private final FileVersions versions;
    private final Map<Path, Version> used = new LinkedHashMap<>();
    private final Set<Path> texts = new LinkedHashSet<>();
    private final List<String> places = new ArrayList<>();
    private final List<Path> manifestEntries = new ArrayList<>();
    private final List<Path> classDirectories = new ArrayList<>();
    private final List<Path> outputs = new ArrayList<>();

    public WatchedInputs(FileVersions versions) {
        this.versions = versions;
    }

    /** Adds a scenario file or a file that it refers to, which need not exist. */
    synchronized void addText(Path file) {
        if (texts.add(file) && Files.isDirectory(file)) {
            // an entry of a whole server's class path
            classDirectories.add(file);
            serverFiles(file).forEach(this::addResource);
        }
        addResource(file);
        Watchable.requireRereadable(file.toString());
    }

    /** Notes the value of an option, because it may name a file or directory that the run writes. */
    synchronized void addPossibleOutput(String value) {
        try {
            outputs.add(absolute(Path.of(value.substring(value.indexOf('=') + 1))));
        } catch (InvalidPathException notAFile) {
            // nothing is written there
        }
    }

    /** Adds a file that is looked up in a class directory, which need not exist. */
    synchronized void addResource(Path file) {
        used.computeIfAbsent(file, versions::of);
    }

    /** Adds the paths of {@code --with}, which need not be valid. */
    synchronized void addClasses(List<String> paths) {
        places.addAll(paths);
        classFiles().forEach(this::addResource);
        List<Path> locations = locations().toList();
        ClassFiles.withManifestClassPath(locations).stream()
                .skip(locations.size())
                .forEach(manifestEntries::add);
        if (!manifestEntries.isEmpty()) {
            classFiles().forEach(this::addResource);
        }
    }

    public synchronized boolean isEmpty() {
        return texts.isEmpty() && places.isEmpty();
    }

    /** Returns the inputs as the user named them. Of the locations at which a file was sought, missing ones are omitted. */
    public synchronized List<String> names() {
        Stream<Path> files = texts.stream()
                .filter(file -> Files.exists(file)
                        || texts.stream().noneMatch(other -> other.endsWith(file) && !other.equals(file)));
        return Stream.concat(files.map(Path::toString), places.stream()).toList();
    }

    /** Compares the contents of the files with those that the run used. */
    public synchronized Changes changes() {
        Map<Path, Version> changed = new LinkedHashMap<>(Maps.filterEntries(
                current(),
                file -> !file.getValue()
                        .contents()
                        .equals(used.getOrDefault(file.getKey(), Version.MISSING)
                                .contents())));
        return new Changes(
                changed,
                !texts.containsAll(changed.keySet()),
                changed.values().stream().anyMatch(version -> version.contents().bytes() <= 0));
    }

    /** Returns whether any file was written since the run used it, even if it has the same contents again. */
    public synchronized boolean wereWritten() {
        return !current().equals(used);
    }

    private Map<Path, Version> current() {
        return Maps.toMap(Sets.union(used.keySet(), classFiles()), versions::of);
    }

    /** Includes the directories themselves, because their creation can make a path valid. */
    private Set<Path> classFiles() {
        Set<Path> files = new TreeSet<>(classDirectories);
        Stream.concat(locations(), manifestEntries.stream()).forEach(location -> {
            files.add(location);
            if (Files.isDirectory(location)) {
                files.addAll(ClassFiles.below(location));
            }
        });
        classDirectories.forEach(directory -> files.addAll(serverFiles(directory)));
        return files;
    }

    /** A watched output would start runs forever, and any file of the working directory may be one, such as a capsule or a log. */
    private List<Path> serverFiles(Path directory) {
        Path root = absolute(directory);
        if (absolute(Path.of("")).startsWith(root)) {
            return ClassFiles.below(directory);
        }
        List<Path> inside =
                outputs.stream().filter(output -> output.startsWith(root)).toList();
        return ClassFiles.withResourcesBelow(directory).stream()
                .filter(file ->
                        file.toString().endsWith(".class") || inside.stream().noneMatch(absolute(file)::startsWith))
                .toList();
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private Stream<Path> locations() {
        return places.stream().flatMap(place -> {
            try {
                return PluginClassLoader.files(place).stream();
            } catch (InvalidInputException | UncheckedIOException reportedByTheRun) {
                return Stream.empty();
            }
        });
    }
}
