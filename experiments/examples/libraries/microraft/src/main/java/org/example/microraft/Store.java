package org.example.microraft;

import dev.lockstep.hosting.Disk;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * Persists MicroRaft's state on the simulated disk. An entry's position in the disk's log is its Raft index, and each
 * snapshot chunk is a file.
 */
final class Store implements RaftStore {

    private static final String ENDPOINT = "endpoint";
    private static final String INITIAL_MEMBERS = "initial-members";
    private static final String TERM = "term";
    private static final String CHUNK = "snapshot-";

    private final Disk disk;
    private final ModelCodec codec;

    Store(Disk disk, ModelCodec codec) {
        this.disk = disk;
        this.codec = codec;
    }

    /** Returns the persisted state, or null if the disk has no member yet. */
    RestoredRaftState restore() throws IOException {
        Object endpoint = read(ENDPOINT);
        Object members = read(INITIAL_MEMBERS);
        if (endpoint == null || members == null) {
            return null;
        }
        Object term = read(TERM);
        if (term == null) {
            term = new DefaultRaftModelFactory()
                    .createRaftTermPersistentStateBuilder()
                    .setTerm(0)
                    .setVotedFor(null)
                    .build();
        }
        List<LogEntry> entries = new ArrayList<>();
        for (long index = disk.first(); index < disk.end(); index++) {
            entries.add((LogEntry) codec.decode(disk.read(index)));
        }
        return new RestoredRaftState(
                (RaftEndpointPersistentState) endpoint,
                (RaftGroupMembersView) members,
                (RaftTermPersistentState) term,
                snapshot(),
                entries);
    }

    /** Erases the disk. */
    void clear() throws IOException {
        for (String file : disk.files()) {
            disk.delete(file);
        }
        disk.truncateFrom(disk.first());
        disk.flush();
    }

    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState endpoint) throws IOException {
        write(ENDPOINT, endpoint);
        disk.flush();
    }

    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) throws IOException {
        write(INITIAL_MEMBERS, members);
        disk.flush();
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState term) throws IOException {
        write(TERM, term);
        disk.flush();
    }

    /**
     * Called by releases up to 0.5; later ones call {@link #persistLogEntries}. Neither can have {@code @Override} for
     * that reason.
     */
    public void persistLogEntry(LogEntry entry) throws IOException {
        persistLogEntries(List.of(entry));
    }

    /** Appends entries. They may follow a gap only after a snapshot from another server has been installed. */
    public void persistLogEntries(List<LogEntry> entries) throws IOException {
        long index = entries.getFirst().getIndex();
        if (index > disk.end()) {
            disk.truncateBefore(index);
        } else if (index < disk.end()) {
            throw new IllegalStateException("entry " + index + " is there already: the log ends before " + disk.end());
        }
        for (LogEntry entry : entries) {
            disk.append(codec.encode(entry));
        }
    }

    @Override
    public void persistSnapshotChunk(SnapshotChunk chunk) throws IOException {
        write(chunkFile(chunk.getIndex(), chunk.getSnapshotChunkIndex()), chunk);
    }

    @Override
    public void truncateLogEntriesFrom(long index) throws IOException {
        disk.truncateFrom(Math.max(index, disk.first()));
    }

    /** Compacts the log after a snapshot, and deletes older snapshots. Releases up to 0.5 never call this. */
    public void truncateLogEntriesUntil(long index) throws IOException {
        disk.truncateBefore(index + 1);
        List<String> latest = latestSnapshot();
        if (!latest.isEmpty()) {
            for (String file : disk.files()) {
                if (file.startsWith(CHUNK) && file.compareTo(latest.getFirst()) < 0) {
                    disk.delete(file);
                }
            }
        }
    }

    @Override
    public void deleteSnapshotChunks(long index, int chunkCount) throws IOException {
        for (int chunk = 0; chunk < chunkCount; chunk++) {
            disk.delete(chunkFile(index, chunk));
        }
    }

    @Override
    public void flush() throws IOException {
        disk.flush();
    }

    /** Returns the latest complete snapshot, or null if there is none. */
    private SnapshotEntry snapshot() throws IOException {
        List<SnapshotChunk> chunks = new ArrayList<>();
        for (String file : latestSnapshot()) {
            chunks.add((SnapshotChunk) read(file));
        }
        if (chunks.isEmpty()) {
            return null;
        }
        SnapshotChunk first = chunks.getFirst();
        return new DefaultRaftModelFactory()
                .createSnapshotEntryBuilder()
                .setIndex(first.getIndex())
                .setTerm(first.getTerm())
                .setSnapshotChunks(chunks)
                .setGroupMembersView(first.getGroupMembersView())
                .build();
    }

    /** Returns the chunk files of the latest complete snapshot, or an empty list. */
    private List<String> latestSnapshot() throws IOException {
        TreeMap<String, List<String>> snapshots = new TreeMap<>(Comparator.reverseOrder());
        for (String file : disk.files()) {
            if (file.startsWith(CHUNK)) {
                snapshots
                        .computeIfAbsent(file.substring(0, file.lastIndexOf('-')), prefix -> new ArrayList<>())
                        .add(file);
            }
        }
        for (List<String> files : snapshots.values()) {
            SnapshotChunk any = (SnapshotChunk) read(files.getFirst());
            if (files.size() == any.getSnapshotChunkCount()) {
                return files;
            }
        }
        return List.of();
    }

    /** Returns a chunk's file name, zero-padded so that names sort in numeric order. */
    private static String chunkFile(long index, int chunk) {
        return CHUNK + String.format(java.util.Locale.ROOT, "%019d-%09d", index, chunk);
    }

    private void write(String file, Object content) throws IOException {
        disk.write(file, codec.encode(content));
    }

    private Object read(String file) throws IOException {
        byte[] content = disk.read(file);
        return content == null ? null : codec.decode(content);
    }
}
