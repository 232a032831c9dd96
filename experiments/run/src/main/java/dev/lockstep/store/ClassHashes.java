package dev.lockstep.store;

import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import com.google.common.hash.Hashing;
import dev.lockstep.control.ControllerSource;
import dev.lockstep.data.ClassFile;
import dev.lockstep.data.ClassFiles;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.network.CustomLinkModel;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.ReplicaSettings;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.InvariantClasses;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the code under test by the names and checksums of its class files, so that locations and timestamps do not
 * matter. A whole server has a hash for each jar or directory, and a plug-in for each package that it refers to, directly
 * or not. A user's invariant, link model or controller has one hash, which also covers the classes that it refers to.
 * If the code can read resources, those of its jars and directories have one more hash.
 * Lockstep's own classes are identified by its version.
 */
@Internal
public final class ClassHashes {

    /** The name of the hash of the resources, which earlier releases did not store. */
    public static final String RESOURCES = "resource files";

    private static final String SUFFIX = ".class";
    private static final int PACKAGE_DEPTH = 3;
    private static final List<String> RESOURCE_METHODS = List.of(
            "getResource",
            "getResources",
            "getResourceAsStream",
            "getSystemResource",
            "getSystemResourceAsStream",
            "getBundle");
    private static final Pattern CLASS_NAME = Pattern.compile("[\\p{L}_][\\p{L}\\w$]*+(?:/[\\p{L}\\w$]++)*+");

    /** Lockstep, the libraries that it supplies, and test frameworks, which only some class paths have. */
    private static final Pattern SUPPLIED =
            Pattern.compile("(java|dev/lockstep|com/fasterxml|tools/jackson|com/google/common|net/jqwik"
                    + "|org/(HdrHistogram|apache/commons/math3|assertj|jspecify|junit|opentest4j|slf4j))/");

    /**
     * The classes that one refers to, directly or not.
     *
     * @param hashes by package
     * @param withResources their jars and directories; empty if none of the classes looks up a resource
     */
    private record Reachable(SortedMap<String, String> hashes, Set<Path> withResources) {}

    private static final ClassValue<Reachable> OF_PLUGIN = new ClassValue<>() {
        @Override
        protected Reachable computeValue(Class<?> protocol) {
            return reachableFrom(protocol);
        }
    };

    private ClassHashes() {}

    /** Returns the hashes by name; null for built-in protocols, or if a class path cannot be resolved. */
    public static @Nullable Map<String, String> of(List<Scenario> scenarios) {
        try {
            SortedMap<String, String> hashes = new TreeMap<>();
            Set<Path> locations = new LinkedHashSet<>();
            Set<Path> withResources = new LinkedHashSet<>();
            for (Scenario scenario : scenarios) {
                Protocol<?> protocol = Protocols.named(scenario.protocol());
                hashes.putAll(OF_PLUGIN.get(protocol.getClass()).hashes());
                withResources.addAll(OF_PLUGIN.get(protocol.getClass()).withResources());
                locations.addAll(ReplicaSettings.classPath(scenario));
                for (Class<?> named : namedClasses(scenario)) {
                    hashes.put(
                            named.getName(), hash(OF_PLUGIN.get(named).hashes().toString()));
                    withResources.addAll(OF_PLUGIN.get(named).withResources());
                }
            }
            for (Path location : ClassFiles.withManifestClassPath(List.copyOf(locations))) {
                // the name of a directory may be that of the checkout
                String name =
                        Files.isDirectory(location) ? "class directories" : String.valueOf(location.getFileName());
                hashes.merge(name, hashOf(location), (first, second) -> hash(first + second));
                withResources.add(location);
            }
            if (!withResources.isEmpty()) {
                hashes.put(RESOURCES, hash(ResourceHashes.of(withResources)));
            }
            return hashes.isEmpty() ? null : hashes;
        } catch (InvalidInputException reportedByTheRun) {
            return null;
        }
    }

    private static List<Class<?>> namedClasses(Scenario scenario) {
        Stream<Class<?>> controllers = ControllerSource.allIn(scenario.controllers())
                .<Class<?>>flatMap(controller -> controller.namedClass().stream())
                .filter(type -> isUnderTest(type.getName().replace('.', '/')));
        return Streams.<Class<?>>concat(
                        controllers,
                        InvariantClasses.of(scenario).types().stream(),
                        Stream.ofNullable(scenario.network().model()).map(CustomLinkModel::load))
                .toList();
    }

