package dev.lockstep.fault;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.Host;
import dev.lockstep.host.HostAction;
import dev.lockstep.host.SyncedData;
import dev.lockstep.network.ActiveRule;
import dev.lockstep.network.LinkRule;
import dev.lockstep.network.ModeledNetwork;
import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ThreadDelay;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Roles;
import dev.lockstep.random.Mix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Applies a fault plan to a run.
 *
 * <p>Each fault opens a window when it begins and closes it when it ends. Overlapping windows combine as follows:
 *
 * <ul>
 *   <li>A node is down while any of its crash windows is open, and restarts when the last one closes. Crashing a node
 *       that is already down does not affect its disk. A {@link NodeFault.Restart} closes all crash windows of its
 *       node, so their scheduled restarts do not happen. A {@link NodeFault.Reboot} counts as a crash window, as does a
 *       {@link NodeFault.Stop} once its node has exited.
 *   <li>A fault on a {@linkplain MachineTargets machine} acts on each of its replicas. A replica cannot be restarted
 *       by itself while its machine is down.
 *   <li>Pauses nest. A crash ends all open pauses, and pausing a node that is down has no effect.
 *   <li>A node is stalled while any of its stalls is open, even across a restart. A crash discards the buffered
 *       messages.
 *   <li>A process that exited on a failed write restarts when its last disk fault ends, or when the plan restarts it.
 *   <li>Slowdown and overload factors multiply. Clock drifts and steps add.
 *   <li>A node misbehaves while any of its Byzantine windows is open. Behaviours apply to its messages in the order in
 *       which their windows opened. A reboot closes those windows.
 *   <li>A link is blocked while any window blocks it. Delays of degraded links add, and their probabilities combine as
 *       independent events.
 *   <li>A heal closes all open windows except Byzantine ones, in the order in which they opened. It does not affect
 *       faults that begin at the same instant but later in the plan.
 *   <li>A {@link Trigger} also has a window. The faults it injects have their own windows, and a heal cancels those
 *       that have not begun.
 *   <li>At any instant, faults begin before others end, so adjacent windows leave no gap.
 * </ul>
 *
 * <p>A role is resolved when the fault begins. If no node holds it at that time, the fault is skipped. The roles must
 * have observed the run's events before the injector acts.
 */
public final class FaultInjector {

    private final Cluster cluster;
    private final Roles roles;
    private final TargetResolver targets;
    private final ModeledNetwork network;
    private final Host host;
    private final NodeEffects nodeEffects;
    private final ByzantineEffects byzantineEffects;
    private final Triggers triggers;
    private final Behaviours behaviours;
    private final OpenWindows open = new OpenWindows();

    /** The planned faults, followed by those added or injected later. A fault's index is its position in this list. */
    private final List<PlanEntry> entries = new ArrayList<>();

    private final Map<KindAndTime, Integer> entryCounts = new LinkedHashMap<>();

    /** Backups that were taken but not yet restored, by fault index and node. */
    private final Map<Integer, Map<Integer, SyncedData.Backup>> backups = new TreeMap<>();

    /** A description of the synced data that each fault destroyed, by fault index. */
    private final Map<Integer, String> losses = new TreeMap<>();

    /** The delays that each fault applied to the threads of its nodes, by fault index. */
    private final Map<Integer, List<ThreadDelay>> threadDelays = new TreeMap<>();

    private final Map<Integer, Fault> nextRestartSteps = new TreeMap<>();
    private @Nullable ClusterHealth health;

    private boolean mayHaveLostData;

    private record KindAndTime(String kind, Duration at) {}

    private FaultInjector(
            Cluster cluster,
            Roles roles,
            Adversary adversary,
            NodeInterceptors interceptors,
            ModeledNetwork network,
            Host host) {
        this.cluster = cluster;
        this.roles = roles;
        this.targets = new TargetResolver(cluster, roles);
        this.network = network;
        this.host = host;
        this.nodeEffects = new NodeEffects(host, open, interceptors);
        this.byzantineEffects = new ByzantineEffects(host, adversary);
        this.behaviours = adversary.behaviours();
        this.triggers = new Triggers(host, targets, this::beginInjected);
    }

