package dev.lockstep.gossip.antientropy;

import dev.lockstep.node.ProtocolEvent;

/** The events of a replica's {@link EntryLog}. */
sealed interface LogEvent extends ProtocolEvent {

    /**
     * A starting replica has read its log, which may be empty. Its digest follows.
     *
     * @param entries the number of entries in it, each of which was just reported as stored
     * @param optionsHash a hash of the options that, together with the log, determine the map
     */
    record Recovered(int entries, long optionsHash) implements LogEvent {}

    /** A replica began to sync its current map. */
    record SyncBegun() implements LogEvent {}

    /** That sync has completed. */
    record SyncEnded() implements LogEvent {}
}
