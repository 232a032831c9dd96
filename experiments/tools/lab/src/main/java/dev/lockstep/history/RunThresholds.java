package dev.lockstep.history;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Tone;
import dev.lockstep.threshold.RunThreshold;
import java.util.List;

/**
 * The thresholds of a stored run.
 *
 * @param text a short summary; empty if the run had none
 */
@Internal
public record RunThresholds(String text, Tone tone, List<RunThreshold> outcomes) {

    /** The run is of an earlier release or an unfinished session, so it may have had thresholds. */
    public static final RunThresholds UNKNOWN = new RunThresholds("unknown", Tone.PLAIN, List.of());

    static RunThresholds of(List<RunThreshold> outcomes) {
        List<String> crossed = outcomes.stream()
                .filter(RunThreshold::crossed)
                .map(RunThreshold::threshold)
                .toList();
        if (!crossed.isEmpty()) {
            return new RunThresholds("crossed " + String.join(", ", crossed), Tone.BAD, outcomes);
        } else if (outcomes.stream().anyMatch(one -> one.met() == null)) {
            return new RunThresholds("unknown", Tone.WARNING, outcomes);
        }
        return outcomes.isEmpty()
                ? new RunThresholds("", Tone.PLAIN, outcomes)
                : new RunThresholds("met", Tone.GOOD, outcomes);
    }
}
