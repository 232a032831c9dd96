package dev.lockstep.cli.shared;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.TextFiles;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.Installation;
import dev.lockstep.threads.RuntimePool;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/**
 * One run of {@code --watch}. It parses the command line again and has its own thread, session and class loader, so it
 * inherits no state from earlier runs.
 */
public final class WatchedRun {

    private final WatchedInputs inputs;
    private final ThreadGroup threads;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile int exitCode = ExitCode.DEFECT;
    private @Nullable CommandSession session;
    private boolean isAbandoned;

    public WatchedRun(WatchedInputs inputs, ThreadGroup threads) {
        this.inputs = inputs;
        this.threads = threads;
    }

    /** Starts a command, which returns its exit code. */
    public void start(IntSupplier execution, Terminal terminal) {
        RuntimePool.forgetDirectories();
        Runnable command = () -> {
            try {
                exitCode = TextFiles.tracking(inputs::addText, execution::getAsInt);
            } finally {
                terminal.out().flush();
                ended.countDown();
            }
        };
        Thread thread = new Thread(threads, command, "lockstep-watched-run");
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns the parser of the subcommand that the command line names. */
    public static CommandLine innermost(ParseResult parsed) {
        List<CommandLine> commands = parsed.asCommandLineList();
        return commands.getLast();
    }

    public WatchedInputs inputs() {
        return inputs;
    }

    /** Called once the command line is parsed, before the classes in {@code places} are loaded. */
    void begin(ParseResult parsed, List<String> places) {
        innermost(parsed).getParseResult().matchedOptions().stream()
                .filter(option -> !option.longestName().equals(AddedProtocols.OPTION))
                .flatMap(option -> option.stringValues().stream())
                .forEach(inputs::addPossibleOutput);
        inputs.addClasses(places);
        Subcommand command = innermost(parsed).getCommand();
        synchronized (this) {
            session = command.session;
            session.partOf(this);
            if (isAbandoned) {
                session.abandon();
            }
        }
    }

    /** Rejects a run that no file can change, and warns if its protocol cannot be reloaded. */
    void requireWatchable(Scenario scenario, Consumer<String> warnings) {
        if (inputs.isEmpty()) {
            throw new InvalidInputException(Watchable.OPTION + " has nothing to watch: " + scenario.name()
                    + " is not a file; give a scenario file, or classes with " + AddedProtocols.OPTION);
        }
        Class<?> protocol = Protocols.named(scenario.protocol()).getClass();
        if (!protocol.getName().startsWith("dev.lockstep.")
                && !(protocol.getClassLoader() instanceof PluginClassLoader)) {
            warnings.accept("protocol " + scenario.protocol() + " is not reloaded, because it comes from "
                    + Installation.locationOf(protocol) + " on the JVM's class path; load it with "
                    + AddedProtocols.OPTION + ", and keep jars off the class path");
        }
    }

    /** Asks the command to stop without a result. */
    public synchronized void abandon() {
        isAbandoned = true;
        if (session != null) {
            session.abandon();
        }
    }

    /**
     * Interrupts the threads of an abandoned run that are stuck in added classes. If one ignores that, as in an endless
     * loop, the callback watchdog reports the run as lost.
     */
    public void interruptStuckThreads() {
        Thread[] all = new Thread[2 * threads.activeCount() + 1];
        for (Thread thread : Arrays.copyOf(all, threads.enumerate(all))) {
            if (isInAddedCode(thread)) {
                thread.interrupt();
            }
        }
    }

    /** Returns whether the innermost frame outside the JDK belongs to an added class. */
    private static boolean isInAddedCode(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .filter(frame -> frame.getModuleName() == null)
                .limit(1)
                .anyMatch(frame -> PluginClassLoader.NAME.equals(frame.getClassLoaderName()));
    }

    public boolean hasEnded() {
        return ended.getCount() == 0;
    }

    /** Waits until the run has ended, at most for the timeout, and returns whether it has. */
    public boolean awaitEnd(Duration timeout) throws InterruptedException {
        return ended.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Returns the exit code of a run that has ended. */
    public int exitCode() {
        return exitCode;
    }
}
