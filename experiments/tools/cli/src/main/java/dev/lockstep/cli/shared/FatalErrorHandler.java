package dev.lockstep.cli.shared;

import dev.lockstep.check.FailedCode;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.control.DecisionLog;
import dev.lockstep.execution.HeapWatch;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.LostRunException;
import dev.lockstep.store.Capsule;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Terminates the process when the command cannot: a node or controller never returns, a background thread runs out of memory, or the
 * garbage collector thrashes. Finished runs are already on disk, and the capsule of a hung run is written first.
 */
@Internal
public final class FatalErrorHandler implements Thread.UncaughtExceptionHandler {

    /** One window more than the limit for a {@code serve} job, so that the job is stopped and the server survives. */
    private static final int THRASHING_WINDOWS = 2;

    /** The launchers set this property if they have chosen the collector and the heap. */
    private static final String LIMIT_GARBAGE = "lockstep.limitGarbage";

    private final Terminal terminal;
    private final Runtime runtime = Runtime.getRuntime();
    private final AtomicBoolean isWatchingHeap = new AtomicBoolean();
    private volatile OutOfMemory outOfMemory;

    public FatalErrorHandler(Terminal terminal) {
        this.terminal = terminal;
        this.outOfMemory = new OutOfMemory(terminal, CommandSpec.create());
        loadClassesForExit();
    }

    /** Loading a class allocates, which fails once the static fields of a hosted program have filled the heap. */
    private static void loadClassesForExit() {
        var _ = FailedCode.outOfMemory(new OutOfMemoryError());
        try {
            Class.forName("java.lang.Shutdown");
        } catch (ClassNotFoundException e) {
            // this JDK halts in another way
        }
    }

    /** Monitors the heap until the process ends, and reports exhaustion with the given command's message. */
    void watchHeap(OutOfMemory ofCommand) {
        outOfMemory = ofCommand;
        if (!isWatchingHeap.getAndSet(true)) {
            HeapWatch.start(
                    THRASHING_WINDOWS, Boolean.getBoolean(LIMIT_GARBAGE), () -> runtime.halt(outOfMemory.report()));
        }
    }

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        OutOfMemoryError exhausted = FailedCode.outOfMemory(failure);
        if (exhausted != null) {
            try {
                outOfMemory.report(exhausted);
            } finally {
                // halt, because other threads may be waiting for this one and shutdown hooks need memory
                runtime.halt(ExitCode.BAD_INPUT);
            }
        }
        if (failure instanceof InvariantViolation stuck && stuck.invariant().equals(DecisionLog.FAILED)) {
            // a run on real threads has no capsule
            terminal.err().println("lockstep: " + stuck.detail());
            runtime.halt(ExitCode.FAILED);
        }
        if (!(failure instanceof LostRunException lost)) {
            terminal.err().print("Exception in thread \"" + thread.getName() + "\" ");
            failure.printStackTrace(terminal.err());
            return;
        }
        terminal.out().flush();
        terminal.err().println("lockstep: " + lost.getMessage());
        try {
            Path capsule = Capsule.of(lost.run(), lost.result()).write(Path.of(""));
            Failures.replayLines(capsule).forEach(terminal.err()::println);
        } finally {
            // halt, because shutdown hooks would wait for the hung thread
            runtime.halt(ExitCode.FAILED);
        }
    }
}
