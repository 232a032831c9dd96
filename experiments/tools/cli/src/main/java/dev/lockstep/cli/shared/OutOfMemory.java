package dev.lockstep.cli.shared;

import dev.lockstep.data.HeapLimit;
import dev.lockstep.execution.HeapWatch;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Reports, at most once, that a command ran out of memory. The message is built in advance, because allocation may fail
 * later.
 */
final class OutOfMemory {

    private final Terminal terminal;
    private byte[] line;
    private final AtomicBoolean isReported = new AtomicBoolean();

    OutOfMemory(Terminal terminal, CommandSpec command) {
        this.terminal = terminal;
        this.line = lineFor(likelyCause(command));
    }

    synchronized void blame(String cause) {
        line = lineFor(cause);
    }

    private static byte[] lineFor(String cause) {
        return ("lockstep: " + HeapLimit.exhausted(cause) + System.lineSeparator()).getBytes(StandardCharsets.UTF_8);
    }

    private static String likelyCause(CommandSpec command) {
        String name = command.qualifiedName();
        if (name.equals("lockstep check")) {
            return "the length of the operation history, or a --limit that lets the search grow too large";
        } else if (name.startsWith("lockstep history") || name.equals("lockstep merge")) {
            return "the number of stored runs that the command reads";
        }
        OptionSpec noPayloads = command.findOption("--no-payloads");
        if (noPayloads != null && !Boolean.TRUE.equals(noPayloads.getValue())) {
            return HeapWatch.payloadCauses("--no-payloads");
        }
        return name.equals("lockstep run") || command.findOption("--parallel") == null
                ? HeapWatch.SCENARIO_CAUSES
                : "too many runs at once (--parallel) or in total, " + HeapWatch.SCENARIO_CAUSES;
    }

    /** Prints the message and returns the exit code. */
    int report(OutOfMemoryError error) {
        try {
            reportIfOutsideHeap(error);
        } catch (OutOfMemoryError heapIsFull) {
            // the prepared message applies
        }
        return report();
    }

    private void reportIfOutsideHeap(OutOfMemoryError error) {
        if (!HeapWatch.isOfHeap(error) && !isReported.getAndSet(true)) {
            terminal.out().flush();
            terminal.err()
                    .println("lockstep: out of memory outside the heap (" + error.getMessage()
                            + "): use fewer threads, or raise"
                            + " that limit in the operating system or in LOCKSTEP_JAVA_OPTS");
        }
    }

    /** Reports an exhausted heap and returns the exit code. */
    synchronized int report() {
        if (!isReported.getAndSet(true)) {
            terminal.out().flush();
            terminal.err().write(line, 0, line.length);
            terminal.err().flush();
        }
        return ExitCode.BAD_INPUT;
    }
}
