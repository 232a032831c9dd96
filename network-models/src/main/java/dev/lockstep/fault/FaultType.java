package dev.lockstep.fault;

import static dev.lockstep.fault.FaultType.Category.ATTACKS;
import static dev.lockstep.fault.FaultType.Category.CLOCKS;
import static dev.lockstep.fault.FaultType.Category.CRASHES;
import static dev.lockstep.fault.FaultType.Category.CUTS;
import static dev.lockstep.fault.FaultType.Category.DEGRADATION;
import static dev.lockstep.fault.FaultType.Category.FILTERS;
import static dev.lockstep.fault.FaultType.Category.OTHER;
import static dev.lockstep.fault.FaultType.Category.PAUSES;
import static dev.lockstep.fault.FaultType.Category.SLOWNESS;
import static dev.lockstep.fault.FaultType.Exploration.GENERATED;
import static dev.lockstep.fault.FaultType.Exploration.MUTATED;
import static dev.lockstep.fault.FaultType.Exploration.NEVER;
import static dev.lockstep.fault.FaultType.HostKind.PROCESSES;
import static dev.lockstep.fault.FaultType.HostKind.SIMULATOR;
import static dev.lockstep.fault.FaultType.HostKind.THREADS;
import static dev.lockstep.fault.FaultType.NodeState.DOWN;
import static dev.lockstep.fault.FaultType.NodeState.FAILING;
import static dev.lockstep.fault.FaultType.NodeState.UNRESPONSIVE;
import static dev.lockstep.fault.FaultType.NodeState.UP;
import static dev.lockstep.fault.FaultType.Scope.LINKS;
import static dev.lockstep.fault.FaultType.Scope.MESSAGES;
import static dev.lockstep.fault.FaultType.Scope.NODE;
import static dev.lockstep.fault.FaultType.Scope.PLAN;
import static dev.lockstep.fault.FaultType.Wrapper.HINDERED;
import static dev.lockstep.fault.FaultType.Wrapper.NONE;
import static dev.lockstep.fault.FaultType.Wrapper.OPTIONAL;

import dev.lockstep.network.LinkTransport;
import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The table of fault kinds: one row for each record of {@link Fault}, and one for the rolling restart that a {@link Trigger}
 * with a health timeout stands for. Other packages read its columns, and test for a fault's class only to read that record's
 * fields. No column has a default, so a new kind does not compile until it fills in each.
 */
@Internal
public enum FaultType {
    CRASH(new ProcessHandlers.Crash(), CRASHES, NODE, DOWN, End.RESTART, NONE, MUTATED, THREADS),
    KILL(new ProcessHandlers.Kill(), CRASHES, NODE, DOWN, End.RESTART, NONE, MUTATED, PROCESSES),
    STOP(new ProcessHandlers.Stop(), OTHER, NODE, DOWN, End.RESTART, HINDERED, MUTATED, PROCESSES),
    RESTART(new ProcessHandlers.Restart(), OTHER, NODE, UP, End.INSTANT, NONE, GENERATED, PROCESSES),
    REBOOT(new ProcessHandlers.Reboot(), OTHER, NODE, DOWN, End.RESTART, NONE, GENERATED, THREADS),
    PAUSE(new ProcessHandlers.Pause(), PAUSES, NODE, UNRESPONSIVE, End.WINDOW, NONE, MUTATED, PROCESSES),
    MEMORY_PRESSURE(new ResourceHandlers.MemoryPressure(), OTHER, NODE, UP, End.WINDOW, NONE, MUTATED, THREADS),
    SLOW(new ResourceHandlers.Slow(), SLOWNESS, NODE, UP, End.WINDOW, NONE, GENERATED, THREADS),
    SLOW_THREADS(new ResourceHandlers.SlowThreads(), OTHER, NODE, UP, End.WINDOW, NONE, GENERATED, SIMULATOR),
    OVERLOAD(new ResourceHandlers.Overload(), OTHER, NODE, UP, End.WINDOW, NONE, GENERATED, THREADS),
    CLOCK(new ResourceHandlers.Clock(), CLOCKS, NODE, UP, End.WINDOW, NONE, GENERATED, THREADS),
    DISK_ERRORS(new DiskHandlers.DiskErrors(), OTHER, NODE, FAILING, End.WINDOW, OPTIONAL, MUTATED, THREADS),
    DISK_FULL(new DiskHandlers.DiskFull(), OTHER, NODE, FAILING, End.WINDOW, HINDERED, MUTATED, THREADS),
    DISK_HANG(new DiskHandlers.DiskHang(), OTHER, NODE, FAILING, End.WINDOW, NONE, MUTATED, SIMULATOR),
    RESTORE_BACKUP(new DiskHandlers.RestoreBackup(), OTHER, NODE, DOWN, End.RESTART, NONE, GENERATED, SIMULATOR),
    CORRUPT_DISK(new DiskHandlers.CorruptDisk(), OTHER, NODE, DOWN, End.WINDOW, NONE, GENERATED, SIMULATOR),
    STALL(new ResourceHandlers.Stall(), OTHER, MESSAGES, UNRESPONSIVE, End.WINDOW, HINDERED, MUTATED, THREADS),
    BYZANTINE(new ByzantineHandler(), ATTACKS, MESSAGES, UP, End.REBOOT, Wrapper.BYZANTINE, GENERATED, THREADS),
    RESET_CONNECTION(new ProcessHandlers.ResetConnection(), OTHER, NODE, UP, End.INSTANT, NONE, MUTATED, SIMULATOR),
    PARTITION(new LinkHandlers.Partition(), CUTS, LINKS, UP, End.WINDOW, NONE, MUTATED, PROCESSES),
    ISOLATE(new LinkHandlers.Isolate(), CUTS, LINKS, UP, End.WINDOW, NONE, MUTATED, PROCESSES),
    ONE_WAY(new LinkHandlers.OneWay(), CUTS, LINKS, UP, End.WINDOW, NONE, MUTATED, PROCESSES),
    DEGRADE(new LinkHandlers.Degrade(), DEGRADATION, LINKS, UP, End.WINDOW, NONE, MUTATED, PROCESSES),
    DROP_MESSAGES(new FilterHandlers.DropMessages(), FILTERS, LINKS, UP, End.WINDOW, NONE, MUTATED, THREADS),
    DELAY_MESSAGES(new FilterHandlers.DelayMessages(), FILTERS, LINKS, UP, End.WINDOW, NONE, MUTATED, THREADS),
    ROUND_PARTITIONS(new FilterHandlers.RoundPartitions(), FILTERS, LINKS, UP, End.WINDOW, NONE, MUTATED, THREADS),
    TRIGGER(new TriggerHandler(), OTHER, PLAN, UP, End.WINDOW, NONE, MUTATED, SIMULATOR),
    HEAL(new HealHandler(), OTHER, PLAN, UP, End.INSTANT, NONE, GENERATED, PROCESSES),
    ROLLING_RESTART(new HealthGatedRestart.Handler(), OTHER, PLAN, UP, End.WINDOW, NONE, NEVER, PROCESSES);

