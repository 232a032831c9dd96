package dev.lockstep.threshold;

import java.util.List;

/**
 * The outcome of one windowed threshold over a set of runs.
 *
 * @param threshold the threshold as originally written
 * @param isMet whether it was evaluated and every window of every run met it
 * @param text a description of the outcome, including the worst value
 * @param breachCount the number of intervals in which it was crossed
 * @param breaches the first 100 of them
 */
public record WindowedOutcome(String threshold, boolean isMet, String text, long breachCount, List<Breach> breaches) {

    public WindowedOutcome {
        breaches = List.copyOf(breaches);
    }
}
