package dev.lockstep.store;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Protocol;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns {@link Arguments} into a Lockstep command that the user can paste into a shell. */
@Internal
public final class CommandForm {

    /** The system property in which a launcher passes its own name as typed, such as {@code ./lockstep}. */
    public static final String PROPERTY = "lockstep.command";

    /** The system property that names the jar of a third-party protocol. */
    public static final String PROTOCOL_JAR = "protocol.jar";

    /** The system property with the jar or directory of the experiment class that started this JVM. */
    private static final String EXPERIMENT_LOCATION = "lockstep.experiment.location";

    private static final String PROGRAM = "lockstep";
    private static final String TEST_CLASSES = "test-classes";
    private static final Pattern PLAIN_IN_EXEC_ARGS = Pattern.compile("[\\w.,:;=+*/@%{}\\[\\]-]+");

    private enum Kind {
        /** The launcher or jar that started this JVM. */
        AS_TYPED,
        /** Maven in Lockstep's checkout. */
        CHECKOUT_MAVEN,
        /** Maven in the user's project. */
        PROJECT_MAVEN,
        /** Gradle in the user's project. */
        PROJECT_GRADLE,
        /** {@code java} with the class path of this JVM. */
        CLASS_PATH,
        /** A launcher that did not start this JVM. */
        LAUNCHER
    }

    private final Kind kind;
    private final List<String> start;

    private CommandForm(Kind kind, List<String> start) {
        this.kind = kind;
        this.start = start;
    }

    /** Records the experiment class that started this JVM, so that printed commands can load it. */
    public static void startedBy(Class<?> experiment) {
        System.setProperty(
                EXPERIMENT_LOCATION, Installation.locationOf(experiment).toString());
    }

    /** Returns the form that matches how this JVM was started. */
    public static CommandForm current() {
        return of(Installation.current(), System.getProperties());
    }

    private static boolean isCatalog(Path classes, Path checkout) {
        return classes.startsWith(checkout.resolve("experiments/target")) && !Installation.hasTests(classes);
    }

    static CommandForm of(Installation installation, Properties system) {
        String launcher = system.getProperty(PROPERTY, "");
        if (!launcher.isBlank()) {
            return new CommandForm(Kind.AS_TYPED, List.of(launcher));
        }
        boolean isInMaven = system.containsKey("classworlds.conf");
        if (installation.isSingleJar() && installation.classPath().size() == 1 && !isInMaven) {
            return new CommandForm(Kind.AS_TYPED, List.of("java", "-jar", system.getProperty("java.class.path")));
        }
        Optional<Path> checkout = installation.checkout();
        if (isInMaven && checkout.isPresent()) {
            List<String> words = maven(checkout.get(), List.of("-pl", "experiments", "-am"), installation, system);
            repeat(PROTOCOL_JAR, system, words);
            return new CommandForm(Kind.CHECKOUT_MAVEN, words);
        }
        String experiment = system.getProperty(EXPERIMENT_LOCATION);
        if (checkout.isPresent() && experiment != null && !isCatalog(Path.of(experiment), checkout.get())) {
            // the checkout's launcher would not find the class
            return withClassPath(installation);
        }
        List<Path> userCode = installation.classPath().stream()
                .filter(entry -> checkout.isEmpty() || (!entry.startsWith(checkout.get()) && hasProtocol(entry)))
                .toList();
        if (installation.commandLine().isEmpty() || userCode.isEmpty()) {
            return new CommandForm(
                    Kind.LAUNCHER,
                    List.of(checkout.map(root -> root.resolve(PROGRAM).toString())
                            .orElse(PROGRAM)));
        }
        return userCode.stream()
                .filter(entry -> entry.endsWith("target/classes") || entry.endsWith("target/" + TEST_CLASSES))
                .findFirst()
                .flatMap(classes -> MavenProject.of(classes.resolve("../..").normalize()))
                .filter(MavenProject::canStartCommandLine)
                .map(project -> inProject(project, installation, system))
                .or(() -> inGradleProject(userCode, system))
                .orElseGet(() -> withClassPath(installation));
    }

