package dev.lockstep.cli;

import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.FileVersions;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.cli.shared.Watchable;
import dev.lockstep.cli.shared.WatchedInputs;
import dev.lockstep.cli.shared.WatchedInputs.Changes;
import dev.lockstep.cli.shared.WatchedRun;
import dev.lockstep.data.Comparators;
import dev.lockstep.data.InvalidInputException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.ParseResult;

/**
 * Implements {@code --watch}: repeats a command in this JVM whenever its inputs change. It polls, because file system
 * notifications miss the targets of symbolic links, directories that do not exist yet, and network mounts.
 */
final class Watch {

    /** The number of polls for which a changed scenario must stay the same before it is run. */
    static final int QUIET_POLLS = 3;
    /** Compilers pause between class files. */
    static final int QUIET_POLLS_OF_CLASSES = 10;
    /** Editors and build tools delete or truncate files before they write them. */
    static final int QUIET_POLLS_IF_INCOMPLETE = 30;

    /** The number of polls after which an abandoned run counts as stuck. */
    private static final int STUCK_POLLS = 20;

    /** The time that Ctrl-C leaves a run to release its directory and record its end. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofMillis(300);

    /** Paces the polls. */
    @FunctionalInterface
    interface Ticker {

        /** Waits until the next poll is due, or the run ends. Throws to end the watch. */
        void await(WatchedRun run) throws InterruptedException;
    }

    /** Polls 20 times a second, or less often if there are so many files that this would take a tenth of a core. */
    private static final class SleepingTicker implements Ticker {

        private static final Duration SHORTEST = Duration.ofMillis(50);
        private static final Duration LONGEST = Duration.ofMillis(500);
        private static final int IDLE_PER_BUSY = 9;

        private final ThreadMXBean jvm = ManagementFactory.getThreadMXBean();
        private long cpuNanos = jvm.getCurrentThreadCpuTime();

        @Override
        public void await(WatchedRun run) throws InterruptedException {
            Duration idle = Duration.ofNanos(IDLE_PER_BUSY * (jvm.getCurrentThreadCpuTime() - cpuNanos));
            Duration interval = Comparators.min(Comparators.max(SHORTEST, idle), LONGEST);
            if (run.hasEnded()) {
                Thread.sleep(interval.toMillis());
            } else {
                run.awaitEnd(interval);
            }
            cpuNanos = jvm.getCurrentThreadCpuTime();
        }
    }

    private final List<String> arguments;
    private final Terminal terminal;
    private final Ticker ticker;
    private final FileVersions versions = new FileVersions();
    private final ThreadGroup threads = new ThreadGroup("lockstep-watch");
    private @Nullable WatchedRun current;
    private boolean isStopped;

    /** Creates a watch of a command whose arguments do not include {@code --watch}. */
    Watch(List<String> arguments, Terminal terminal, Ticker ticker) {
        this.arguments = arguments;
        this.terminal = terminal;
        this.ticker = ticker;
    }

    static boolean isRequested(ParseResult parsed) {
        return WatchedRun.innermost(parsed).getCommand() instanceof Watchable command && command.isWatchRequested();
    }

    /** Watches the parsed command until the process is terminated or this thread is interrupted. */
    static int execute(ParseResult parsed, Terminal terminal) {
        Integer ofHelp = CommandLine.executeHelpRequest(parsed);
        if (ofHelp != null) {
            return ofHelp;
        }
        CommandLine command = WatchedRun.innermost(parsed);
        try {
            command.<Watchable>getCommand().validateBeforeWatching();
        } catch (InvalidInputException e) {
            throw new ExecutionException(command, "bad input", e);
        }
        List<String> arguments = parsed.expandedArgs().stream()
                .filter(word -> !word.equals(Watchable.OPTION) && !word.startsWith(Watchable.OPTION + "="))
                .toList();
        return new Watch(arguments, terminal, new SleepingTicker()).run();
    }

