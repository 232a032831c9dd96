package dev.lockstep.raft;

import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.List;

/**
 * The configurations in a server's log, starting with the one in effect at the start of the log. A server uses the
 * latest, whether or not it is committed, and falls back to the previous one if that entry is truncated (dissertation
 * 4.1).
 */
@Internal
public final class Configurations {

    // Sorted by index. The list is short, because compaction keeps only the last configuration of the discarded prefix.
    private final List<IndexedConfiguration> entries = new ArrayList<>();

    /** The last element, cached because every message needs it. */
    private IndexedConfiguration last;

    /**
     * Starts with the configuration in effect at {@code index}, the base of the log; 0 for the initial configuration.
     */
    public Configurations(long index, Configuration configuration) {
        last = new IndexedConfiguration(index, configuration);
        entries.add(last);
    }

    /** Returns the configuration in effect. */
    public Configuration latest() {
        return last.configuration;
    }

    /** Returns the index of the latest configuration entry, or of the snapshot that includes it. */
    long latestIndex() {
        return last.index;
    }

    /** Returns the configuration in effect at {@code index}, which must not precede the base of the log. */
    public Configuration asOf(long index) {
        return entryAsOf(index).configuration;
    }

    /**
     * Returns whether a server is a voter in the last committed configuration or in any later one. Until a later
     * configuration commits, such a server may be the only one that can win an election (dissertation 4.2.2, Figure
     * 4.6).
     */
    boolean mayNeedVoter(int server, long commitIndex) {
        if (last.configuration.isVoter(server)) {
            return true;
        }
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (entries.get(i).configuration.isVoter(server)) {
                return true;
            }
            if (entries.get(i).index <= commitIndex) {
                return false;
            }
        }
        return false;
    }

    /** Records the configuration of a newly appended entry, if it has one. */
    public void appended(long index, LogEntry entry) {
        Configuration configuration = entry.configuration();
        if (configuration != null) {
            add(index, configuration);
        }
    }

    /** Drops the configurations at or after {@code index}. */
    public void truncatedFrom(long index) {
        while (entries.size() > 1 && last.index >= index) {
            entries.removeLast();
            last = entries.getLast();
        }
    }

    /** Drops the configurations that were superseded at or before {@code index}. */
    public void compactedTo(long index) {
        while (entries.size() > 1 && entries.get(1).index <= index) {
            entries.remove(0);
        }
    }

    /** Replaces all configurations with that of an installed snapshot. */
    public void replacedBy(long index, Configuration configuration) {
        entries.clear();
        add(index, configuration);
    }

    private IndexedConfiguration entryAsOf(long index) {
        int i = entries.size() - 1;
        while (i > 0 && entries.get(i).index > index) {
            i--;
        }
        return entries.get(i);
    }

    private void add(long index, Configuration configuration) {
        last = new IndexedConfiguration(index, configuration);
        entries.add(last);
    }

    private record IndexedConfiguration(long index, Configuration configuration) {}
}
