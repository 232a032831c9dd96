package dev.lockstep.raft;

import dev.lockstep.node.IndexedRecord;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.OperationText;
import dev.lockstep.random.Mix;
import dev.lockstep.statemachine.Command;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A log entry: the term in which a leader created it, and either a command (§5.3) or a configuration (dissertation
 * 4.1). Immutable.
 */
public final class LogEntry implements IndexedRecord {

    private static final int OVERHEAD_BYTES = 12;

    private final long term;
    private final Command command;
    private final @Nullable Configuration configuration;
    private final long hash;
    private final int sizeBytes;

    /** Creates a command entry. */
    public LogEntry(long term, Command command) {
        this.term = term;
        this.command = command;
        this.configuration = null;
        this.hash = Mix.mix(term, command.contentHash());
        this.sizeBytes = OVERHEAD_BYTES + command.sizeBytes();
    }

    /** Creates a configuration entry. To the state machine it is a no-op. */
    @Internal
    public LogEntry(long term, Configuration configuration) {
        this.term = term;
        this.command = Command.NoOp.INSTANCE;
        this.configuration = configuration;
        this.hash = Mix.mix(term, configuration.contentHash());
        this.sizeBytes = OVERHEAD_BYTES + configuration.sizeBytes();
    }

    private LogEntry(long term, long hash) {
        this.term = term;
        this.command = Command.NoOp.INSTANCE;
        this.configuration = null;
        this.hash = hash;
        this.sizeBytes = OVERHEAD_BYTES + Long.BYTES;
    }

    /**
     * Returns the form of this entry that a witness stores: the same term and hash, with a no-op as the command.
     * Configuration entries are unchanged.
     */
    LogEntry metadata() {
        return command instanceof Command.NoOp ? this : new LogEntry(term, hash);
    }

    /** Returns the term in which a leader created this entry. */
    public long term() {
        return term;
    }

    /** Returns the command for the state machine, which is a no-op in a configuration entry. */
    public Command command() {
        return command;
    }

    /** Returns the configuration that takes effect with this entry, or null if this is a command entry. */
    public @Nullable Configuration configuration() {
        return configuration;
    }

    /** Returns the hash of the term and the content. */
    public long hash() {
        return hash;
    }

    /** Returns the size on the wire and on disk. */
    public int sizeBytes() {
        return sizeBytes;
    }

    /** Indexes start at 1, and positions at 0. */
    @Internal
    @Override
    public long indexAt(long position) {
        return position + 1;
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof LogEntry that
                        && term == that.term
                        && hash == that.hash
                        && command.equals(that.command)
                        && Objects.equals(configuration, that.configuration));
    }

    @Override
    public int hashCode() {
        return Long.hashCode(hash);
    }

    @Override
    public String toString() {
        if (command instanceof Command.Execute execute) {
            return "(term " + term + ": " + OperationText.of(execute.operation()) + ", session " + execute.session()
                    + "/" + execute.sequence() + ")";
        }
        return "(term " + term + ": " + (configuration == null ? command : configuration) + ")";
    }
}