    /** Returns only if it is interrupted, if there is nothing to watch, or if results cannot be printed. */
    int run() {
        Thread hook = new Thread(this::stop, "interruption");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            for (int number = 1; ; number++) {
                WatchedRun run = start();
                boolean isOutdated = awaitEndOrChange(run);
                if (run.inputs().isEmpty() || terminal.out().checkError()) {
                    return run.exitCode();
                }
                status("run " + number + " " + outcome(run.exitCode()));
                Changes changes = isOutdated ? awaitQuiet(run) : awaitChanges(run);
                status(describe(changes) + "; starting run " + (number + 1));
            }
        } catch (InterruptedException e) {
            stop();
            Thread.currentThread().interrupt();
            return ExitCode.INTERRUPTED;
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException shuttingDown) {
                // the hook is running
            }
        }
    }

    private synchronized WatchedRun start() throws InterruptedException {
        if (isStopped) {
            throw new InterruptedException();
        }
        WatchedRun run = new WatchedRun(new WatchedInputs(versions), threads);
        current = run;
        run.start(() -> Lockstep.execute(arguments.toArray(String[]::new), terminal, run), terminal);
        return run;
    }

    private synchronized void stop() {
        isStopped = true;
        if (current != null) {
            current.abandon();
            try {
                current.awaitEnd(SHUTDOWN_TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits for the end of a run, abandoning it if an input changes. Returns whether it must be repeated. */
    private boolean awaitEndOrChange(WatchedRun run) throws InterruptedException {
        while (!run.hasEnded()) {
            ticker.await(run);
            if (!run.hasEnded() && !run.inputs().changes().isEmpty()) {
                abandon(run);
                return true;
            }
        }
        // the run may have read a file in the middle of a save that restored its contents
        return !ExitCode.hasResult(run.exitCode()) && run.inputs().wereWritten();
    }

    /** Runs never overlap, because they write the same files. */
    private void abandon(WatchedRun run) throws InterruptedException {
        run.abandon();
        for (int polls = 1; !run.hasEnded(); polls++) {
            if (polls == 2 * STUCK_POLLS) {
                status("an input changed; waiting for the current run to stop");
            }
            if (polls >= STUCK_POLLS) {
                run.interruptStuckThreads();
            }
            ticker.await(run);
        }
    }

    /** Waits until the inputs have changed and are no longer being written. */
    private Changes awaitChanges(WatchedRun run) throws InterruptedException {
        status("watching " + String.join(", ", run.inputs().names()) + " (Ctrl-C to stop)");
        while (true) {
            ticker.await(run);
            if (!run.inputs().changes().isEmpty()) {
                Changes changes = awaitQuiet(run);
                if (!changes.isEmpty()) {
                    return changes;
                }
            }
        }
    }

    private Changes awaitQuiet(WatchedRun run) throws InterruptedException {
        Changes changes = run.inputs().changes();
        int quiet = 0;
        while (quiet < quietPolls(changes)) {
            ticker.await(run);
            Changes now = run.inputs().changes();
            quiet = now.equals(changes) ? quiet + 1 : 0;
            changes = now;
        }
        return changes;
    }

    private static int quietPolls(Changes changes) {
        if (changes.looksIncomplete()) {
            return QUIET_POLLS_IF_INCOMPLETE;
        }
        return changes.affectsClasses() ? QUIET_POLLS_OF_CLASSES : QUIET_POLLS;
    }

    private static String outcome(int exitCode) {
        return switch (exitCode) {
            case ExitCode.HELD -> "finished: no check failed";
            case ExitCode.FAILED -> "FAILED: a check failed or a threshold was crossed";
            case ExitCode.UNDECIDED -> "UNDECIDED: no check failed, but the result is not established";
            case ExitCode.INTERRUPTED -> "was abandoned";
            default -> "ended with an ERROR (exit code " + exitCode + ")";
        };
    }

    private static String describe(Changes changes) {
        int others = changes.versions().size() - 1;
        if (others < 0) {
            return "an input was rewritten during the run";
        }
        return changes.versions().keySet().iterator().next() + (others == 0 ? "" : " and " + others + " more")
                + " changed";
    }

    /** Prints to standard error, so that standard output has only what {@code run} prints. */
    private synchronized void status(String line) {
        if (!isStopped) {
            terminal.err().println("watch: " + line);
            terminal.err().flush();
        }
    }
}
