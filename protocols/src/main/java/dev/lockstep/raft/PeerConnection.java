package dev.lockstep.raft;

import dev.lockstep.node.Message;
import dev.lockstep.protocol.Connections;
import dev.lockstep.raft.ServerMessage.AppendEntries;
import dev.lockstep.raft.ServerMessage.InstallSnapshot;

/** The connections to a peer with {@link ReplicationOptions#separateConnections}, which are those of etcd's rafthttp. */
enum PeerConnection {
    /** Heartbeats, votes, forwarded requests and all responses. */
    MESSAGES,
    /** Entries, and the empty AppendEntries that follow them to announce a commit or to detect their loss. */
    ENTRIES,
    SNAPSHOTS;

    static final Connections ALL = new Connections(values().length, PeerConnection::indexOf);

    private static int indexOf(Message message) {
        if (message instanceof AppendEntries) {
            return ENTRIES.ordinal();
        }
        return (message instanceof InstallSnapshot ? SNAPSHOTS : MESSAGES).ordinal();
    }
}
