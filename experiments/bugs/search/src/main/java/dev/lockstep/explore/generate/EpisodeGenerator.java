package dev.lockstep.explore.generate;

import dev.lockstep.data.Comparators;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.explore.StepType;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.PermanentFault;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.ScheduledAction;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Generates the episodes of one run, for one group. When a scene begins, links, processes, the operation mix and the configuration
 * may all change in the same instant. Only trials have closed loops, which is how {@link Trials} recognizes them.
 */
final class EpisodeGenerator {

    /** The fault of a trial begins after the healing with which a prolonged run ends the earlier ones. */
    static final Duration TRIAL_FAULT_DELAY = Duration.ofMillis(1);

    private static final int EPISODES = 6;
    private static final int TRIAL_TIMEOUTS = 3;
    private static final int MEAN_EPISODE_TIMEOUTS = 6;
    private static final int FAILOVER_TIMEOUTS = 4;
    private static final int BEHAVIOURS_PER_SERIES = 6;
    private static final int FAILOVER_ACTIONS = 24;
    private static final int ACTION_ATTEMPTS = 20;
    private static final int VALUE_BYTES = 20;
    private static final double HALF = 0.5;

    private final KeyedDraw run;
    private final FaultCatalog catalog;
    private final Deployment<?> group;
    private final List<NodeTarget> replicas;
    private final SortedMap<StepType, Integer> steps;
    private final List<String> messageTypes;
    private final Duration timeout;
    private final FaultTiming times;
    private final WorkloadGenerator loads;

    private final List<Fault> faults = new ArrayList<>();
    private final List<ScheduledAction> actions = new ArrayList<>();
    private final List<Workload> load = new ArrayList<>();

    private Duration now;
    private double readFraction = HALF;

    /** A fault whose window is chosen later. */
    private interface Untimed {
        Fault during(Duration at, Duration lasts);
    }

    EpisodeGenerator(KeyedDraw run, FaultModel model, FaultCatalog catalog, SortedMap<StepType, Integer> steps) {
        this.run = run;
        this.catalog = catalog;
        this.group = catalog.deployment();
        this.replicas = IsolationGenerator.nodes(0, group.cluster().replicas());
        this.messageTypes = TriggerGenerator.messageTypes(steps.keySet());
        this.steps = steps;
        this.timeout = TimeoutScale.of(group).longest();
        this.times = FaultTiming.of(
                model.scenario(), model.environment(), timeout.multipliedBy(EPISODES * MEAN_EPISODE_TIMEOUTS));
        this.loads = new WorkloadGenerator(run, model.scenario(), model.environment(), times);
        this.now = times.scale().shortest();
    }

    /**
     * Returns the faults and actions. Call this once, before {@link #times} and {@link #load}.
     *
     * @param isBroad whether a few dozen runs must reach every Byzantine behaviour
     */
    FaultSchedule generate(boolean isBroad) {
        advance(timeout.multipliedBy(2), HALF);
        readFraction = run.oneOf("first reads", List.of(0.0, HALF, HALF, 1.0));
        String leader = group.roles().leaderRole();
        boolean isBft = group.survivedByzantine() > 0;
        if (isBroad && isBft && run.happens("series of behaviours", HALF)) {
            seriesOfBehaviours();
        } else if (isBft && leader != null && run.happens("Byzantine leader", 0.75)) {
            // a second trial would compromise a second replica
            trial(run, byzantine(run, NodeTarget.role(leader)));
        } else if (leader != null && isContested(run, group)) {
            // earlier actions would leave few members to disagree, so this too is a run of its own
            contestedFailover(NodeTarget.role(leader));
            trial(run, run.happens("healthy trial", HALF) ? null : outage(run));
        } else {
            NodeTarget faulty = run.happens("first replica", HALF) ? replicas.get(0) : run.oneOf("faulty", replicas);
            for (int i = 0; i < EPISODES; i++) {
                episode(
                        part(run, "episode", i),
                        isBft && run.happens("Byzantine trials", HALF) ? faulty : null,
                        i == EPISODES - 1);
            }
        }
        faults.add(new Fault.Heal(now));
        actions.sort(Comparator.comparing(ScheduledAction::at));
        return new FaultSchedule(new FaultPlan(faults), null, actions, null);
    }

    FaultTiming times() {
        return times.healingAt(now);
    }

    List<Workload> load() {
        return load;
    }

    private void episode(KeyedDraw draw, @Nullable NodeTarget byzantine, boolean isLast) {
        List<Untimed> cuts = new ArrayList<>();
        int scenes = draw.oneOf("scenes", byzantine == null ? List.of(1, 2, 2, 3) : List.of(0, 0, 1, 2));
        for (int i = 0; i < scenes; i++) {
            scene(part(draw, "scene", i), cuts);
        }
        if (byzantine != null) {
            trial(draw, byzantine(draw, byzantine));
        } else {
            // without a fault, progress is owed whatever the membership has become
            trial(draw, isLast ? null : outage(draw));
        }
        if (!isLast && draw.happens("catches up", 0.7)) {
            advance(timeout, HALF);
        }
    }

