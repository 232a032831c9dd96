package dev.lockstep.data;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts Maven with the settings that the user's own build has.
 *
 * @param words the executable and its options
 * @param project the directory whose {@code .mvn} applies, or null
 */
record MavenCommand(List<String> words, @Nullable Path project) {

    private static final String LAUNCHER = "org.codehaus.plexus.classworlds.launcher.Launcher";
    private static final Pattern WITH_VALUE =
            Pattern.compile("(--settings|--global-settings|--activate-profiles|--define|-gs|-s|-P|-D)=?(.*)");
    private static final Pattern RESOLVER_PROPERTY =
            Pattern.compile("(maven\\.(repo|wagon|resolver)|aether|https?)\\..*");

    private static final Pattern PATH_PROPERTY = Pattern.compile(
            "(maven\\.repo\\.local|settings\\.security|javax\\.net\\.ssl\\.(?:key|trust)Store)=(?!NONE\\b)(.+)");

    /** Options that name files or modules of the user's build. Those that affect resolution are forwarded instead. */
    private static final Pattern NOT_INHERITED = Pattern.compile("(?<!\\S)(?!-(?:fae|ff|fn|llr)(?!\\S))"
            + "(?:(?:--(?:(?:global-)?(?:settings|toolchains)|file|log-file|projects|resume-from)|-(?:g?[st]|f|l|pl|rf))\\s*"
            + "|(?:-D|--define)[=\\s]*(?=" + PATH_PROPERTY.pattern() + "))\\S+");

    /** Returns the command for this process. Under Maven, it has the installation and settings of the enclosing build. */
    static MavenCommand ofUser() {
        String name = File.separatorChar == '\\' ? "mvn.cmd" : "mvn";
        String home = System.getProperty("maven.home");
        List<String> arguments = new ArrayList<>(enclosingArguments());
        arguments.addAll(wordsOf("MAVEN_ARGS"));
        Optional.ofNullable(System.getProperty("maven.repo.local"))
                .ifPresent(local -> arguments.add("-Dmaven.repo.local=" + local));
        return of(
                home == null ? name : Path.of(home, "bin", name).toString(),
                arguments,
                Path.of("").toAbsolutePath());
    }

    /** Returns a command with those arguments of a build that affect the resolution of artifacts. */
    static MavenCommand of(String executable, List<String> arguments, Path directory) {
        List<String> words = new ArrayList<>(List.of(executable));
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String argument = rest.next();
            Matcher option = WITH_VALUE.matcher(argument);
            if (argument.equals("-o") || argument.equals("--offline")) {
                words.add("-o");
            } else if (option.matches()) {
                String value = option.group(2).isEmpty() && rest.hasNext() ? rest.next() : option.group(2);
                words.addAll(forwarded(option.group(1), value, directory));
            }
        }
        return new MavenCommand(words, nearestWith(".mvn", directory).orElse(null));
    }

    private static List<String> forwarded(String option, String value, Path directory) {
        return switch (option) {
            case "-D", "--define" -> forwardedProperty(value, directory);
            case "-P", "--activate-profiles" -> List.of("-P", value);
            default -> List.of(option, absolute(value, directory));
        };
    }

    private static List<String> forwardedProperty(String assignment, Path directory) {
        Matcher path = PATH_PROPERTY.matcher(assignment);
        if (path.matches()) {
            return List.of("-D" + path.group(1) + "=" + absolute(path.group(2), directory));
        }
        return RESOLVER_PROPERTY.matcher(assignment).matches() ? List.of("-D" + assignment) : List.of();
    }

    /** Tests run in the directory of their module, below the one in which the build started. */
    private static String absolute(String file, Path directory) {
        return nearestWith(file, directory).orElse(directory).resolve(file).toString();
    }

    /** Returns the part of {@code MAVEN_ARGS} that holds in any directory. */
    static String inherited(String mavenArgs) {
        return NOT_INHERITED.matcher(mavenArgs).replaceAll("").strip();
    }

    private static Optional<Path> nearestWith(String file, Path directory) {
        return Stream.iterate(directory, Objects::nonNull, Path::getParent)
                .filter(ancestor -> Files.exists(ancestor.resolve(file)))
                .findFirst();
    }

    /** Prefers the process table, because the variable has lost the quoting of the arguments. */
    private static List<String> enclosingArguments() {
        Optional<ProcessHandle> process = Optional.of(ProcessHandle.current());
        for (; process.isPresent(); process = process.get().parent()) {
            List<String> arguments =
                    process.get().info().arguments().map(List::of).orElse(List.of());
            if (arguments.contains(LAUNCHER)) {
                return arguments.subList(arguments.indexOf(LAUNCHER) + 1, arguments.size());
            }
        }
        return wordsOf("MAVEN_CMD_LINE_ARGS").stream()
                .takeWhile(word -> !word.contains("-Dexec.args"))
                .toList();
    }

    private static List<String> wordsOf(String variable) {
        return List.of(Objects.requireNonNullElse(System.getenv(variable), "").split("\\s+", -1));
    }

    /** Returns a text that changes with the options, the project's configuration and Maven's environment. */
    String cacheKey() throws IOException {
        Path config = project == null ? null : project.resolve(".mvn/maven.config");
        int configHash =
                config != null && Files.isRegularFile(config) ? Arrays.hashCode(Files.readAllBytes(config)) : 0;
        return this + "\n" + configHash + "\n" + System.getenv("MAVEN_OPTS") + "\n" + System.getenv("MAVEN_ARGS");
    }

    /** Returns a builder of the process with further arguments. */
    ProcessBuilder with(List<String> arguments) {
        ProcessBuilder builder = new ProcessBuilder(
                Stream.concat(words.stream(), arguments.stream()).toList());
        if (project != null) {
            builder.directory(project.toFile()).environment().putIfAbsent("MAVEN_BASEDIR", project.toString());
        }
        // Maven puts these before its arguments, and the first value of an option wins
        builder.environment().computeIfPresent("MAVEN_ARGS", (name, value) -> inherited(value));
        // Maven exits before the optimizing compiler pays off
        builder.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (users, ours) -> ours + " " + users);
        return builder;
    }
}
