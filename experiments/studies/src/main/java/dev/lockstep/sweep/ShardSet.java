package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks that directories hold all shards of one sweep or exploration, each once and complete. */
@Internal
public final class ShardSet {

    private final String kind;
    private final Path first;
    private final int count;
    private final Map<Shard, Path> folders = new TreeMap<>(Comparator.comparingInt(Shard::number));
    private final List<String> problems = new ArrayList<>();

    /**
     * An empty set.
     *
     * @param kind what was sharded, for messages
     * @param first the directory with which the others are compared
     * @param count the number of shards according to that directory
     */
    public ShardSet(String kind, Path first, int count) {
        this.kind = kind;
        this.first = first;
        this.count = count;
    }

    /**
     * Adds a directory.
     *
     * @param difference how its definition differs from that in the first directory; empty if it is the same
     * @param howToFinish null if the shard is complete
     */
    public void add(Path folder, Shard shard, String difference, @Nullable String howToFinish) {
        if (!difference.isEmpty()) {
            problems.add("directory=" + folder + " must contain a shard of the same " + kind + " as " + first
                    + ", but differs: " + difference);
        } else if (shard.count() != count) {
            problems.add("directory=" + folder + " must contain one of " + count + " shards, like " + first
                    + ", but contains shard " + shard.text());
        } else {
            Path other = folders.putIfAbsent(shard, folder);
            if (other != null) {
                problems.add("shard " + shard.text() + " must appear only once, but is in " + other + " and " + folder);
            }
            if (howToFinish != null) {
                problems.add("shard " + shard.text() + " in " + folder + " must be complete: " + howToFinish);
            }
        }
    }

    /**
     * The directories from the first shard to the last.
     *
     * @throws InvalidSweepException naming the shards that are missing, duplicate, incomplete or foreign
     */
    public Map<Shard, Path> requireAll() {
        List<String> all = new ArrayList<>(problems);
        for (int number = 1; number <= count; number++) {
            Shard shard = new Shard(number, count);
            if (!folders.containsKey(shard)) {
                all.add("shard " + shard.text() + " is missing");
            }
        }
        if (!all.isEmpty()) {
            throw new InvalidSweepException(all);
        }
        return folders;
    }
}