    /** A group of kinds that property tests enable together, and that checks treat alike. */
    public enum Category {
        /** A process ends without warning. */
        CRASHES,
        PAUSES,
        /** One node has a slow CPU or disk. */
        SLOWNESS,
        CLOCKS,
        /** Links carry no messages. */
        CUTS,
        /** Links carry all types of messages late or unreliably. */
        DEGRADATION,
        /** Links drop or delay messages that are selected by type or by round. */
        FILTERS,
        /** A node deviates from its protocol. */
        ATTACKS,
        OTHER
    }

    /** The part of the system that a fault acts on. */
    public enum Scope {
        /** The process or machine of its nodes. */
        NODE,
        /** The messages of one node, intercepted inside that node. */
        MESSAGES,
        /** The network. Messages may still be in flight or await retransmission when the fault ends. */
        LINKS,
        /** Other faults. */
        PLAN
    }

    /**
     * The state of the affected nodes while a fault is active. Only nodes that are {@link #UP} count towards a quorum.
     */
    public enum NodeState {
        UP,
        /** The node responds until it needs the part that has failed. */
        FAILING,
        UNRESPONSIVE,
        DOWN
    }

    /** The condition that ends a fault, in addition to a heal if {@link Fault#isHealed()}. */
    public enum End {
        /** The fault is instantaneous. */
        INSTANT,
        /** The end of its window. */
        WINDOW,
        /** The end of its window, or a restart of its node. */
        RESTART,
        /** The end of its window, or a reboot of its node. */
        REBOOT
    }

    /** The decorator that a fault's node needs from the start of the run. */
    public enum Wrapper {
        NONE,
        /** The decorator installed by {@link NodeInterceptors}. */
        HINDERED,
        /**
         * The decorator installed by {@link NodeInterceptors}, if available. Without it, the fault affects only nodes that
         * query the host.
         */
        OPTIONAL,
        /** The decorator installed by the {@link Adversary}. */
        BYZANTINE
    }

    /** How random fault plans and exploration use a kind. */
    public enum Exploration {
        /** The fault occurs only where a scenario lists it. */
        NEVER,
        /**
         * The fault is generated but not moved or repeated, because overlapping copies could exceed the protocol's
         * fault model.
         */
        GENERATED,
        /** The fault is generated, and guided search may drop, move or repeat it. */
        MUTATED
    }

    /** The hosts, each of which supports a subset of the faults of its predecessor. A row names the last that supports it. */
    public enum HostKind {
        SIMULATOR,
        THREADS,
        PROCESSES
    }