    /** Empty unless {@code gradle run} starts the command line in the working directory, with the same protocols. */
    private static Optional<CommandForm> inGradleProject(List<Path> userCode, Properties system) {
        if (userCode.stream().anyMatch(entry -> entry.endsWith("build/resources/test") && hasProtocol(entry))) {
            return Optional.empty();
        }
        return userCode.stream()
                .flatMap(entry -> GradleProject.of(entry, "main").stream())
                .filter(project -> project.directory().equals(Path.of(system.getProperty("user.dir"))))
                .filter(GradleProject::runsCommandLine)
                .findFirst()
                .map(project -> new CommandForm(Kind.PROJECT_GRADLE, gradle(project, system, "run")));
    }

    private static List<String> gradle(GradleProject project, Properties system, String... task) {
        // with -q, Gradle would hide the message of a failed test
        List<String> words = new ArrayList<>(task[0].equals("run") ? List.of("gradle", "-q") : List.of("gradle"));
        // Gradle starts every JVM in the project's directory, which may not be the shell's
        words.addAll(List.of("-p", project.directory().toString()));
        repeat("maven.repo.local", system, words);
        words.addAll(List.of(task));
        return words;
    }

    private static boolean hasProtocol(Path classes) {
        return Files.exists(classes.resolve("META-INF/services/" + Protocol.class.getName()));
    }

    private static CommandForm withClassPath(Installation installation) {
        String classPath =
                installation.classPath().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        return new CommandForm(Kind.CLASS_PATH, List.of("java", "-cp", classPath, Installation.MAIN_CLASS));
    }

    private static CommandForm inProject(MavenProject project, Installation installation, Properties system) {
        List<String> words = maven(project.directory(), List.of(), installation, system);
        if (!project.startsCommandLineByDefault()) {
            words.add("-Dexec.mainClass=" + Installation.MAIN_CLASS);
        }
        return new CommandForm(Kind.PROJECT_MAVEN, words);
    }

    private static List<String> maven(
            Path project, List<String> modules, Installation installation, Properties system) {
        boolean isTest = installation.classPath().stream().anyMatch(entry -> entry.endsWith(TEST_CLASSES));
        List<String> words = new ArrayList<>(List.of("mvn", "-q"));
        // a test runs in its module's directory, which may not be the shell's
        if (isTest || !project.equals(Path.of(system.getProperty("user.dir")))) {
            words.addAll(List.of("-f", project.resolve("pom.xml").toString()));
        }
        words.addAll(modules);
        words.addAll(
                isTest
                        ? List.of("test-compile", "exec:java", "-Dexec.classpathScope=test")
                        : List.of("compile", "exec:java"));
        repeat("maven.repo.local", system, words);
        return words;
    }

    private static void repeat(String property, Properties system, List<String> words) {
        if (system.containsKey(property)) {
            words.add("-D" + property + "=" + system.getProperty(property));
        }
    }

    /**
     * Returns a command to print from a test or library call. It loads the protocol with {@code --with} if necessary.
     */
    public static String forProtocol(Class<?> protocol, Arguments arguments) {
        return current()
                .loading(
                        isBuiltIn(protocol) ? List.of() : List.of(Installation.locationOf(protocol)),
                        arguments.words());
    }

    /**
     * The Maven or Gradle command that runs one test method with a system property; empty if neither can.
     *
     * @param property as {@code name=value}
     */
    public static Optional<String> forTestMethod(Class<?> testClass, String method, String property) {
        return forTestMethod(
                Installation.locationOf(testClass),
                testClass.getName() + "#" + method,
                property,
                Installation.current(),
                System.getProperties());
    }

