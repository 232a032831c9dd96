package dev.lockstep.cli.shared;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.sweep.RunPlace;
import dev.lockstep.sweep.RunPlaces;
import dev.lockstep.sweep.Shard;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that spread a sweep or an exploration over several machines. */
@Internal
public final class DistributionOptions {

    @Option(
            names = "--on",
            paramLabel = "MASTER",
            description = "Run on Apache Spark: spark://HOST:PORT or local[*]. Requires SPARK_HOME.")
    private @Nullable String master;

    @Option(
            names = "--shard",
            paramLabel = "i/N",
            description = "Run one of N shards, such as 1/4. Combine the shards with 'lockstep merge'.")
    private @Nullable String shard;

    /** Returns the shard to run, or null without {@code --shard}. */
    public @Nullable Shard shard() {
        return shard == null ? null : Shard.parse(shard);
    }

    /** Rejects a shard whose results would not be saved. */
    public void requireOutput(@Nullable Path out) {
        if (shard != null && out == null) {
            throw new InvalidInputException(
                    "--shard " + shard + " requires --out DIR, where its runs are saved for merging");
        }
    }

    /** Rejects {@code --shard} and {@code --on} as incompatible with the given option. */
    public void rejectWith(String otherOption) {
        if (shard != null || master != null) {
            throw new InvalidInputException(
                    (shard != null ? "--shard " + shard : "--on " + master) + " must not be set with " + otherOption);
        }
    }

    /** Connects to the cluster, or returns null without {@code --on}. */
    public @Nullable RunPlace open() {
        return master == null ? null : RunPlaces.of(master).open(master, AddedProtocols.filesInUse());
    }
}
