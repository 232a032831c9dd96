package dev.lockstep.explore.generate;

import dev.lockstep.data.Comparators;
import dev.lockstep.explore.StepType;
import dev.lockstep.explore.generate.FaultVariant.Budget;
import dev.lockstep.explore.generate.FaultVariant.Slot;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.Trigger;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.NodeKinds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Generates the faults of a run that tests an application on a service. Once the service has started, a few steps pause,
 * kill or isolate the application's nodes in turn, mostly until their sessions have expired. In a last step, the other kinds of fault take turns.
 * Some steps follow an event of the application, hit a whole kind of node, or make the service fail over or lose its quorum.
 * A fault that follows an event hits the emitting node, its peer, or another node of the application, which may be reacting to the same change.
 */
final class ApplicationFaultGenerator {

    /** Consecutive seeds favour these in turn, so that the first few runs try each. */
    private static final List<FaultType> MAIN = List.of(FaultType.PARTITION, FaultType.KILL, FaultType.PAUSE);

    /** Consecutive seeds use these in turn in their last step. The number of entries is coprime to that of {@link #MAIN}. */
    private static final List<FaultType> FURTHER = List.of(
            FaultType.CRASH,
            FaultType.CLOCK,
            FaultType.RESET_CONNECTION,
            FaultType.PARTITION,
            FaultType.STOP,
            FaultType.CRASH,
            FaultType.DISK_ERRORS,
            FaultType.ONE_WAY,
            FaultType.SLOW,
            FaultType.RESET_CONNECTION,
            FaultType.DEGRADE);

    /** The faults whose effect depends most on the moment at which they begin. */
    private static final Set<FaultType> AFTER_EVENTS = EnumSet.of(
            FaultType.PARTITION, FaultType.KILL, FaultType.PAUSE, FaultType.CRASH, FaultType.RESET_CONNECTION);

    /** The faults that a service is known to survive. */
    private static final List<FaultType> OF_SERVICE =
            List.of(FaultType.KILL, FaultType.PAUSE, FaultType.ISOLATE, FaultType.STOP, FaultType.CRASH);

    private static final double HALF = 0.5;
    private static final int OPENING_STEPS = 2;
    private static final int MAX_RANDOM_STEPS = 4;
    private static final double OTHER_KIND = 0.3;
    private static final double ON_SERVICE = 0.35;
    private static final double SEVERAL_NODES = 0.25;
    private static final double AFTER_EVENT_OF_OTHER = 0.3;
    private static final double ON_PEER = 0.3;
    private static final int MAX_RESETS = 8;

    private final long seed;
    private final KeyedDraw run;
    private final long lastStep;
    private final FaultCatalog catalog;
    private final NodeKinds kinds;
    private final FaultTiming times;
    private final TimeoutScale timeout;
    private final SortedMap<StepType, Integer> stepCounts;
    private final List<NodeTarget> service;
    private final List<NodeTarget> application;
    private final List<FaultVariant> variants;
    private final List<Fault> faults = new ArrayList<>();
    private final Set<Budget> used = EnumSet.noneOf(Budget.class);

    /**
     * Creates the generator of one run.
     *
     * @param times the time scales, and as their {@code healAt} the time by which faults are postponed
     * @param stepCounts the steps of earlier runs, which include the application's events
     */
    ApplicationFaultGenerator(
            long seed, FaultCatalog catalog, FaultTiming times, SortedMap<StepType, Integer> stepCounts) {
        Cluster cluster = catalog.deployment().cluster();
        this.seed = seed;
        this.run = new KeyedDraw(seed, "explore", "application", 0);
        this.lastStep = OPENING_STEPS + run.below("steps", MAX_RANDOM_STEPS + 1);
        this.catalog = catalog;
        this.kinds = cluster.kinds();
        this.times = times;
        this.timeout = new TimeoutScale(times.scale().longest(), times.scale().longest());
        this.stepCounts = stepCounts;
        this.service = IsolationGenerator.nodes(0, catalog.firstOfApplication());
        this.application = IsolationGenerator.nodes(service.size(), cluster.replicas());
        this.variants = catalog.variants().stream()
                .filter(variant -> variant.type() == FaultType.CLOCK
                        || !FaultCatalog.selectsItsNodes(variant.targets().get(0)))
                .toList();
    }

    /** Returns the faults, of which the last is the only heal. */
    FaultPlan generate() {
        Duration at = times.healAt()
                .plus(run.rarely("during startup") ? timeout.sample(run, "from", 0.1, 1) : sample(run, "from", 1.2, 2));
        Duration end = at;
        for (int step = 0; step <= lastStep; step++) {
            KeyedDraw draw = new KeyedDraw(seed, "explore", "application step", step);
            Duration until = add(step, draw, at);
            end = Comparators.max(end, until);
            at = (draw.happens("overlaps", 0.25) ? at : until).plus(sample(draw, "gap", 0.3, 1.5));
        }
        if (!events().isEmpty() && run.happens("closing step", HALF)) {
            end = addClosingStep(end);
        }
        faults.add(new Fault.Heal(end.plusMillis(1)));
        return new FaultPlan(faults);
    }

