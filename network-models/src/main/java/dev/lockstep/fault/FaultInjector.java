package dev.lockstep.fault;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.host.Host;
import dev.lockstep.host.HostAction;
import dev.lockstep.host.SyncedData;
import dev.lockstep.network.ActiveRule;
import dev.lockstep.network.LinkRule;
import dev.lockstep.network.ModeledNetwork;
import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Roles;
import dev.lockstep.random.Mix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the faults of a plan happen in a run.
 *
 * <p>Each fault opens a window when it begins and closes it when it ends. Windows may overlap:
 *
 * <ul>
 *   <li>A node is down while a crash window of it is open, and restarts when the last one closes. What a second crash
 *       would do to the disk of a node that is already down does not happen. A {@link NodeFault.Restart} closes all crash
 *       windows of its node, and what they would have done at their end does not happen any more. A
 *       {@link NodeFault.Reboot} is such a window, too, and so is a {@link NodeFault.Stop} once its node has exited.
 *   <li>Pauses of a node nest. A crash ends those that are open; a pause of a node that is down does nothing.
 *   <li>A node is stalled while some stall of it is open, also after a restart; what waited in it is lost in a crash.
 *   <li>A process that ended at a write starts again when its disk has no fault left, or when the plan restarts it.
 *   <li>Factors of slow windows and overloads multiply; drifts and steps of clocks add.
 *   <li>A node deviates while some Byzantine window of it is open; its messages pass the behaviours in the order in which
 *       their windows were opened. A reboot closes those that are open.
 *   <li>A link is blocked while some window blocks it. Delays of degradations add, their probabilities combine as
 *       independent chances.
 *   <li>A heal closes all windows that are open, but for those of Byzantine nodes, in the order in which they were opened. Windows that begin at the same
 *       instant, but later in the plan, are not touched.
 *   <li>At one instant, faults begin before others end, so that windows back to back leave no gap.
 * </ul>
 *
 * <p>A role is resolved when the fault begins. If nobody plays it then, the fault is skipped. The roles must be told of
 * the run's events before this is asked to act.
 */
public final class FaultInjector {

    private static final Supplier<@Nullable String> NOT_BEGUN = () -> "the run ended before it";

    private FaultPlan plan;
    private final Cluster cluster;
    private final Roles roles;
    private final ModeledNetwork network;
    private final Host host;
    private final NodeEffects nodeEffects;
    private final ByzantineEffects byzantineEffects;
    private final List<Fault> resolved;
    private int[] ranks;
    private final Behaviours behaviours;
    private final OpenWindows open = new OpenWindows();

    /** By position in the plan: why the fault has had no effect, or null if it has had one. */
    private final List<Supplier<@Nullable String>> outcomes;

    /** By position in the plan and node: the backups that were taken and are not restored yet. */
    private final Map<Integer, Map<Integer, SyncedData.Backup>> backups = new TreeMap<>();

    /** By position in the plan: the synced data that the fault destroyed, in words. */
    private final Map<Integer, String> losses = new TreeMap<>();

    private FaultInjector(
            FaultPlan plan,
            Cluster cluster,
            Roles roles,
            Adversary adversary,
            Hindrances hindrances,
            ModeledNetwork network,
            Host host) {
        this.cluster = cluster;
        this.plan = plan;
        this.roles = roles;
        this.network = network;
        this.host = host;
        this.nodeEffects = new NodeEffects(host, open, hindrances);
        this.byzantineEffects = new ByzantineEffects(host, adversary);
        this.behaviours = adversary.behaviours();
        this.resolved = new ArrayList<>(plan.faults());
        this.ranks = ranks(plan.faults());
        this.outcomes = new ArrayList<>(Collections.nCopies(plan.size(), NOT_BEGUN));
    }

