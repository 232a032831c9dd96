package dev.lockstep.explore.generate;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.explore.StepType;
import dev.lockstep.explore.generate.FaultVariant.Budget;
import dev.lockstep.explore.generate.FaultVariant.Slot;
import dev.lockstep.explore.generate.FaultVariant.Target;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.PreviousRoles;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.ScheduledAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Generates the faults of one group from a few rates that hold for the whole fault-injection phase, as TigerBeetle's
 * simulator does. <i>Conditions</i>, such as loss or a slow disk, last throughout, and <i>events</i>, such as crashes, recur
 * at random. An ordinary restart or election therefore happens while something else is late, slow or skewed. Each rate is
 * zero in at least half of the runs, so that none masks the others.
 */
final class RateGenerator {

    private static final double HALF = 0.5;

    /** The events that recur in half of the runs. The other kinds in the catalog are {@linkplain KeyedDraw#rarely rare}. */
    private static final Set<FaultType> COMMON_EVENTS = EnumSet.of(
            FaultType.CRASH,
            FaultType.KILL,
            FaultType.PAUSE,
            FaultType.STALL,
            FaultType.PARTITION,
            FaultType.ISOLATE,
            FaultType.ONE_WAY,
            FaultType.RESET_CONNECTION);

    /** The expected number of events of one kind at the lowest rate. At the highest, there is one per timeout. */
    private static final int FEWEST_EVENTS = 8;

    private static final int MAX_TRIGGERS = 4;

    private final KeyedDraw run;
    private final FaultCatalog catalog;
    private final Deployment<?> deployment;
    private final List<FaultVariant> variants;
    private final List<NodeTarget> replicas;
    private final FaultTiming times;
    private final TimeoutScale timeout;
    private final Duration from;
    private final Duration phase;
    private final SortedMap<StepType, Integer> steps;
    private final boolean isAdministered;
    private final List<Fault> faults = new ArrayList<>();

    /**
     * Creates the generator of one run.
     *
     * @param steps the replicas' steps in earlier runs, which triggers and message faults can name
     */
    RateGenerator(
            KeyedDraw run, FaultCatalog catalog, FaultTiming times, Duration from, SortedMap<StepType, Integer> steps) {
        this.run = run;
        this.catalog = catalog;
        this.deployment = catalog.deployment();
        this.variants = catalog.variants();
        this.replicas = IsolationGenerator.nodes(0, deployment.cluster().replicas());
        this.times = times;
        this.timeout = new TimeoutScale(times.scale().shortest(), times.scale().shortest());
        this.from = from;
        this.phase = times.healAt().minus(from);
        this.steps = steps;
        this.isAdministered = FaultSchedule.isAdministered(run, deployment);
    }

    /** Returns the longest time by which the copy of a duplicated message may follow its original. */
    static Duration replayDelay(KeyedDraw run, TimeoutScale scale) {
        return new TimeoutScale(scale.shortest(), scale.shortest()).sample(run, "replay delay", 0.05, 8);
    }

    /**
     * Returns the faults and actions.
     *
     * @param honestClients whether to rule out Byzantine clients
     */
    FaultSchedule generate(boolean honestClients) {
        addLinkConditions();
        addLateMessages();
        addSlowdowns();
        addWrongClocks();
        addEvents();
        addFaultyNodes(honestClients);
        addTriggers();
        faults.sort(Comparator.comparing(Fault::at));
        faults.add(new Fault.Heal(times.healAt()));
        faults.addAll(FaultSchedule.permanentCrashes(run, catalog, times.healAt()));
        faults.addAll(FaultSchedule.brokenLink(run, deployment, from, times.healAt()));
        return new FaultSchedule(new FaultPlan(faults), null, isAdministered ? actions() : List.of(), null);
    }

    /** Each condition is a fault of its own, so that shrinking can remove it. */
    private void addLinkConditions() {
        faults.add(
                degrade(phase, DurationDistribution.uniform(Duration.ZERO, timeout.sample(run, "delay", 0.02, 0.4))));
        if (!catalog.hasDatagrams()) {
            return;
        }
        if (run.happens("loss", HALF)) {
            LinkFault.Degrade links = degrade(phase, DurationDistribution.ZERO);
            double lost = fraction(run, "lost", 0.01, 0.3);
            faults.add(run.rarely("corruption") ? links.withCorruption(lost) : links.withLoss(lost));
        }
        if (run.rarely("reordering")) {
            faults.add(
                    degrade(phase, DurationDistribution.ZERO).withReordering(fraction(run, "reordered", 0.03, HALF)));
        }
        // the last copy arrives before the healing
        Duration replaying = phase.minus(replayDelay(run, timeout));
        if (run.happens("replays", HALF) && !replaying.isNegative()) {
            faults.add(degrade(replaying, DurationDistribution.ZERO)
                    .withDuplication(fraction(run, "replayed", 0.03, HALF)));
        }
    }

