package dev.lockstep.cli;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.LostRunException;
import dev.lockstep.store.Capsule;
import java.nio.file.Path;

/** Ends the process when a node keeps a thread for ever, and keeps the capsule of that run. */
@Internal
public final class LostRuns implements Thread.UncaughtExceptionHandler {

    private final Terminal terminal;

    public LostRuns(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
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
            // hooks would wait for the thread that never ends
            Runtime.getRuntime().halt(ExitCode.FAILED);
        }
    }
}
