package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a set of directories contains every shard of one sweep or exploration exactly once, and that each shard
 * is complete.
 */
@Internal
public final class ShardSet {

    private final String kind;
    private final Path first;
    private final int count;
    private final Map<Shard, Path> directories = new TreeMap<>(Comparator.comparingInt(Shard::number));
    private final List<String> problems = new ArrayList<>();

    /**
     * Creates an empty set.
     *
     * @param kind the kind of job that was sharded, for error messages
     * @param first the directory with which the others are compared
     * @param count the number of shards according to that directory
     */
    public ShardSet(String kind, Path first, int count) {
        this.kind = kind;
        this.first = first;
        this.count = count;
    }

    /**
     * Adds the directory of a shard.
     *
     * @param difference how its definition differs from that in the first directory; empty if they match
     * @param howToFinish instructions for completing the shard; null if it is complete
     */
    public void add(Path directory, Shard shard, String difference, @Nullable String howToFinish) {
        if (!difference.isEmpty()) {
            problems.add("directory=" + directory + " must contain a shard of the same " + kind + " as " + first
                    + ", but differs: " + difference);
        } else if (shard.count() != count) {
            problems.add("directory=" + directory + " must contain one of " + count + " shards, like " + first
                    + ", but contains shard " + shard.text());
        } else {
            Path other = directories.putIfAbsent(shard, directory);
            if (other != null) {
                problems.add(
                        "shard " + shard.text() + " must appear only once, but is in " + other + " and " + directory);
            }
            if (howToFinish != null) {
                problems.add("shard " + shard.text() + " in " + directory + " must be complete: " + howToFinish);
            }
        }
    }

    /**
     * Returns the directories in shard order.
     *
     * @throws InvalidSweepException listing the shards that are missing, duplicated, incomplete or from another job
     */
    public Map<Shard, Path> requireAll() {
        List<String> all = new ArrayList<>(problems);
        for (int number = 1; number <= count; number++) {
            Shard shard = new Shard(number, count);
            if (!directories.containsKey(shard)) {
                all.add("shard " + shard.text() + " is missing");
            }
        }
        if (!all.isEmpty()) {
            throw new InvalidSweepException(all);
        }
        return directories;
    }
}