    private void scene(KeyedDraw draw, List<Untimed> cuts) {
        Duration lasts = draw.happens("brief", 0.15)
                ? hops(draw, "lasts")
                : new TimeoutScale(timeout, timeout).sample(draw, "lasts", 0.8, 2);
        if (draw.happens("reconnects", 0.6)) {
            cuts.clear();
        }
        if (draw.happens("cuts", 0.85)) {
            cuts.add(cut(draw));
        }
        cuts.forEach(cut -> faults.add(cut.during(now, lasts)));
        if (catalog.hasDatagrams() && !messageTypes.isEmpty() && isOn("drops", 0.3, draw, HALF)) {
            List<NodeTarget> to = draw.happens("to all", 0.4) ? List.of() : List.of(draw.oneOf("receiver", replicas));
            faults.add(new LinkFault.DropMessages(draw.oneOf("type", messageTypes), now, lasts, List.of(), to, 1));
        }
        if (isOn("restarts", 0.7, draw, HALF)) {
            Duration down = draw.happens("back at once", 0.75) ? Comparators.min(hops(draw, "down"), lasts) : lasts;
            faults.add(catalog.crashOrKill(
                    draw,
                    "restart",
                    replica(draw, "restarted", 0.125),
                    now,
                    down,
                    draw.oneOf("disk", DiskStalls.SURVIVABLE_FATES)));
        }
        if (isAdministrable(run, group) && isOn("actions", 0.6, draw, 0.7)) {
            act(
                    draw,
                    draw.happens("in flight", 0.4) ? now.minus(Comparators.min(hops(draw, "lead"), timeout)) : now,
                    kind -> run.happens("allows " + kind.getSimpleName(), HALF));
        }
        if (draw.happens("new mix", 0.4)) {
            readFraction = draw.oneOf("reads", List.of(0.0, HALF, 1.0, 1.0));
        }
        advance(lasts, readFraction);
    }

    /**
     * Isolates the leader during a series of actions, so that it and its successor begin different ones. A follower misses
     * the routine messages: it can elect the successor, but does not help it to complete its takeover.
     */
    private void contestedFailover(NodeTarget leader) {
        Duration lasts = timeout.multipliedBy(FAILOVER_TIMEOUTS);
        faults.add(new LinkFault.Isolate(leader, now, lasts));
        List<NodeTarget> lagging = List.of(NodeTarget.role("follower"));
        for (String type : routineMessageTypes()) {
            faults.add(
                    catalog.hasDatagrams()
                            ? new LinkFault.DropMessages(type, now, lasts, replicas, lagging, 1)
                            : new LinkFault.DelayMessages(
                                    type, now, lasts, replicas, lagging, DurationDistribution.constant(timeout), 1));
        }
        for (int i = 0; i < FAILOVER_ACTIONS; i++) {
            // denser at first, while the isolated leader still accepts them
            Duration after = Duration.ofMillis(lasts.toMillis() * i * i / (FAILOVER_ACTIONS * FAILOVER_ACTIONS));
            act(part(run, "contested", i), now.plus(after), kind -> true);
        }
        advance(lasts, HALF);
    }

    /**
     * Gives one replica a series of Byzantine behaviours, each during a failover and the catch-up after it. Many attack
     * messages that are sent only then.
     */
    private void seriesOfBehaviours() {
        // where leadership rotates, the second replica is the first to take over
        NodeTarget faulty = run.happens("second replica", HALF) ? replicas.get(1) : run.oneOf("faulty", replicas);
        for (int i = 0; i < BEHAVIOURS_PER_SERIES; i++) {
            KeyedDraw draw = part(run, "behaviour", i);
            Duration from = now;
            Duration outage = timeout.multipliedBy(TRIAL_TIMEOUTS);
            NodeTarget absent = replica(draw, "absent", 0.85);
            faults.add(
                    draw.happens("restarts", 0.3)
                            ? catalog.crashOrKill(draw, "absent", absent, now, outage)
                            : new LinkFault.Isolate(absent, now, outage));
            advance(outage.plus(timeout), HALF);
            faults.add(byzantine(draw, faulty).during(from, now.minus(from)));
        }
        trial(run, byzantine(run, faulty));
    }

    /** Returns the types that were sent at least half as often as the most frequent one. */
    private List<String> routineMessageTypes() {
        ToIntFunction<String> sent = type -> steps.getOrDefault(new StepType(TriggerPoint.SEND, type), 0);
        int most = messageTypes.stream().mapToInt(sent).max().orElse(0);
        return messageTypes.stream()
                .filter(type -> 2L * sent.applyAsInt(type) >= most)
                .toList();
    }

