package dev.lockstep.gossip.antientropy;

import dev.lockstep.gossip.antientropy.AntiEntropyMessage.KeyVersion;
import dev.lockstep.gossip.antientropy.AntiEntropyMessage.Keys;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The keys in which a replica is ahead of a peer or behind it, among the leaves that the peer listed. */
final class Difference {

    private final ReplicaMap map;
    private final List<Entry> ahead = new ArrayList<>();
    private final List<KeyVersion> behind = new ArrayList<>();

    Difference(ReplicaMap map, Keys theirs) {
        this.map = map;
        List<Entry> entries = map.entries(theirs.leaves());
        if (isOrdered(theirs)) {
            merge(entries, theirs.keys());
        } else {
            join(entries, theirs.keys());
        }
    }

    /** Returns the entries that are newer than the peer's, ordered by leaf and then by key. */
    List<Entry> newerEntries() {
        return ahead;
    }

    /** Returns the keys for which the peer has a newer entry, sorted. */
    List<String> wantedKeys() {
        behind.sort(KeyVersion::compareKeyTo);
        List<String> keys = new ArrayList<>(behind.size());
        for (KeyVersion other : behind) {
            keys.add(other.key());
        }
        return keys;
    }

    /** Returns whether the leaves ascend and the keys follow them in order. Only a corrupted message fails this test. */
    private boolean isOrdered(Keys theirs) {
        List<KeyVersion> keys = theirs.keys();
        int next = 0;
        int previousLeaf = -1;
        for (int leaf : theirs.leaves()) {
            if (leaf <= previousLeaf) {
                return false;
            }
            previousLeaf = leaf;
            for (int first = next; next < keys.size() && leafOf(keys.get(next)) == leaf; next++) {
                if (next > first && keys.get(next - 1).compareKeyTo(keys.get(next)) >= 0) {
                    return false;
                }
            }
        }
        return next == keys.size();
    }

    @SuppressWarnings("ReferenceEquality") // replicas share entries, so most equal versions need not be read
    private void merge(List<Entry> entries, List<KeyVersion> others) {
        int nextEntry = 0;
        int nextOther = 0;
        while (nextEntry < entries.size() && nextOther < others.size()) {
            Entry mine = entries.get(nextEntry);
            KeyVersion other = others.get(nextOther);
            int order = mine.summary() == other ? 0 : compareByLeafAndKey(mine.summary(), other);
            if (order < 0) {
                ahead.add(mine);
            } else if (order > 0) {
                behind.add(other);
            } else if (mine.summary() != other) {
                addIfAhead(mine, other);
                addIfBehind(mine, other);
            }
            nextEntry += order <= 0 ? 1 : 0;
            nextOther += order >= 0 ? 1 : 0;
        }
        ahead.addAll(entries.subList(nextEntry, entries.size()));
        behind.addAll(others.subList(nextOther, others.size()));
    }

    private void join(List<Entry> entries, List<KeyVersion> others) {
        Map<String, KeyVersion> byKey = new LinkedHashMap<>();
        others.forEach(other -> byKey.put(other.key(), other));
        entries.forEach(mine -> addIfAhead(mine, byKey.get(mine.key())));
        byKey.values().forEach(other -> addIfBehind(map.find(other), other));
    }

    private void addIfAhead(Entry mine, @Nullable KeyVersion other) {
        if (mine.isNewerThan(other)) {
            ahead.add(mine);
        }
    }

    private void addIfBehind(@Nullable Entry mine, KeyVersion other) {
        if (mine == null || (!mine.isNewerThan(other) && mine.contentHash() != other.hash())) {
            behind.add(other);
        }
    }

    private int compareByLeafAndKey(KeyVersion one, KeyVersion other) {
        int order = leafOf(one) - leafOf(other);
        return order == 0 ? one.compareKeyTo(other) : order;
    }

    private int leafOf(KeyVersion key) {
        return map.tree().leafOf(key.keyHash());
    }
}
