package dev.lockstep.protocol;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.NodeFactory;
import dev.lockstep.node.Storage;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A protocol, as a plug-in.
 *
 * @param <O> its options: an immutable record whose components are durations, numbers, booleans, strings and enums, each
 *     with a unit in its name where the type does not carry one. It is written in a scenario under {@code options}.
 */
public interface Protocol<O extends Record> {

    /** The name in scenarios: lower case, digits and dashes. */
    String name();

    /** One sentence for {@code lockstep list}; by default, the name of the class. */
    default String description() {
        return getClass().getName();
    }

    /** The least number of replicas that it works with. */
    default int fewestReplicas() {
        return 1;
    }

    /** The options that a scenario gets if it names none. */
    O defaultOptions();

    /**
     * Checks that these options can work with this cluster.
     *
     * @throws IllegalArgumentException with a message that begins with the option and its value and says what is allowed,
     *     as in {@code retryTimeout=5ms must be above heartbeatInterval=20ms}; users see it with {@code options.} in front
     */
    default void validate(O options, Cluster cluster) {}

    /**
     * Builds a replica, at boot and after each crash, as {@link dev.lockstep.node.NodeFactory} does.
     *
     * @param context may be read, such as id and storage, but not kept
     */
    Node replica(O options, Cluster cluster, NodeContext context);

    /**
     * Builds the replicas of one run that takes place on one thread. They may share what comes out the same on all of them, such
     * as the state that a log leads to, as long as nobody can tell; they share nothing unless a protocol says so.
     */
    default NodeFactory replicasOfOneRun(O options, Cluster cluster) {
        return context -> replica(options, cluster, context);
    }

    /**
     * Builds a client, which turns the workload's operations, and the actions of {@link #actions}, into the protocol's
     * messages. Clients crash and start again if a fault says so.
     *
     * @param context may be read, but not kept
     */
    Node client(O options, Cluster cluster, NodeContext context);

    /** The safety properties of this protocol, fresh for one run. */
    default List<Invariant> invariants(O options, Cluster cluster) {
        return List.of();
    }

    /** What this protocol measures of itself, fresh for one run. */
    default List<Measure> measures(O options, Cluster cluster) {
        return List.of();
    }

    /**
     * Describes every metric that {@link #measures} can report under any options. A metric that is reported but not described
     * here has no known direction, so a baseline treats any change in it as a possible regression.
     */
    default List<Metric> metrics() {
        return List.of();
    }

    /** The way of operations through this protocol, fresh for one run; or null if it does not tell. */
    default @Nullable Milestones milestones(O options, Cluster cluster) {
        return null;
    }

    /**
     * The order in which this protocol carries out operations, fresh for one run; or null if it does not tell. It makes the
     * check of linearizability fast, and cannot make it wrong.
     */
    default @Nullable ExecutionOrder executionOrder(O options, Cluster cluster) {
        return null;
    }

    /**
     * The options that are worth a try when the protocol should give more, the most promising first: a search varies these
     * if nobody says otherwise, and the analysis of bottlenecks proposes them where they hold back.
     */
    default List<Tunable> tunables() {
        return List.of();
    }

    /**
     * Other options under which this protocol promises the same, for searches for bugs: each draw should turn other
     * features on, and make rare paths common with small batches, windows and snapshots. None may break a promise by
     * itself, as reads do that are allowed to be stale.
     *
     * @param options of the scenario; what is not worth varying stays as it is
     * @return options that {@link #validate} accepts, always the same for the same draws
     */
    default O randomOptions(O options, Cluster cluster, KeyedDraw draw) {
        return options;
    }

    /**
     * The operations that clients support, or null if the protocol does not declare them. Generated workloads contain only
     * these; without a declaration, only the kinds that the scenario's own workload uses.
     */
    default @Nullable Set<OperationKind> operations() {
        return null;
    }

    /** The operations that clients support with these options, if that depends on them; by default, {@link #operations()}. */
    default @Nullable Set<OperationKind> operationsWith(O options) {
        return operations();
    }

    /** Whether clients can read. If false, {@link OperationKind#GET} is unsupported whatever {@link #operations} says. */
    default boolean servesReads() {
        Set<OperationKind> declared = operations();
        return declared == null || declared.contains(OperationKind.GET);
    }