    /**
     * Schedules a plan on a host.
     *
     * @param roles the roles, which must be registered as an observer of the host
     * @param adversary the Byzantine behaviours and the nodes that can be compromised
     * @param network the network that the host sends through
     * @throws IllegalArgumentException if the plan is invalid for the cluster or its roles, begins in the past, or
     *     contains stalls, stops or full disks, which require the node wrappers that a scenario installs
     */
    public static FaultInjector install(
            FaultPlan plan, Cluster cluster, Roles roles, Adversary adversary, ModeledNetwork network, Host host) {
        for (Fault fault : plan.flattened().toList()) {
            if (FaultType.of(fault).wrapper() == FaultType.Wrapper.HINDERED) {
                throw new IllegalArgumentException(
                        "fault=" + fault.text() + " must be injected through a scenario, which wraps the nodes");
            }
        }
        return install(plan, cluster, roles, adversary, new NodeInterceptors(plan, cluster), network, host);
    }

    /**
     * Schedules a plan on a host, including faults that require wrapped nodes.
     *
     * @param interceptors the interceptors for this plan, which must already wrap the host's nodes and observe the host
     */
    @Internal
    public static FaultInjector install(
            FaultPlan plan,
            Cluster cluster,
            Roles roles,
            Adversary adversary,
            NodeInterceptors interceptors,
            ModeledNetwork network,
            Host host) {
        plan.validate(cluster, roles.names(), adversary.behaviours());
        plan.requireGroups(GroupedRoles.groups(roles));
        FaultInjector injector = new FaultInjector(cluster, roles, adversary, interceptors, network, host);
        interceptors.onWriteFailure(
                node -> host.schedule(host.nowNanos(), at -> injector.nodeEffects.endProcess(node)));
        interceptors.onReadyToExit(
                node -> host.schedule(host.nowNanos(), at -> injector.nodeEffects.exitIfStopping(node)));
        interceptors.onExit((node, reason) -> host.schedule(host.nowNanos(), at -> injector.exit(node, reason, null)));
        injector.expect(plan);
        for (Fault fault : plan.faults()) {
            int index = injector.enter(fault, fault, null);
            host.schedule(fault.at().toNanos(), at -> injector.begin(index));
        }
        return injector;
    }

    /**
     * Appends a fault to the plan of a run in progress. The nodes must already have the wrappers that the fault needs.
     *
     * @return the action that begins the fault, which the caller runs at the fault's start time
     * @throws IllegalArgumentException if the fault is invalid for the cluster or its roles
     */
    @Internal
    public HostAction add(Fault fault) {
        FaultPlan.of(fault).validate(cluster, roles.names(), behaviours);
        FaultPlan.of(fault).requireGroups(GroupedRoles.groups(roles));
        expect(FaultPlan.of(fault));
        int index = enter(fault, fault, null);
        return at -> begin(index);
    }

    /**
     * Ends an active fault now, as if its window had elapsed.
     *
     * @param ended the same fault with that window, as the results will show it
     */
    @Internal
    public void end(Fault fault, Fault ended) {
        open.all().stream()
                .filter(active -> entries.get(active.index()).planned.equals(fault))
                .findFirst()
                .ifPresent(window -> {
                    entries.get(window.index()).resolved = ended;
                    close(window);
                });
    }

    private void expect(FaultPlan plan) {
        plan.flattened().forEach(fault -> FaultType.handler(fault).expect(fault, this));
    }

    /** Returns all faults by index, including those injected by triggers, resolved as in {@link #resolvedPlan}. */
    @Internal
    public FaultPlan allFaults() {
        return new FaultPlan(entries.stream().map(entry -> entry.resolved).toList());
    }

    /**
     * Returns the index of the trigger that injected the fault at {@code index}, or {@code index} itself for a planned
     * fault.
     */
    @Internal
    public int origin(int index) {
        FaultEvent.Fired firing = entries.get(index).firing;
        return firing == null ? index : firing.index();
    }

    /** Returns a one-line description of the fault at {@code index} that does not depend on the seed. */
    @Internal
    public String plannedText(int index) {
        PlanEntry entry = entries.get(index);
        Fault named = FaultText.named(entry.listed, cluster);
        return entry.firing == null ? named.text() : "triggered " + TriggerHandler.relativeText(named);
    }

    /** Returns the active faults, with their roles resolved. */
    @Internal
    public List<Fault> activeFaults() {
        return open.all().stream().map(ActiveFault::fault).toList();
    }

