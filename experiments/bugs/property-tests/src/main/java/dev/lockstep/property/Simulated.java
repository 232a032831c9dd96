package dev.lockstep.property;

import dev.lockstep.network.LinkOrdering;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Constrains the scenarios generated for a property. Annotate a {@code @ForAll} parameter of type {@code Scenario},
 * {@code FaultPlan}, {@code NetworkConfig}, {@code Workload} or {@code Cluster}. A {@code Scenario} parameter requires
 * this annotation, because it names the protocol or a scenario file.
 *
 * <p>Most tries of a {@code Scenario} parameter are runs of {@code lockstep explore}, with administrative actions and liveness checks.
 * Only the attributes that are written restrict them, even if the value equals the default. The other tries are bounded runs,
 * which obey the defaults too.
 *
 * <p>A few pilot runs with fixed seeds and no checks discover the messages, events and timers that
 * faults can name.
 *
 * <p>A property has far fewer runs than {@code explore}, so it samples more broadly. An option that a protocol enables with
 * {@code KeyedDraw.rarely} or {@code mostly} has a probability of 0.1, 0.3 or 0.5, depending on the run. So does preloaded
 * data. Raft also gets the options of the etcd presets, with small limits, and gossip protocols get overlay graphs. In half
 * of the episodes of a Byzantine-tolerant protocol, one replica takes six behaviours in turn, each during a failover or
 * another outage.
 */
@Documented
@Target({ElementType.PARAMETER, ElementType.TYPE_USE})
@Retention(RetentionPolicy.RUNTIME)
public @interface Simulated {

    /**
     * A scenario file, relative to the working directory, instead of {@link #protocol}, {@link #nodes} and {@link #clients}.
     * Its size and checks apply to every run, as do the options, network, costs, disk and duration that it sets. Its faults
     * and workload are replaced by generated ones. Applies only to {@code Scenario} parameters.
     */
    String scenario() default "";

    /** The name of the protocol. Its options are generated too, and faults may target its roles. */
    String protocol() default "";

    /**
     * The replica counts to choose from. A failure shrinks to the smallest count that still fails. The default is 3 and 5,
     * raised to the protocol's minimum, or the sizes of exploration if the protocol tolerates Byzantine replicas.
     */
    int[] nodes() default {};

    /** The maximum number of client nodes. There is always at least one. */
    int clients() default 3;

    /** The virtual duration of a run, such as {@code 20s}. Shrinking may shorten it. If it is written, all tries are bounded runs. */
    String duration() default "20s";

    /** The maximum number of faults in a plan. A trigger counts as one, however often it fires. */
    int faults() default 8;

    /** The maximum number of administrative actions in a run. The protocol defines the available actions. */
    int actions() default 0;

    /** The kinds of faults to generate; by default, all. */
    FaultKind[] kinds() default {
        FaultKind.CRASH,
        FaultKind.PAUSE,
        FaultKind.SLOW,
        FaultKind.CLOCK,
        FaultKind.PARTITION,
        FaultKind.DEGRADE,
        FaultKind.OTHER
    };

    /** The link ordering guarantees to choose from. For a protocol that relies on TCP, list only {@code IN_ORDER}. */
    LinkOrdering[] orderings() default {LinkOrdering.IN_ORDER, LinkOrdering.DATAGRAM};

    /**
     * An optional latency bound, such as {@code 8s}, for operations invoked after the last fault has healed. If it is
     * set, all faults end at least this long before the end of the run.
     */
    String recovery() default "";

    /**
     * Whether responses are checked for linearizability even if the protocol does not claim it. If so, only closed loops are
     * generated, because the search is exponential in the number of concurrent operations. To skip a claimed check, set the
     * field {@code checks.linearizability=false}.
     */
    boolean linearizability() default false;

    /**
     * Whether runs end as in exploration, with its checks of the protocol's liveness and convergence bounds. A run then lasts until
     * their deadlines, so {@link #duration} limits only the fault-injection phase, and a minority of the replicas may stay faulty.
     * With {@code true}, the deadlines hold only for the scenario as generated: change it with {@link #set}, not in the property.
     * If omitted, only the runs of exploration have these checks, and they are derived again for one that the property changes.
     */
    boolean liveness() default false;

    /**
     * Scenario fields that are fixed instead of generated or shrunk, in the syntax of {@code lockstep run --set}:
     * {@code options.reads.mode=LEASE} or {@code network.loss=0.01}. Applies only to {@code Scenario} parameters.
     */
    String[] set() default {};
}
