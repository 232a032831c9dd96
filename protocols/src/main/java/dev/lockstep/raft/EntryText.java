package dev.lockstep.raft;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.OperationText;
import dev.lockstep.statemachine.Command;

/** Formats the content of log entries for violations and causal traces. */
@Internal
public final class EntryText {

    private EntryText() {}

    /** Returns the command or configuration of an entry, without its term and client. */
    public static String of(LogEntry entry) {
        Command command = entry.command();
        if (entry.configuration() != null) {
            return "configuration " + entry.configuration();
        } else if (command instanceof Command.Execute execute) {
            return OperationText.of(execute.operation());
        } else if (command instanceof Command.OpenSession) {
            return "open-session";
        } else if (command instanceof Command.Tick) {
            return "session-tick";
        }
        // a witness stores a no-op with the hash of the original entry
        return entry.equals(new LogEntry(entry.term(), command)) ? "no-op" : "metadata";
    }
}