    static Optional<String> forTestMethod(
            Path testClasses, String test, String property, Installation installation, Properties system) {
        Optional<GradleProject> gradle =
                GradleProject.of(testClasses, "test").filter(GradleProject::forwardsProperties);
        if (gradle.isPresent()) {
            return Optional.of(ShellWords.join(
                    gradle(gradle.get(), system, "test", "--tests", test.replace('#', '.'), "-D" + property)));
        }
        Path module = testClasses.resolve("../..").normalize();
        if (!testClasses.endsWith("target/" + TEST_CLASSES) || !Files.isRegularFile(module.resolve("pom.xml"))) {
            return Optional.empty();
        }
        Path root = installation.checkout().filter(module::startsWith).orElse(module);
        List<String> words = new ArrayList<>(
                List.of("mvn", "-q", "-f", root.resolve("pom.xml").toString()));
        if (!root.equals(module)) {
            words.addAll(List.of("-pl", root.relativize(module).toString(), "-am"));
        }
        repeat("maven.repo.local", system, words);
        words.addAll(List.of("test", "-Dtest=" + test, "-D" + property));
        return Optional.of(ShellWords.join(words));
    }

    private String loading(List<Path> locations, List<String> arguments) {
        if (kind != Kind.LAUNCHER && kind != Kind.AS_TYPED) {
            return command(arguments);
        }
        List<String> words = new ArrayList<>();
        for (Path location : Installation.current().withFixtures(locations)) {
            words.addAll(List.of("--with", location.toString()));
            Path mainClasses = location.resolveSibling("classes");
            if (location.endsWith(TEST_CLASSES) && Files.isDirectory(mainClasses)) {
                words.addAll(List.of("--with", mainClasses.toString()));
            }
        }
        words.addAll(arguments);
        return command(words);
    }

    /** Returns whether the class of a protocol or experiment is part of Lockstep. */
    public static boolean isBuiltIn(Class<?> protocol) {
        return protocol.getName().startsWith("dev.lockstep.")
                && !Installation.hasTests(Installation.locationOf(protocol));
    }

    /** Returns the complete command for the given arguments. */
    public String command(List<String> arguments) {
        return switch (kind) {
            case CHECKOUT_MAVEN, PROJECT_MAVEN -> inOneOption("-Dexec.args=", arguments, CommandForm::quotedForMaven);
            case PROJECT_GRADLE -> inOneOption("--args=", arguments, CommandForm::quotedForBuildTool);
            case AS_TYPED, CLASS_PATH, LAUNCHER ->
                ShellWords.command(
                        Stream.concat(start.stream(), arguments.stream()).toList(), File.separatorChar == '\\');
        };
    }

    private String inOneOption(String option, List<String> arguments, UnaryOperator<String> quoting) {
        String words = arguments.stream().map(quoting).collect(Collectors.joining(" "));
        return ShellWords.join(
                Stream.concat(start.stream(), Stream.of(option + words)).toList());
    }

    /**
     * Returns a command for use in a sentence, without paths that the user did not type. The arguments are separated by
     * spaces.
     */
    public String mention(String arguments) {
        return kind == Kind.CLASS_PATH || kind == Kind.LAUNCHER
                ? PROGRAM + " " + arguments
                : command(List.of(arguments.split(" ")));
    }

    /** Returns a change for texts to store: their commands start with {@code lockstep}, instead of with paths that the user did not type. */
    public UnaryOperator<String> withoutLocalPaths() {
        if (kind != Kind.CLASS_PATH && kind != Kind.LAUNCHER) {
            return UnaryOperator.identity();
        }
        String local = command(List.of()) + " ";
        return text -> text.replace(local, PROGRAM + " ");
    }

    /** Returns whether the command is known to work here. Otherwise it needs a launcher that may not be installed. */
    public boolean isAvailable() {
        return kind != Kind.LAUNCHER;
    }

    /** Returns whether Maven has put {@link #PROTOCOL_JAR} on the class path, as Lockstep's own POM does. */
    public boolean loadsProtocolJar() {
        return kind == Kind.CHECKOUT_MAVEN;
    }

    /** Quotes for Maven and Gradle, which split at unquoted spaces. */
    private static String quotedForBuildTool(String word) {
        return PLAIN_IN_EXEC_ARGS.matcher(word).matches() ? word : "'" + word.replace("'", "'\"'\"'") + "'";
    }

    /** An empty pair of quotes stops Maven from expanding properties. */
    private static String quotedForMaven(String word) {
        return quotedForBuildTool(word).replaceAll("\\$(?=[${])", "\\$''");
    }
}
