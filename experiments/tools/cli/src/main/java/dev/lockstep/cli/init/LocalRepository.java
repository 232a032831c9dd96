package dev.lockstep.cli.init;

import dev.lockstep.store.LockstepVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The user's local Maven repository, from which a new project resolves Lockstep unless there is a {@link BundledRepository}. */
record LocalRepository(Path root) {

    static final String PROPERTY = "maven.repo.local";

    private static final Pattern OPTION = Pattern.compile("-D" + Pattern.quote(PROPERTY) + "=(\\S+)");
    private static final Pattern SETTING = Pattern.compile("<localRepository>\\s*([^<]+?)\\s*</localRepository>");

    /**
     * Locates the repository. Tries the system property, Maven's environment variables, the user's settings and the
     * default location, in that order.
     */
    static LocalRepository find(Properties system, Map<String, String> environment) {
        String home = system.getProperty("user.home");
        String options = environment.getOrDefault("MAVEN_ARGS", "") + " " + environment.getOrDefault("MAVEN_OPTS", "");
        return new LocalRepository(Optional.ofNullable(system.getProperty(PROPERTY))
                .or(() -> firstGroup(OPTION, options))
                .or(() -> firstGroup(SETTING, settings(home)).map(path -> path.replace("${user.home}", home)))
                .map(Path::of)
                .orElse(Path.of(home, ".m2", "repository")));
    }

    private static Optional<String> firstGroup(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    private static String settings(String home) {
        try {
            byte[] xml = Files.readAllBytes(Path.of(home, ".m2", "settings.xml"));
            return new String(xml, StandardCharsets.UTF_8).replaceAll("(?s)<!--.*?-->", "");
        } catch (IOException noSettings) {
            return "";
        }
    }

    /**
     * Returns the options that point Gradle's {@code mavenLocal()} at this repository. Gradle does not read Maven's
     * environment variables.
     */
    List<String> gradleOptions(String home) {
        return root.equals(Path.of(home, ".m2", "repository"))
                ? List.of()
                : List.of("-D" + PROPERTY + "=" + root.toAbsolutePath());
    }

    /**
     * Returns the reason why a new project cannot use this repository, or empty if it contains this build of Lockstep.
     */
    Optional<String> problem() {
        String lockstep = "Lockstep " + LockstepVersion.artifact();
        if (!Files.exists(artifact("experiments", "jar")) || !Files.exists(artifact("lockstep-bom", "pom"))) {
            return Optional.of(lockstep + " is not in your local Maven repository, " + root + ".");
        }
        // all builds of a snapshot have the same version, and an older one may lack the API that the project uses
        String commit = commitOf(artifact("version", "jar"));
        return commit.equals(LockstepVersion.commit())
                ? Optional.empty()
                : Optional.of("The " + lockstep + " in " + root + " is from another commit (" + commit + ", not "
                        + LockstepVersion.commit() + ").");
    }

    /** Returns the commit recorded in the {@code version} module's jar, or {@code unreadable}. */
    static String commitOf(Path versionJar) {
        try (FileSystem jar = FileSystems.newFileSystem(versionJar);
                InputStream stream = Files.newInputStream(jar.getPath(LockstepVersion.RESOURCE))) {
            Properties properties = new Properties();
            properties.load(stream);
            return properties.getProperty("commit", "unreadable");
        } catch (IOException e) {
            return "unreadable";
        }
    }

    Path artifact(String id, String extension) {
        return artifact(root, id, LockstepVersion.artifact(), extension);
    }

    /** Returns the path of a Lockstep artifact in the Maven repository at {@code root}. */
    static Path artifact(Path root, String id, String version, String extension) {
        return root.resolve(Path.of("dev", "lockstep", id, version, id + "-" + version + "." + extension));
    }
}