    /** Returns the current and coming stops that an operator would know of, each with its earliest time. Crashes come unannounced. */
    @Internal
    public List<Fault> plannedStops() {
        List<Fault> stops = new ArrayList<>(nextRestartSteps.values());
        activeFaults().stream()
                .filter(fault -> FaultType.of(fault) == FaultType.STOP)
                .forEach(stops::add);
        for (PlanEntry entry : entries) {
            Fault fault = entry.listed;
            if (fault.at().toNanos() >= host.nowNanos() && FaultType.of(fault) == FaultType.STOP) {
                stops.add(fault);
            } else if (fault.at().toNanos() >= host.nowNanos() && FaultType.of(fault) == FaultType.ROLLING_RESTART) {
                stops.add(HealthGatedRestart.startingAt(
                        fault.at(), ((Trigger) fault).inject().get(0)));
            }
        }
        return stops;
    }

    /** Sets the next step of the rolling restart with this index, or null if it has none. */
    void announce(int index, @Nullable Fault step) {
        nextRestartSteps.compute(index, (unused, previous) -> step);
    }

    /** Returns whether a fault of the given kind is active, in constant time. */
    @Internal
    public boolean isActive(FaultType type) {
        return open.has(type);
    }

    /**
     * Returns the plan with roles replaced by ids in all faults that have begun. Running it reproduces this run.
     * Skipped faults and triggers are unchanged, except that a rolling restart has the nodes and times of its steps.
     */
    public FaultPlan resolvedPlan() {
        return new FaultPlan(entries.stream()
                .filter(entry -> entry.firing == null && entry.exitReason == null)
                .map(entry -> entry.resolved)
                .toList());
    }

    /**
     * Returns the resolved plan with each trigger replaced by the faults it injected. Running it gives a similar but
     * not identical run: a planned fault precedes all other events at its instant, so a fault that followed an event is
     * moved one nanosecond later.
     */
    @Internal
    public FaultPlan unwrappedPlan() {
        List<Fault> faults = new ArrayList<>();
        for (PlanEntry entry : entries) {
            if (entry.firing != null && !entry.isSkipped) {
                faults.add(startingAt(entry.resolved.at().plusNanos(1), entry.resolved));
            } else if (entry.firing == null && entry.exitReason == null && !(entry.resolved instanceof Trigger)) {
                faults.add(entry.resolved);
            }
        }
        return new FaultPlan(faults);
    }

    /** Returns the number of active faults. */
    public int openWindows() {
        return open.size();
    }

    /**
     * Returns why a fault has had no effect so far, or null if it has had one. On real threads, call this only after
     * the run.
     *
     * @param index the index of the fault in the plan
     */
    @Internal
    public @Nullable String whyNoEffect(int index) {
        PlanEntry entry = entries.get(index);
        return FaultType.handler(entry.planned).whyNoEffect(entry.planned, index, entry.outcome.get(), this);
    }

    /** Describes the synced data that the fault at {@code index} destroyed, or returns null if it destroyed none. */
    @Internal
    public @Nullable String lostData(int index) {
        return losses.get(index);
    }

    /** Returns why the node exited if the fault at {@code index} stands for a node's own exit, or else null. */
    @Internal
    public @Nullable String exitReason(int index) {
        return entries.get(index).exitReason;
    }

    /** Returns whether a node may exit at any event: because of an active fault, or because it has lost synced data. */
    @Internal
    public boolean mayEndProcess() {
        return mayHaveLostData || open.mayEndProcess();
    }

    /**
     * Records an exit that no fault planned as a crash, so that every check and metric treats the node as down.
     *
     * @param downtime the time until the node restarts; null if only a fault restarts it
     */
    @Internal
    public void exit(int node, String reason, @Nullable Duration downtime) {
        if (host.isUp(node)) {
            Fault crash = new NodeFault.Crash(
                    NodeTarget.node(node), Duration.ofNanos(host.nowNanos()), downtime, DiskFate.KEEP);
            int index = enter(crash, crash, null);
            entries.get(index).exitReason = reason;
            begin(index);
        }
    }

    /** Returns the names of the threads that the fault at {@code index} has held, without those that differ only in numbers. */
    @Internal
    public List<String> heldThreads(int index) {
        return threadNames(index, ThreadDelay::held);
    }

    List<String> threadNames(int index, Function<ThreadDelay, Collection<String>> names) {
        return threadDelays.getOrDefault(index, List.of()).stream()
                .map(names)
                .flatMap(Collection::stream)
                .distinct()
                .toList();
    }

    void recordDelay(ActiveFault window, ThreadDelay delay) {
        threadDelays.computeIfAbsent(window.index(), index -> new ArrayList<>()).add(delay);
    }

    void recordLoss(ActiveFault window, String data) {
        losses.put(window.index(), data);
    }

