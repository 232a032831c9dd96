package dev.lockstep.sweep;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds out whether folders have the shards of one sweep, each once and complete. */
final class ShardCheck {

    /** What differs from shard to shard. */
    private static final List<String> OF_A_SHARD = List.of("shard", "runs");

    private final List<String> problems;

    /** A check that adds what is wrong to a list. */
    ShardCheck(List<String> problems) {
        this.problems = problems;
    }

    /** The folders by their shards, from the first to the last. */
    Map<Shard, Path> sorted(Map<Path, StoredSweep> sweeps) {
        Map<Shard, Path> folders = new TreeMap<>(Comparator.comparingInt(Shard::number));
        Path first = sweeps.keySet().iterator().next();
        StoredSweep firstSweep = sweeps.values().iterator().next();
        int count = shard(firstSweep).count();

        for (Map.Entry<Path, StoredSweep> entry : sweeps.entrySet()) {
            Path folder = entry.getKey();
            StoredSweep sweep = entry.getValue();
            Shard shard = shard(sweep);
            List<String> changes = PlanChanges.between(common(firstSweep), common(sweep));
            if (!changes.isEmpty()) {
                problems.add("directory=" + folder + " must contain a shard of the same sweep as " + first
                        + ", but differs: " + String.join("; ", changes));
            } else if (shard.count() != count) {
                problems.add("directory=" + folder + " must contain one of " + count + " shards, like " + first
                        + ", but contains shard " + shard.text());
            } else {
                Path other = folders.putIfAbsent(shard, folder);
                if (other != null) {
                    problems.add(
                            "shard " + shard.text() + " must appear only once, but is in " + other + " and " + folder);
                }
                requireComplete(folder, sweep, shard);
            }
        }
        for (int number = 1; number <= count; number++) {
            Shard shard = new Shard(number, count);
            if (!folders.containsKey(shard)) {
                problems.add("shard " + shard.text() + " is missing");
            }
        }
        return folders;
    }

    private void requireComplete(Path folder, StoredSweep sweep, Shard shard) {
        if (!sweep.complete()) {
            problems.add("shard " + shard.text() + " in " + folder + " must be complete: finish it with --resume");
        }
    }

    private static Shard shard(StoredSweep sweep) {
        return sweep.shard() == null ? Shard.WHOLE : Shard.parse(sweep.shard());
    }

    private static ObjectNode common(StoredSweep sweep) {
        return sweep.identity().remove(OF_A_SHARD);
    }
}