    private LinkFault.Degrade degrade(Duration lasts, DurationDistribution delay) {
        return new LinkFault.Degrade(from, lasts, List.of(), List.of(), delay, 0, 0, 0, 0);
    }

    /** Delays some messages for several timeouts. Each type is as likely as any other, so rare ones are late too. */
    private void addLateMessages() {
        double lateTypes = run.oneOf("late types", List.of(0.0, 0.25, 0.25, 1.0));
        for (String type : TriggerGenerator.messageTypes(steps.keySet())) {
            KeyedDraw draw = draw("late " + type, 0);
            if (draw.happens("late", lateTypes)) {
                DurationDistribution delay =
                        DurationDistribution.uniform(Duration.ZERO, timeout.sample(draw, "delay", 0.3, 8));
                double late = lateTypes < 1 ? fraction(draw, "late", 0.1, 0.6) : fraction(run, "late", 0.01, 0.2);
                faults.add(new LinkFault.DelayMessages(type, from, phase, List.of(), List.of(), delay, late));
            }
        }
    }

    /** Overlapping slowdowns would multiply, so a run has either slow disks throughout or one other slowdown. */
    private void addSlowdowns() {
        List<FaultVariant> others = variants(variant -> variant.budget() == Budget.SLOWDOWN);
        if (run.happens("slow disks", HALF)) {
            for (NodeTarget replica : replicas) {
                KeyedDraw draw = draw("disk", replica.id());
                if (draw.happens("slow", 0.7)) {
                    double factor = new DiskStalls(times).factor(timeout.sample(draw, "write", 0.02, 0.7));
                    faults.add(new NodeFault.Slow(replica, from, phase, 1, factor));
                }
            }
        } else if (!others.isEmpty() && run.happens("slowdown", HALF)) {
            KeyedDraw draw = draw("slowdown", 0);
            FaultVariant variant = draw.oneOf("variant", others);
            Duration at = times.anyTimeFrom(draw, from);
            Duration lasts = times.capped(at, times.scale().sample(draw, "lasts", 2, 20));
            add(variant, draw.oneOf("target", variant.targets()), draw, at, lasts);
        }
        if (catalog.hasThreads() && run.happens("slow threads", HALF)) {
            faults.addAll(SlowThreadGenerator.onAllReplicas(run, deployment.cluster(), times, from, phase));
        }
    }

    private void addWrongClocks() {
        if (catalog.trustsClocks() && run.happens("clocks apart", HALF)) {
            faults.addAll(ClockDriftGenerator.between(run, deployment, catalog.toleratedDrift(), from, times.healAt()));
        } else if (run.happens("wrong clocks", HALF)) {
            double drift = ClockDriftGenerator.maxDrift(catalog.toleratedDrift());
            for (NodeTarget replica : replicas) {
                KeyedDraw draw = draw("clock", replica.id());
                Duration step = times.scale().sample(draw, "step", 0.1, 5).multipliedBy(sign(draw, "ahead"));
                faults.add(new NodeFault.Clock(replica, from, phase, step, drift * sign(draw, "fast")));
            }
        }
    }

    /** A narrow fault model leaves few kinds, so a run that would have none gets one. */
    private void addEvents() {
        List<FaultVariant> events = variants(
                variant -> variant.budget() == Budget.NONE && !variant.type().injectsFaults());
        List<FaultType> kinds =
                events.stream().map(FaultVariant::type).distinct().toList();
        List<FaultType> chosen = kinds.stream().filter(this::recurs).toList();
        for (FaultType type : chosen.isEmpty() && !kinds.isEmpty() ? List.of(run.oneOf("only kind", kinds)) : chosen) {
            recur(
                    type.key(),
                    events.stream().filter(variant -> variant.type() == type).toList(),
                    this::target);
        }
    }

    private boolean recurs(FaultType type) {
        boolean isCommon = COMMON_EVENTS.contains(type) || (type == FaultType.REBOOT && deployment.recoversByReboot());
        return isCommon ? run.happens(type.key(), HALF) : run.rarely(type.key());
    }

    /** Roles are often vacant, so each run has its own fraction of faults that name a role, a client or all replicas. */
    private Target target(FaultVariant variant, KeyedDraw draw) {
        List<Target> targets = variant.targets();
        Target target = draw.happens("first target", HALF) ? targets.get(0) : draw.oneOf("target", targets);
        List<NodeTarget> byId = catalog.allowed(variant.type(), replicas);
        if (!target.peers().isEmpty() || byId.isEmpty()) {
            return target;
        }
        NodeTarget node = target.nodes().get(0);
        // a client that requests an administrative action must survive to see its outcome
        boolean isSpared =
                isAdministered && !node.isRole() && deployment.cluster().isClient(node.id());
        if (isSpared || !draw.happens("aimed", run.oneOf("aim", List.of(0.1, 0.4, 0.9)))) {
            return Target.of(draw.oneOf("replica", byId));
        }
        // a deposed leader has the most to undo
        return deployment.roles().names().contains(node.toString()) && draw.happens("previous", 0.2)
                ? Target.of(NodeTarget.role(PreviousRoles.previous(node.toString())))
                : target;
    }

