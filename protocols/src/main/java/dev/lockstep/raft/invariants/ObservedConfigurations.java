package dev.lockstep.raft.invariants;

import dev.lockstep.raft.Configuration;
import dev.lockstep.raft.LogEntry;
import java.util.Map;
import java.util.TreeMap;

/**
 * The configurations in a server's log by index, reconstructed from its events. The first is the one in effect at the
 * start of the log.
 */
final class ObservedConfigurations {

    private final TreeMap<Long, Configuration> byIndex = new TreeMap<>();

    // The last configuration, cached because it is needed constantly.
    private Configuration latest;
    private long latestIndex;

    ObservedConfigurations(Configuration initial) {
        byIndex.put(0L, initial);
        latest = initial;
    }

    /** Returns the configuration in effect: the latest, committed or not (dissertation 4.1). */
    Configuration latest() {
        return latest;
    }

    long latestIndex() {
        return latestIndex;
    }

    /** Returns the configuration in effect at an index. */
    Configuration asOf(long index) {
        return at(index).getValue();
    }

    /** Returns the index of the configuration that {@link #asOf} returns. */
    long indexAsOf(long index) {
        return at(index).getKey();
    }

    /**
     * Returns whether a server is a voter in the last committed configuration or in any later one (dissertation 4.2.2).
     */
    boolean mayVote(int server, long commitIndex) {
        return byIndex.tailMap(indexAsOf(commitIndex), true).values().stream()
                .anyMatch(configuration -> RequiredQuorums.isVoter(configuration, server));
    }

    void appended(long index, LogEntry entry) {
        Configuration configuration = entry.configuration();
        if (configuration != null) {
            byIndex.put(index, configuration);
            findLatest();
        }
    }

    void truncatedFrom(long index) {
        while (byIndex.size() > 1 && byIndex.lastKey() >= index) {
            byIndex.pollLastEntry();
        }
        findLatest();
    }

    void compactedTo(long index) {
        byIndex.headMap(indexAsOf(index), false).clear();
    }

    void replacedBy(long index, Configuration configuration) {
        byIndex.clear();
        byIndex.put(index, configuration);
        findLatest();
    }

    private void findLatest() {
        latest = byIndex.lastEntry().getValue();
        latestIndex = byIndex.lastKey();
    }

    private Map.Entry<Long, Configuration> at(long index) {
        Map.Entry<Long, Configuration> found = byIndex.floorEntry(index);
        return found == null ? byIndex.firstEntry() : found;
    }
}
