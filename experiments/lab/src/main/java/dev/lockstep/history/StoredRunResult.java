package dev.lockstep.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.node.Internal;
import dev.lockstep.recording.RunOrigin;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the run database stores about one run.
 *
 * @param run the run and its metrics
 * @param scenario the full scenario
 * @param result the result, in the format of the version that wrote it
 * @param origin what it takes to repeat the run, or null if an earlier release recorded it
 */
@Internal
public record StoredRunResult(
        RunRow run,
        JsonNode scenario,
        JsonNode result,
        RunThresholds thresholds,
        @Nullable RunOrigin origin) {}