    /** Adds Byzantine replicas throughout, or one replica that is Byzantine or loses data now and then. */
    private void addFaultyNodes(boolean honestClients) {
        ByzantineFaultGenerator byzantine = new ByzantineFaultGenerator(run, deployment);
        List<Fault> permanent = byzantine.permanent(from);
        faults.addAll(permanent);
        if (permanent.isEmpty() && run.happens("faulty replica", HALF)) {
            boolean losesData = run.happens("data loss", 0.4);
            Target replica = Target.of(byzantine.replicas().get(0));
            recur(
                    "faulty replica",
                    variants(variant -> variant.budget() == Budget.FAULTY_REPLICA
                            && (variant.type() != FaultType.BYZANTINE) == losesData),
                    (variant, draw) -> replica);
        }
        if (!honestClients && !isAdministered && run.happens("faulty client", 0.25)) {
            recur(
                    "faulty client",
                    variants(variant -> variant.budget() == Budget.FAULTY_CLIENT),
                    (variant, draw) -> draw.oneOf("target", variant.targets()));
        }
    }

    private void recur(String kind, List<FaultVariant> choices, BiFunction<FaultVariant, KeyedDraw, Target> target) {
        if (!choices.isEmpty()) {
            arrivals(kind, (draw, at) -> {
                FaultVariant variant = draw.oneOf("variant", choices);
                add(variant, target.apply(variant, draw), draw, at, lasts(kind, draw, at));
            });
        }
    }

    private void addTriggers() {
        long count = run.happens("triggers", HALF) ? 1 + run.below("number of triggers", MAX_TRIGGERS) : 0;
        for (FaultVariant trigger : variants(variant -> variant.type() == FaultType.TRIGGER)) {
            for (int i = 0; i < count; i++) {
                add(trigger, trigger.targets().get(0), draw("trigger", i), from, phase);
            }
        }
    }

    /** Returns actions of a random subset of the protocol's types. */
    private List<ScheduledAction> actions() {
        List<ScheduledAction> actions = new ArrayList<>();
        arrivals(
                "action",
                (draw, at) -> IntStream.range(0, 8)
                        .mapToObj(i ->
                                deployment.randomAction(new KeyedDraw(draw.bits("action"), "explore", "action", i)))
                        .filter(action ->
                                action != null && run.happens(action.getClass().getSimpleName(), HALF))
                        .findFirst()
                        .ifPresent(action -> actions.add(new ScheduledAction(at, action))));
        return actions;
    }

    private void add(FaultVariant variant, Target target, KeyedDraw draw, Duration at, Duration lasts) {
        for (NodeTarget node : target.nodes()) {
            faults.addAll(
                    variant.generator().apply(new Slot(draw, times, node, target.peers(), at, lasts, steps, faults)));
        }
    }

    /** Calls the action at the arrival times of a Poisson process. */
    private void arrivals(String kind, BiConsumer<KeyedDraw, Duration> action) {
        Duration meanGap = meanGap(kind);
        Duration at = from.plus(exponential(run, "first " + kind, meanGap));
        for (int i = 0; at.compareTo(times.healAt()) < 0; i++) {
            KeyedDraw draw = draw(kind, i);
            action.accept(draw, at);
            at = at.plus(exponential(draw, "gap", meanGap));
        }
    }

    private Duration meanGap(String kind) {
        return new TimeoutScale(timeout.shortest(), phase.dividedBy(FEWEST_EVENTS)).sample(run, "gap of " + kind, 1, 1);
    }

    /** One kind of event is in effect for at most about half of the time. */
    private Duration lasts(String kind, KeyedDraw draw, Duration at) {
        Duration gap = meanGap(kind);
        Duration mean = new TimeoutScale(gap, gap).sample(run, "duration of " + kind, 0.03, 0.6);
        return times.capped(at, exponential(draw, "lasts", mean));
    }

    private List<FaultVariant> variants(Predicate<FaultVariant> filter) {
        return variants.stream().filter(filter).toList();
    }

    private KeyedDraw draw(String kind, int number) {
        return new KeyedDraw(run.bits("rates"), "explore", kind, number);
    }

    private static Duration exponential(KeyedDraw draw, String purpose, Duration mean) {
        return Duration.ofMillis(1 + (long) (-mean.toNanos() / 1e6 * StrictMath.log(1 - draw.unit(purpose))));
    }

    /** Returns a log-uniformly distributed fraction in whole percent. */
    private static double fraction(KeyedDraw draw, String purpose, double min, double max) {
        return Math.rint(100 * min * StrictMath.pow(max / min, draw.unit("fraction " + purpose))) / 100;
    }

    private static int sign(KeyedDraw draw, String purpose) {
        return draw.oneOf(purpose, List.of(-1, 0, 1));
    }
}
