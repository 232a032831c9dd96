package dev.lockstep.groups;

import dev.lockstep.check.Invariant;
import dev.lockstep.host.Observer;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.NodeFactory;
import dev.lockstep.node.Storage;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExecutionOrder;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.LivenessRule;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.Milestones;
import dev.lockstep.protocol.Narrator;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.PermanentFault;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.QuorumRule;
import dev.lockstep.protocol.Roles;
import dev.lockstep.protocol.SpreadMeasure;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.protocol.Tunable;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a protocol on several independent clusters of equal size, like the ranges or shards of a large store. The groups
 * share the network and the workload, and each is checked separately.
 *
 * <p>Protocols that prefer nearby nodes see all
 * nodes as equally distant, and Byzantine nodes support only the protocol-independent behaviours.
 *
 * @param <O> the options of the protocol
 */
public final class GroupedProtocol<O extends Record> implements Protocol<O> {

    private final Protocol<O> protocol;
    private final int groups;

    /** Creates a protocol that runs {@code groups} clusters of the given protocol. */
    public GroupedProtocol(Protocol<O> protocol, int groups) {
        this.protocol = protocol;
        this.groups = groups;
    }

    @Internal
    public int groups() {
        return groups;
    }

    /** Returns the protocol that each group runs. */
    @Internal
    public Protocol<O> ofEachGroup() {
        return protocol;
    }

    /** Returns the measure of each group, or the measure itself in a run without groups. */
    @Internal
    public static List<Measure> partsOf(Measure measure) {
        return measure instanceof GroupedMeasure grouped ? grouped.parts : List.of(measure);
    }

    /** Returns the protocol's own node object, without its group wrapper. */
    @Internal
    public static Node unwrapped(Node node) {
        return node instanceof GroupNode member ? member.inner() : node;
    }

    private GroupIds ids(Cluster cluster) {
        return GroupIds.of(groups, cluster);
    }

    @Override
    public String name() {
        return protocol.name();
    }

    @Override
    public String description() {
        return protocol.description();
    }

    @Override
    public int fewestReplicas() {
        return Math.multiplyExact(protocol.fewestReplicas(), groups);
    }

    @Override
    public O defaultOptions() {
        return protocol.defaultOptions();
    }

    @Override
    public void validate(O options, Cluster cluster) {
        protocol.validate(options, ids(cluster).one());
    }

    @Override
    public void validateOverride(O options, O ofReplica) {
        protocol.validateOverride(options, ofReplica);
    }

    @Override
    public Node replica(O options, Cluster cluster, NodeContext context) {
        GroupIds ids = ids(cluster);
        return new GroupNode(ids, own -> protocol.replica(options, ids.one(ids.groupOf(context.id())), own), context);
    }

    @Override
    public NodeFactory replicasOfOneRun(O options, Cluster cluster) {
        GroupIds ids = ids(cluster);
        List<NodeFactory> factories = ofEach(group -> protocol.replicasOfOneRun(options, ids.one(group)));
        return context -> new GroupNode(ids, factories.get(ids.groupOf(context.id())), context);
    }

    @Override
    public Node client(O options, Cluster cluster, NodeContext context) {
        GroupIds ids = ids(cluster);
        return new GroupNode(ids, own -> protocol.client(options, ids.one(ids.groupOf(context.id())), own), context);
    }

    @Override
    public List<Invariant> invariants(O options, Cluster cluster) {
        GroupIds ids = ids(cluster);
        return combine(ids, group -> protocol.invariants(options, ids.one(group)), GroupObservers.OfInvariant::new);
    }

    @Override
    public List<Measure> measures(O options, Cluster cluster) {
        GroupIds ids = ids(cluster);
        return combine(
                ids,
                group -> protocol.measures(options, ids.one(group)),
                (all, parts) -> new GroupedMeasure(all, parts, metrics()));
    }

    @Override
    public List<Metric> metrics() {
        return protocol.metrics();
    }

    @Override
    public List<Invariant> convergence(O options, Cluster cluster, Synchrony synchrony) {
        GroupIds ids = ids(cluster);
        return combine(
                ids,
                group -> protocol.convergence(options, ids.one(group), synchrony),
                GroupObservers.OfInvariant::new);
    }

    @Override
    public List<Invariant> accuracy(O options, Cluster cluster, Synchrony synchrony, boolean oneLinkDown) {
        GroupIds ids = ids(cluster);
        return combine(
                ids,
                group -> protocol.accuracy(options, ids.one(group), synchrony, oneLinkDown),
                GroupObservers.OfInvariant::new);
    }

    @Override
    public @Nullable Milestones milestones(O options, Cluster cluster) {
        GroupIds ids = ids(cluster);
        return first(
                combine(ids, group -> listOf(protocol.milestones(options, ids.one(group))), GroupedMilestones::new));
    }

    @Override
    public @Nullable ExecutionOrder executionOrder(O options, Cluster cluster) {
        GroupIds ids = ids(cluster);
        return first(combine(
                ids, group -> listOf(protocol.executionOrder(options, ids.one(group))), GroupObservers.OfOrder::new));
    }

    /** Returns an observer that routes the events of each group to a separate observer. */
    @Internal
    public Observer observerPerGroup(Cluster cluster, BiFunction<Integer, Cluster, Observer> ofGroup) {
        GroupIds ids = ids(cluster);
        return new GroupObservers<>(ids, ofEach(group -> ofGroup.apply(group, ids.one(group))));
    }

