package dev.lockstep.sweep;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.FileFormat;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The thresholds that a shard ran with. They are stored with the shard so that they also apply to the merged sweep. */
@Internal
public record ShardThresholds(String format, int formatVersion, List<String> thresholds) {

    private static final FileFormat FORMAT = new FileFormat("lockstep-thresholds", 1, List.of());
    private static final String FILE = "thresholds.json";

    /** Stores the thresholds, unless there are none or the plan is a whole sweep. */
    public static void write(Path directory, SweepPlan plan, List<String> thresholds) {
        if (!thresholds.isEmpty() && !plan.shard().equals(Shard.WHOLE)) {
            ShardThresholds stored = new ShardThresholds(FORMAT.name(), FORMAT.version(), thresholds);
            AtomicFiles.write(directory.resolve(FILE), LockstepMapper.json().write(stored) + "\n");
        }
    }

    /** Returns the distinct thresholds of the given shards. */
    public static List<String> read(List<Path> directories) {
        return directories.stream()
                .map(directory -> directory.resolve(FILE))
                .filter(Files::exists)
                .flatMap(file -> FORMAT.read(file, ShardThresholds.class).thresholds().stream())
                .distinct()
                .toList();
    }
}