    /** Returns whether a run is a single failover amid administrative actions. */
    static boolean isContested(KeyedDraw run, Deployment<?> group) {
        return run.happens("contested failover", HALF)
                && group.roles().leaderRole() != null
                && isAdministrable(run, group);
    }

    /** An action may remove the server of a client that has a timeout. */
    private static boolean isAdministrable(KeyedDraw run, Deployment<?> group) {
        return group.survivesRandomActions() && !group.clientsGiveUp() && group.randomAction(run) != null;
    }

    /** Swarm testing: a feature occurs only in some runs, and there in some scenes. */
    private boolean isOn(String feature, double ofRuns, KeyedDraw scene, double ofScenes) {
        return run.happens("episodes with " + feature, ofRuns) && scene.happens(feature, ofScenes);
    }

    private void act(KeyedDraw draw, Duration at, Predicate<Class<?>> isAllowed) {
        IntStream.range(0, ACTION_ATTEMPTS)
                .mapToObj(attempt -> group.randomAction(part(draw, "action", attempt)))
                .filter(action -> action != null && isAllowed.test(action.getClass()))
                .findFirst()
                .ifPresent(action -> actions.add(new ScheduledAction(at, action)));
    }

    private Untimed cut(KeyedDraw draw) {
        NodeTarget node = replica(draw, "cut", HALF);
        List<NodeTarget> one = List.of(node);
        List<NodeTarget> peer = List.of(draw.oneOf(
                "peer", replicas.stream().filter(other -> !other.equals(node)).toList()));
        return switch ((int) draw.below("shape", 8)) {
            case 0, 1, 2 -> (at, lasts) -> new LinkFault.Isolate(node, at, lasts);
            case 3 -> (at, lasts) -> new LinkFault.OneWay(at, lasts, one, replicas);
            case 4 -> (at, lasts) -> new LinkFault.OneWay(at, lasts, replicas, one);
            case 5 -> (at, lasts) -> new LinkFault.OneWay(at, lasts, one, peer);
            default -> (at, lasts) -> new LinkFault.Partition(at, lasts, List.of(one, peer));
        };
    }

    private void trial(KeyedDraw draw, @Nullable Untimed fault) {
        Duration lasts = timeout.multipliedBy(TRIAL_TIMEOUTS);
        Duration from = now.plus(TRIAL_FAULT_DELAY);
        if (fault != null) {
            faults.add(fault.during(from, lasts));
        }
        load.add(loads.closed(
                operationsPerTimeout(), now, from.plus(lasts), mix(draw.oneOf("trial reads", List.of(0.0, HALF)))));
        now = from.plus(lasts);
    }

    private Untimed outage(KeyedDraw draw) {
        NodeTarget node = replica(draw, "tried", HALF);
        return group.toleratedFaults().contains(PermanentFault.ISOLATION) && draw.happens("isolated", 0.3)
                ? (at, lasts) -> new LinkFault.Isolate(node, at, lasts)
                : (at, lasts) -> catalog.crashOrKill(draw, "trial", node, at, lasts, DiskFate.KEEP);
    }

    private Untimed byzantine(KeyedDraw draw, NodeTarget node) {
        String behaviour = draw.oneOf("trial behaviour", catalog.behavioursOfReplicas());
        NodeTarget client = NodeTarget.node(
                replicas.size() + (int) draw.below("starved", group.cluster().clients()));
        List<NodeTarget> victims =
                draw.oneOf("victims", List.of(List.of(), List.of(client), List.of(draw.oneOf("victim", replicas))));
        return (at, lasts) -> new NodeFault.Byzantine(node, at, lasts, behaviour, 1, victims);
    }

    /** Lets time pass under an open loop. */
    private void advance(Duration time, double reads) {
        load.add(loads.open(operationsPerTimeout(), now, now.plus(time), mix(reads), false));
        now = now.plus(time);
    }

    private int operationsPerTimeout() {
        return run.oneOf("episode rate", List.of(4, 8, 8));
    }

    private OperationMix mix(double reads) {
        return loads.operations(run.oneOf("episode keys", List.of(1, 3)), reads, VALUE_BYTES);
    }

    private NodeTarget replica(KeyedDraw draw, String purpose, double leaderProbability) {
        String leader = group.roles().leaderRole();
        return leader != null && draw.happens("leader " + purpose, leaderProbability)
                ? NodeTarget.role(leader)
                : draw.oneOf(purpose, replicas);
    }

    private Duration hops(KeyedDraw draw, String purpose) {
        return times.delayScale().sample(draw, purpose, 0.2, 4);
    }

    static KeyedDraw part(KeyedDraw whole, String kind, int number) {
        return new KeyedDraw(whole.bits(kind), "explore", kind, number);
    }
}