    /**
     * Schedules a plan on a host.
     *
     * @param roles which learn of the run's events as observers of the host
     * @param adversary the Byzantine behaviours, and the nodes that can have them
     * @param network the one that the host sends through
     * @throws IllegalArgumentException if the plan does not fit the cluster or its roles, or begins in the past; or if it has
     *     stalls, stops or full disks, which need nodes that are wrapped as those of a scenario are
     */
    public static FaultInjector install(
            FaultPlan plan, Cluster cluster, Roles roles, Adversary adversary, ModeledNetwork network, Host host) {
        for (Fault fault : plan.faults()) {
            if (FaultType.of(fault).wrapper() == FaultType.Wrapper.HINDERED) {
                throw new IllegalArgumentException(
                        "fault=" + fault.text() + " must be injected through a scenario, which wraps the nodes");
            }
        }
        return install(plan, cluster, roles, adversary, new Hindrances(plan, cluster), network, host);
    }

    /**
     * Schedules any plan on a host.
     *
     * @param hindrances of this plan, which have wrapped the host's nodes and observe it
     */
    @Internal
    public static FaultInjector install(
            FaultPlan plan,
            Cluster cluster,
            Roles roles,
            Adversary adversary,
            Hindrances hindrances,
            ModeledNetwork network,
            Host host) {
        plan.validate(cluster, roles.names(), adversary.behaviours());
        FaultInjector injector = new FaultInjector(plan, cluster, roles, adversary, hindrances, network, host);
        hindrances.onEnding(node -> host.schedule(host.nowNanos(), at -> injector.nodeEffects.endProcess(node)));
        hindrances.onReadyToExit(
                node -> host.schedule(host.nowNanos(), at -> injector.nodeEffects.exitIfStopping(node)));
        for (int i = 0; i < plan.size(); i++) {
            int index = i;
            injector.prepare(plan.faults().get(i), index);
            host.schedule(plan.faults().get(i).at().toNanos(), at -> injector.begin(index));
        }
        return injector;
    }

    /**
     * Appends a fault to the plan of a run that is in progress, and whose nodes all have the wrappers that it needs.
     *
     * @return the action that begins the fault, which the caller runs at the fault's time
     * @throws IllegalArgumentException if the fault does not fit the cluster or its roles
     */
    @Internal
    public HostAction add(Fault fault) {
        FaultPlan.of(fault).validate(cluster, roles.names(), behaviours);
        int index = plan.size();
        prepare(fault, index);
        plan = plan.with(fault);
        ranks = ranks(plan.faults());
        resolved.add(fault);
        outcomes.add(NOT_BEGUN);
        return at -> begin(index);
    }

    /** The plan as it was installed, followed by the faults that were added. */
    @Internal
    public FaultPlan plan() {
        return plan;
    }

    /** The faults that have begun and are not over, with their roles resolved. */
    @Internal
    public List<Fault> activeFaults() {
        return open.all().stream().map(ActiveFault::fault).toList();
    }

    /**
     * The plan with ids in place of roles for all faults that have begun; running it gives the same run. A fault that was
     * skipped stays as it was.
     */
    public FaultPlan resolvedPlan() {
        return new FaultPlan(resolved);
    }

    /** Number of faults that have begun and are not over. */
    public int openWindows() {
        return open.size();
    }

    /**
     * Why a fault has had no effect so far, or null if it has had one. On real threads, call it after the run.
     *
     * @param index position of the fault in the plan
     */
    @Internal
    public @Nullable String whyNoEffect(int index) {
        Fault fault = plan.faults().get(index);
        return FaultType.handler(fault)
                .whyNoEffect(fault, index, outcomes.get(index).get(), this);
    }

    /** The synced data that the fault at this position of the plan destroyed, in words; null if none. */
    @Internal
    public @Nullable String lostData(int index) {
        return losses.get(index);
    }

    void recordLoss(ActiveFault window, String data) {
        losses.put(window.index(), data);
    }

    Map<Integer, Map<Integer, SyncedData.Backup>> backups() {
        return backups;
    }

    /** Ends a fault that is being injected and finds nothing to act on. */
    void cancel(ActiveFault window) {
        close(window);
    }

    Host host() {
        return host;
    }

    Cluster cluster() {
        return cluster;
    }

    ModeledNetwork network() {
        return network;
    }

