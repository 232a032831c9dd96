package dev.lockstep.cli;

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
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ParseResult;

/**
 * One run of {@code --watch}. It parses the command line again and has its own thread, session and class loader, so it
 * inherits no state from earlier runs.
 */
final class WatchedRun {

    private final WatchedInputs inputs;
    private final ThreadGroup threads;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile int exitCode = ExitCode.DEFECT;
    private @Nullable CommandSession session;
    private boolean isAbandoned;

    WatchedRun(WatchedInputs inputs, ThreadGroup threads) {
        this.inputs = inputs;
        this.threads = threads;
    }

    /** Starts the command, whose arguments must not include {@code --watch}. */
    void start(List<String> arguments, Terminal terminal) {
        RuntimePool.forgetDirectories();
        Runnable command = () -> {
            try {
                exitCode = TextFiles.tracking(
                        inputs::addText, () -> Lockstep.execute(arguments.toArray(String[]::new), terminal, this));
            } finally {
                terminal.out().flush();
                ended.countDown();
            }
        };
        Thread thread = new Thread(threads, command, "lockstep-watched-run");
        thread.setDaemon(true);
        thread.start();
    }

    WatchedInputs inputs() {
        return inputs;
    }

    /** Called once the command line is parsed, before the classes in {@code places} are loaded. */
    void begin(ParseResult parsed, List<String> places) {
        Watch.innermost(parsed).getParseResult().matchedOptions().stream()
                .filter(option -> !option.longestName().equals(AddedProtocols.OPTION))
                .flatMap(option -> option.stringValues().stream())
                .forEach(inputs::addPossibleOutput);
        inputs.addClasses(places);
        Subcommand command = Watch.innermost(parsed).getCommand();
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
    synchronized void abandon() {
        isAbandoned = true;
        if (session != null) {
            session.abandon();
        }
    }

    /**
     * Interrupts the threads of an abandoned run that are stuck in added classes. If one ignores that, as in an endless
     * loop, the callback watchdog reports the run as lost.
     */
    void interruptStuckThreads() {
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

    boolean hasEnded() {
        return ended.getCount() == 0;
    }

    /** Waits until the run has ended, at most for the timeout, and returns whether it has. */
    boolean awaitEnd(Duration timeout) throws InterruptedException {
        return ended.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Returns the exit code of a run that has ended. */
    int exitCode() {
        return exitCode;
    }
}