    /** Combines the observers at the same position in each group's list into one observer. */
    private <T extends Observer> List<T> combine(
            GroupIds ids, IntFunction<List<T>> ofGroup, BiFunction<GroupIds, List<T>, T> combine) {
        List<List<T>> byGroup = ofEach(ofGroup);
        return IntStream.range(0, byGroup.get(0).size())
                .mapToObj(index -> combine.apply(
                        ids, byGroup.stream().map(list -> list.get(index)).toList()))
                .toList();
    }

    private <T> List<T> ofEach(IntFunction<T> ofGroup) {
        return IntStream.range(0, groups).mapToObj(ofGroup).toList();
    }

    private static <T> List<T> listOf(@Nullable T observer) {
        return observer == null ? List.of() : List.of(observer);
    }

    private static <T> @Nullable T first(List<T> observers) {
        return observers.isEmpty() ? null : observers.get(0);
    }

    @Override
    public List<Tunable> tunables() {
        return protocol.tunables();
    }

    @Override
    public O randomOptions(O options, Cluster cluster, KeyedDraw draw) {
        return protocol.randomOptions(options, ids(cluster).one(), draw);
    }

    @Override
    public @Nullable Set<OperationKind> operations() {
        return protocol.operations();
    }

    @Override
    public @Nullable Set<OperationKind> operationsWith(O options) {
        return protocol.operationsWith(options);
    }

    @Override
    public boolean isLinearizable(O options, Cluster cluster) {
        return protocol.isLinearizable(options, ids(cluster).one());
    }

    @Override
    public boolean servesReads() {
        return protocol.servesReads();
    }

    @Override
    public List<Duration> timeouts(O options) {
        return protocol.timeouts(options);
    }

    @Override
    public double toleratedClockDrift(O options) {
        return protocol.toleratedClockDrift(options);
    }

    /** Returns the quorum size of one group. */
    @Override
    public int quorum(O options, Cluster cluster) {
        return protocol.quorum(options, ids(cluster).one());
    }

    /** Returns the rule for one group, in local ids. */
    @Override
    public @Nullable QuorumRule quorumRule(O options, Cluster cluster) {
        return protocol.quorumRule(options, ids(cluster).one());
    }

    @Override
    public Set<PermanentFault> toleratedFaults(O options, Cluster cluster) {
        return protocol.toleratedFaults(options, ids(cluster).one());
    }

    /** Returns the rule for one group, in local ids. */
    @Override
    public @Nullable LivenessRule livenessRule(O options, Cluster cluster) {
        return protocol.livenessRule(options, ids(cluster).one());
    }

    @Override
    public int survivedByzantine(O options, Cluster cluster) {
        return protocol.survivedByzantine(options, ids(cluster).one());
    }

    @Override
    public boolean recoversByReboot(O options, Cluster cluster) {
        return protocol.recoversByReboot(options, ids(cluster).one());
    }

    @Override
    public @Nullable Duration livenessBound(O options, Cluster cluster, Synchrony synchrony) {
        return protocol.livenessBound(options, ids(cluster).one(0), synchrony);
    }

    @Override
    public Duration convergenceBound(O options, Cluster cluster, Synchrony synchrony) {
        return protocol.convergenceBound(options, ids(cluster).one(0), synchrony);
    }

    @Override
    public Roles roles(O options, Cluster cluster) {
        GroupIds ids = ids(cluster);
        return new RolesPerGroup(ids, ofEach(group -> protocol.roles(options, ids.one())));
    }

    @Override
    public @Nullable Class<? extends AdministrativeAction> actions() {
        return protocol.actions();
    }

    /** Returns an action for any one group, in local ids. */
    @Override
    public @Nullable AdministrativeAction randomAction(O options, Cluster cluster, KeyedDraw draw) {
        return protocol.randomAction(options, ids(cluster).one(), draw);
    }

    @Override
    public void validateAction(O options, Cluster cluster, AdministrativeAction action) {
        protocol.validateAction(options, ids(cluster).one(), action);
    }

    @Override
    public boolean allowsDeferredObservers() {
        return protocol.allowsDeferredObservers();
    }

    @Override
    public boolean supportsPreload() {
        return protocol.supportsPreload();
    }

    @Override
    public void preload(O options, Cluster cluster, int replica, Storage storage) {
        GroupIds ids = ids(cluster);
        protocol.preload(options, ids.one(ids.groupOf(replica)), ids.within(replica), storage);
    }

    @Override
    public boolean rejectsRequests(O options, Cluster cluster) {
        return protocol.rejectsRequests(options, ids(cluster).one());
    }

    @Override
    public boolean clientsGiveUp(O options, Cluster cluster) {
        return protocol.clientsGiveUp(options, ids(cluster).one());
    }

    @Override
    public boolean survivesRandomActions(O options) {
        return protocol.survivesRandomActions(options);
    }

    @Override
    public boolean survivesClientCrashes() {
        return protocol.survivesClientCrashes();
    }

    @Override
    public int simulationCost() {
        return protocol.simulationCost();
    }

    @Override
    public boolean survivesFailedWrites() {
        return protocol.survivesFailedWrites();
    }

    @Override
    public boolean survivesDataLoss(O options) {
        return protocol.survivesDataLoss(options);
    }

    @Override
    public boolean stopsGracefully() {
        return protocol.stopsGracefully();
    }

    @Override
    public Narrator narrator() {
        return protocol.narrator();
    }

    /** Returns the parts of a measure that measure spreading items. */
    public static List<SpreadMeasure> spreadsOf(Measure measure) {
        return partsOf(measure).stream()
                .filter(SpreadMeasure.class::isInstance)
                .map(SpreadMeasure.class::cast)
                .toList();
    }
}
