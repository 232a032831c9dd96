package dev.lockstep.fault;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.data.RecordCopy;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
 *   <li>A {@link Trigger} is a window, too. What it injects has windows of its own, and a heal cancels what has not begun.
 *   <li>At one instant, faults begin before others end, so that windows back to back leave no gap.
 * </ul>
 *
 * <p>A role is resolved when the fault begins. If nobody plays it then, the fault is skipped. The roles must be told of
 * the run's events before this is asked to act.
 */
public final class FaultInjector {

    private final Cluster cluster;
    private final Roles roles;
    private final ModeledNetwork network;
    private final Host host;
    private final NodeEffects nodeEffects;
    private final ByzantineEffects byzantineEffects;
    private final Triggers triggers;
    private final Behaviours behaviours;
    private final OpenWindows open = new OpenWindows();

    /** The plan, followed by the faults that were added or injected since. A fault's position is its index here. */
    private final List<PlanEntry> entries = new ArrayList<>();

    private final Map<KindAndTime, Integer> entryCounts = new LinkedHashMap<>();

    /** By position in the plan and node: the backups that were taken and are not restored yet. */
    private final Map<Integer, Map<Integer, SyncedData.Backup>> backups = new TreeMap<>();

    /** By position in the plan: the synced data that the fault destroyed, in words. */
    private final Map<Integer, String> losses = new TreeMap<>();

    private record KindAndTime(String kind, Duration at) {}