    /** Describes each name whose hash differs. */
    static List<String> changes(Map<String, String> stored, Map<String, String> now, Scenario scenario) {
        List<String> named = namedClasses(scenario).stream().map(Class::getName).toList();
        return Stream.concat(stored.keySet().stream(), now.keySet().stream())
                .distinct()
                .sorted()
                .filter(name -> !Objects.equals(stored.get(name), now.get(name)))
                // the scenario has always named it, but an earlier release did not hash it
                .filter(name -> stored.containsKey(name) || !named.contains(name))
                .filter(name -> !name.equals(RESOURCES) || (stored.containsKey(name) && now.containsKey(name)))
                .map(name -> name
                        + (!now.containsKey(name)
                                ? " removed"
                                : !stored.containsKey(name)
                                        ? " added"
                                        : named.contains(name) ? " or a class that it uses changed" : " changed"))
                .toList();
    }

    /** Returns whether an upgrade alone can cause a change: Lockstep's Commons Lang and Commons Text hide those of a plug-in. */
    static boolean mayComeFromLockstep(String change) {
        return change.startsWith("org.apache.commons ");
    }

    private static String hashOf(Path location) {
        SortedMap<String, Long> checksums = new TreeMap<>();
        try {
            if (Files.isDirectory(location)) {
                for (Path file : ClassFiles.below(location)) {
                    checksums.put(
                            location.relativize(file).toString().replace(File.separatorChar, '/'),
                            checksum(Files.readAllBytes(file)));
                }
            } else {
                try (ZipFile jar = new ZipFile(location.toFile())) {
                    jar.stream()
                            .filter(entry -> entry.getName().endsWith(SUFFIX))
                            .forEach(entry -> checksums.put(entry.getName(), entry.getCrc()));
                }
            }
        } catch (IOException e) {
            return "unreadable";
        }
        return hash(checksums.toString());
    }

    private static Reachable reachableFrom(Class<?> protocol) {
        Set<Path> locations = new LinkedHashSet<>();
        boolean readsResources = false;
        SortedMap<String, SortedMap<String, Long>> packages = new TreeMap<>();
        Set<String> seen = new HashSet<>();
        Deque<String> pending = new ArrayDeque<>(List.of(protocol.getName()));
        while (!pending.isEmpty()) {
            String name = pending.remove().replace('.', '/');
            if (!seen.add(name) || !isUnderTest(name)) {
                continue;
            }
            try (InputStream in = protocol.getResourceAsStream("/" + name + SUFFIX)) {
                if (in != null) {
                    byte[] bytes = in.readAllBytes();
                    packages.computeIfAbsent(packageOf(name), key -> new TreeMap<>())
                            .put(name, checksum(bytes));
                    ClassFile file = ClassFile.read(bytes);
                    pending.addAll(references(file));
                    readsResources |= !Collections.disjoint(file.texts(), RESOURCE_METHODS);
                    locationOf(protocol.getResource("/" + name + SUFFIX), name).ifPresent(locations::add);
                }
            } catch (IOException unreadable) {
                packages.computeIfAbsent(packageOf(name), key -> new TreeMap<>())
                        .put(name, -1L);
            }
        }
        SortedMap<String, String> hashes = new TreeMap<>();
        packages.forEach((name, checksums) -> hashes.put(name, hash(checksums.toString())));
        return new Reachable(hashes, readsResources ? locations : Set.of());
    }

    /** Returns the jar or directory of a class file. */
    private static Optional<Path> locationOf(@Nullable URL classFile, String name) {
        try {
            if (classFile != null && classFile.openConnection() instanceof JarURLConnection jar) {
                return Optional.of(Path.of(jar.getJarFileURL().toURI()));
            }
            String toRoot = "../".repeat(Splitter.on('/').splitToList(name).size());
            return classFile == null
                    ? Optional.empty()
                    : Optional.of(Path.of(classFile.toURI()).resolve(toRoot).normalize());
        } catch (IOException | URISyntaxException | IllegalArgumentException | FileSystemNotFoundException notAFile) {
            return Optional.empty();
        }
    }

    private static boolean isUnderTest(String name) {
        return CLASS_NAME.matcher(name).matches()
                && !SUPPLIED.matcher(name).lookingAt()
                && ClassLoader.getPlatformClassLoader().getResource(name + SUFFIX) == null;
    }

    private static String packageOf(String name) {
        List<String> parts = Splitter.on('/').splitToList(name);
        return parts.size() == 1
                ? "the default package"
                : String.join(".", parts.subList(0, Math.min(PACKAGE_DEPTH, parts.size() - 1)));
    }

    /** Returns the classes of a constant pool, and its qualified names, which reflection may load. */
    private static List<String> references(ClassFile file) {
        return Stream.concat(file.mentioned().stream(), file.texts().stream().filter(text -> text.contains(".")))
                .toList();
    }

    private static long checksum(byte[] bytes) {
        return Hashing.crc32().hashBytes(bytes).padToLong();
    }

    private static String hash(String text) {
        return Hashing.farmHashFingerprint64().hashUnencodedChars(text).toString();
    }
}
