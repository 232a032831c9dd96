package dev.lockstep.bottleneck;

import java.util.List;

/**
 * A possible bottleneck reported by a rule.
 *
 * @param limit a short name for the bottleneck
 * @param isSuspect whether the evidence points to this bottleneck
 * @param evidence the observations, with measured values
 * @param proposals changes that would confirm the bottleneck; may be empty if the finding is only a symptom
 */
public record Finding(String limit, boolean isSuspect, String evidence, List<Proposal> proposals) {

    public Finding {
        proposals = List.copyOf(proposals);
    }
}
