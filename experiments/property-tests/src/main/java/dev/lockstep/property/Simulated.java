package dev.lockstep.property;

import dev.lockstep.network.LinkOrdering;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Says which scenarios a property is about. It stands on a parameter with {@code @ForAll} whose type is {@code Scenario},
 * {@code FaultPlan}, {@code NetworkConfig}, {@code Workload} or {@code Cluster}; a scenario needs it, for the protocol.
 */
@Documented
@Target({ElementType.PARAMETER, ElementType.TYPE_USE})
@Retention(RetentionPolicy.RUNTIME)
public @interface Simulated {

    /** Name of the protocol, whose options are generated too. Faults are aimed at its roles, too. */
    String protocol() default "";

    /** The numbers of replicas to draw from; a failure shrinks to the smallest of them that still fails. */
    int[] nodes() default {3, 5};

    /** Most client nodes; there is at least one. */
    int clients() default 3;

    /** Virtual time of a run, such as {@code 20s}; a failure shrinks to less. */
    String duration() default "20s";

    /** Most faults of a plan. */
    int faults() default 8;

    /** Most administrative actions of a run; the protocol says which there are. */
    int actions() default 0;

    /** Kinds of faults to draw from. */
    FaultKind[] kinds() default {
        FaultKind.CRASH,
        FaultKind.PAUSE,
        FaultKind.SLOW,
        FaultKind.CLOCK,
        FaultKind.PARTITION,
        FaultKind.DEGRADE,
        FaultKind.OTHER
    };

    /** What links may promise about order: a protocol that relies on TCP asks for {@code IN_ORDER} only. */
    LinkOrdering[] orderings() default {LinkOrdering.IN_ORDER, LinkOrdering.DATAGRAM};

    /**
     * If given, such as {@code 8s}: the longest time that an operation may take which is invoked after the last fault has
     * healed. All faults are then over at least that long before the end.
     */
    String recovery() default "";

    /**
     * Whether responses are checked for linearizability even if the protocol does not claim it. If so, only closed loops are
     * generated, because the search is exponential in the number of concurrent operations. To skip a claimed check, set the
     * field {@code checks.linearizability=false}.
     */
    boolean linearizability() default false;

    /**
     * Fields of all scenarios that are not drawn and do not shrink, as {@code lockstep run} takes them with {@code --set}:
     * {@code options.reads.mode=LEASE}, or {@code network.loss=0.01}. For scenarios only.
     */
    String[] set() default {};
}
