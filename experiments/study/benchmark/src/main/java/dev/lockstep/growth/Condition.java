package dev.lockstep.growth;

import java.util.List;
import java.util.Locale;

/** The load and faults under which a run is measured. A calm run has no faults. */
public enum Condition {
    CALM,
    /** The replicas are split in half for half of the run. Clients reach both sides. */
    PARTITIONED,
    /** Replicas crash and restart in turn, at a constant rate per replica. */
    CHURN,
    /** For half of the run, the CPUs are too slow for the calm load, and the offered load rises above it. */
    OVERLOADED,
    /** There are no faults, and the offered load grows. */
    LOADED,
    /** A third of the replicas is repeatedly partitioned from the others. The fault grows with the cluster. */
    MASS_PARTITION,
    /** A third of the replicas repeatedly crashes at once. The fault grows with the cluster. */
    MASS_CRASH;

    /** Returns the runs of a row. The first is the largest, and is compared with the others. */
    List<Size> sizes() {
        return switch (this) {
            case CALM, PARTITIONED, CHURN, OVERLOADED -> List.of(Size.FULL, Size.SHORT, Size.SMALL);
            case LOADED -> List.of(Size.BUSY, Size.BASE);
            case MASS_PARTITION, MASS_CRASH -> List.of(Size.SHORT, Size.BASE);
        };
    }

    public Size largest() {
        return sizes().get(0);
    }

    /** Returns whether a row has only two runs, the base run and one with ten times its rate or fault size. */
    public boolean isPair() {
        return sizes().contains(Size.BASE);
    }

    boolean hasFaults() {
        return this != CALM && this != LOADED;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