    /** Adds one step, and returns its end. */
    private Duration add(int step, KeyedDraw draw, Duration at) {
        boolean isOpening = step < OPENING_STEPS;
        boolean isOnService =
                (isOpening ? step == 0 && isWarmedUp() : step < lastStep && draw.happens("service", ON_SERVICE))
                        || usable(application, any -> true).isEmpty();
        List<NodeTarget> side = isOnService && !usable(service, any -> true).isEmpty() ? service : application;
        List<FaultVariant> choices = choices(side, step, draw);
        if (choices.isEmpty()) {
            return at;
        }
        FaultVariant variant = draw.oneOf("variant", choices);
        used.add(variant.budget());
        List<NodeTarget> nodes = catalog.allowed(variant.type(), side);
        NodeTarget node = nodes.get((int) ((run.below("first node", nodes.size()) + step) % nodes.size()));
        boolean isBrief = draw.happens("brief", variant.type().nodeState() == FaultType.NodeState.DOWN ? HALF : 0.15);
        Duration lasts = isBrief ? sample(draw, "lasts", 0.05, 0.8) : sample(draw, "lasts", 1.5, 3);
        if (!isOpening
                && OF_SERVICE.contains(variant.type())
                && draw.happens("several", SEVERAL_NODES)
                && catalog.allowsAtOnce(variant.type(), kindOf(node))) {
            kindOf(node).forEach(each -> faults.addAll(inject(variant, draw, each, List.of(), at, lasts)));
        } else if (side.equals(service)) {
            boolean hitsLeader = nodes.equals(service) && draw.happens("leader", HALF);
            faults.addAll(inject(variant, draw, hitsLeader ? NodeTarget.role("leader") : node, List.of(), at, lasts));
        } else if (AFTER_EVENTS.contains(variant.type())
                && !events().isEmpty()
                && draw.happens("after an event", HALF)) {
            Duration armed = sample(draw, "armed", 1, 2);
            List<NodeTarget> peers = variant.type() == FaultType.PARTITION ? service : List.of();
            faults.add(
                    trigger(draw, nodes, at, armed, inject(variant, draw, Trigger.SELF, peers, Duration.ZERO, lasts)));
            return at.plus(armed).plus(lasts);
        } else if (AFTER_EVENTS.contains(variant.type())
                && !events().isEmpty()
                && draw.happens("after an event of another node", AFTER_EVENT_OF_OTHER)) {
            return addAfterEventOfOther(variant, draw, node, at, lasts);
        } else {
            // at first, the node still reaches the rest of the application, such as the store that its lock guards
            faults.addAll(inject(variant, draw, node, isOpening ? service : peers(draw, node), at, lasts));
        }
        return at.plus(lasts);
    }

    /**
     * Interrupts the requests with which nodes react to an event, and returns the end of that step. It comes last, because
     * a later restart or session expiry would repair what it breaks, such as a watch that was not set again.
     */
    private Duration addClosingStep(Duration after) {
        KeyedDraw draw = new KeyedDraw(seed, "explore", "application closing step", 0);
        List<FaultVariant> resets = usable(application, FaultType.RESET_CONNECTION::equals);
        List<FaultVariant> choices = resets.isEmpty() ? usable(application, AFTER_EVENTS::contains) : resets;
        if (choices.isEmpty()) {
            return after;
        }
        FaultVariant variant = draw.oneOf("variant", choices);
        NodeTarget node = draw.oneOf("node", catalog.allowed(variant.type(), application));
        return addAfterEventOfOther(
                variant, draw, node, after.plus(sample(draw, "gap", 0.3, 1.5)), sample(draw, "lasts", 0.05, 0.8));
    }

