package dev.lockstep.statemachine;

import dev.lockstep.statemachine.PartitionNode.Branch;
import dev.lockstep.statemachine.PartitionNode.Leaf;
import dev.lockstep.statemachine.PartitionNode.Weight;
import org.jspecify.annotations.Nullable;

/**
 * A map with string keys that can be frozen in constant time: a hash trie with copy-on-write paths (Bagwell, "Ideal
 * hash trees", 2001).
 *
 * <p>Each node is owned by the map version that created it, and is modified in place while that version is current.
 * Freezing starts a new version that owns no nodes. The first write below a node then copies that node (16 references),
 * and unmodified nodes remain shared. A frozen map therefore copies nothing up front, and costs memory only for later
 * changes. Each write also updates the hash and size totals of the branches on its path.
 */
final class VersionedMap<V> {

    private final Weight<V> weight;
    private @Nullable Object root;
    private int size;
    private Object version = new Object();
    /** The deltas that the current write adds to the totals of each branch on its path. */
    private long addedHash;

    private long addedBytes;

    VersionedMap(Weight<V> weight) {
        this.weight = weight;
    }

    int size() {
        return size;
    }

    /** Returns the sum of the hashes of all entries. */
    long hash() {
        return PartitionNode.hash(root, weight);
    }

    /** Returns the value of a key, or null. */
    @Nullable
    @SuppressWarnings("unchecked") // only maps of Value have computed partitions
    V get(String key) {
        int hash = spread(key);
        Object node = root;
        int depth = 0;
        while (node instanceof Branch branch) {
            node = branch.children[PartitionNode.slot(hash, depth)];
            depth++;
        }
        if (node instanceof ComputedPartition computed) {
            return (V) computed.get(key);
        }
        Leaf<V> leaf = find(PartitionNode.leaf(node), key);
        return leaf == null ? null : leaf.value();
    }

    /** Sets the value of a key, and returns the previous value or null. */
    @Nullable
    V put(String key, V value) {
        V before = get(key);
        accountFor(key, before, value);
        root = put(root, 0, new Leaf<>(key, value, spread(key), null));
        size += before == null ? 1 : 0;
        return before;
    }

    /** Removes a key, and returns its value or null. */
    @Nullable
    V remove(String key) {
        V before = get(key);
        if (before != null) {
            accountFor(key, before, null);
            root = remove(root, 0, key, spread(key));
            size--;
        }
        return before;
    }

    /** Returns an immutable snapshot of this map. */
    FrozenMap<V> freeze() {
        version = new Object();
        return new FrozenMap<>(weight, root, size);
    }

    /** Replaces the content with a snapshot. Later writes do not affect the snapshot. */
    void restore(FrozenMap<V> content) {
        version = new Object();
        root = content.root();
        size = content.size();
    }

    private void accountFor(String key, @Nullable V before, @Nullable V after) {
        addedHash = (after == null ? 0 : weight.hash(key, after)) - (before == null ? 0 : weight.hash(key, before));
        addedBytes = (after == null ? 0 : weight.sizeBytes(key, after))
                - (before == null ? 0 : weight.sizeBytes(key, before));
    }

    private Object put(@Nullable Object node, int depth, Leaf<V> added) {
        if (node == null) {
            return added;
        }
        if (PartitionNode.open(node) instanceof Branch branch) {
            Branch own = owned(branch);
            int slot = added.slot(depth);
            own.set(slot, put(own.children[slot], depth + 1, added));
            return own;
        }
        Leaf<V> present = requireLeaf(node);
        if (present.hash() == added.hash()) {
            return new Leaf<>(added.key(), added.value(), added.hash(), without(present, added.key()));
        }
        Branch parent = new Branch(version);
        parent.hash = PartitionNode.hash(present, weight);
        parent.sizeBytes = PartitionNode.sizeBytes(present, weight);
        parent.set(present.slot(depth), present);
        return put(parent, depth, added);
    }

    /** Removes a key, which must be present. */
    private @Nullable Object remove(@Nullable Object node, int depth, String key, int hash) {
        if (!(PartitionNode.open(node) instanceof Branch branch)) {
            return without(PartitionNode.leaf(node), key);
        }
        Branch own = owned(branch);
        int slot = PartitionNode.slot(hash, depth);
        own.set(slot, remove(own.children[slot], depth + 1, key, hash));
        return own.orOnlyLeaf();
    }

    /**
     * Returns a branch that the current version owns, copying it if necessary, with the deltas of the current write
     * applied.
     */
    @SuppressWarnings("ReferenceEquality")
    private Branch owned(Branch branch) {
        Branch own = branch.version == version ? branch : new Branch(version, branch);
        own.hash += addedHash;
        own.sizeBytes += addedBytes;
        return own;
    }

    private static <V> @Nullable Leaf<V> find(@Nullable Leaf<V> first, String key) {
        Leaf<V> leaf = first;
        while (leaf != null && !leaf.key().equals(key)) {
            leaf = leaf.next();
        }
        return leaf;
    }

    /** Returns a collision chain without the leaf for a key. */
    private static <V> @Nullable Leaf<V> without(@Nullable Leaf<V> first, String key) {
        if (first == null || first.key().equals(key)) {
            return first == null ? null : first.next();
        }
        return new Leaf<>(first.key(), first.value(), first.hash(), without(first.next(), key));
    }

    @SuppressWarnings("unchecked") // any node that is not a branch is a leaf of this map
    private static <V> Leaf<V> requireLeaf(Object node) {
        return (Leaf<V>) node;
    }

    /** Returns the hash of a key, with the high bits folded into the low bits that the trie consumes first. */
    static int spread(String key) {
        return spread(key.hashCode());
    }

    static int spread(int hashCode) {
        return hashCode ^ (hashCode >>> 16);
    }
}