    Map<Integer, Map<Integer, SyncedData.Backup>> backups() {
        return backups;
    }

    /** Ends a fault during its injection because it has nothing to act on. */
    void cancel(ActiveFault window) {
        if (window.whole() != null && window.fault() instanceof NodeFault part) {
            host.publish(-1, new FaultPartEnded(window.index(), part));
        }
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

    /** Activates a network rule. The fault counts as effective once the rule applies to a message. */
    Injection enforce(LinkRule rule, LinkFault fault, String whyNoEffect) {
        ActiveRule active = new ActiveRule(rule, fault.transport());
        String reason = fault.transport() == null
                ? whyNoEffect
                : whyNoEffect + ", counting " + FaultText.only(fault.transport());
        host.changeNetwork(() -> network.activate(active));
        return new Injection(() -> host.changeNetwork(() -> network.deactivate(active)), active::wasApplied, reason);
    }

    /**
     * Closes all windows that a heal ends and cancels pending trigger faults. Returns whether that changed anything.
     */
    boolean heal(ActiveFault heal) {
        List<ActiveFault> healed =
                open.all().stream().filter(window -> window.fault().isHealed()).toList();
        healed.forEach(this::close);
        boolean hasCancelled = triggers.cancelPending(entries.get(heal.index()).firing);
        return hasCancelled || healed.stream().anyMatch(window -> window.whyNoEffect() == null);
    }

    /** Closes the node's windows with the given end condition, and returns whether there were any. */
    boolean closeEndedBy(FaultType.End end, int node) {
        List<ActiveFault> ended = open.of(node).stream()
                .filter(window -> window.type().end() == end)
                .toList();
        ended.forEach(this::close);
        return !ended.isEmpty();
    }

    /** Sets the source that rolling restarts consult before each step. Call this before the run begins. */
    @Internal
    public void consult(ClusterHealth source) {
        health = source;
    }

    ClusterHealth health() {
        return Objects.requireNonNull(
                health, "a rolling restart with healthTimeout must be injected through a scenario");
    }

    /** Returns whether any group is without a leader. */
    boolean lacksLeader() {
        String leader = roles.leaderRole();
        return leader != null
                && IntStream.range(0, GroupedRoles.groups(roles))
                        .anyMatch(group -> GroupedRoles.nodeIn(roles, leader, group) < 0);
    }

    int entryCount() {
        return entries.size();
    }

    /** Appends the entry of a step whose time is not yet known. It counts as skipped until it begins. */
    PlanEntry reserve(Fault fault, Fault listed, FaultEvent.Fired origin) {
        PlanEntry entry = new PlanEntry(fault, listed, 0, origin);
        entry.isSkipped = true;
        entries.add(entry);
        return entry;
    }

    /** Begins a reserved step now, and returns it with its roles resolved. */
    Fault beginReserved(int index, Fault fault) {
        PlanEntry reserved = entries.get(index);
        entries.set(index, newEntry(index, fault, reserved.listed, reserved.firing));
        begin(index);
        return entries.get(index).resolved;
    }

    /** Records the node and time of a step in the resolved form of the rolling restart at {@code index}. */
    void resolveStep(int index, int step, Fault resolved) {
        Trigger restart = (Trigger) entries.get(index).resolved;
        List<Fault> steps = new ArrayList<>(restart.inject());
        steps.set(step, resolved);
        entries.get(index).resolved = restart.injecting(steps);
    }

    /** Appends an entry and returns its index. */
    private int enter(Fault fault, Fault listed, FaultEvent.@Nullable Fired firing) {
        int index = entries.size();
        entries.add(newEntry(index, fault, listed, firing));
        return index;
    }

    private PlanEntry newEntry(int index, Fault fault, Fault listed, FaultEvent.@Nullable Fired firing) {
        FaultType.handler(fault).prepare(fault, index, this);
        int rank = entryCounts.merge(new KindAndTime(fault.getClass().getName(), fault.at()), 1, Integer::sum) - 1;
        return new PlanEntry(fault, listed, rank, firing);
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
            if (resolve(target, index) == null) {
                NodeTarget role = MachineTargets.selector(target);
                skip(
                        index,
                        (role.equals(target) ? "no node" : "no replica") + " had the role " + role + " at that time");
                return;
            }
        }
        long identity = identity(entry);
        Fault resolved = handler.resolve(
                planned,
                target -> Objects.requireNonNull(resolve(target, index)),
                cluster,
                Mix.mix(host.seed(), identity));
        List<Fault> parts = MachineTargets.expand(resolved, cluster);
        if (parts.isEmpty()) {
            skip(index, "its machines left it no replica to act on");
            return;
        }
        Fault fault = MachineTargets.areShared(cluster) ? resolved : parts.get(0);
        ActiveFault window = new ActiveFault(index, withoutSoleTransport(fault), identity);
        entry.resolved = fault;
        entry.outcome = window::whyNoEffect;
        host.publish(-1, new FaultEvent.Began(index, window.fault()));
        inject(window, parts);
        backups.remove(index);
    }

