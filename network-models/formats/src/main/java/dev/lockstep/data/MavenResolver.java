package dev.lockstep.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resolves Maven coordinates by running the user's {@code mvn} on a generated POM, so that the user's mirrors,
 * credentials, local repository and offline mode apply. Results are cached in memory and, except for snapshots, on
 * disk. One resolution runs at a time, also across processes, so that processes that start together run Maven once.
 */
final class MavenResolver {
    static final MavenResolver USER = new MavenResolver(MavenCommand::ofUser, userCache());

    private static final String GOAL = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath";
    private static final int MAX_CAUSE_CHARS = 400;

    private final Supplier<MavenCommand> command;
    private final Path cache;
    private final Map<List<String>, List<Path>> resolved = new ConcurrentHashMap<>();

    /** Maven takes seconds to fail, and every planned run would start it again. */
    private final Map<List<String>, InvalidInputException> rejected = new ConcurrentHashMap<>();

    /**
     * Creates a resolver.
     *
     * @param command called only if there are coordinates to resolve
     * @param cache the directory for resolved class paths; if it is not writable, each process runs Maven
     */
    MavenResolver(Supplier<MavenCommand> command, Path cache) {
        this.command = command;
        this.cache = cache;
    }

    /** Returns the jars of the artifacts and their runtime dependencies, in Maven's class path order. */
    List<Path> resolve(String field, List<String> coordinates) {
        List<Path> jars = resolved.get(coordinates);
        return jars != null ? jars : resolveOnce(field, coordinates);
    }

    private synchronized List<Path> resolveOnce(String field, List<String> coordinates) {
        InvalidInputException earlier = rejected.get(coordinates);
        if (earlier != null) {
            throw earlier;
        }
        List<Path> jars = resolved.get(coordinates);
        if (jars == null) {
            String subject = field + "=" + String.join(", ", coordinates);
            requireOneVersionEach(subject, coordinates);
            try {
                jars = isCacheWritable() ? resolveCached(subject, coordinates) : runMaven(subject, coordinates);
            } catch (InvalidInputException e) {
                rejected.put(coordinates, e);
                throw e;
            } catch (IOException e) {
                throw new InvalidInputException(subject + " cannot be resolved: " + e, e);
            }
            resolved.put(coordinates, jars);
        }
        return jars;
    }

    /** Maven would use the last of several versions, with only a warning. */
    private static void requireOneVersionEach(String subject, List<String> coordinates) {
        long artifacts = parsed(coordinates)
                .map(MavenCoordinates::withoutVersion)
                .distinct()
                .count();
        if (artifacts < parsed(coordinates).count()) {
            throw new InvalidInputException(subject + " must name only one version of each artifact");
        }
    }

    private boolean isCacheWritable() {
        try {
            return Files.isWritable(Files.createDirectories(cache));
        } catch (IOException e) {
            return false;
        }
    }

    private List<Path> resolveCached(String subject, List<String> coordinates) throws IOException {
        String key = command.get().cacheKey() + coordinates;
        Path file = cache.resolve(UUID.nameUUIDFromBytes(key.getBytes(UTF_8)) + ".txt");
        List<Path> jars = readCached(file);
        if (!jars.isEmpty()) {
            return jars;
        }
        try (FileChannel lock = FileChannel.open(cache.resolve("lock"), CREATE, WRITE)) {
            var _ = lock.lock();
            jars = readCached(file);
            if (jars.isEmpty()) {
                jars = runMaven(subject, coordinates);
                if (jars.stream().noneMatch(jar -> jar.toString().contains("-SNAPSHOT"))) {
                    Path partial = Files.write(
                            cache.resolve("partial"),
                            jars.stream().map(Path::toString).toList());
                    Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
                }
            }
            return jars;
        }
    }

    /** Returns a cached class path, or an empty list if there is none or one of its jars has been deleted. */
    private static List<Path> readCached(Path file) throws IOException {
        List<Path> jars = Files.exists(file)
                ? Files.readAllLines(file).stream().map(Path::of).toList()
                : List.of();
        return jars.stream().allMatch(Files::isRegularFile) ? jars : List.of();
    }

    private List<Path> runMaven(String subject, List<String> coordinates) throws IOException {
        Path project = Files.createTempDirectory("lockstep-maven").toAbsolutePath();
        Path pom = project.resolve("pom.xml");
        Path output = project.resolve("classpath.txt");
        Path log = project.resolve("maven.log");
        try {
            Files.writeString(pom, pomOf(coordinates));
            List<String> words = new ArrayList<>();
            words.addAll(List.of("-B", "-q", "-f", pom.toString(), GOAL, "-DincludeScope=runtime"));
            words.addAll(List.of("-Dmdep.outputFile=" + output, "-DoutputEncoding=UTF-8"));
            if (execute(subject, command.get().with(words), log) != 0 || !Files.exists(output)) {
                throw new InvalidInputException(subject + " cannot be resolved by Maven: " + causeIn(log));
            }
            return Stream.of(Files.readString(output).strip().split(File.pathSeparator, -1))
                    .filter(jar -> !jar.isEmpty())
                    .map(Path::of)
                    .toList();
        } finally {
            Stream.of(pom, output, log, project).forEach(file -> file.toFile().delete());
        }
    }

    private static int execute(String subject, ProcessBuilder builder, Path log) throws IOException {
        builder.redirectErrorStream(true).redirectOutput(log.toFile());
        Process maven;
        try {
            maven = builder.start();
        } catch (IOException e) {
            throw new InvalidInputException(
                    subject + " requires Maven, but " + builder.command().get(0)
                            + " cannot be started: add it to the PATH, or name jar files instead",
                    e);
        }
        try {
            maven.getOutputStream().close();
            return maven.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for Maven", e);
        } finally {
            maven.destroy();
        }
    }

    /** Returns Maven's error message, without the advice that follows it and the name of the generated project. */
    private static String causeIn(Path log) throws IOException {
        String cause = new String(Files.readAllBytes(log), UTF_8)
                .replaceAll("\u001B\\[[\\d;]*m|\\[ERROR]", "")
                .replaceFirst("(?s)-> \\[Help.*", "")
                .replaceFirst("(?s).*for project lockstep:class-path:pom:0:?", "")
                .replaceAll("\\s+", " ")
                .strip();
        return cause.length() > MAX_CAUSE_CHARS ? cause.substring(0, MAX_CAUSE_CHARS) + "..." : cause;
    }

    private static String pomOf(List<String> coordinates) {
        return "<project><modelVersion>4.0.0</modelVersion><groupId>lockstep</groupId>"
                + "<artifactId>class-path</artifactId><version>0</version><packaging>pom</packaging><dependencies>"
                + parsed(coordinates).map(MavenCoordinates::dependencyXml).collect(Collectors.joining())
                + "</dependencies></project>";
    }

    private static Stream<MavenCoordinates> parsed(List<String> coordinates) {
        return coordinates.stream()
                .map(text -> MavenCoordinates.parse(text).orElseThrow())
                .distinct();
    }

    private static Path userCache() {
        String base = System.getenv("XDG_CACHE_HOME");
        return (base == null || base.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(base))
                .resolve("lockstep/class-paths");
    }
}
