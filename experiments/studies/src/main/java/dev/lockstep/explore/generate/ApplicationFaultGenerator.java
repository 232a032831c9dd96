package dev.lockstep.explore.generate;

import com.google.common.collect.Comparators;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * Generates the faults of a run that tests an application on a service. Once the service has started, a few steps pause,
 * kill or isolate the application's nodes in turn, mostly until their sessions have expired. Some steps follow an event of the
 * application, some use another kind of fault, and some make the service fail over.
 */
final class ApplicationFaultGenerator {

    /** Consecutive seeds favour these in turn, so that the first few runs try each. */
    private static final List<FaultType> MAIN = List.of(FaultType.PARTITION, FaultType.KILL, FaultType.PAUSE);

    /** The faults that a service is known to survive. */
    private static final List<FaultType> OF_SERVICE =
            List.of(FaultType.KILL, FaultType.PAUSE, FaultType.ISOLATE, FaultType.STOP, FaultType.CRASH);

    private static final double HALF = 0.5;
    private static final int MIN_STEPS = 2;
    private static final int MAX_STEPS = 6;
    private static final double ON_SERVICE = 0.35;
    private static final double OTHER_KIND = 0.3;

    private final long seed;
    private final KeyedDraw run;
    private final FaultCatalog catalog;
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
        this.catalog = catalog;
        this.times = times;
        this.timeout = new TimeoutScale(times.scale().longest(), times.scale().longest());
        this.stepCounts = stepCounts;
        this.service = IsolationGenerator.nodes(0, cluster.servers());
        this.application = IsolationGenerator.nodes(cluster.servers(), cluster.replicas());
        this.variants = catalog.variants().stream()
                .filter(variant ->
                        !FaultCatalog.selectsItsNodes(variant.targets().get(0)))
                .toList();
    }

    /** Returns the faults, of which the last is the only heal. */
    FaultPlan generate() {
        Duration at = times.healAt()
                .plus(run.rarely("during startup") ? timeout.sample(run, "from", 0.1, 1) : sample(run, "from", 1.2, 2));
        Duration end = at;
        long steps = MIN_STEPS + run.below("steps", MAX_STEPS - MIN_STEPS + 1);
        for (int step = 0; step < steps; step++) {
            KeyedDraw draw = new KeyedDraw(seed, "explore", "application step", step);
            Duration until = add(step, draw, at);
            end = Comparators.max(end, until);
            at = (draw.happens("overlaps", 0.25) ? at : until).plus(sample(draw, "gap", 0.3, 1.5));
        }
        faults.add(new Fault.Heal(end.plusMillis(1)));
        return new FaultPlan(faults);
    }

    /** Adds one step, and returns its end. */
    private Duration add(int step, KeyedDraw draw, Duration at) {
        boolean isOpening = step < MIN_STEPS;
        boolean isOnService = (isOpening ? step == 0 && isWarmedUp() : draw.happens("service", ON_SERVICE))
                || usable(application, any -> true).isEmpty();
        List<NodeTarget> side = isOnService && !usable(service, any -> true).isEmpty() ? service : application;
        List<FaultVariant> choices = choices(side, isOpening, draw);
        if (choices.isEmpty()) {
            return at;
        }
        FaultVariant variant = draw.oneOf("variant", choices);
        used.add(variant.budget());
        List<NodeTarget> nodes = catalog.allowed(variant.type(), side);
        NodeTarget node = nodes.get((int) ((run.below("first node", nodes.size()) + step) % nodes.size()));
        boolean isBrief = draw.happens("brief", variant.type().nodeState() == FaultType.NodeState.DOWN ? HALF : 0.15);
        Duration lasts = isBrief ? sample(draw, "lasts", 0.05, 0.8) : sample(draw, "lasts", 1.5, 3);
        if (side.equals(service)) {
            boolean hitsLeader = nodes.equals(service) && draw.happens("leader", HALF);
            faults.addAll(inject(variant, draw, hitsLeader ? NodeTarget.role("leader") : node, at, lasts));
        } else if (MAIN.contains(variant.type()) && !events().isEmpty() && draw.happens("after an event", HALF)) {
            Duration armed = sample(draw, "armed", 1, 2);
            faults.add(trigger(draw, nodes, at, armed, inject(variant, draw, Trigger.SELF, Duration.ZERO, lasts)));
            return at.plus(armed).plus(lasts);
        } else {
            faults.addAll(inject(variant, draw, node, at, lasts));
        }
        return at.plus(lasts);
    }

    /** Returns the variants of the most specific choice that the fault model allows. */
    private List<FaultVariant> choices(List<NodeTarget> side, boolean isOpening, KeyedDraw draw) {
        FaultType favourite = MAIN.get(Math.floorMod(seed, MAIN.size()));
        List<List<FaultType>> preferences;
        if (side.equals(service)) {
            preferences = List.of(
                    List.of(isOpening && isWarmedUp() ? FaultType.CRASH : draw.oneOf("kind", OF_SERVICE)), OF_SERVICE);
        } else if (isOpening) {
            preferences = List.of(List.of(favourite), List.of(draw.oneOf("kind", MAIN)));
        } else {
            preferences = draw.happens("other", OTHER_KIND) ? List.of() : List.of(List.of(draw.oneOf("kind", MAIN)));
        }
        return preferences.stream()
                .map(types -> usable(side, types::contains))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElseGet(() -> usable(side, any -> true));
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

    private List<Fault> inject(FaultVariant variant, KeyedDraw draw, NodeTarget node, Duration at, Duration lasts) {
        if (variant.type() == FaultType.PARTITION) {
            // the node still reaches the rest of the application, such as the store that its lock guards
            List<NodeTarget> others =
                    service.stream().filter(other -> !other.equals(node)).toList();
            return (node.isRole() && !node.equals(Trigger.SELF)) || others.isEmpty()
                    ? List.of(new LinkFault.Isolate(node, at, lasts))
                    : List.of(new LinkFault.Partition(at, lasts, List.of(List.of(node), others)));
        }
        FaultTiming own = times.healingAt(at.plus(lasts));
        return variant.generator().apply(new Slot(draw, own, node, List.of(), at, lasts, stepCounts, faults));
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