    /**
     * Whether responses are meant to be linearizable, so that runs check this by default. Unless overridden, they are if the
     * protocol serves reads and does not look eventually consistent: such a protocol declares {@link #convergence} checks, but
     * neither an {@link #executionOrder} nor a {@link #quorum} above 1. Without an override or an execution order, that is only a
     * presumption, and an anomaly leaves a run with default checks undecided instead of failing it.
     */
    default boolean isLinearizable(O options, Cluster cluster) {
        return executionOrder(options, cluster) != null
                || (servesReads() && (quorum(options, cluster) > 1 || !declaresConvergence(options, cluster)));
    }

    private boolean declaresConvergence(O options, Cluster cluster) {
        try {
            return !convergence(options, cluster, new Synchrony(Duration.ZERO, Duration.ofNanos(1)))
                    .isEmpty();
        } catch (IllegalArgumentException noBoundWithTheseOptions) {
            return true;
        }
    }

    /**
     * How long nodes wait for others before they act: elections, view changes, retries. Trouble that is to be felt lasts as
     * long or longer. If empty, all durations among the options are taken for such times.
     */
    default List<Duration> timeouts(O options) {
        return List.of();
    }

    /**
     * By which part of its speed one replica's clock may run faster than another's without breaking a promise, such as that
     * of a lease. A protocol that does not say so is spared more than clocks without synchronization have.
     */
    default double toleratedClockDrift(O options) {
        return 0.0002;
    }

    /**
     * The administrative actions that scenarios may schedule: a sealed interface of records, each written in a scenario
     * under the name of its class with a small first letter; or null if there are none.
     */
    default @Nullable Class<? extends AdministrativeAction> actions() {
        return null;
    }

    /**
     * An action that an administrator might ask for, for plans that are drawn from the seed. Every draw should give one
     * that the cluster may be asked for at any time; whether it makes sense then is for the cluster to say.
     *
     * @return one of {@link #actions}, always the same for the same draws; null if administration is not to be drawn
     */
    default @Nullable AdministrativeAction randomAction(O options, Cluster cluster, KeyedDraw draw) {
        return null;
    }

    /**
     * Checks that an action is not such that it can never be carried out, whatever happens before it, as one that names a
     * replica which does not exist.
     *
     * @throws IllegalArgumentException with a message that begins with the field and its value and says what is allowed
     */
    default void validateAction(O options, Cluster cluster, AdministrativeAction action) {}

    /**
     * Rejects the options of a single replica if they differ from the cluster's in something that all nodes must agree on.
     *
     * @throws IllegalArgumentException naming the field, its value and what is allowed
     */
    default void validateOverride(O options, O ofReplica) {}

    /** The ways to deviate from it that need to know its messages; names are unique. */
    default List<ByzantineBehaviour> behaviours() {
        return List.of();
    }

    /**
     * How many replicas must be up and hear each other for operations to succeed, as long as no administrator changes the
     * members; 0 if that is not known, 1 if each node keeps its promises alone. Where faults leave fewer, nobody is blamed for
     * standing still.
     */
    default int quorum(O options, Cluster cluster) {
        return 0;
    }

    /** A new rule for one run, if not every set of {@link #quorum} replicas can make progress; otherwise null. */
    default @Nullable QuorumRule quorumRule(O options, Cluster cluster) {
        return null;
    }

    /**
     * The faults that replicas outside a healthy quorum may have for ever, while every client of that quorum is still served.
     * Exploration leaves only these in place. By default, a protocol with a {@link #quorum} above 1 tolerates crashes.
     */
    default Set<PermanentFault> toleratedFaults(O options, Cluster cluster) {
        return quorum(options, cluster) > 1 ? EnumSet.of(PermanentFault.CRASH) : EnumSet.noneOf(PermanentFault.class);
    }

    /** A new rule for one run, if the progress that a healthy quorum owes depends on its state; otherwise null. */
    default @Nullable LivenessRule livenessRule(O options, Cluster cluster) {
        return null;
    }

    /** How many Byzantine replicas it survives; 0 if it trusts all of them. */
    default int survivedByzantine(O options, Cluster cluster) {
        return 0;
    }

