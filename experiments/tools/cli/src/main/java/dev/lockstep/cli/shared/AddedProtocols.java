package dev.lockstep.cli.shared;

import com.google.common.base.Throwables;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.doctor.ChildProcess;
import dev.lockstep.node.Internal;
import dev.lockstep.probe.Probes;
import dev.lockstep.store.CommandForm;
import dev.lockstep.store.LockstepVersion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.ScopeType;

/**
 * Implements {@code --with}, which loads third-party protocols and experiments for the duration of one command. They
 * are found through the context class loader, which new threads inherit.
 */
@Internal
public final class AddedProtocols {

    /** The name of the option. */
    public static final String OPTION = "--with";

    /**
     * A system property that is equivalent to a single {@code --with}. Under Maven, its value is already on the class
     * path.
     */
    public static final String PROPERTY = CommandForm.PROTOCOL_JAR;

    private final List<String> paths = new ArrayList<>();

    /** Collects the paths. Picocli calls this once for each command or subcommand that was given the option. */
    @Option(
            names = OPTION,
            paramLabel = "PATH",
            scope = ScopeType.INHERIT,
            description = "Load a third-party protocol from a jar, class directory, or Maven or Gradle project."
                    + " Repeat the option for its libraries.")
    private void add(List<String> more) {
        more.stream().filter(place -> !paths.contains(place)).forEach(paths::add);
    }

    /** Returns the {@code --with} paths of the current command, as typed. */
    public static List<String> inUse() {
        return Thread.currentThread().getContextClassLoader() instanceof PluginClassLoader added
                ? added.typed()
                : List.of();
    }

    /** Returns the jars and class directories that those paths resolve to. */
    public static List<Path> filesInUse() {
        return Thread.currentThread().getContextClassLoader() instanceof PluginClassLoader added
                ? added.files()
                : List.of();
    }

    /** Runs the parsed command with the added classes, as one run of {@code --watch} unless {@code watched} is null. */
    public int execute(ParseResult parsed, @Nullable WatchedRun watched) {
        String property = System.getProperty(PROPERTY, "");
        if (!property.isEmpty() && !CommandForm.current().loadsProtocolJar()) {
            add(List.of(property));
        }
        if (watched != null) {
            watched.begin(parsed, paths);
        }
        if (paths.isEmpty()) {
            return new RunLast().execute(parsed);
        }
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        Probes probes = ChildProcess.machine()
                .map(machine -> new Probes(machine.clockShiftSeconds()))
                .orElse(null);
        try (PluginClassLoader added = PluginClassLoader.open(paths, previous, probes)) {
            if (watched != null) {
                added.reloadable(watched.inputs()::addResource);
            }
            thread.setContextClassLoader(added);
            return executeWith(parsed, added);
        } catch (InvalidInputException e) {
            throw new ExecutionException(parsed.commandSpec().commandLine(), "bad input", e);
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    private int executeWith(ParseResult parsed, PluginClassLoader added) {
        try {
            added.requireProtocol();
            return new RunLast().execute(parsed);
        } catch (LinkageError e) {
            throw incompatible(parsed, e, added);
        } catch (ExecutionException e) {
            if (Throwables.getRootCause(e) instanceof LinkageError error) {
                throw incompatible(parsed, error, added);
            }
            throw e;
        }
    }

    private ExecutionException incompatible(ParseResult parsed, LinkageError error, PluginClassLoader added) {
        Set<String> between = added.locationsOfClassesIn(error.getMessage());
        String reason;
        if (error instanceof UnsupportedClassVersionError) {
            reason = " must be built for Java " + Runtime.version().feature()
                    + " or older, the version in use: compile with --release, or set JAVA_HOME to a newer JDK";
        } else if (between.isEmpty() || String.valueOf(error.getMessage()).contains("lockstep")) {
            reason = " must be compatible with Lockstep " + LockstepVersion.current()
                    + ": build it against this version, and add its libraries with " + OPTION;
        } else {
            reason = " must be built against the library versions supplied with it. The incompatible classes"
                    + " are in " + String.join(" and ", between);
        }
        String text = OPTION + " " + String.join(" " + OPTION + " ", paths) + reason + " (" + error + ")";
        return new ExecutionException(parsed.commandSpec().commandLine(), text, new InvalidInputException(text, error));
    }
}