    /** Adds a trigger that hits the node, or else the peer of the emitting node, and returns the end of its faults. */
    private Duration addAfterEventOfOther(
            FaultVariant variant, KeyedDraw draw, NodeTarget node, Duration at, Duration lasts) {
        boolean hitsPeer = mayHitPeer(variant.type()) && draw.happens("peer", ON_PEER);
        // the only node of its kind may also be the only one that emits the event
        List<NodeTarget> watched = application.stream()
                .filter(other -> hitsPeer || !other.equals(node) || kindOf(node).size() == 1)
                .toList();
        List<NodeTarget> ends =
                variant.type() != FaultType.PARTITION ? List.of() : hitsPeer ? List.of(Trigger.SELF) : service;
        List<Fault> inject = inject(variant, draw, hitsPeer ? Trigger.PEER : node, ends, Duration.ZERO, lasts);
        StepType event = draw.oneOf("event", events());
        // the other node reacts a few messages later
        Duration delay = draw.happens("at once", HALF)
                ? Duration.ZERO
                : times.delayScale().sample(draw, "delay", 0.1, 4);
        Duration armed = sample(draw, "armed", 1, 3);
        int firings = variant.type() == FaultType.RESET_CONNECTION ? MAX_RESETS : 1;
        faults.add(new Trigger(event.point(), event.name(), watched, at, armed, 1, firings, delay, inject));
        return at.plus(armed).plus(delay).plus(lasts);
    }

    /** A peer can be any node, but clients get no faults, and the service is spared the loss of unsynced writes. */
    private boolean mayHitPeer(FaultType type) {
        return type != FaultType.CRASH
                && catalog.deployment().cluster().clients() == 0
                && catalog.allowsAtOnce(type, List.of(Trigger.PEER));
    }

    /** Returns the variants of the most specific choice that the fault model allows. */
    private List<FaultVariant> choices(List<NodeTarget> side, int step, KeyedDraw draw) {
        Stream<FaultType> preferences;
        if (side.equals(service)) {
            FaultType first = step < OPENING_STEPS && isWarmedUp() ? FaultType.CRASH : draw.oneOf("kind", OF_SERVICE);
            preferences = Stream.concat(Stream.of(first), OF_SERVICE.stream());
        } else if (step < OPENING_STEPS) {
            preferences = Stream.of(inTurn(MAIN), draw.oneOf("kind", MAIN));
        } else if (step == lastStep) {
            preferences = Stream.of(inTurn(FURTHER));
        } else {
            preferences = draw.happens("other", OTHER_KIND) ? Stream.empty() : Stream.of(draw.oneOf("kind", MAIN));
        }
        return preferences
                .map(type -> usable(side, type::equals))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElseGet(() -> usable(side, any -> true));
    }

    private FaultType inTurn(List<FaultType> types) {
        return types.get(Math.floorMod(seed, types.size()));
    }

    private List<NodeTarget> kindOf(NodeTarget node) {
        NodeKinds.Kind kind = kinds.of(node.id()).orElseThrow();
        return IsolationGenerator.nodes(kind.first(), kind.first() + kind.nodes());
    }

    /** Chooses the other ends of the links that fail: the nodes of one kind, or none, which stands for all. */
    private List<NodeTarget> peers(KeyedDraw draw, NodeTarget node) {
        return kindOf(NodeTarget.node(draw.oneOf("peers", kinds.all()).first())).stream()
                .filter(peer -> !peer.equals(node))
                .toList();
    }

    /** A run that has waited for writeback opens with a crash of the service, which is the only reason to wait. */
    private boolean isWarmedUp() {
        return !times.healAt().isZero();
    }

    private List<FaultVariant> usable(List<NodeTarget> side, Predicate<FaultType> types) {
        return variants.stream()
                .filter(variant -> types.test(variant.type()))
                .filter(variant -> variant.budget() == Budget.NONE || !used.contains(variant.budget()))
                .filter(variant -> !catalog.allowed(variant.type(), side).isEmpty())
                .toList();
    }

    private List<Fault> inject(
            FaultVariant variant,
            KeyedDraw draw,
            NodeTarget node,
            List<NodeTarget> peers,
            Duration at,
            Duration lasts) {
        if (variant.type() == FaultType.PARTITION) {
            return List.of(
                    peers.isEmpty()
                            ? new LinkFault.Isolate(node, at, lasts)
                            : new LinkFault.Partition(at, lasts, List.of(List.of(node), peers)));
        }
        FaultTiming own = times.healingAt(at.plus(lasts));
        return variant.generator().apply(new Slot(draw, own, node, peers, at, lasts, stepCounts, faults));
    }

    private Fault trigger(KeyedDraw draw, List<NodeTarget> nodes, Duration at, Duration armed, List<Fault> inject) {
        StepType event = draw.oneOf("event", events());
        Duration delay = draw.happens("at once", HALF) ? Duration.ZERO : sample(draw, "delay", 0.001, 0.05);
        return new Trigger(event.point(), event.name(), nodes, at, armed, 1, 1, delay, inject);
    }

    private List<StepType> events() {
        return stepCounts.keySet().stream().filter(StepType::isApplicationEvent).toList();
    }

    private Duration sample(KeyedDraw draw, String purpose, double minTimeouts, double maxTimeouts) {
        return timeout.sample(draw, purpose, minTimeouts, maxTimeouts);
    }
}
