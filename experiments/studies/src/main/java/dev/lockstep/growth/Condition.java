package dev.lockstep.growth;

import java.util.Locale;

/** What happens to the cluster during a run. */
public enum Condition {
    CALM,
    /** The replicas are split in half for half of the run. Clients reach both sides. */
    PARTITIONED,
    /** Replicas crash and restart in turn, at a constant rate per replica. */
    CHURN,
    /** For half of the run, the CPUs are too slow for the calm load, and clients offer more than that. */
    OVERLOADED;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