    /** Omits a transport that carries all messages, so that observers see one only if the other may still connect the nodes. */
    private Fault withoutSoleTransport(Fault fault) {
        return fault instanceof LinkFault link
                        && link.transport() != null
                        && link.transport() == network.transportUse().only()
                ? (Fault) RecordCopy.with((Record) fault, "transport", null)
                : fault;
    }

    private void skip(int index, String reason) {
        PlanEntry entry = entries.get(index);
        entry.outcome = () -> "it was skipped because " + reason;
        entry.isSkipped = true;
        backups.remove(index);
        host.publish(-1, new FaultEvent.Skipped(index, entry.planned));
    }

    /** Resolves a target of an entry, or returns null if no node currently holds its role. */
    private @Nullable NodeTarget resolve(NodeTarget target, int index) {
        return targets.resolve(target, entries.get(index).firing, turn -> stepsAround(index, turn));
    }

    /** Returns the steps of the rolling restart that has an entry. Those that a trigger injects need not be adjacent. */
    @SuppressWarnings("ReferenceEquality") // distinct firings may be equal
    private List<Fault> stepsAround(int index, RestartTurn turn) {
        PlanEntry entry = entries.get(index);
        int first = index + 1 - turn.step();
        List<PlanEntry> candidates = entry.firing != null
                ? entries
                : entries.subList(Math.max(0, first), Math.min(entries.size(), first + turn.steps()));
        return candidates.stream()
                .filter(step -> step.firing == entry.firing && step.planned.getClass() == entry.planned.getClass())
                .map(step -> step.resolved)
                .toList();
    }

    private void inject(ActiveFault window, List<Fault> parts) {
        Fault fault = window.fault();
        mayHaveLostData |= fault instanceof DataFault || FaultType.mayLoseSyncedData(fault);
        boolean isInstant = window.type().end() == FaultType.End.INSTANT;
        apply(window, () -> MachineTargets.occurIn(fault) ? injectParts(window, parts) : injectOnNodes(window));
        Duration length = fault.window();
        if (isInstant) {
            host.publish(-1, new FaultEvent.Ended(window.index(), fault));
        } else if (length != null && length.toNanos() <= Long.MAX_VALUE - host.nowNanos()) {
            host.schedule(host.nowNanos() + length.toNanos(), at -> close(window));
        }
    }

    private void apply(ActiveFault window, Supplier<Injection> injection) {
        if (window.type().end() != FaultType.End.INSTANT) {
            open.add(window);
        }
        window.injected(injection.get());
    }

    private Injection injectOnNodes(ActiveFault window) {
        return FaultType.handler(window.fault()).inject(window.fault(), window, this);
    }

    /** Applies a fault on machines through its parts, which publish no events. It has an effect if any of them has. */
    private Injection injectParts(ActiveFault whole, List<Fault> faults) {
        List<ActiveFault> parts = faults.stream().map(whole::newPart).toList();
        parts.forEach(part -> apply(part, () -> injectOnNodes(part)));
        return new Injection(
                () -> parts.forEach(this::close),
                () -> parts.stream().anyMatch(part -> part.whyNoEffect() == null),
                parts.get(0).reasonIfNoEffect());
    }

    private void close(ActiveFault window) {
        if (!open.remove(window)) {
            return;
        }
        window.undo();
        ActiveFault whole = window.whole();
        if (whole == null) {
            host.publish(-1, new FaultEvent.Ended(window.index(), window.fault()));
        } else if (whole.endPart()) {
            close(whole);
        }
    }

    /**
     * Derives the key of a fault's random draws from its kind, its time, and its rank among faults of the same kind and
     * time. The key is therefore stable when roles are resolved or other faults are removed.
     */
    private static long identity(PlanEntry entry) {
        return ContentHash.of(entry.planned.getClass().getSimpleName())
                .add(entry.planned.at().toNanos())
                .add((long) entry.rank)
                .value();
    }
}