    private FaultInjector(
            Cluster cluster,
            Roles roles,
            Adversary adversary,
            Hindrances hindrances,
            ModeledNetwork network,
            Host host) {
        this.cluster = cluster;
        this.roles = roles;
        this.network = network;
        this.host = host;
        this.nodeEffects = new NodeEffects(host, open, hindrances);
        this.byzantineEffects = new ByzantineEffects(host, adversary);
        this.behaviours = adversary.behaviours();
        this.triggers = new Triggers(host, roles, this::beginInjected);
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
        for (Fault fault : plan.flattened().toList()) {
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
        FaultInjector injector = new FaultInjector(cluster, roles, adversary, hindrances, network, host);
        hindrances.onEnding(node -> host.schedule(host.nowNanos(), at -> injector.nodeEffects.endProcess(node)));
        hindrances.onReadyToExit(
                node -> host.schedule(host.nowNanos(), at -> injector.nodeEffects.exitIfStopping(node)));
        for (Fault fault : plan.faults()) {
            int index = injector.enter(fault, fault, null);
            host.schedule(fault.at().toNanos(), at -> injector.begin(index));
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
        int index = enter(fault, fault, null);
        return at -> begin(index);
    }

    /** All faults by position, resolved as in {@link #resolvedPlan}: also those that triggers have injected. */
    @Internal
    public FaultPlan allFaults() {
        return new FaultPlan(entries.stream().map(entry -> entry.resolved).toList());
    }

    /** The position of the trigger that injected the fault at this position, or else that position itself. */
    @Internal
    public int origin(int index) {
        FaultEvent.Fired firing = entries.get(index).firing;
        return firing == null ? index : firing.index();
    }

    /** The fault at this position in one line that is the same for all seeds. */
    @Internal
    public String plannedText(int index) {
        PlanEntry entry = entries.get(index);
        return entry.firing == null ? entry.listed.text() : "triggered " + TriggerHandler.relativeText(entry.listed);
    }

    /** The faults that have begun and are not over, with their roles resolved. */
    @Internal
    public List<Fault> activeFaults() {
        return open.all().stream().map(ActiveFault::fault).toList();
    }

    /**
     * The plan with ids in place of roles for all faults that have begun; running it gives the same run. A fault that was
     * skipped stays as it was, and so does a trigger.
     */
    public FaultPlan resolvedPlan() {
        return new FaultPlan(entries.stream()
                .filter(entry -> entry.firing == null)
                .map(entry -> entry.resolved)
                .toList());
    }

    /**
     * The resolved plan with the faults that its triggers have injected, instead of the triggers. It gives a similar run, but not the
     * same: a planned fault precedes the other events of its instant, so one that followed an event begins a nanosecond later.
     */
    @Internal
    public FaultPlan unwrappedPlan() {
        List<Fault> faults = new ArrayList<>();
        for (PlanEntry entry : entries) {
            if (entry.firing != null && !entry.isSkipped) {
                faults.add(startingAt(entry.resolved.at().plusNanos(1), entry.resolved));
            } else if (entry.firing == null && !(entry.resolved instanceof Trigger)) {
                faults.add(entry.resolved);
            }
        }
        return new FaultPlan(faults);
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
        PlanEntry entry = entries.get(index);
        return FaultType.handler(entry.planned).whyNoEffect(entry.planned, index, entry.outcome.get(), this);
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

    Triggers triggers() {
        return triggers;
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

    /** Closes all windows that a heal ends, cancels what triggers have yet to inject, and returns whether that changed anything. */
    boolean heal(ActiveFault heal) {
        List<ActiveFault> healed =
                open.all().stream().filter(window -> window.fault().isHealed()).toList();
        healed.forEach(this::close);
        boolean hasCancelled = triggers.cancelPending(entries.get(heal.index()).firing);
        return hasCancelled || healed.stream().anyMatch(window -> window.whyNoEffect() == null);
    }

    /** Closes the windows of a node that end in this way, and returns whether there were any. */
    boolean closeEndedBy(FaultType.End end, int node) {
        List<ActiveFault> ended = open.of(node).stream()
                .filter(window -> window.type().end() == end)
                .toList();
        ended.forEach(this::close);
        return !ended.isEmpty();
    }

    /** Appends an entry and returns its position. */
    private int enter(Fault fault, Fault listed, FaultEvent.@Nullable Fired firing) {
        int index = entries.size();
        FaultType.handler(fault).prepare(fault, index, this);
        int rank = entryCounts.merge(new KindAndTime(fault.getClass().getName(), fault.at()), 1, Integer::sum) - 1;
        entries.add(new PlanEntry(fault, listed, rank, firing));
        return index;
    }

    private void beginInjected(FaultEvent.Fired firing, Fault listed) {
        begin(enter(startingAt(Duration.ofNanos(host.nowNanos()), listed), listed, firing));
    }

    private static Fault startingAt(Duration at, Fault fault) {
        return (Fault) RecordCopy.with((Record) fault, "at", at);
    }

    private void begin(int index) {
        PlanEntry entry = entries.get(index);
        Fault planned = entry.planned;
        FaultHandler<Fault> handler = FaultType.handler(planned);
        for (NodeTarget target : handler.requiredAtStart(planned)) {
            if (nodeOf(target, entry) < 0) {
                entry.outcome = () -> "it was skipped because no node had the role " + target + " at that time";
                entry.isSkipped = true;
                backups.remove(index);
                host.publish(-1, new FaultEvent.Skipped(index, planned));
                return;
            }
        }
        long identity = identity(entry);
        Fault fault = handler.resolve(
                planned, target -> NodeTarget.node(nodeOf(target, entry)), cluster, Mix.mix(host.seed(), identity));
        ActiveFault window = new ActiveFault(index, fault, identity);
        entry.resolved = fault;
        entry.outcome = window::whyNoEffect;
        host.publish(-1, new FaultEvent.Began(index, fault));
        inject(window);
    }

    /** The id that a target of an entry has now; negative if no node has its role. */
    private int nodeOf(NodeTarget target, PlanEntry entry) {
        if (entry.firing != null && Trigger.isRelative(target)) {
            return target.equals(Trigger.SELF) ? entry.firing.node() : entry.firing.peer();
        }
        return target.role() == null ? target.id() : roles.nodeIn(target.role());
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
    private static long identity(PlanEntry entry) {
        return ContentHash.of(entry.planned.getClass().getSimpleName())
                .add(entry.planned.at().toNanos())
                .add((long) entry.rank)
                .value();
    }
}
