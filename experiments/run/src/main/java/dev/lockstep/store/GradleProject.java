package dev.lockstep.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A user's Gradle project. Gradle runs nothing by convention, so a printed command can use only what the script sets up.
 *
 * @param directory the directory of the build script
 * @param script its content
 */
record GradleProject(Path directory, String script) {

    private static final Pattern RUNS_COMMAND_LINE = Pattern.compile(
            "application\\s*\\{[^}]*mainClass\\s*=\\s*['\"]" + Pattern.quote(Installation.MAIN_CLASS) + "['\"]");

    private static final Pattern FORWARDS_PROPERTIES =
            Pattern.compile("systemPropertiesPrefixedBy\\(['\"]lockstep\\.['\"]\\)");

    /** The project that compiled this source set, {@code main} or {@code test}, into this class directory. */
    static Optional<GradleProject> of(Path classes, String sourceSet) {
        if (!classes.endsWith("build/classes/java/" + sourceSet)) {
            return Optional.empty();
        }
        Path directory = classes.resolve("../../../..").normalize();
        for (String name : List.of("build.gradle", "build.gradle.kts")) {
            Path file = directory.resolve(name);
            if (Files.isRegularFile(file)) {
                try {
                    return Optional.of(
                            new GradleProject(directory, Files.readString(file, StandardCharsets.ISO_8859_1)));
                } catch (IOException e) {
                    return Optional.empty();
                }
            }
        }
        return Optional.empty();
    }

    /** Whether {@code gradle run} starts Lockstep's command line. */
    boolean runsCommandLine() {
        return RUNS_COMMAND_LINE.matcher(script).find();
    }

    /** Whether Lockstep's system properties reach the tests. */
    boolean forwardsProperties() {
        return FORWARDS_PROPERTIES.matcher(script).find();
    }
}