    NodeEffects nodes() {
        return nodeEffects;
    }

    ByzantineEffects byzantine() {
        return byzantineEffects;
    }

    /** Puts a rule of the network in force. It has an effect once it applies to a message. */
    Injection enforce(LinkRule rule, String whyNoEffect) {
        ActiveRule active = new ActiveRule(rule);
        host.changeNetwork(() -> network.activate(active));
        return new Injection(
                () -> host.changeNetwork(() -> network.deactivate(active)), active::wasApplied, whyNoEffect);
    }

    /** Closes all windows that a heal ends, and returns whether any of them had an effect. */
    boolean heal() {
        List<ActiveFault> healed =
                open.all().stream().filter(window -> window.fault().isHealed()).toList();
        healed.forEach(this::close);
        return healed.stream().anyMatch(window -> window.whyNoEffect() == null);
    }

    /** Closes the windows of a node that end in this way, and returns whether there were any. */
    boolean closeEndedBy(FaultType.End end, int node) {
        List<ActiveFault> ended = open.of(node).stream()
                .filter(window -> window.type().end() == end)
                .toList();
        ended.forEach(this::close);
        return !ended.isEmpty();
    }

    private void prepare(Fault fault, int index) {
        FaultType.handler(fault).prepare(fault, index, this);
    }

    private void begin(int index) {
        Fault planned = plan.faults().get(index);
        for (NodeTarget target : planned.targets()) {
            if (target.role() != null && roles.nodeIn(target.role()) < 0) {
                outcomes.set(index, () -> "it was skipped because no node had the role " + target + " at that time");
                backups.remove(index);
                host.publish(-1, new FaultEvent.Skipped(index, planned));
                return;
            }
        }
        long identity = identity(index);
        Fault fault =
                FaultType.handler(planned).resolve(planned, this::resolve, cluster, Mix.mix(host.seed(), identity));
        ActiveFault window = new ActiveFault(index, fault, identity);
        resolved.set(index, fault);
        outcomes.set(index, window::whyNoEffect);
        host.publish(-1, new FaultEvent.Began(index, fault));
        inject(window);
    }

    private NodeTarget resolve(NodeTarget target) {
        return target.role() == null ? target : NodeTarget.node(roles.nodeIn(target.role()));
    }

    private void inject(ActiveFault window) {
        Fault fault = window.fault();
        boolean isInstant = window.type().end() == FaultType.End.INSTANT;
        if (!isInstant) {
            open.add(window);
        }
        window.injected(FaultType.handler(fault).inject(fault, window, this));
        Duration length = fault.window();
        if (isInstant) {
            host.publish(-1, new FaultEvent.Ended(window.index(), fault));
        } else if (length != null && length.toNanos() <= Long.MAX_VALUE - host.nowNanos()) {
            host.schedule(host.nowNanos() + length.toNanos(), at -> close(window));
        }
    }

    private void close(ActiveFault window) {
        if (open.remove(window)) {
            window.undo();
            host.publish(-1, new FaultEvent.Ended(window.index(), window.fault()));
        }
    }

    /**
     * What a fault's draws are keyed by: its kind and time, and its rank among those of the same kind and time. So it is
     * the same in the resolved plan, and when other faults are taken out.
     */
    private long identity(int index) {
        Fault fault = plan.faults().get(index);
        return ContentHash.of(fault.getClass().getSimpleName())
                .add(fault.at().toNanos())
                .add((long) ranks[index])
                .value();
    }

    /** For each fault the number of those of the same kind and time that stand before it. */
    private static int[] ranks(List<Fault> faults) {
        record KindAndTime(String kind, Duration at) {}
        Map<KindAndTime, Integer> seen = new LinkedHashMap<>();
        int[] ranks = new int[faults.size()];
        for (int i = 0; i < ranks.length; i++) {
            Fault fault = faults.get(i);
            ranks[i] = seen.merge(new KindAndTime(fault.getClass().getName(), fault.at()), 1, Integer::sum) - 1;
        }
        return ranks;
    }
}
