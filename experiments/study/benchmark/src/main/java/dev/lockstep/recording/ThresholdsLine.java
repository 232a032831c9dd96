package dev.lockstep.recording;

import dev.lockstep.node.Internal;
import dev.lockstep.threshold.RunThreshold;
import java.util.List;

/**
 * The spool line with the thresholds of a run, which follows that run.
 *
 * @param run the number of the run in its session
 */
@Internal
public record ThresholdsLine(int run, List<RunThreshold> outcomes) {}