    private static final ClassValue<FaultType> BY_CLASS = new ClassValue<>() {
        @Override
        protected FaultType computeValue(Class<?> faultClass) {
            for (FaultType type : values()) {
                if (type.faultClass() == faultClass) {
                    return type;
                }
            }
            throw new IllegalStateException(faultClass.getName() + " has no row in FaultType");
        }
    };

    @SuppressWarnings("ImmutableEnumChecker") // handlers are stateless
    private final FaultHandler<?> handler;

    private final String key;
    private final Category category;
    private final Scope scope;
    private final NodeState nodeState;
    private final End end;
    private final Wrapper wrapper;
    private final Exploration exploration;
    private final HostKind lastHost;

    FaultType(
            FaultHandler<?> handler,
            Category category,
            Scope scope,
            NodeState nodeState,
            End end,
            Wrapper wrapper,
            Exploration exploration,
            HostKind lastHost) {
        this.handler = handler;
        this.key = Pattern.compile("_(.)")
                .matcher(name().toLowerCase(Locale.ROOT))
                .replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT));
        this.category = category;
        this.scope = scope;
        this.nodeState = nodeState;
        this.end = end;
        this.wrapper = wrapper;
        this.exploration = exploration;
        this.lastHost = lastHost;
    }

    /** Returns the type of a fault. */
    public static FaultType of(Fault fault) {
        return fault instanceof Trigger trigger && trigger.healthTimeout() != null
                ? ROLLING_RESTART
                : BY_CLASS.get(fault.getClass());
    }

    /** Returns the handler of a fault. Its methods accept only faults of that kind. */
    @SuppressWarnings("unchecked") // the row was selected by its handler's class
    public static <F extends Fault> FaultHandler<F> handler(F fault) {
        return (FaultHandler<F>) of(fault).handler;
    }

    /** Returns the nodes that a fault affects; empty if it acts on links or on the whole cluster. */
    public static List<NodeTarget> subjects(Fault fault) {
        return handler(fault).subjects(fault);
    }

    /**
     * Returns the time from the start of a fault until it and all faults it injects have ended, or null if only another
     * fault can end them.
     */
    public static @Nullable Duration span(Fault fault) {
        return handler(fault).span(fault);
    }

    /** Returns whether a fault may destroy data that its node has synced. */
    public static boolean mayLoseSyncedData(Fault fault) {
        return handler(fault).mayLoseSyncedData(fault);
    }

    /** Returns whether a fault is limited to one transport, so that the other may still connect its nodes. */
    public static boolean sparesATransport(Fault fault) {
        return fault instanceof LinkFault link && link.transport() != null;
    }

    /** Returns whether a fault leaves streams intact. A system with both transports is assumed to replicate over those. */
    public static boolean sparesStreams(Fault fault) {
        return fault instanceof LinkFault link && link.transport() == LinkTransport.DATAGRAM;
    }

    /** Returns whether a fault limits the bandwidth of links. */
    public static boolean limitsBandwidth(Fault fault) {
        return fault instanceof LinkFault.Degrade degrade && degrade.bandwidth() != null;
    }

    /** Returns whether a fault scales the CPU or disk times of its nodes. */
    public static boolean isSlowdown(Fault fault) {
        return handler(fault).slowdown(fault) != null;
    }

    /** Returns the type of message, event, timer or storage operation that a fault names, or null if it names none. */
    public static @Nullable String namedType(Fault fault) {
        return handler(fault).type(fault);
    }

    /** Returns the name of this kind in scenario files, such as {@code oneWay}. */
    public String key() {
        return key;
    }

    /** Returns whether a host supports this kind. It may still reject some values of the fields. */
    public boolean runsOn(HostKind host) {
        return host.compareTo(lastHost) <= 0;
    }

    /** Returns whether this kind has no effect of its own, but injects other faults while it is active. */
    public boolean injectsFaults() {
        return scope == PLAN && end != End.INSTANT;
    }

    /** Returns whether the node's wrapper may end the process at any event, as on a rejected write or a graceful stop. */
    boolean mayEndProcess() {
        return scope == NODE && wrapper != NONE;
    }

    public Category category() {
        return category;
    }

    public Class<? extends Fault> faultClass() {
        return handler.faultClass();
    }

    public Scope scope() {
        return scope;
    }

    public NodeState nodeState() {
        return nodeState;
    }

    public End end() {
        return end;
    }

    public Wrapper wrapper() {
        return wrapper;
    }

    public Exploration exploration() {
        return exploration;
    }

    /** Returns the part of a fault that concerns some nodes, with their positions in the list as their ids. */
    public static Optional<Fault> within(Fault fault, List<Integer> nodes) {
        Map<NodeTarget, NodeTarget> local = new LinkedHashMap<>();
        nodes.forEach(node -> local.put(NodeTarget.node(node), NodeTarget.node(local.size())));
        return handler(fault)
                .restrict(fault, local::containsKey)
                .map(part -> part.aimed(target -> local.getOrDefault(target, target)));
    }
}