    /**
     * Whether a Byzantine replica becomes a correct one again by being rebooted with honest code. Without further ado it
     * does not: its disk is that of a liar.
     */
    default boolean recoversByReboot(O options, Cluster cluster) {
        return false;
    }

    /**
     * The longest time that an operation of a correct client takes once the system is synchronous, with no more Byzantine
     * replicas than it survives; or null if it names none.
     */
    default @Nullable Duration livenessBound(O options, Cluster cluster, Synchrony synchrony) {
        return null;
    }

    /**
     * What must have come about when the system has been synchronous for long enough, such as that all replicas are equal;
     * fresh for one run. Each knows its own bound.
     *
     * @throws IllegalArgumentException if nothing can be promised with these options, with a message as that of
     *     {@link #validate}
     */
    default List<Invariant> convergence(O options, Cluster cluster, Synchrony synchrony) {
        return List.of();
    }

    /**
     * What must hold at all times while no message is lost or late, such as that a failure detector suspects no live node; fresh for
     * one run. These checks do not run on a lossy network.
     *
     * @param oneLinkDown whether the link between one pair of nodes may lose all messages nevertheless
     */
    default List<Invariant> accuracy(O options, Cluster cluster, Synchrony synchrony, boolean oneLinkDown) {
        return List.of();
    }

    /** How long what {@link #convergence} promises may take from the end of the last disturbance on; zero if nothing is promised. */
    default Duration convergenceBound(O options, Cluster cluster, Synchrony synchrony) {
        return Duration.ZERO;
    }

    /** Who plays which role, such as leader; fresh for one run. */
    default Roles roles(O options, Cluster cluster) {
        return Roles.NONE;
    }

    /**
     * Whether its invariants, measures, milestones and execution order read nothing but immutable events. A long run then calls
     * them on a second thread, a few milliseconds late, with the same result. If they read anything that nodes change, this
     * must be false, or they could miss a violation.
     */
    default boolean allowsDeferredObservers() {
        return false;
    }

    /**
     * Whether its replicas begin with {@link Cluster#initialRecords()}. If not, a scenario with {@code preload} is rejected, and
     * a preloaded workload runs on an empty store with a warning.
     */
    default boolean supportsPreload() {
        return false;
    }

    /**
     * Writes {@link Cluster#initialRecords()} to the disk of a replica. If there are any, it is called once per replica, before
     * the first boot; it is not called again when the replica loses its disk. A protocol without storage can instead read the
     * records in {@link #replica}.
     */
    default void preload(O options, Cluster cluster, int replica, Storage storage) {}

    /**
     * Whether an operation can end without success under these options, as it does when a client times out or its session has
     * expired. Exploration then requires success only some timeouts after the last fault.
     */
    default boolean clientsGiveUp(O options, Cluster cluster) {
        return false;
    }

    /**
     * Whether exploration may inject {@code diskErrors} and {@code diskFull}. A node exits at a write that fails, so this is safe for
     * any protocol that survives crashes. A hosted library must instead handle the {@code IOException}.
     */
    default boolean survivesFailedWrites() {
        return false;
    }

    /**
     * Whether a replica that loses synced data merely counts as one of the {@link #survivedByzantine} faulty ones, in the
     * protocol's invariants too. Exploration then wipes, truncates and restores disks.
     */
    default boolean survivesDataLoss(O options) {
        return false;
    }

    /** Whether the liveness guarantees survive any sequence of {@link #randomAction}s. If not, exploration generates none. */
    default boolean survivesRandomActions(O options) {
        return true;
    }

    /** Whether exploration may crash and restart clients. Replicas must then not mistake a new request for one of an earlier start. */
    default boolean survivesClientCrashes() {
        return false;
    }

    /**
     * Roughly how many times as much CPU time an operation takes to simulate as one of the built-in Raft; at least 1. Exploration generates
     * that many times fewer operations per run, so that it tries more fault plans. About 20 suits a library with its own threads.
     */
    default int simulationCost() {
        return 1;
    }

    /** Whether its replicas handle {@link Shutdown}. If not, a {@code stop} fault ends their process at once. */
    default boolean stopsGracefully() {
        return false;
    }

    /** Puts its events into words, for the story of a run. */
    default Narrator narrator() {
        return Narrator.PLAIN;
    }
}
