package dev.lockstep.protocol;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * States which guarantees hold for every valid value of an option, or of all options in a nested record. Exploration
 * moves numbers and durations to the edges of what validation accepts, and checks only these guarantees there.
 *
 * <p>On the options record itself, it sets the default for all options, which is otherwise {@link Guarantees#SAFETY}.
 * A duration keeps only safety while {@linkplain Protocol#clientsGiveUp clients give up}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT})
public @interface AtEdges {

    /** Returns the guarantees that hold. */
    Guarantees value();

    /** The guarantees of a protocol, from the weakest to the strongest. */
    enum Guarantees {
        /** Some valid values are unsafe, so only {@link Protocol#randomOptions} varies the option. */
        NONE,
        /** Invariants and linearizability hold, but the cluster may be slow or make no progress. */
        SAFETY,
        /** The liveness and convergence bounds hold too. */
        ALL
    }
}
